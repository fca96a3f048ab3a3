// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_DRAIN_FORECAST_HPP
#define QUORATE_CATALOGING_DETAIL_DRAIN_FORECAST_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/seat_planner.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/hosting/detail/host_disk.hpp>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Estimates for each host whether the others could take its replicas; see `catalog_space`. Groups
/// with the same members are judged together, so few hosts with many groups cost little. Pure.
class drain_forecast {
    struct layout {
        std::vector<seat> seats;  ///< ascending, without stores and priorities
        byte_string quorum;

        bool operator<(layout const& other) const {
            if (seats == other.seats)
                return std::ranges::lexicographical_compare(quorum, other.quorum);
            return std::ranges::lexicographical_compare(seats, other.seats, {}, key_of, key_of);
        }
    };
    /// For each layout, the number of groups of each size.
    using layout_table = std::map<layout, std::map<std::uint64_t, std::uint64_t>>;

public:
    struct result {
        std::uint64_t missing_bytes = 0;
        std::uint64_t stranded = 0;
        bool needs_unknown_disk = false;
    };
    /// How one group is counted.
    struct ticket {
        std::optional<layout_table::iterator> at{};
        std::uint64_t bytes = 0;
    };

    /// `all` must outlive this object.
    explicit drain_forecast(situation const& all) : all_{all} {}

    /// Counts the group anew. `planned` is as for `share_of`.
    void update(ticket& held, group_view const& g, std::vector<seat> const& planned) {
        auto const old = std::exchange(held, ticket{});
        // During a change, a custom quorum system still names the old members.
        if (g.guide && !g.is_catalog() &&
            (g.guide->quorum.empty() || (planned.empty() && !g.guide->has_target))) {
            auto const at = layouts_.try_emplace(layout_of(*g.guide, planned)).first;
            ++at->second[g.bytes];
            held = {at, g.bytes};
        }
        if (old.at != held.at || old.bytes != held.bytes) invalidate();
        if (!old.at) return;
        auto& sizes = (*old.at)->second;
        if (--sizes[old.bytes] == 0) sizes.erase(old.bytes);
        if (sizes.empty()) layouts_.erase(*old.at);
    }
    /// Call it when a host's room has changed.
    void invalidate() { is_stale_ = true; }
    /// Call it when a host's condition has changed. With other receivers, all results are void.
    void on_hosts() {
        invalidate();
        std::vector<node_id> now;
        for (auto const& [id, h] : all_.hosts)
            if (is_available(h)) now.push_back(id);
        if (std::exchange(available_, now) == now) return;
        results_.clear();
        cursor_ = {};
        due_at_ = {};
    }
    /// Judges the next hosts. It pauses in proportion to its work, and for `pause` after a round.
    void advance(duration now, duration pause) {
        if (now < due_at_ || (!cursor_ && !std::exchange(is_stale_, false))) return;
        std::uint64_t work = 0;
        auto at = all_.hosts.upper_bound(cursor_);
        for (; at != all_.hosts.end() && work < work_per_call; ++at) {
            cursor_ = at->first;
            results_[cursor_] = judge(cursor_, work);
        }
        if (at == all_.hosts.end()) cursor_ = {};
        due_at_ = now + std::max(cursor_ ? duration{} : pause,
                                 pause_per_work * static_cast<duration::rep>(work));
    }
    /// Null until the host has been judged, or if that depends on a disk of unknown size.
    result const* find(node_id id) const {
        auto const at = results_.find(id);
        return at == results_.end() || at->second.needs_unknown_disk ? nullptr : &at->second;
    }

private:
    // One unit of work is about one look at a host.
    static constexpr std::uint64_t work_per_call = 100'000;
    static constexpr std::uint64_t work_per_zone = 100;
    static constexpr duration pause_per_work = std::chrono::microseconds{1};

    /// A host, with the replicas that it has taken so far.
    struct receiver {
        node_id id;
        std::string_view zone;
        disk_facts disk;
        std::uint64_t replicas;
        std::uint64_t slots;
        std::size_t taken = 0;
    };
    /// Replicas of one size and one layout.
    struct batch {
        std::uint64_t count;
        std::size_t choices;  ///< the position of their list of receivers
    };

