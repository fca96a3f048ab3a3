// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_JOINED_HOST_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_JOINED_HOST_HPP

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/hosting/detail/thread_share.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/groups/routes/group_creation.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A link is up if it is up on each thread that has it. The first thread's addresses and reason
/// count, because only it knows foreign hosts and a mismatch of threads.
inline void add_thread_links(std::vector<link_status>& all, std::vector<link_status> const& own) {
    for (auto const& l : own) {
        auto const at = std::ranges::lower_bound(all, l.id, {}, &link_status::id);
        if (at == all.end() || at->id != l.id) {
            all.insert(at, l);
        } else if (!l.is_up) {
            at->is_up = false;
            if (!at->why) at->why = l.why;
        }
    }
}

/// Adds the summary of a further thread to that of the first. Neither has counts of groups.
inline void add_thread_summary(host_status& all, host_status const& own) {
    if (all.state != own.state)
        all.state = std::max(all.state, own.state) <= run_state::running ? run_state::starting
                                                                         : run_state::stopping;
    if (!all.failure) all.failure = own.failure;
    add_thread_links(all.links, own.links);
    all.log.bytes += own.log.bytes;
    all.log.live_bytes += own.log.live_bytes;
    all.log.moved_bytes += own.log.moved_bytes;
    all.log.syncs += own.log.syncs;
    all.log.slow_syncs += own.log.slow_syncs;
    if (all.disk.level < own.disk.level) all.disk = own.disk;
    all.is_full = all.is_full || own.is_full;
    all.is_catching_up = all.is_catching_up || own.is_catching_up;
}

/// The tables of a host's threads.
struct thread_handles {
    std::vector<host_handle> all;

    host_handle const& of(group_id group) const {
        return all[hosting::thread_of(group, static_cast<std::uint32_t>(all.size()))];
    }
    host_status status() const {
        auto sum = all.front().status();
        for (std::size_t i = 1; i < all.size(); ++i) add_thread_summary(sum, all[i].status());
        return sum;
    }
    /// Reads only one replica ahead on each thread, because each costs a copy of its status.
    std::vector<hosting::replica_status> groups(group_id after, std::size_t limit) const {
        std::vector<hosting::replica_status> found;
        std::vector<hosting::replica_status> ahead;
        auto const read = [&](host_handle const& thread) {
            for (auto& r : thread.groups(after, 1)) ahead.push_back(std::move(r));
        };
        for (auto const& thread : all) read(thread);
        while (found.size() < limit && !ahead.empty()) {
            auto const lowest =
                std::ranges::min_element(ahead, {}, &hosting::replica_status::group);
            after = lowest->group;
            found.push_back(std::move(*lowest));
            ahead.erase(lowest);
            read(of(after));
        }
        return found;
    }
};

/// Presents the threads as one host. Callbacks run on any of them.
[[gnu::cold]] inline host_handle join_threads(std::vector<host_handle> all) {
    auto h = all.front();
    if (all.size() == 1) return h;
    auto const threads = std::make_shared<thread_handles const>(thread_handles{std::move(all)});
    h.status = [threads] { return threads->status(); };
    h.groups = [threads](group_id after, std::size_t limit) {
        return threads->groups(after, limit);
    };
    h.find = [threads](group_id g) { return threads->of(g).find(g); };
    h.why_missing = [threads](group_id g) { return threads->of(g).why_missing(g); };
    h.create = [threads](group_id g, creation_request r, std::function<void(cluster_answer)> done) {
        mark_witnesses(r.members, threads->status());
        return threads->of(g).create(g, std::move(r), std::move(done));
    };
    h.destroy = [threads](group_id g, std::function<void(error_code)> done) {
        threads->of(g).destroy(g, std::move(done));
    };
    h.drop = [threads](group_id g, std::function<void(error_code)> done) {
        threads->of(g).drop(g, std::move(done));
    };
    h.announce = [threads](std::string announced_addresses::*which, std::string const& address) {
        for (auto const& thread : threads->all)
            if (auto bad = thread.announce(which, address)) return bad;
        return failure{};
    };
    h.when_stopped = [threads](std::function<void()> const& done) -> std::function<void()> {
        auto const running = std::make_shared<std::atomic<std::size_t>>(threads->all.size());
        auto const count = [running, done] {
            if (--*running == 0) done();
        };
        std::vector<std::function<void()>> cancellers;
        cancellers.reserve(threads->all.size());
        for (auto const& thread : threads->all) cancellers.push_back(thread.when_stopped(count));
        return [cancellers] {
            for (auto const& cancel : cancellers) cancel();
        };
    };
    return h;
}

}  // namespace quorate::inline v1::service

#endif
