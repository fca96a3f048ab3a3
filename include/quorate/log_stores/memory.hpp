// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_MEMORY_HPP
#define QUORATE_LOG_STORES_MEMORY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <limits>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/log_image.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/space.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::log_stores {

/// A log in memory, for tests and for clusters that may lose everything when power fails. Its
/// "durable" means "as long as this object lives": the content stays when the same object is closed
/// and opened again. It never blocks, so the node calls it on its strand only.
class memory {
public:
    static constexpr bool blocking = false;
    /// A derived store that outlives its node must set this to false (`volatile_log`).
    static constexpr bool is_volatile = true;

    struct options {
        /// When the entries take more bytes than this, `sync` fails with store_full, and every call
        /// that can fail does so from then on. To prevent that, a node compacts its log early, and
        /// rejects writes at half of it. Keep `entry_bytes_max` far below it.
        std::uint64_t bytes_max = std::numeric_limits<std::uint64_t>::max();
    };

    memory() = default;
    explicit memory(options const& o) : options_{o} {}

    void save_ballot(ballot b) {
        ballot_ = b;
        staged_ = true;
    }
    void save_joined(log_index i) {
        joined_ = i;
        staged_ = true;
    }
    void append(entry_run run) {
        assert(run.count != 0);
        assert(run.first == next(entries_.last()));
        note(run);
        entries_.append(std::move(run));
        staged_ = true;
    }
    void truncate_after(log_index i) {
        if (i >= entries_.last()) return;
        entries_.truncate_after(i);
        outline_.truncate_after(i);
        commit_ = std::min(commit_, i);
        staged_ = true;
    }
    void compact_to(log_base base) {
        assert(base.is_lawful());
        if (base.at.index <= base_.index) return;
        if (base.at.index == entries_.last()) return reset_to(std::move(base));
        entries_.compact_to(base.at.index);
        outline_.compact_to(base);
        base_ = base.at;
        staged_ = true;
    }
    void reset_to(log_base base) {
        assert(base.is_lawful());
        entries_.reset(base.at.index, base.at.index);
        outline_.reset_to(base);
        commit_ = std::min(commit_, base.at.index);
        base_ = base.at;
        staged_ = true;
    }
    void bind_cluster(cluster_id c) {
        identity_.cluster = c;
        staged_ = true;
    }
    void save_commit(log_index i) { commit_ = std::max(commit_, std::min(i, last())); }

    bool staged() const { return staged_; }
    void begin_sync() { staged_ = false; }
    failure sync() {
        if (!failed_ && entries_.bytes() > options_.bytes_max)
            failed_ = {errc::store_full, "the in-memory log is full; raise bytes_max"};
        return failed_;
    }
    void end_sync() {}

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        return entries_.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        static_cast<void>(load(i, entries_max, bytes_max, out));
        return failed_;
    }
    void release(log_index) {}  // does nothing: this is the only copy

    std::pair<recovered_log, failure> open(open_request const& request) {
        auto const made = !identity_.node;
        if (failed_) return {{}, failed_};
        if (made && request.mode == open_mode::must_exist)
            return {{},
                    {errc::store_not_found,
                     "the in-memory log store is empty; bootstrap or join a cluster first"}};
        if (made) identity_ = {request.node, request.fresh, {}};
        if (identity_.node != request.node)
            return {{},
                    {errc::store_foreign,
                     "this log store belongs to node " + std::to_string(identity_.node.value) +
                         ", not to node " + std::to_string(request.node.value) +
                         "; check the node ID"}};
        start_.value += 1;
        auto found = contents();
        found.created = made;
        return {std::move(found), failure{}};
    }
    void close() {}

    /// What `open` would report of all that was staged, with the start number of the last opening.
    recovered_log contents() const {
        return {.identity = identity_,
                .start = start_,
                .ballot = ballot_,
                .joined = joined_,
                .base = base_,
                .last = entries_.last(),
                .terms = outline_.terms,
                .configurations = outline_.configurations,
                .note = {},
                .commit = commit_};
    }
    log_outline const& outline() const { return outline_; }
    log_id base() const { return base_; }
    log_index last() const { return entries_.last(); }
    log_index joined() const { return joined_; }
    log_index commit() const { return commit_; }
    /// Precondition: base().index <= i <= last().
    log_id id_at(log_index i) const { return outline_.id_at(i, base_); }
    /// The bytes of the entries in memory, which `bytes_max` bounds.
    std::uint64_t bytes() const { return entries_.bytes(); }
    log_quota quota() const { return {entries_.bytes(), options_.bytes_max / 2}; }

private:
    void note(entry_run const& run) {
        for_each_entry(run, [&](entry_view const& e) {
            outline_.append(e.header.id());
            if (e.header.kind != entry_kind::configuration) return;
            // The slice goes when the entry does: a base brings its own configurations.
            auto const offset = static_cast<std::size_t>(e.payload.data() - run.bytes.data());
            outline_.append_configuration(e.header.id(), run.bytes.slice(offset, e.payload.size()));
        });
    }

    options options_;
    store_identity identity_;
    start_number start_;
    quorate::ballot ballot_;
    log_index joined_;
    log_index commit_;
    log_id base_;
    memory_tail entries_{std::numeric_limits<std::uint64_t>::max()};
    log_outline outline_;
    bool staged_ = false;
    failure failed_;
};

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
