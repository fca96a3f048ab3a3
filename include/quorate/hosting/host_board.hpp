// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_HOST_BOARD_HPP
#define QUORATE_HOSTING_HOST_BOARD_HPP

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/hosting/status.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// What any thread may see of a host: its status, and its nodes. Only the strand writes to it.
template <class Node>
class host_board {
public:
    struct entry {
        std::shared_ptr<Node> node;   ///< null while it starts, or if it cannot
        std::string why_not;          ///< why it cannot start; empty otherwise
        std::vector<node_id> absent;  ///< the hosts that have said that they lack the group
    };

    explicit host_board(node_id id) { host_.id = id; }

    // ---- from any thread

    std::shared_ptr<Node> find(group_id group) const {
        std::lock_guard const lock{guard_};
        auto const at = entries_.find(group);
        return at == entries_.end() ? nullptr : at->second.node;
    }
    /// None if the host has no replica of the group.
    std::optional<entry> entry_of(group_id group) const {
        std::lock_guard const lock{guard_};
        auto const at = entries_.find(group);
        return at == entries_.end() ? std::nullopt : std::optional{at->second};
    }
    run_state state() const {
        std::lock_guard const lock{guard_};
        return host_.state;
    }
    std::vector<group_id> groups() const {
        std::vector<group_id> all;
        std::lock_guard const lock{guard_};
        for (auto const& each : entries_) all.push_back(each.first);
        return all;
    }
    std::string address() const {
        std::lock_guard const lock{guard_};
        return host_.address;
    }
    /// Takes the lock for one group at a time, so that the strand never waits long.
    host_status status() const {
        std::unique_lock lock{guard_};
        auto all = host_;
        for (auto at = entries_.begin(); at != entries_.end();) {
            auto const group = at->first;
            auto const e = at->second;
            lock.unlock();
            ++all.groups;
            if (e.node) count_node(all, group, e.node->status(), e.absent);
            else if (!e.why_not.empty())
                count_trouble(all, group, trouble::stopped, [&] { return e.why_not; });
            lock.lock();
            at = entries_.upper_bound(group);
        }
        return all;
    }

    // ---- on the strand

    /// Calls `change(host_status&)`. The counts of groups are filled in by `status`.
    template <class F>
    void update(F change) {
        std::lock_guard const lock{guard_};
        change(host_);
    }
    void put(group_id group, std::shared_ptr<Node> node = {}, std::string why_not = {}) {
        std::lock_guard const lock{guard_};
        auto& e = entries_[group];
        e.node.swap(node);
        e.why_not = std::move(why_not);
        if (!e.node) e.absent.clear();
    }
    void erase(group_id group) {
        std::unique_lock lock{guard_};
        auto const gone = entries_.extract(group);
        lock.unlock();
    }
    void note_presence(group_id group, node_id at, bool is_present) {
        std::lock_guard const lock{guard_};
        auto const e = entries_.find(group);
        if (e == entries_.end()) return;
        std::erase(e->second.absent, at);
        if (!is_present) e->second.absent.push_back(at);
    }
    /// Precondition: the group is on the board.
    bool is_absent(group_id group, node_id at) const {
        return std::ranges::count(entries_.at(group).absent, at) != 0;
    }

private:
    mutable std::mutex guard_;  ///< protects the other members
    host_status host_;
    std::map<group_id, entry> entries_;
};

}  // namespace quorate::inline v1::hosting

#endif
