// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_LOG_SPACE_HPP
#define QUORATE_DRIVER_DETAIL_DISK_LOG_SPACE_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/log_store.hpp>
#include <quorate/message.hpp>
#include <quorate/node/status.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// Notices that a log stays at its limit because no snapshot gets saved. A leader with such a log
/// would reject writes forever, so it hands over (rule: stuck-snapshots-lose-their-turn).
class stuck_log {
public:
    /// `progress` changes while the node applies, saves or compacts. The log is stuck once that has
    /// not happened for `patience`, and until it has room. Returns true if `is_stuck` has changed.
    bool update(bool is_at_limit, std::uint64_t progress, instant now, duration patience) {
        auto const low_bits = static_cast<std::uint32_t>(progress);
        bool const has_progress = std::exchange(progress_, low_bits) != low_bits;
        if (!std::exchange(is_at_limit_, is_at_limit) || has_progress) since_ = now;
        bool const is_stuck = is_at_limit && (is_stuck_ || patience <= now - since_);
        return std::exchange(is_stuck_, is_stuck) != is_stuck;
    }
    bool is_stuck() const { return is_stuck_; }

private:
    instant since_{};
    std::uint32_t progress_ = 0;
    bool is_at_limit_ = false;
    bool is_stuck_ = false;
};

/// Connects a replica's snapshots to the limit of its log, and to the free space of the log's disk.
/// A store may have a limit or not. It may measure its own disk, or share its host's measurements.
/// For any other durable store, the disk of the node's `Records` is measured. This class hides
/// these differences. Only `measure` runs outside the node's strand.
template <class Store, class Records = std::monostate>
class log_space {
    static constexpr bool has_limit = log_stores::bounded_log<Store>;
    static constexpr bool measures =
        log_stores::measuring_log<Store> ||
        (log_stores::measuring_log<Records> && !log_stores::volatile_log<Store> &&
         !log_stores::log_sharer<Store>);
    static constexpr bool shares = requires(Store& store) { store.shared_space(); };

public:
    static constexpr bool knows_room = measures || shares;

    /// See `node_options::disk_reserve_bytes`.
    explicit log_space(std::uint64_t reserve_bytes) : monitor_{reserve_bytes} {}

    /// Passes the log's limit to the snapshots. Returns true if `is_stuck` has changed.
    template <class Snapshots, class Raft>
    bool apply_limit([[maybe_unused]] Store& store, [[maybe_unused]] Snapshots& snapshots,
                     [[maybe_unused]] Raft const& raft, [[maybe_unused]] log_index applied,
                     [[maybe_unused]] instant now, [[maybe_unused]] duration patience) {
        if constexpr (has_limit) {
            snapshots.bound_log(store.quota());
            auto const progress = raft.base().index.value + applied.value + snapshots.bytes_saved();
            return stuck_.update(store.quota().is_reached(), progress, now, patience);
        } else {
            return false;
        }
    }
    /// Whether the log has stayed at its limit without progress for `patience`, and is still there.
    bool is_stuck() const { return stuck_.is_stuck(); }
    /// Whether a follower drops new entries, which its leader will send again. It does so only
    /// while it has committed entries to compact: otherwise it might need the new entries to commit
    /// the old ones (rule: limits-reject-before-the-append).
    template <class Raft>
    static bool must_compact_first([[maybe_unused]] Store& store,
                                   [[maybe_unused]] Raft const& raft) {
        if constexpr (has_limit)
            return store.quota().is_far_exceeded() && raft.base().index < raft.commit();
        else return false;
    }
    /// How many more bytes the log can take before `apply_limit` or `reserve` has work.
    template <class Snapshots>
    static std::uint64_t idle_bytes(Store& store, Snapshots const& snapshots)
        requires has_limit
    {
        constexpr std::uint64_t mebibyte = 1U << 20U;  // the unit of `expect_snapshot`
        return std::min(store.quota().bytes_until_near(),
                        mebibyte - snapshots.bytes_needed() % mebibyte);
    }

