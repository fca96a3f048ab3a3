// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LINK_BUDGET_HPP
#define QUORATE_HOSTING_DETAIL_LINK_BUDGET_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/hosting/detail/link_distances.hpp>
#include <quorate/hosting/detail/recent_sum.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Bounds the bytes of entries that all groups of a host have sent over one link, and that are not
/// acknowledged yet (rule: links-budget-their-bytes). At the bound, groups take turns. Pure.
class link_budget {
public:
    /// Each group keeps one. It is 0, and takes no memory here, while nothing is in flight.
    using account = std::uint32_t;

    /// The arguments are the options `transport.queue_bytes_max` and `inflight_bytes_max`. Half of
    /// the queue is left for forwarded writes, and for the entry that crosses the bound.
    link_budget(std::uint64_t queue_bytes, std::uint64_t inflight_bytes)
        : link_bytes_max_{queue_bytes - queue_bytes / 2} {
        if (inflight_bytes == group_options::inflight_bytes_automatic) return;
        group_bytes_ = inflight_bytes;
        link_bytes_max_ = std::max(link_bytes_max_, std::min(inflight_bytes, queue_bytes));
    }

    /// How many bytes the group may send in its next message; one larger entry may go too. After 0,
    /// it should ask again when it gets an acknowledgement, or when `take_due` names it.
    std::uint64_t take_room(group_id group, account a, node_id to) {
        auto& l = links_[to];
        auto const* const own = find_charge(a, to);
        // A large window must not make other groups wait for seconds on a slow link.
        auto const window =
            std::max(left(group_bytes_, own ? own->bytes : 0),
                     left(group_bytes_min + l.delivered.value() * l.percent / 100, l.in_flight));
        if (window == 0) return 0;
        auto const room = std::min(window, left(link_bytes_max_, l.in_flight));
        if (room != 0 && l.waiting.empty()) return room;
        auto const t = std::ranges::find(l.turns, group, &turn::group);
        if (t == l.turns.end()) {
            if (l.waiting.insert(group).second) l.queue.push_back(group);
            return 0;
        }
        t->is_called = false;
        if (room == 0) return 0;
        auto const share = std::max<std::uint64_t>(link_bytes_max_ / l.waiting.size(), share_min);
        end_turn(l, group);
        return std::min(room, share);
    }
    void on_sent(account& a, node_id to, std::uint64_t bytes) {
        if (a == 0) a = open_account();
        if (auto* const own = find_charge(a, to)) own->bytes += bytes;
        else accounts_[a].push_back({to, bytes});
        links_[to].in_flight += bytes;
    }
    /// Frees what the group no longer has in flight. `in_flight(node_id)` returns the rest, or none
    /// if the group expects no acknowledgement.
    template <class F>
    void settle(account& a, F in_flight) {
        if (a == 0) return;
        for (charge& c : accounts_[a]) {
            std::optional<std::uint64_t> const rest = in_flight(c.to);
            auto const freed = left(c.bytes, rest.value_or(0));
            if (freed == 0) continue;
            auto& l = links_[c.to];
            c.bytes -= freed;
            l.in_flight -= freed;
            if (rest) l.delivered.add(freed);
        }
        std::erase_if(accounts_[a], [](charge const& c) { return c.bytes == 0; });
        if (accounts_[a].empty()) unused_.push_back(std::exchange(a, 0));
    }

    /// Returns the groups whose turn has come. Each must run a batch, and then call `pass`.
    std::vector<group_id> take_due() {
        std::vector<group_id> due;
        has_turns_ = false;
        for (auto& [id, l] : links_) {
            for (; l.turns.size() < turns_max && !l.queue.empty(); l.queue.pop_front())
                l.turns.push_back({l.queue.front()});
            has_turns_ = has_turns_ || !l.turns.empty();
            if (link_bytes_max_ <= l.in_flight) continue;
            for (turn& t : l.turns)
                if (!std::exchange(t.is_called, true)) due.push_back(t.group);
        }
        return due;
    }
    /// The group has ended a batch, or is gone. It loses the turns that it has not tried to use.
    /// Returns true if `take_due` should be called.
    bool pass(group_id group) {
        if (!has_turns_) return false;
        for (auto& [id, l] : links_) {
            auto const t = std::ranges::find(l.turns, group, &turn::group);
            if (t != l.turns.end() && t->is_called) end_turn(l, group);
        }
        return true;
    }

    /// Call it once in each heartbeat interval.
    void advance(instant now, duration heartbeat_interval, link_distances const& distances) {
        for (auto& [id, l] : links_) {
            auto const distance = distances.to(id);
            auto const span = std::max(heartbeat_interval, 3 * distance);
            l.delivered.advance(now, span);
            l.percent = static_cast<std::uint64_t>(100 * (3 * distance) / span);
        }
    }
    /// The link has gone down or come up. Its queue is empty, and its groups will hear of that.
    void forget(node_id id) {
        links_.erase(id);
        for (auto& charges : accounts_)
            std::erase_if(charges, [id](charge const& c) { return c.to == id; });
    }

private:
    static constexpr std::uint64_t group_bytes_min = 1U << 20U;
    static constexpr std::uint64_t share_min = 16U << 10U;
    /// More would often be woken in vain, and fewer would need more rounds.
    static constexpr std::size_t turns_max = 16;

    struct charge {
        node_id to;
        std::uint64_t bytes = 0;
    };
    struct turn {
        group_id group;
        bool is_called = false;  ///< `take_due` has named it since it last asked
    };
    struct link_load {
        std::uint64_t in_flight = 0;  ///< the sum of all charges for this link
        recent_sum delivered;
        std::uint64_t percent = 0;  ///< the part of `delivered` that takes three round trips
        std::vector<turn> turns;    ///< the groups that have waited longest
        std::deque<group_id> queue;
        std::set<group_id> waiting;  ///< those of `turns` and `queue`
    };

    static std::uint64_t left(std::uint64_t of, std::uint64_t used) {
        return of - std::min(of, used);
    }
    static void end_turn(link_load& l, group_id group) {
        std::erase_if(l.turns, [group](turn const& t) { return t.group == group; });
        l.waiting.erase(group);
    }
    charge* find_charge(account a, node_id to) {
        auto const at = std::ranges::find(accounts_[a], to, &charge::to);
        return at == accounts_[a].end() ? nullptr : &*at;
    }
    account open_account() {
        if (unused_.empty()) {
            accounts_.emplace_back();
            return static_cast<account>(accounts_.size() - 1);
        }
        auto const a = unused_.back();
        unused_.pop_back();
        return a;
    }

    std::uint64_t link_bytes_max_;
    std::uint64_t group_bytes_ = group_bytes_min;  ///< a group's window, whatever the link delivers
    std::map<node_id, link_load> links_;
    std::vector<std::vector<charge>> accounts_{std::vector<charge>{}};  ///< the first stays empty
    std::vector<account> unused_;
    bool has_turns_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
