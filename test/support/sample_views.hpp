// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SAMPLE_VIEWS_HPP
#define QUORATE_TEST_SUPPORT_SAMPLE_VIEWS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/service/detail/admin/make_view.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/sample_members.hpp>

/// Clusters as node 1 sees them when it leads and all members answer.
namespace sample_views {

using quorate::service::cluster_view;
using configuration = quorate::membership::configuration<quorate::threshold_tree>;
using electorate = quorate::membership::electorate<quorate::threshold_tree>;

/// The system in this text, with a member for each seat except `vacant`.
inline electorate voters(std::string_view text, std::uint64_t vacant = 0) {
    electorate e;
    quorate::letter_names names;
    if (quorate::threshold_tree::parse(text, names, e.quorum))
        throw std::invalid_argument{"not a quorum system: " + std::string{text}};
    for (auto const id : e.quorum.members())
        if (id.value != vacant)
            e.members.push_back(
                {{id, {9, id.value}}, "10.0.0." + std::to_string(id.value) + ":7479", {id.value}});
    return e;
}

/// The same, and the members from `first_witness` on are witnesses.
inline electorate with_witnesses(std::string_view text, std::uint64_t first_witness) {
    auto e = voters(text);
    for (auto& m : e.members)
        if (first_witness <= m.who.id.value) m.who.store.high = quorate::witness_mark;
    return e;
}

inline quorate::membership_report<quorate::threshold_tree> report_of(configuration const& c) {
    quorate::membership_report<quorate::threshold_tree> r;
    r.configuration = c;
    r.committed = r.leads = true;
    r.last_index = {100};
    c.for_each_member([&](quorate::membership::member const& m) {
        r.members.push_back({m, c.is_voter(m.who), quorate::reachability::yes, {100}});
        r.members.back().admin_address = "10.0.0." + std::to_string(m.who.id.value) + ":7579";
    });
    return r;
}
inline cluster_view view(configuration const& c) {
    return quorate::service::view_of(report_of(c), sample_members::status());
}
inline cluster_view view(std::string_view text, std::uint64_t first_witness) {
    return view(configuration{with_witnesses(text, first_witness), {}});
}
inline cluster_view view(std::string_view text) { return view(configuration{voters(text), {}}); }
inline cluster_view joint_view(electorate const& from, electorate const& to) {
    return view(configuration{from, to, {1}, true});
}

inline quorate::service::member_view& member(cluster_view& v, std::uint64_t id) {
    return *std::ranges::find(v.members, quorate::node_id{id}, &quorate::service::member_view::id);
}
inline cluster_view with_down(cluster_view v, std::initializer_list<std::uint64_t> ids) {
    for (auto const id : ids) member(v, id).answers = quorate::reachability::no;
    return v;
}
/// The cluster has been exposed for 40 s, and these members lack the newest committed entry.
inline cluster_view exposed(cluster_view v, std::initializer_list<std::uint64_t> stale) {
    v.commit = {100};
    v.exposed_for = std::chrono::seconds{40};
    for (auto const id : stale) member(v, id).match = {99};
    return v;
}
/// The members get these zones, in the order of their IDs.
inline cluster_view with_zones(cluster_view v, std::initializer_list<char const*> zones) {
    std::uint64_t id = 0;
    for (auto const* const zone : zones) member(v, ++id).zone = zone;
    return v;
}
/// Adds a spare that answers, with the next ID.
inline cluster_view with_spare(cluster_view v) {
    auto spare = v.members.back();
    spare.id = {spare.id.value + 1};
    spare.address = "10.0.0." + std::to_string(spare.id.value) + ":7479";
    spare.votes = false;
    spare.spare = true;
    v.members.push_back(spare);
    return v;
}
/// As if the quorum type did not describe itself by gates.
inline cluster_view without_gates(cluster_view v) {
    for (auto& system : v.quorum.systems)
        system.commit_gates = system.election_gates = std::nullopt;
    return v;
}
/// What node 1 sees when node 2 leads.
inline cluster_view as_follower(cluster_view v) {
    v.leads = false;
    v.leader = {2};
    for (auto& m : v.members) {
        m.answers = quorate::reachability::unknown;
        m.lag.reset();
    }
    return v;
}

/// "majority of (1,2,...)"
inline std::string majority_text(int count) {
    std::string text = "majority of (1";
    for (int id = 2; id <= count; ++id) text += "," + std::to_string(id);
    return text + ")";
}
/// 64 listed sets over 17 voters: each has node 1 and one node of each of two groups of eight.
inline std::string listed_sets_text() {
    std::string text;
    for (int i = 0; i < 64; ++i)
        text += (i == 0 ? "any of ({1," : ", {1,") + std::to_string(2 + i / 8) + "," +
                std::to_string(10 + i % 8) + "}";
    return text + ")";
}

}  // namespace sample_views

#endif