    static bool is_available(host_view const& h) {
        return h.is_active() && h.responds() && !h.is_lost();
    }
    static std::tuple<node_id, bool, bool> key_of(seat const& s) {
        return {s.who.id, s.votes, s.witness};
    }
    static layout layout_of(replica_report const& guide, std::vector<seat> const& planned) {
        layout out{{}, guide.quorum};
        bool const is_changing = planned.empty() && guide.has_target;
        for (auto const& s : planned.empty() ? guide.seats : planned)
            if (!s.leaves)
                out.seats.push_back({{s.who.id, {}}, 0, s.votes || is_changing, s.witness});
        std::ranges::sort(out.seats, {}, key_of);
        return out;
    }

    /// Places the largest replicas first, as the scheduler does, and stranded ones last.
    result judge(node_id leaving, std::uint64_t& work) const {
        bool const witness = all_.host(leaving).witness();
        std::vector<receiver> hosts;
        for (auto const& [id, h] : all_.hosts)
            if (is_available(h) && h.witness() == witness && !h.refuses_any_size() &&
                h.replicas < h.groups_max)
                hosts.push_back({id, h.zone(), h.disk, h.replicas, h.groups_max - h.replicas});
        // The layouts count the moves in flight as done. About half of their cost stays.
        for (auto& h : hosts) h.disk.low_mark += all_.host(h.id).incoming / 2;
        std::vector<std::vector<receiver*>> choices;
        std::multimap<std::pair<bool, std::uint64_t>, batch, std::greater<>> batches;
        for (auto const& [members, sizes] : layouts_) {
            if (!has_seat(members, leaving)) continue;
            auto receivers = choices_for(members, leaving, hosts, work);
            // No drain moves these replicas, but the repair of a majority uses any zone.
            bool const is_stranded = receivers.empty();
            if (is_stranded && members.quorum.empty())
                for (auto& h : hosts)
                    if (!has_seat(members, h.id) && h.disk.is_known()) receivers.push_back(&h);
            for (auto const& [bytes, count] : sizes)
                batches.emplace(std::pair{!is_stranded, witness ? 0 : bytes},
                                batch{count, choices.size()});
            choices.push_back(std::move(receivers));
        }
        work += layouts_.size();
        result out;
        for (auto const& [key, b] : batches) {
            auto const [is_movable, bytes] = key;
            for (auto left = b.count; left != 0; --left)
                if (!place(bytes, choices[b.choices], out) || !is_movable) ++out.stranded;
            work += b.count * (choices[b.choices].size() + 1);
        }
        return out;
    }
    static bool has_seat(layout const& members, node_id id) {
        return std::ranges::any_of(members.seats, [&](seat const& s) { return s.who.id == id; });
    }
    std::vector<receiver*> choices_for(layout const& members, node_id leaving,
                                       std::vector<receiver>& hosts, std::uint64_t& work) const {
        seen_replica const leader{{.seats = members.seats, .quorum = members.quorum}};
        group_view g{all_, {}, {}};
        g.leader = g.guide = &leader;
        seat_planner const planner{g};
        std::map<std::string_view, bool> safe_zones;
        std::vector<receiver*> choices;
        for (auto& h : hosts) {
            if (has_seat(members, h.id)) continue;
            auto const [zone, is_new] = safe_zones.try_emplace(h.zone);
            if (is_new) zone->second = planner.may_drain(leaving, h.id);
            if (zone->second) choices.push_back(&h);
        }
        work += hosts.size() + work_per_zone * safe_zones.size();
        return choices;
    }
    /// Gives a replica to the least loaded host with room, or else enlarges a disk. False if no
    /// host has a slot.
    static bool place(std::uint64_t bytes, std::vector<receiver*> const& choices, result& out) {
        auto const best = std::ranges::min_element(choices, {}, [&](receiver const* r) {
            return std::tuple{r->taken == r->slots, r->disk.missing(r->disk.cost_of(bytes)),
                              r->replicas + r->taken};
        });
        if (best == choices.end() || (*best)->taken == (*best)->slots) return false;
        auto& disk = (*best)->disk;
        auto const missing = disk.missing(disk.cost_of(bytes));
        out.missing_bytes += missing;
        disk.available += missing;
        disk.low_mark += disk.footprint_of(bytes);
        if (bytes != 0 && !disk.is_known()) out.needs_unknown_disk = true;
        if (++(*best)->taken == hosting::snapshots_with_room) disk.covered_snapshot = bytes;
        return true;
    }

    situation const& all_;
    layout_table layouts_;
    std::map<node_id, result> results_;
    std::vector<node_id> available_;
    node_id cursor_;  ///< the last host that this round has judged; none between rounds
    duration due_at_{};
    bool is_stale_ = true;
};

}  // namespace quorate::inline v1::cataloging

#endif
