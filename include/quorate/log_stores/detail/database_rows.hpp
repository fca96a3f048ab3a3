// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DATABASE_ROWS_HPP
#define QUORATE_LOG_STORES_DETAIL_DATABASE_ROWS_HPP

#include <algorithm>
#include <array>
#include <boost/endian/conversion.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The format of a log in an ordered database. Pure.
///
/// An entry has its index as key, big-endian, and its encoding (entry_run.hpp) as value, which has
/// a checksum. Everything else is a *fact*, whose key is a word that sorts after all indexes. The
/// fact `seal` has the last index and a checksum of the other facts.
namespace quorate::inline v1::log_stores {

inline std::string_view row_text(bytes_view b) {
    return {reinterpret_cast<char const*>(b.data()), b.size()};
}
inline bytes_view row_bytes(std::string_view s) { return std::as_bytes(std::span{s}); }

class entry_key {
public:
    /// The keys of this index and of all greater ones would sort among the facts.
    static constexpr log_index limit{std::uint64_t{'a'} << 56U};

    explicit entry_key(log_index i) : big_{boost::endian::native_to_big(i.value)} {}
    std::string_view view() const { return {reinterpret_cast<char const*>(&big_), sizeof big_}; }

    /// Returns nothing if `key` is not that of an entry.
    static std::optional<log_index> index_of(std::string_view key) {
        std::uint64_t big = 0;
        if (key.size() != sizeof big) return std::nullopt;
        std::memcpy(&big, key.data(), sizeof big);
        log_index const i{boost::endian::big_to_native(big)};
        return i < limit ? std::optional{i} : std::nullopt;
    }

private:
    std::uint64_t big_;
};

/// A commit index, with the start that knew it: an earlier release may have changed the log since.
using stamped_commit = std::pair<start_number, log_index>;

/// The decoded facts of a log.
struct database_facts {
    member_id owner;  ///< none if the database has no log
    start_number start;
    quorate::ballot ballot;
    log_index joined;
    cluster_id cluster;
    log_base base;
    stamped_commit commit;
    std::optional<log_index> last;  ///< known only if there is a seal
};

/// The encoded facts of a log, or those that a write changes.
class fact_rows {
public:
    enum name : std::uint8_t { ballot, base, cluster, commit, identity, joined, start, seal };
    static constexpr std::array<std::string_view, 8> keys{"ballot",   "base",   "cluster", "commit",
                                                          "identity", "joined", "start",   "seal"};
    /// No fact has a lower key, and no entry has this key or a higher one.
    static constexpr std::string_view lowest_key = "a";

    template <class T>
    void set(name fact, T const& value) {
        writer out;
        out(value);
        values_[fact] = row_text(out.view());
    }
    void set_base(log_base const& b) {
        saved_base saved{b.at, {}};
        for (auto const& [at, payload] : b.configurations)
            saved.second.push_back({at, {payload.view().begin(), payload.view().end()}});
        set(base, saved);
    }
    /// Takes a row of the database, unless its key is unknown.
    void set_row(std::string_view key, std::string_view value) {
        for (std::size_t k = 0; k < keys.size(); ++k)
            if (keys[k] == key) values_[k] = value;
    }
    /// Takes all facts that `changed` has.
    void update(fact_rows const& changed) {
        changed.for_each([&](std::string_view k, std::string_view value) { set_row(k, value); });
    }
    /// Returns the value of `seal` for these facts, and a log that ends at `last`.
    std::pair<log_index, std::uint32_t> seal_for(log_index last) const {
        std::uint32_t sum = 0;
        for (std::size_t k = 0; k < seal; ++k)
            sum = codecs::crc32c(codecs::crc32c(sum, row_bytes(keys[k])), row_bytes(values_[k]));
        return {last, sum};
    }
    bool has(name fact) const { return !values_[fact].empty(); }
    void clear() {
        for (auto& value : values_) value.clear();
    }
    /// Calls `f(key, value)` for each fact that is set.
    template <class F>
    void for_each(F f) const {
        for (std::size_t k = 0; k < keys.size(); ++k)
            if (!values_[k].empty()) f(keys[k], std::string_view{values_[k]});
    }

    /// Fails with store_corrupt if a fact is damaged, or if a log lacks the seal that it needs.
    failure decode(bool needs_seal, database_facts& out) const {
        saved_base saved;
        std::pair<log_index, std::uint32_t> sealed;
        for (auto const& f :
             {get(identity, out.owner), get(start, out.start), get(ballot, out.ballot),
              get(joined, out.joined), get(cluster, out.cluster), get(base, saved),
              get(commit, out.commit), get(seal, sealed)})
            if (f) return f;
        if (has(seal)) out.last = sealed.first;
        if (has(seal) && sealed != seal_for(sealed.first))
            return damaged("the vote or another fact");
        if (!has(seal) && needs_seal && out.owner)
            return {errc::store_corrupt,
                    "the log's checksum is missing; if the database declared has_checksums when "
                    "the log was created, declare it again; otherwise replace this member"};
        out.base.at = saved.first;
        for (auto const& [at, payload] : saved.second)
            out.base.configurations.push_back({at, shared_bytes::copy_of(payload)});
        return {};
    }

private:
    using saved_base = std::pair<log_id, std::vector<std::pair<log_id, std::vector<std::byte>>>>;

    /// Leaves the value as it is if the fact is not set.
    template <class T>
    failure get(name fact, T& value) const {
        if (!has(fact)) return {};
        reader in{row_bytes(values_[fact])};
        in(value);
        return in.done() ? failure{} : damaged(keys[fact]);
    }
    static failure damaged(std::string_view what) {
        return {errc::store_corrupt, codecs::concat({what, " is damaged; replace this member"})};
    }

    std::array<std::string, keys.size()> values_;  // empty if not set
};

/// Makes a run of the rows of a scan that begins at the key of `first`.
class run_collector {
public:
    /// Precondition: entries_max != 0.
    run_collector(log_index first, std::uint32_t entries_max, std::uint64_t bytes_max)
        : first_{first}, entries_max_{entries_max}, bytes_max_{bytes_max} {}

    /// Returns false if it takes no more rows.
    bool operator()(std::string_view key, std::string_view value) {
        if (!entry_key::index_of(key)) return false;
        if (count_ != 0 && bytes_.size() + value.size() > bytes_max_) return false;
        bytes_.bytes(row_bytes(value));
        return ++count_ < entries_max_;
    }
    /// Appends the run, if it has entries. Fails with store_corrupt if one is damaged or missing.
    failure finish(bool may_be_empty, entry_runs& out) const {
        auto run = check_run(first_, count_, shared_bytes::copy_of(bytes_.view()));
        if (!run || (count_ == 0 && !may_be_empty))
            return {errc::store_corrupt,
                    codecs::concat({"missing or damaged entries between log index ", first_.value,
                                    " and ", first_.value + count_, "; replace this member"})};
        if (count_ != 0) out.push_back(*std::move(run));
        return {};
    }

private:
    log_index first_;
    std::uint32_t entries_max_;
    std::uint64_t bytes_max_;
    writer bytes_;
    std::uint32_t count_ = 0;
};

}  // namespace quorate::inline v1::log_stores

#endif
