// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_HOST_BOARD_HPP
#define QUORATE_HOSTING_DETAIL_HOST_BOARD_HPP

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/hosting/status.hpp>
#include <quorate/peer_identity.hpp>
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
        bool is_ending = false;       ///< the host stops the node, to drop or restart the replica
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
        all.reserve(entries_.size());
        for (auto const& each : entries_) all.push_back(each.first);
        return all;
    }
    std::string address() const {
        std::lock_guard const lock{guard_};
        return host_.address;
    }
    /// The status without what is counted of groups.
    host_status summary() const {
        std::lock_guard const lock{guard_};
        return host_;
    }
    /// What that host, or this one, has announced; empty if unknown.
    announced_addresses announced_by(node_id id) const {
        std::lock_guard const lock{guard_};
        if (id == host_.id) return announced_;
        auto const l = std::ranges::lower_bound(host_.links, id, {}, &link_status::id);
        if (l == host_.links.end() || l->id != id) return {};
        return {l->client_address, l->admin_address, l->program_version};
    }
    /// The first `limit` replicas above `after`. Takes the lock for one group at a time, so that
    /// the strand never waits long. A replica whose node the host is ending has no `node`.
    std::vector<replica_status> replicas(group_id after, std::size_t limit) const {
        std::vector<replica_status> found;
        while (found.size() < limit) {
            std::unique_lock lock{guard_};
            auto const at = entries_.upper_bound(after);
            if (at == entries_.end()) break;
            after = at->first;
            auto e = at->second;
            lock.unlock();
            auto node = e.node ? std::optional{e.node->status()} : std::nullopt;
            // The host may have stopped the node since the entry was copied.
            if (node && run_state::running < node->state && !keeps(after, e.node)) node.reset();
            found.push_back({after, std::move(node), std::move(e.why_not), std::move(e.absent)});
        }
        return found;
    }

    // ---- on the strand

    /// Calls `change(host_status&)`. The counts of groups are filled in by `host::status`.
    template <class F>
    void update(F change) {
        std::lock_guard const lock{guard_};
        change(host_);
    }
    void announce(announced_addresses own) {
        std::lock_guard const lock{guard_};
        host_.program_version = own.version;
        announced_ = std::move(own);
    }
    /// Keeps a catalog's replica off the board, because it has another type of state machine.
    void hide(group_id group) { hidden_ = group; }
    void put(group_id group, std::shared_ptr<Node> node = {}, std::string why_not = {}) {
        if (group == hidden_) return;
        std::lock_guard const lock{guard_};
        auto& e = entries_[group];
        e.node.swap(node);
        e.why_not = std::move(why_not);
        e.is_ending = false;
        if (!e.node) e.absent.clear();
    }
    /// Set it before the node is asked to stop. `put` clears it.
    void set_ending(group_id group, bool is_ending) {
        std::lock_guard const lock{guard_};
        auto const e = entries_.find(group);
        if (e != entries_.end()) e->second.is_ending = is_ending;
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
    bool keeps(group_id group, std::shared_ptr<Node> const& node) const {
        auto const e = entry_of(group);
        return e && e->node == node && !e->is_ending;
    }

    group_id hidden_;
    mutable std::mutex guard_;  ///< protects the members below
    host_status host_;
    announced_addresses announced_;
    std::map<group_id, entry> entries_;
};

}  // namespace quorate::inline v1::hosting

#endif
