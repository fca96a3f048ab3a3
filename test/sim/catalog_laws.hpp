// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_LAWS_HPP
#define QUORATE_TEST_SIM_CATALOG_LAWS_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/network.hpp>
#include <set>
#include <string>
#include <vector>

/// Judges the placement of one group by the true state of the hosts (O37, O38). It shares no code
/// with the catalog.
namespace quorate_test::cataloged {

using namespace quorate;
using sim::decision_rule;

/// A host, as it concerns one group.
struct true_host {
    char zone = 0;  ///< 0: it shares a zone with no other host
    bool witness = false;
    bool runs = false;
    bool is_active = false;  ///< it runs, and is not being drained
    incarnation store{};     ///< of its replica; none unless that works
    std::size_t replicas = 0;
};
using true_hosts = std::array<true_host, sim::nodes_max + 1>;

inline bool works(true_hosts const& all, member_id m) { return all[m.id.value].store == m.store; }
inline bool has_host(decision_rule const& rule, std::size_t n) {
    return std::ranges::count(rule.members, node_id{n}, &member_id::id) != 0;
}
inline std::string text_of(decision_rule const& rule) {
    std::string text;
    for (auto const m : rule.voters)
        text += " " + std::to_string(m.id.value) + "/" + std::to_string(m.store.low % 100);
    return text;
}

/// How many working voters must fail to stop the group. A fleet's voters all have equal weight.
inline std::size_t failures_to_stop(decision_rule const& rule, true_hosts all) {
    std::size_t count = 0;
    for (auto const m : rule.voters) {
        if (!works(all, m) || !decides(rule, [&](member_id v) { return works(all, v); })) continue;
        all[m.id.value].store = {};
        ++count;
    }
    return count;
}
/// The zones whose loss stops the group. A host without a zone counts as one.
inline std::size_t needed_zones(decision_rule const& rule, true_hosts const& all) {
    auto const zone_of = [&](member_id m) {
        auto const zone = all[m.id.value].zone;
        return zone != 0 ? zone : static_cast<char>(m.id.value);
    };
    std::set<char> needed;
    for (auto const lost : rule.voters)
        if (!decides(rule,
                     [&](member_id m) { return works(all, m) && zone_of(m) != zone_of(lost); }))
            needed.insert(zone_of(lost));
    return needed.size();
}
inline bool is_majority(decision_rule const& rule) {
    for (std::size_t up = 0; up <= rule.members.size(); ++up) {
        bool const is_most = rule.members.size() < 2 * up;
        if (rule.commit_table[slot_set::first(up)] != is_most) return false;
    }
    return true;
}

inline bool share_zone(true_hosts const& all, std::size_t a, std::size_t b) {
    return a == b || (all[a].zone != 0 && all[a].zone == all[b].zone);
}
/// 2 if the servers of some zone commit alone, 1 if they do with the witnesses, and otherwise 0.
inline int concentration(decision_rule const& rule, true_hosts const& all) {
    auto const commits = [&](bool with_witnesses) {
        return std::ranges::any_of(rule.voters, [&](member_id first) {
            return rule.commits([&](member_id m) {
                return sim::is_server(m) ? share_zone(all, m.id.value, first.id.value)
                                         : with_witnesses;
            });
        });
    };
    return commits(false) ? 2 : commits(true) ? 1 : 0;
}
/// Whether a majority can take all the servers that it wants, without a higher `concentration`.
inline bool can_grow_safely(decision_rule const& rule, true_hosts const& all, std::size_t wanted) {
    auto const before = concentration(rule, all);
    std::vector<std::size_t> servers;
    std::vector<std::size_t> unused;
    for (std::size_t n = 1; n < all.size(); ++n)
        if (!all[n].witness && (has_host(rule, n) || all[n].is_active))
            (has_host(rule, n) ? servers : unused).push_back(n);
    auto const witnesses = rule.voters.size() - servers.size();
    auto const size = std::min(wanted, rule.voters.size() + unused.size());
    for (auto const n : unused) {
        std::size_t votes = before == 0 ? 1 + witnesses : 1;
        for (auto const other : servers) votes += share_zone(all, n, other) ? 1U : 0U;
        if (before == 2 || 2 * votes <= size) servers.push_back(n);
    }
    return size <= servers.size() + witnesses;
}

/// Whether a witness takes the place of one server of a majority, and the servers are still most
/// voters. `is_given_up(member_id)` must hold for that server.
template <class Predicate>
bool makes_way_for_witness(decision_rule const& before, decision_rule const& after,
                           Predicate is_given_up) {
    auto left = before.voters;
    std::erase_if(left, [&](member_id m) { return has_host(after, m.id.value); });
    auto const servers = std::ranges::count_if(after.voters, sim::is_server);
    return left.size() == 1 && is_given_up(left.front()) && is_majority(before) &&
           is_majority(after) && before.voters.size() == after.voters.size() &&
           servers + 1 == std::ranges::count_if(before.voters, sim::is_server) &&
           std::ssize(after.voters) < 2 * servers;
}
/// What is wrong with a change, whatever the state of the hosts.
inline char const* judge_shape(decision_rule const& before, decision_rule const& after,
                               bool may_shrink) {
    if (after.voters.size() < before.voters.size() && may_shrink && is_majority(before)) return "";
    if (after.voters.size() < before.voters.size()) return "has fewer voters";
    if (std::ranges::count_if(after.voters, sim::is_server) <
        std::ranges::count_if(before.voters, sim::is_server))
        return "gives a server's seat to a witness";
    if (is_majority(before) ? !is_majority(after) : before.commit_table != after.commit_table)
        return "has another quorum system";
    return "";
}
/// What a move makes worse.
inline char const* judge_move(decision_rule const& before, decision_rule const& after,
                              true_hosts const& all) {
    for (auto const m : after.voters)
        if (!has_host(before, m.id.value) && !all[m.id.value].is_active)
            return "adds a host that is down or being drained";
    if (after.voters.size() < before.voters.size()) return "";
    auto const stops_at = failures_to_stop(before, all);
    if (failures_to_stop(after, all) < stops_at) return "survives fewer failures of hosts";
    if (concentration(after, all) < concentration(before, all)) return "";
    // A group that needs each of its hosts survives no zone's loss anyway.
    if (1 < stops_at && after.voters.size() == before.voters.size() &&
        needed_zones(before, all) < needed_zones(after, all))
        return "depends on more zones";
    return "";
}

/// Why the catalog should still move this voter to host `to`; empty if it should not.
inline char const* reason_to_move(decision_rule const& rule, true_hosts all, member_id from,
                                  std::size_t to) {
    auto const source = all[from.id.value];
    if (!all[to].is_active || all[to].witness != source.witness || has_host(rule, to)) return "";
    bool const has_failed = !works(all, from);
    if (has_failed && is_majority(rule)) return "does not work";
    auto after = rule;
    member_id const moved{{to}, all[to].store = from.store};
    std::ranges::replace(after.members, from, moved);
    std::ranges::replace(after.voters, from, moved);
    if (concentration(rule, all) < concentration(after, all)) return "";
    if (has_failed) {
        auto const is_elsewhere = [&](member_id m) { return !share_zone(all, m.id.value, to); };
        return decides(rule, is_elsewhere) && !decides(after, is_elsewhere) ? "" : "does not work";
    }
    if (needed_zones(rule, all) < needed_zones(after, all)) return "";
    if (!source.is_active) return "is being drained";
    auto const neighbors = [&](char zone) {
        return std::ranges::count_if(rule.voters, [&](member_id m) {
            return m != from && zone != 0 && all[m.id.value].zone == zone;
        });
    };
    auto const there = neighbors(all[to].zone);
    bool const keeps_zones =
        there == 0 || source.zone == all[to].zone || needed_zones(after, all) == 0;
    if (!is_majority(rule) || !keeps_zones ||
        !std::ranges::all_of(rule.voters, [&](member_id m) { return works(all, m); }))
        return "";
    if (there < neighbors(source.zone)) return "shares its zone";
    return there == neighbors(source.zone) && all[to].replicas + 1 < source.replicas
               ? "has more than its share"
               : "";
}
/// What the catalog should still change of a group that wants this many voters.
inline std::string judge_placement(decision_rule const& rule, true_hosts const& all,
                                   std::size_t wanted, bool is_exact) {
    auto const voters = rule.voters.size();
    // A witness cannot stay beside a single server, so a failed server may have to stay too.
    bool const can_shrink =
        std::ranges::all_of(rule.voters, sim::is_server) ||
        std::ranges::all_of(rule.voters, [&](member_id m) { return works(all, m); });
    if (is_exact && can_shrink && is_majority(rule) && wanted < voters)
        return "has too many voters";
    for (std::size_t n = 1; n < all.size(); ++n) {
        auto const host = " host " + std::to_string(n);
        if (voters < wanted && is_majority(rule) && all[n].is_active && !all[n].witness &&
            !has_host(rule, n) && (is_exact || can_grow_safely(rule, all, wanted)))
            return "could grow to" + host;
        for (auto const m : rule.voters) {
            if (m.id.value == n && all[n].runs && !works(all, m))
                return "lacks its replica on" + host;
            if (std::string const why = reason_to_move(rule, all, m, n); !why.empty())
                return codecs::concat(
                    {"member ", m.id.value, " ", why, ", and could move to", host});
        }
    }
    return {};
}

}  // namespace quorate_test::cataloged

#endif
