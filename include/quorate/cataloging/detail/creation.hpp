// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_CREATION_HPP
#define QUORATE_CATALOGING_DETAIL_CREATION_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/hosting/detail/placement.hpp>
#include <quorate/known_types.hpp>
#include <tuple>
#include <utility>
#include <vector>

/// Decides how a group is created. Pure.
namespace quorate::inline v1::cataloging {

/// The hosts that may have replicas of a group that wants this many. Witnesses take part only if
/// there are too few servers, and stay a minority (rule: data-decides-alone).
///
/// A witness keeps its seat for good, so it comes before a lost server only if other groups use it.
/// Otherwise a group would keep fewer copies than the others after that server has returned.
struct host_supply {
    host_supply(situation const& s, std::size_t wanted) {
        std::size_t lost_servers = 0;
        std::size_t used_witnesses = 0;
        for (auto const& [id, h] : s.hosts) {
            if (!h.is_active()) continue;
            ++(h.witness() ? witnesses : servers);
            if ((h.is_lost() || h.is_long_full) && !h.witness()) ++lost_servers;
            if (h.is_used_witness()) ++used_witnesses;
        }
        witnesses = std::max(witness_seats(wanted, servers, witnesses),
                             witness_seats(wanted, servers - lost_servers, used_witnesses));
        servers = std::min(servers, wanted - witnesses);
    }
    static std::size_t witness_seats(std::size_t wanted, std::size_t data, std::size_t others) {
        return data == 0 || wanted <= data ? 0 : std::min({others, wanted - data, data - 1});
    }
    std::size_t servers = 0;
    std::size_t witnesses = 0;
};

/// Among hosts that are equally safe, those without room at this moment come last.
inline hosting::candidate candidate_for(group_view const& g, node_id id, host_view const& h) {
    auto c = h.as_candidate(id);
    c.missing_bytes = g.missing_on(id, h.incoming);
    if (c.missing_bytes == 0 && !g.is_catalog() && h.refuses_any_size()) c.missing_bytes = 1;
    return c;
}

/// Appends up to `count` voters on active hosts for which `fits(node_id, host_view const&)` holds.
/// Returns how many are still missing.
template <class Predicate>
std::size_t add_seats(group_view const& g, std::vector<seat>& seats, std::size_t count,
                      Predicate fits) {
    if (count == 0) return 0;
    std::vector<hosting::candidate> taken;
    for (auto const& s : seats)
        if (s.votes) taken.push_back(g.all.host(s.who.id).as_candidate(s.who.id));
    std::vector<hosting::candidate> free;
    for (auto const& each : g.all.hosts)
        if (each.second.is_active() &&
            std::ranges::none_of(seats, [&](seat const& s) { return s.who.id == each.first; }) &&
            fits(each.first, each.second))
            free.push_back(candidate_for(g, each.first, each.second));
    for (auto const id : g.avoided)
        if (count < free.size()) std::erase_if(free, [&](auto const& c) { return c.id == id; });
    auto const chosen = hosting::choose_hosts(g.group, std::move(free), count, std::move(taken));
    for (auto const id : chosen)
        seats.push_back({.who = {id, {}}, .witness = g.all.host(id).witness()});
    return count - chosen.size();
}

/// Gives priority 1 to the server that is preferred by the fewest groups, and 0 to the others.
inline void prefer_least_used(situation const& all, std::vector<seat>& seats) {
    auto const best = std::ranges::min_element(seats, {}, [&](seat const& s) {
        auto const& h = all.host(s.who.id);
        return std::tuple{!s.votes || s.witness, !h.responds() || h.is_lost(), h.is_full,
                          !h.is_active(), h.preferred};
    });
    for (auto& s : seats) s.priority = &s == &*best;
}

/// The members of a new group; empty if too few hosts have room. Hosts that have made an empty
/// replica come first, so a new leader continues the attempt of the last one. Silent and then
/// full hosts fill the seats that are left, and lost hosts come last.
inline std::vector<seat> first_seats(group_view const& g) {
    std::vector<seat> seats;
    for (auto const& [id, priority] : g.record->hosts)
        seats.push_back({{id, {}}, priority, true, g.all.host(id).witness()});
    if (!seats.empty()) return seats;
    host_supply const supply{g.all, g.wanted_voters()};
    for (bool const witness : {false, true}) {
        auto left = witness ? supply.witnesses : supply.servers;
        auto const add = [&](bool is_lost, auto fits) {
            left = add_seats(g, seats, left, [&](node_id id, host_view const& h) {
                return h.witness() == witness && h.is_lost() == is_lost && fits(id, h);
            });
        };
        for (bool const is_lost : {false, true}) {
            add(is_lost, [&](node_id id, auto const&) { return g.empty_on(id); });
            add(is_lost, [&](node_id id, auto const& h) { return h.responds() && g.has_slot(id); });
            add(is_lost, [&](node_id, auto const& h) { return !h.responds(); });
            add(is_lost, [&](node_id, auto const& h) { return h.is_full; });
        }
        if (left != 0) return {};
    }
    return seats;
}

/// A UUID that no replica has, for a seat whose host was down or full when the group was created.
inline incarnation placeholder_of(seat const& s) {
    return {s.witness ? witness_mark : 1, s.who.id.value};
}

/// Encodes the first configuration. A seat without a store is later repaired like a lost disk.
inline failure make_first_entry(situation const& all, cluster_id uuid,
                                std::vector<seat> const& seats, byte_string const& quorum,
                                first_entry& out) {
    std::vector<membership::member> members;
    std::optional<std::uint32_t> level;
    for (auto s : seats) {
        auto const& host = all.host(s.who.id).record;
        if (s.who.store && !s.witness)
            out.members.insert(s.priority == 0 ? out.members.end() : out.members.begin(), s.who);
        if (!s.who.store) s.who.store = placeholder_of(s);
        if (!s.witness) level = levels::common(level.value_or(host.level), host.level);
        members.push_back({s.who, host.address, {}, s.priority});
    }
    for (auto const& s : seats)  // a witness reads configurations too
        if (level) *level &= all.host(s.who.id).record.level | ~levels::with_rule_digests;
    return all.quorums.encode_first(std::move(members), quorum, {uuid, level.value_or(0)},
                                    out.payload);
}

/// The next step of a group that is being created (rule: live-before-the-first-entry).
inline step create(group_view const& g) {
    auto seats = first_seats(g);
    auto const responds = [&](seat const& s) { return g.all.host(s.who.id).responds(); };
    auto const takes_part = [&](seat const& s) {
        return responds(s) && (!g.all.host(s.who.id).is_full || g.has_slot(s.who.id));
    };
    if (!seats.empty() && !g.decides(seats, g.record->quorum, responds))
        return {step_kind::obstacle, {}, "too many of its hosts are silent; start them"};
    if (seats.empty() || !g.decides(seats, g.record->quorum, takes_part))
        return {step_kind::obstacle,
                {},
                "too few active hosts have room for it; add a host, or raise the limits",
                errc::host_full};
    auto next = step::local({}, {order_kind::prepare, g.group});
    for (auto& s : seats) {
        if (auto const* const r = g.empty_on(s.who.id)) s.who.store = r->store;
        else if (takes_part(s)) next.hosts.push_back(s.who.id);
    }
    if (next.hosts.empty()) {
        if (std::ranges::none_of(seats, &seat::priority) && g.record->quorum.empty())
            prefer_least_used(g.all, seats);
        first_entry first;
        if (make_first_entry(g.all, g.record->uuid_of(g.group), seats, g.record->quorum, first))
            return {step_kind::obstacle,
                    {},
                    "its hosts do not form a valid configuration; destroy the group",
                    errc::configuration_invalid};
        next = step::record({edits::groups{{g.group.value, g.group.value},
                                           {group_state::live, g.record->base, g.record->replicas,
                                            g.record->is_exact}},
                             edits::first{g.group, std::move(first)}});
    }
    next.planned = std::move(seats);
    return next;
}

/// The next step of a live group that may lack its first entry. One member gets the entry, and
/// replicates it. If that fails, the next member gets the same entry.
inline step seed(group_view const& g, first_entry const& first) {
    if (g.leader || !g.is(group_state::live)) return step::record({edits::first{g.group}});
    for (auto const& m : first.members)
        if (auto const* const r = g.on(m.id); r && r->store == m.store && r->seats.empty() &&
                                              r->state < replica_state::stopped && g.responds(*r))
            return step::local({m.id}, {.what = order_kind::seed,
                                        .group = g.group,
                                        .cluster = g.uuid,
                                        .store = m.store,
                                        .payload = first.payload});
    return {};
}

}  // namespace quorate::inline v1::cataloging

#endif
