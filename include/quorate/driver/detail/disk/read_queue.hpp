// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_READ_QUEUE_HPP
#define QUORATE_DRIVER_DETAIL_DISK_READ_QUEUE_HPP

#include <algorithm>
#include <array>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Entries that are wanted from the disk: for a follower, for a watcher or, without either, for
/// this node's own state machine.
struct read_job {
    std::optional<core::load_request> load;
    log_index first;
    std::uint32_t entries_max = 0;
    std::uint64_t bytes_max = 0;
    std::uint64_t watcher = 0;

    bool is_for_machine() const { return !load && watcher == 0; }
};

/// Shares the disk between syncs and three kinds of readers (rule: disk-is-shared). The kinds take
/// turns, and a sync waits only for a bounded share of each.
///
/// - The node's own state machine, for which clients wait, gets one read between two syncs. That
///   read grows until it takes as long as a sync.
/// - Lagging followers get a tenth of the time while clients write, and so do watchers: a read is
///   small, and a pause of nine times its length follows. They also get two bytes for each byte
///   that is written, in up to as much time as the syncs take. Otherwise they would never catch up.
class read_queue {
public:
    bool empty() const { return size_ == 0; }
    /// Precondition: the state machine and the watchers each have no other read in the queue.
    void push(read_job const& r) {
        assert(r.load || readers_[r.is_for_machine() ? machine : watchers].jobs.empty());
        readers_[r.load ? followers : r.is_for_machine() ? machine : watchers].jobs.push_back(r);
        ++size_;
    }
    /// Takes the read that should begin now, if any. `sync_waits`: a sync begins otherwise.
    std::optional<read_job> take(instant now, bool sync_waits) {
        if (size_ == 0) return std::nullopt;
        for (std::size_t step = 1; step <= readers_.size(); ++step) {
            auto const kind = (current_ + step) % readers_.size();
            auto& r = readers_[kind];
            if (r.jobs.empty() || !(sync_waits ? precedes_sync(kind, now) : due(kind) <= now))
                continue;
            current_ = kind;
            --size_;
            return kind == machine ? enlarged(r.jobs.take_front()) : reduced(r.jobs.take_front());
        }
        return std::nullopt;
    }
    /// When the first pause of a waiting read ends; instant::max() if no read waits for a pause.
    instant deadline() const {
        auto first = instant::max();
        for (std::size_t kind = 0; size_ != 0 && kind < readers_.size(); ++kind)
            if (!readers_[kind].jobs.empty() && due(kind) != instant::min())
                first = std::min(first, due(kind));
        return first;
    }

    /// A sync has written so many entries and bytes.
    void on_synced(std::uint64_t entries, std::uint64_t bytes, duration took) {
        sync_ = {entries, bytes, std::min(took, pause_max)};
        for (auto& r : readers_) {
            r.spent = {};
            r.has_writers = r.has_writers || bytes != 0;
            r.credit = std::min<std::int64_t>(r.credit, 0) +
                       static_cast<std::int64_t>(2 * bytes * r.jobs.size());
        }
    }
    /// The read that `take` gave last has returned so many bytes.
    void on_read(std::uint64_t bytes, instant since, instant now) {
        auto& r = readers_[current_];
        auto const took = now - since;
        if (current_ == machine) {
            bool const grows = r.has_writers && took < sync_.took;
            scale_ = std::clamp<std::uint64_t>(grows ? 2 * scale_ : scale_ / 2, 1, scale_max);
        }
        r.spent += std::max(took, charge_min);
        r.has_writers = false;
        r.credit = std::max<std::int64_t>(r.credit, 0) - static_cast<std::int64_t>(bytes);
        r.pause_ends = now + std::min(pause_factor * took, pause_max);
    }

private:
    static constexpr std::size_t machine = 0;
    static constexpr std::size_t followers = 1;
    static constexpr std::size_t watchers = 2;

    static constexpr int pause_factor = 9;
    static constexpr duration pause_max = std::chrono::milliseconds{100};
    /// A coarse clock measures no time for a read, and free reads could delay a sync forever.
    static constexpr duration charge_min = std::chrono::microseconds{50};
    static constexpr std::uint64_t reduced_bytes = 256U << 10U;
    static constexpr std::uint64_t scale_max = 128;
    static constexpr std::uint64_t enlarged_entries_max = 1U << 20U;
    static constexpr std::uint64_t enlarged_bytes_max = 32U << 20U;

    struct reader {
        core::ring<read_job> jobs;
        duration spent{};          ///< on its reads since the last sync
        bool has_writers = false;  ///< entries were synced since its last read
        std::int64_t credit = 0;   ///< bytes that it may read without a pause
        instant pause_ends{};
    };
    struct finished_sync {
        std::uint64_t entries = 0;
        std::uint64_t bytes = 0;
        duration took{};  ///< at most pause_max
    };

    /// When this kind may use an idle disk; instant::min() if it has no pause.
    instant due(std::size_t kind) const {
        auto const& r = readers_[kind];
        return kind != machine && r.has_writers && r.credit <= 0 ? r.pause_ends : instant::min();
    }
    bool precedes_sync(std::size_t kind, instant now) const {
        auto const& r = readers_[kind];
        if (r.spent == duration{}) return due(kind) <= now;
        return kind != machine && (0 < r.credit ? 1 : pause_factor) * r.spent < sync_.took;
    }
    /// A read for the state machine covers at least twice the last sync, so that it catches up.
    read_job enlarged(read_job job) const {
        if (!readers_[machine].has_writers) return job;
        job.entries_max = static_cast<std::uint32_t>(
            std::min(std::max(scale_ * job.entries_max, 2 * sync_.entries), enlarged_entries_max));
        job.bytes_max =
            std::min(std::max(scale_ * job.bytes_max, 2 * sync_.bytes), enlarged_bytes_max);
        return job;
    }
    read_job reduced(read_job job) const {
        if (readers_[current_].has_writers)
            job.bytes_max = std::min(job.bytes_max, std::max(reduced_bytes, 2 * sync_.bytes));
        return job;
    }

    std::array<reader, 3> readers_;
    std::size_t size_ = 0;            ///< the number of jobs of all readers
    std::size_t current_ = watchers;  ///< the kind that read last
    finished_sync sync_;              ///< the last one
    std::uint64_t scale_ = 1;         ///< of the state machine's reads
};

}  // namespace quorate::inline v1::driver

#endif
