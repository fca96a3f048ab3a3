// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_ROOM_LEDGER_HPP
#define QUORATE_CATALOGING_DETAIL_ROOM_LEDGER_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <quorate/cataloging/detail/tally.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Steps with lower ranks go first.
using step_rank = std::pair<std::size_t, std::uint64_t>;
using ranked_group = std::pair<step_rank, group_id>;

/// Keeps the bytes of finished moves counted until their hosts have measured them, and knows which
/// groups wait for room (rule: moves-fit-their-disks). Pure.
class room_ledger {
public:
    /// `all` must outlive this object, which updates `incoming` and `outgoing` of its hosts.
    explicit room_ledger(situation& all) : all_{all} {}

    /// Call it when a group's share changes.
    void hold_finished(group_share const& before, group_share const& after, duration now) {
        for (auto const& old : before.hosts) {
            held_bytes ended{old.incoming, old.outgoing, now + measuring_time};
            for (auto const& h : after.hosts) {
                if (h.id != old.id) continue;
                ended.incoming -= std::min(ended.incoming, h.incoming);
                ended.outgoing -= std::min(ended.outgoing, h.outgoing);
            }
            auto& host = all_.hosts[old.id];
            if (ended.incoming + ended.outgoing == 0 || !host.disk.is_known()) continue;
            host.incoming += ended.incoming;
            host.outgoing += ended.outgoing;
            held_[old.id].push_back(ended);
        }
    }
    /// Returns true if any bytes were released. A silent host reports before it gets a replica.
    bool release_measured(survey const& seen) {
        bool has_released = false;
        for (auto& [id, moves] : held_) {
            auto const reported_at =
                seen.responds(id) ? seen.hosts().at(id).complete_at : duration::max();
            for (; !moves.empty() && moves.front().until <= reported_at; moves.pop_front()) {
                all_.hosts[id].incoming -= moves.front().incoming;
                all_.hosts[id].outgoing -= moves.front().outgoing;
                has_released = true;
            }
        }
        std::erase_if(held_, [](auto const& each) { return each.second.empty(); });
        return has_released;
    }

    /// Returns false, and lists the group, if its step must wait for the moves to some host. A step
    /// that fits still waits if a more urgent one waits for the same host.
    bool admit(group_view const& g, step const& s, step_rank rank) {
        ranked_group const key{rank, g.group};
        if (s.missing_bytes != 0) blocked_[key] = {};
        for (auto const& member : s.planned) {
            auto const id = member.who.id;
            auto const incoming = all_.host(id).incoming;
            if (!g.is_newcomer(member) || incoming == 0 || g.is_catalog()) continue;
            auto const line = waiting_.find(id);
            bool const is_claimed = line != waiting_.end() && line->second.begin()->first < rank;
            if (!is_claimed && g.missing_on(id, incoming + s.spare_bytes) == 0) continue;
            blocked_[key] = id;
            waiting_[id].insert(key);
            return false;
        }
        return true;
    }
    /// Undoes `admit`.
    void forget(ranked_group const& key) {
        auto const found = blocked_.extract(key);
        if (!found || !found.mapped()) return;
        auto const line = waiting_.find(found.mapped());
        line->second.erase(key);
        if (line->second.empty()) waiting_.erase(line);
    }

    bool has_blocked() const { return !blocked_.empty(); }
    bool has_waiting() const { return !waiting_.empty(); }
    bool awaits_reports() const { return !held_.empty(); }
    /// The groups that would not fit even after the moves in flight.
    std::size_t without_room() const {
        auto count = blocked_.size();
        for (auto const& each : waiting_) count -= each.second.size();
        return count;
    }
    /// The most urgent groups that wait, or do not fit.
    std::vector<group_id> first_blocked(std::size_t most) const {
        std::vector<group_id> first;
        for (auto at = blocked_.begin(); at != blocked_.end() && first.size() < most; ++at)
            first.push_back(at->first.second);
        return first;
    }

private:
    /// A host measures its disk once a second.
    static constexpr duration measuring_time = std::chrono::seconds{2};

    struct held_bytes {
        std::uint64_t incoming;
        std::uint64_t outgoing;
        duration until;
    };

    situation& all_;
    std::map<node_id, std::deque<held_bytes>> held_;
    std::map<ranked_group, node_id> blocked_;  ///< with the host for whose moves it waits, if any
    std::map<node_id, std::set<ranked_group>> waiting_;  ///< no set is empty
};

}  // namespace quorate::inline v1::cataloging

#endif