    /// Tells the store how much space the snapshots need, and lets them reserve it.
    template <class Snapshots>
    void reserve([[maybe_unused]] Store& store, [[maybe_unused]] Snapshots& snapshots) {
        if constexpr (requires { store.expect_snapshot(std::uint64_t{}); })
            store.expect_snapshot(snapshots.bytes_needed());
        if constexpr (measures) snapshots.reserve_from(monitor_);
        else if constexpr (shares) snapshots.reserve_from(store.shared_space());
    }
    /// The size of the largest snapshot that a full member asks for. It must fit, and usually be
    /// smaller than the member's own snapshot of `own_bytes`
    /// (rule: full-members-take-smaller-snapshots).
    template <class Raft>
    std::uint64_t snapshot_bytes_max([[maybe_unused]] Store& store, Raft const& raft,
                                     std::uint64_t own_bytes, bool has_database) const
        requires knows_room
    {
        std::uint64_t room = 0;
        if constexpr (measures) room = monitor_.room() / 2;
        else room = store.shared_space().room() / 8;  // other groups ask too
        // The host may be full of entries that it cannot compact, because no leader confirms them.
        // A database takes none of the host's memory, so any snapshot frees that memory.
        bool const any_size_helps =
            log_stores::log_sharer<Store> && has_database && raft.commit() < raft.last_index();
        return any_size_helps ? room : std::min(room, own_bytes / 8 * 7);
    }

    /// Whether to report a full disk before answering `m`. A new leader probes before its first
    /// heartbeat, and would otherwise send all the entries that this node lacks.
    bool must_report_before([[maybe_unused]] message const& m,
                            [[maybe_unused]] member_id self) const {
        if constexpr (measures) {
            if (monitor_.status().level < disk_level::full) return false;
            auto const* const probe = std::get_if<messages::append>(&m.body);
            return probe && probe->count == 0 && m.to == self;
        } else {
            return false;
        }
    }

    /// True if `measure` and `end_measuring` must follow. `written` counts all bytes that were
    /// given to the log.
    template <class Snapshots>
    bool begin_measuring([[maybe_unused]] instant now, [[maybe_unused]] std::uint64_t written,
                         [[maybe_unused]] Snapshots& snapshots) {
        if constexpr (measures) {
            if (!monitor_.is_due(now, written)) return false;
            monitor_.begin(now, written, snapshots.bytes_needed());
        }
        return measures;
    }
    /// Blocks. Precondition: `begin_measuring` has returned true.
    void measure([[maybe_unused]] Store& store, [[maybe_unused]] Records& records) {
        if constexpr (measures) {
            assert(monitor_.is_measuring());
            monitor_.measure([&] {
                if constexpr (log_stores::measuring_log<Store>) return store.free_space();
                else return records.free_space();
            });
        }
    }
    /// Passes the result to the status, to the leader and to the snapshots.
    /// Precondition: `begin_measuring` has returned true.
    template <class Announcer, class Network, class Snapshots>
    void end_measuring([[maybe_unused]] Announcer& announcer, [[maybe_unused]] Network& network,
                       [[maybe_unused]] Snapshots& snapshots) {
        if constexpr (measures) {
            assert(monitor_.is_measuring());
            announcer.notice_if_any(monitor_.end(snapshots.bytes_needed()));
            announcer.board().set(&node_status::disk, monitor_.status());
            network.set_disk_level(monitor_.status().level);
            bool const fits = announcer.board().now().snapshots.bytes < monitor_.room();
            snapshots.compact_early(fits ? monitor_.need() : compaction_need::trim);
        }
    }
    /// When an idle node must measure again; instant::max() if never.
    instant deadline([[maybe_unused]] instant now) const {
        if constexpr (measures) return monitor_.deadline(now);
        else return instant::max();
    }

private:
    struct no_monitor {
        explicit no_monitor(std::uint64_t) {}
    };

    [[no_unique_address]] std::conditional_t<measures, space_monitor, no_monitor> monitor_;
    stuck_log stuck_;
};

}  // namespace quorate::inline v1::driver

#endif
