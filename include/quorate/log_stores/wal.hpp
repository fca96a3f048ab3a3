// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_WAL_HPP
#define QUORATE_LOG_STORES_WAL_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/batch_builder.hpp>
#include <quorate/log_stores/detail/disk_log.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/wal_options.hpp>
#include <quorate/space.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::log_stores {

/// The write-ahead log: one ordered stream of ballots, facts, entries, truncations, compactions and
/// identities (rule: one-write-stream), in segment files whose space is taken ahead. What is staged
/// while one sync runs goes into the next one (group commit without a timer).
/// doc/contributing/formats/wal.md has the format, and says what recovery can and cannot tell
/// apart. `Files` is a file policy (files.hpp), by default `system_files`.
///
/// `begin_sync` and `sync` with nothing staged write the durable mark behind the last batch. An
/// idle driver may do so once, so that recovery can tell damage of that batch from a torn tail;
/// again, it does nothing.
///
/// The two sides of the contract share `taken_` only: begin_sync fills it, end_sync empties it.
/// Once `sync` has failed, every call that can fail gives that failure, `open` too. To try again
/// from the disk, make a new object (rule: failed-sync-is-final; Z11).
template <class Files>
class wal {
    static_assert(check_files<Files>());

public:
    static constexpr bool blocking = true;
    /// A mark stands on a page of its own (rule: damage-is-no-torn-tail), so a log of rare writes
    /// grows by a page for each, however short they are.
    static inline std::uint64_t const mark_bytes = page_of<Files>();

    using options = wal_options<Files>;
    using submitter = wal;
    using overlapper = std::conditional_t<overlapping_files<Files>, wal, void>;

    explicit wal(options o)
        : directory_{resolved<Files>(std::move(o.directory))},
          segment_bytes_{o.segment_bytes},
          writes_directly_{o.direct_writes},
          tail_{o.memory_bytes_max},
          disk_{o.files, directory_, o.segment_bytes} {
        if (o.inline_writes) disk_.use_inline_writes();
    }
    // The destructor writes nothing. A record that was staged but not synced is lost, as in a
    // crash; writing it now could make an old vote durable after a newer one.
    wal(wal const&) = delete;
    wal& operator=(wal const&) = delete;

    void save_ballot(ballot b) { staged_.emplace_back(b); }
    void save_joined(log_index i) { staged_.emplace_back(joined_fact{i}); }
    /// Precondition: run.first == last + 1, and its bytes were checked.
    void append(entry_run run) {
        assert(run.count != 0);
        assert(run.first == next(tail_.last()));
        tail_.append(run);
        staged_.emplace_back(std::move(run));
    }
    /// A truncation is one more record: a cut of the file could take along a ballot that was
    /// written behind the entries (rule: truncation-is-a-record; Z58).
    void truncate_after(log_index i) {
        if (i >= tail_.last()) return;
        tail_.truncate_after(i);
        staged_.emplace_back(truncation{{{}, i}});  // disk_log knows the term
    }
    void compact_to(log_base base) {
        assert(base.is_lawful());
        if (base.at.index <= tail_.base()) return;
        assert(base.at.index <= tail_.last());
        tail_.compact_to(base.at.index);
        staged_.emplace_back(compaction{std::move(base)});
    }
    void reset_to(log_base base) {
        assert(base.is_lawful());
        tail_.reset(base.at.index, base.at.index);
        staged_.emplace_back(log_reset{std::move(base)});
    }
    void bind_cluster(cluster_id c) { staged_.emplace_back(c); }
    void save_commit(log_index i) { disk_.save_commit(i); }

    bool staged() const { return !staged_.empty() || !next_.empty(); }
    void begin_sync() {
        assert(taken_.empty());
        if (next_.empty()) tail_.taken();
        else tail_.taken_aside();
        taken_.swap(next_.empty() ? staged_ : next_);
    }
    failure sync() { return disk_.sync(taken_); }
    bool submits() const { return writes_directly_; }
    bool submit_sync(int signal)
        requires direct_files<Files>
    {
        return writes_directly_ && disk_.submit(taken_, signal);
    }
    bool submit_next_sync(int signal)
        requires overlapping_files<Files>
    {
        if (!next_.empty() || !disk_.submit_next(staged_, signal)) return false;
        next_.swap(staged_);
        tail_.set_aside();
        return true;
    }
    bool has_sync_ended() const { return disk_.has_write_ended(); }
    bool confirm_sync() { return disk_.confirm(); }
    sync_path last_sync_path() const { return disk_.last_sync_path(); }
    void end_sync() {
        taken_.clear();
        tail_.synced();
    }

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        return tail_.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        return disk_.read(i, entries_max, bytes_max, out);
    }
    void release(log_index i) { tail_.release(i); }

    // Asked on the strand, but only while no blocking call runs.
    bool is_maintenance_due() const { return disk_.is_maintenance_due(); }
    failure maintain() { return disk_.maintain(); }
    std::optional<disk_space> free_space()
        requires measuring_files<Files>
    {
        return disk_.files().free_space(directory_);
    }

    std::pair<recovered_log, failure> open(open_request const& request) {
        std::pair<recovered_log, failure> result;
        result.second = check_options();
        if (!result.second) result.second = disk_.open(request, result.first);
        staged_.clear();
        next_.clear();
        taken_.clear();
        tail_.reset(result.first.base.index, result.first.last);
        return result;
    }
    /// Writes the durable mark if it lacks, and unlocks the directory. What is staged and was not
    /// synced is lost, as in a crash.
    void close() { disk_.close(); }

private:
    failure check_options() const {
        if (directory_.empty())
            return {errc::option_invalid,
                    "the log store needs a directory: set options.store.directory"};
        if (segment_bytes_ < wal_limits::segment_bytes_min ||
            wal_limits::segment_bytes_max < segment_bytes_)
            return {errc::option_invalid, "segment_bytes: must be between 8 KiB and 1 TiB"};
        return {};
    }

    std::string directory_;
    std::uint64_t segment_bytes_;
    bool writes_directly_;
    memory_tail tail_;                   // strand
    std::vector<staged_record> staged_;  // strand
    std::vector<staged_record> next_;    // strand: submitted ahead of their sync
    std::vector<staged_record> taken_;   // handed over: strand, then disk during sync, then strand
    disk_log<Files> disk_;               // disk
};

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
