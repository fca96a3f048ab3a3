// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_THREAD_TEAM_HPP
#define QUORATE_HOSTING_DETAIL_THREAD_TEAM_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/hosting/detail/thread_share.hpp>
#include <vector>

namespace quorate::inline v1::hosting {

struct shared_port;

/// A host keeps room for the next snapshots of so many of its largest replicas.
inline constexpr std::size_t snapshots_with_room = 4;

/// The largest of the sizes that were added, in bytes.
struct largest_snapshots {
    std::array<std::uint64_t, snapshots_with_room> sizes{};

    void add(std::uint64_t bytes) {
        auto& least = *std::ranges::min_element(sizes);
        least = std::max(least, bytes);
    }
    std::uint64_t sum() const {
        std::uint64_t all = 0;
        for (auto const bytes : sizes) all += bytes;
        return all;
    }
};

/// What counts against `groups_max` and `live_bytes_max`.
struct host_usage {
    std::uint64_t groups = 0;
    std::uint64_t live_bytes = 0;
};

/// All that the engines of a host's threads share. The process sets the functions and the port
/// before it makes an engine.
class thread_team {
public:
    /// The rest of an engine's opening. A step returns false if the engine has failed or stopped.
    struct opening {
        std::function<bool()> open_links;
        std::function<bool()> start_replicas;
        std::function<void()> close;
    };

    explicit thread_team(std::uint32_t count) : shares_(count) {}

    // These store a thread's figures, and return those of the whole host. Thread-safe.

    host_usage combine(std::uint32_t thread, host_usage own) {
        std::lock_guard const lock{guard_};
        shares_[thread].usage = own;
        host_usage all;
        for (auto const& s : shares_) {
            all.groups += s.usage.groups;
            all.live_bytes += s.usage.live_bytes;
        }
        return all;
    }
    largest_snapshots combine(std::uint32_t thread, largest_snapshots const& own) {
        std::lock_guard const lock{guard_};
        shares_[thread].snapshots = own;
        largest_snapshots all;
        for (auto const& s : shares_)
            for (auto const bytes : s.snapshots.sizes) all.add(bytes);
        return all;
    }
    disk_health combine(std::uint32_t thread, disk_health own) {
        std::lock_guard const lock{guard_};
        shares_[thread].disk = own;
        for (auto const& s : shares_) own = std::max(own, s.disk);
        return own;
    }
    std::size_t combine_exposed(std::uint32_t thread, std::size_t groups) {
        std::lock_guard const lock{guard_};
        shares_[thread].exposed = groups;
        std::size_t all = 0;
        for (auto const& s : shares_) all += s.exposed;
        return all;
    }

    /// Queues a function for a thread. May be called from any thread.
    std::function<void(std::uint32_t thread, std::function<void()>)> post;
    std::function<void()> pause;  ///< see `paused_threads`
    std::function<void()> resume;
    /// Called on the first thread, once for each engine whose log is open.
    std::function<void(std::uint32_t thread, opening)> on_log_open;
    shared_port* port = nullptr;
    std::weak_ptr<void> catalog;  ///< the first engine's `cataloging::shell`
    driver::shared_reservations reservations;

private:
    struct share {
        host_usage usage;
        largest_snapshots snapshots;
        disk_health disk = disk_health::good;
        std::size_t exposed = 0;
    };
    std::mutex guard_;
    std::vector<share> shares_;
};

/// While it lives, the other threads wait between two handlers, so the first thread may use their
/// engines (rule: catalog-pauses-the-threads). Only that thread makes one, which blocks until the
/// others wait. Pauses may nest. Without a team, it does nothing.
class [[nodiscard]] paused_threads {
public:
    explicit paused_threads(thread_team* team) : team_{team} {
        if (team_) team_->pause();
    }
    paused_threads(paused_threads const&) = delete;
    paused_threads& operator=(paused_threads const&) = delete;
    ~paused_threads() {
        if (team_) team_->resume();
    }

private:
    thread_team* team_;
};

}  // namespace quorate::inline v1::hosting

#endif
