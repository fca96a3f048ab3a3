// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_LOG_FACTS_HPP
#define QUORATE_TESTING_DETAIL_LOG_FACTS_HPP

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/log_store.hpp>
#include <utility>
#include <vector>

/// Makes entries, and keeps what a log says as a value that can be compared.
namespace quorate::inline v1::testing {

inline entry_run make_run(std::uint64_t term, std::uint64_t first, std::uint32_t count,
                          std::size_t payload, entry_kind kind = entry_kind::command) {
    auto const each = entry_header_size + payload;
    auto bytes = shared_bytes::allocate(each * count);
    auto* p = bytes.mutable_data();
    for (std::uint32_t i = 0; i < count; ++i, p += each) {
        // Bytes that tell entries apart. None is zero: a lost sector, which reads as zeros, must
        // show.
        std::memset(p + entry_header_size, static_cast<int>(1 + (term * 31 + first + i) % 250),
                    payload);
        codecs::seal_entry(p, {{term}, {first + i}}, kind, payload);
    }
    return {{first}, count, std::move(bytes)};
}

/// One run of these consecutive ones. Precondition: there is at least one.
inline entry_run join_runs(std::vector<entry_run> const& runs) {
    std::vector<std::byte> bytes;
    std::uint32_t count = 0;
    for (auto const& run : runs) {
        bytes.insert(bytes.end(), run.bytes.view().begin(), run.bytes.view().end());
        count += run.count;
    }
    return {runs.front().first, count, shared_bytes::copy_of(bytes)};
}

/// A base at that entry, with two configurations if its index is even: a change is half done there.
/// The older one is of term 1. Precondition: at.index is at least 2.
inline log_base make_base(log_id at, std::size_t payload = 40) {
    log_base base{at, {}};
    for (auto const index : {at.index - 1, at.index}) {
        if (index == at.index && at.index.value % 2 != 0) break;
        auto bytes = shared_bytes::allocate(payload);
        std::memset(bytes.mutable_data(), static_cast<int>(1 + index.value % 250), payload);
        base.configurations.push_back(
            {{index == at.index ? at.term : term{1}, index}, std::move(bytes)});
    }
    return base;
}

struct log_facts {
    quorate::ballot ballot;
    log_index joined;
    cluster_id cluster;
    log_id base;
    // Term and checksum, from the first entry behind the base on.
    std::vector<std::pair<std::uint64_t, std::uint32_t>> entries;
    // With the checksum of the payload; those of the base stand in front.
    std::vector<std::pair<log_id, std::uint32_t>> configurations;
    friend bool operator==(log_facts const&, log_facts const&) = default;

    log_index last() const { return base.index + entries.size(); }
    /// Precondition: base.index <= i <= last().
    log_id id_at(log_index i) const {
        return i == base.index ? base : log_id{{entries[i - base.index - 1].first}, i};
    }
    void append(entry_run const& run) {
        for_each_entry(run, [&](entry_view const& e) {
            entries.emplace_back(e.header.term.value, e.header.crc);
            if (e.header.kind == entry_kind::configuration) note(e.header.id(), e.payload);
        });
    }
    void truncate_after(log_index i) {
        if (i < last()) entries.resize(i - base.index);
        std::erase_if(configurations, [&](auto const& c) { return i < c.first.index; });
    }
    void compact_to(log_base const& to) {
        auto const later = std::exchange(configurations, {});
        entries.erase(entries.begin(), entries.begin() + std::ptrdiff_t(to.at.index - base.index));
        begin_behind(to);
        for (auto const& c : later)
            if (to.at.index < c.first.index) configurations.push_back(c);
    }
    void reset_to(log_base const& to) {
        entries.clear();
        configurations.clear();
        begin_behind(to);
    }
    void note(log_id id, bytes_view payload) {
        configurations.emplace_back(id, codecs::crc32c(0, payload));
    }

private:
    void begin_behind(log_base const& to) {
        base = to.at;
        for (auto const& c : to.configurations) note(c.at, c.payload.view());
    }
};

/// Names the first part in which two logs differ, in the words of `recovered_log`.
inline char const* first_difference(log_facts const& a, log_facts const& b) {
    if (a.cluster != b.cluster) return "`identity.cluster`";
    if (a.ballot != b.ballot) return "`ballot`";
    if (a.joined != b.joined) return "`joined`";
    if (a.base != b.base) return "`base`";
    if (a.last() != b.last()) return "`last`";
    return a.entries != b.entries ? "the entries" : "`configurations`";
}

/// What a store says that was just opened: what open reported, and all entries, read from the disk.
/// If the two do not agree, `error` says so and the result is empty.
template <class Store>
log_facts facts_of(Store& store, recovered_log const& r, failure& error) {
    auto const refuse = [&](char const* why) {
        error = {errc::store_corrupt, why};
        return log_facts{};
    };
    log_facts facts;
    facts.ballot = r.ballot;
    facts.joined = r.joined;
    facts.cluster = r.identity.cluster;
    facts.base = r.base;
    for (auto i = next(r.base.index); i <= r.last;) {
        entry_runs runs;
        error = store.read(i, 5, 3000, runs);
        if (error) return {};
        auto const first = i;
        for (auto const& run : runs) {
            if (run.first != i || !check_run(run.first, run.count, run.bytes))
                return refuse("read returned entries that are out of order, incomplete or damaged");
            facts.append(run);
            i = i + run.count;
        }
        if (i == first) return refuse("an entry that open reported cannot be read");
    }
    std::size_t run = 0;
    for (auto i = next(r.base.index); i <= r.last; i = next(i)) {
        while (run + 1 < r.terms.size() && r.terms[run + 1].first <= i) ++run;
        if (run >= r.terms.size() || r.terms[run].term != facts.id_at(i).term)
            return refuse("the terms that open reported differ from those of the entries");
    }
    facts.configurations.clear();
    for (auto const& c : r.configurations) facts.note(c.at, c.payload.view());
    return facts;
}

}  // namespace quorate::inline v1::testing

#endif
