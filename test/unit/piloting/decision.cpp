// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/piloting/detail/decision.hpp>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_decision)

using namespace piloting_test;
using quorate::piloting::decide;
using quorate::piloting::plan_ahead;
using quorate::piloting::server;

namespace {

/// Such as "replace 4": the action and the servers that it relies on. Empty without a change.
std::string decision(situation const& s, quorate::autopilot_options const& o = {}) {
    auto const c = decide(s, o);
    if (!c) return "";
    std::string text = to_string(c->action);
    for (node_id const id : c->relies_on) text += " " + std::to_string(id.value);
    return text;
}
/// Voters 1 and 2 work.
situation beside_two(std::vector<server> others) {
    others.insert(others.begin(), {voter(1), voter(2)});
    return situation_of(three, std::move(others));
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_new_disk_is_readmitted_once_it_is_steady) {
    BOOST_TEST(decision(beside_two({wiped(voter(3), 9s)})) == "");
    auto const s = beside_two({wiped(voter(3)), spare(4)});
    auto c = decide(s, {});
    BOOST_REQUIRE(c.has_value());
    BOOST_TEST(c->reason == "readmit node 3, which has answered with another disk for 10 s");
    BOOST_TEST((c->member({3}).store == s.member({3})->other_store));
    BOOST_TEST((c->seats.empty() && c->members.size() == 4));
}

// (rule: autopilot-keeps-roles)
BOOST_AUTO_TEST_CASE(a_new_disk_in_the_other_role_is_not_readmitted) {
    auto s = beside_two({wiped(voter(3))});
    s.servers.back().other_store.high = quorate::witness_mark;
    BOOST_TEST(decision(s) == "");
    BOOST_TEST(decision(beside_two({wiped(witness(voter(3)))})) == "readmit 3");
}

BOOST_AUTO_TEST_CASE(a_voter_that_every_election_needs_is_replaced_instead_of_readmitted) {
    auto const* const system = "commit 2 of (1, 2, 3) elect 3 of (1, 2, 3)";
    auto const after = [&](duration d) {
        return decision(situation_of(system, {voter(1), voter(2), wiped(voter(3), d), spare(4)}));
    };
    BOOST_TEST(after(10s) == "");
    BOOST_TEST(after(5min) == "replace 4");
}

BOOST_AUTO_TEST_CASE(a_spare_takes_the_place_of_a_dead_voter_which_becomes_a_spare) {
    BOOST_TEST(decision(beside_two({silent(voter(3), 299s), spare(4)})) == "");
    auto c = decide(beside_two({dead(voter(3)), spare(4, "east")}), {});
    BOOST_REQUIRE(c.has_value());
    BOOST_TEST(c->reason ==
               "give the place of node 3 to node 4 (zone east), after a silence of 5 min");
    BOOST_TEST((c->seats == std::vector<quorate::renaming>{{{3}, {4}}}));
    BOOST_TEST((c->members.size() == 4 && c->member({3}).spare == true));
    c = decide(beside_two({with(voter(3), server_health::cannot_store, 5min), spare(4)}), {});
    BOOST_REQUIRE(c.has_value());
    BOOST_TEST(contains(c->reason, "because node 3 has not stored the log for 5 min"));
}

BOOST_AUTO_TEST_CASE(only_a_steady_spare_that_has_caught_up_gets_a_seat) {
    auto waits = spare(4);
    waits.retry_in = 1s;
    for (server const& other :
         {learner(4), with(spare(4), server_health::catching_up, 1h),
          with(spare(4), server_health::working, 9s), silent(spare(4), 1s), waits})
        BOOST_TEST(decision(beside_two({dead(voter(3)), other})) == "");
}

BOOST_AUTO_TEST_CASE(a_type_that_cannot_rename_keeps_its_voters) {
    auto s = beside_two({dead(voter(3)), spare(4)});
    s.quorum.can_rename = [](auto) { return false; };
    BOOST_TEST(decision(s) == "");
}

// (rule: autopilot-leaves-lost-quorums)
BOOST_AUTO_TEST_CASE(a_lost_quorum_is_left_to_the_operator) {
    for (server const& second : {dead(voter(2)), wiped(voter(2))})
        BOOST_TEST(decision(situation_of(three, {voter(1), second, wiped(voter(3), 1h), spare(4),
                                                 spare(5), applicant(6)})) == "");
}

// (rule: autopilot-is-patient) (rule: zones-need-their-level)
BOOST_AUTO_TEST_CASE(nothing_is_decided_in_a_pause_near_a_change_or_without_the_level) {
    auto const due = beside_two({dead(voter(3)), spare(4)});
    auto const decision_if = [&](auto alter) {
        auto s = due;
        alter(s);
        return decision(s);
    };
    BOOST_TEST(decision_if([](situation& s) { s.quiet_for = 10s; }) == "replace 4");
    BOOST_TEST(decision_if([](situation& s) { s.quiet_for = 9s; }) == "");
    BOOST_TEST(decision_if([](situation& s) { s.is_changing = true; }) == "");
    BOOST_TEST(decision_if([](situation& s) { s.is_paused = true; }) == "");
    BOOST_TEST(decision_if([](situation& s) { s.has_level = false; }) == "");
}

BOOST_AUTO_TEST_CASE(an_applicant_is_admitted_as_a_spare_once_it_is_steady) {
    BOOST_TEST(decision(beside_two({voter(3), with(applicant(4), server_health::working, 9s)})) ==
               "");
    auto c = decide(beside_two({voter(3), applicant(4, "east")}), {});
    BOOST_REQUIRE(c.has_value());
    auto const& added = c->member({4});
    BOOST_TEST((added.spare == true && added.zone == "east" && added.address == "n4:1"));
    BOOST_TEST(c->seats.empty());
}

// (rule: removed-servers-stay-out)
BOOST_AUTO_TEST_CASE(an_applicant_is_refused_with_data_a_members_id_or_beyond_the_limit) {
    auto removed = applicant(4);
    removed.is_empty = false;
    BOOST_TEST(decision(beside_two({voter(3), removed})) == "");
    BOOST_TEST(decision(beside_two({voter(3), applicant(3)})) == "");
    BOOST_TEST(decision(beside_two({voter(3), applicant(4)}), {.members_max = 3}) == "");
    BOOST_TEST(decision(beside_two({voter(3), removed, applicant(5)}), {.members_max = 4}) ==
               "admit 5");
}

BOOST_AUTO_TEST_CASE(only_silent_spares_are_removed_and_only_on_request) {
    quorate::autopilot_options const o{.remove_after = 1h};
    BOOST_TEST(decision(beside_two({voter(3), silent(spare(4), 100h)})) == "");
    BOOST_TEST(decision(beside_two({voter(3), silent(spare(4), 59min)}), o) == "");
    BOOST_TEST(decision(beside_two({silent(voter(3), 2h), silent(learner(4), 2h)}), o) == "");
    auto s = beside_two({voter(3), silent(spare(4), 1h)});
    BOOST_REQUIRE(decision(s, o) == "remove 4");
    BOOST_TEST(decide(s, o).value_or(quorate::piloting::change{}).members.size() == 3U);
    s.servers.back().retry_in = 1s;
    BOOST_TEST(decision(s, o) == "");
}

BOOST_AUTO_TEST_CASE(a_site_that_a_fallback_has_left_keeps_its_learners_and_spares) {
    quorate::autopilot_options const o{.remove_after = 1h};
    auto s = beside_two({voter(3), silent(learner(4), 2h), silent(spare(5, "w"), 2h), spare(6)});
    s.servers[3].zone = "w";
    BOOST_TEST(decision(s, o) == "");
    s.servers[3].zone = "x";
    BOOST_TEST(decision(s, o) == "remove 5");
}

BOOST_AUTO_TEST_CASE(the_most_urgent_change_comes_first) {
    auto s = situation_of(five, {voter(1, "a"), voter(2, "a"), voter(3, "a"), wiped(voter(4, "b")),
                                 dead(voter(5, "c")), wiped(spare(6)), spare(7, "c"),
                                 silent(spare(8), 1h), applicant(9)});
    quorate::autopilot_options const o{.remove_after = 1h};
    s.servers[0].announced_zone = "d";
    BOOST_TEST(decision(s, o) == "readmit 4");
    s.servers[3] = voter(4, "b");
    BOOST_TEST(decision(s, o).starts_with("replace"));
    s.servers[4] = voter(5, "c");
    BOOST_TEST(decision(s, o) == "readmit 6");
    s.servers[5] = spare(6);
    BOOST_TEST(decision(s, o) == "store_zones 1");
    s.servers[0].announced_zone = "a";
    BOOST_TEST(decision(s, o) == "admit 9");
    s.servers.pop_back();
    BOOST_TEST(decision(s, o) == "spread 7");
    s.servers[2].zone = "b";
    BOOST_TEST(decision(s, o) == "remove 8");
}

BOOST_AUTO_TEST_CASE(a_plan_waits_for_the_last_of_its_conditions) {
    auto s = beside_two({silent(voter(3), 4min), spare(4)});
    auto const due_in = [&] {
        auto const planned = plan_ahead(s, {});
        return planned ? planned->due_in : -1s;
    };
    BOOST_TEST((due_in() == 1min));
    s.servers[2].failed_for = 5min;
    BOOST_TEST((due_in() == 0s));
    s.servers[3].since = 7s;
    BOOST_TEST((due_in() == 3s));
    s.quiet_for = 2s;
    BOOST_TEST((due_in() == 8s));
    s.servers[3].retry_in = 40s;
    BOOST_TEST((due_in() == 40s));
    s.servers.pop_back();
    BOOST_TEST((due_in() == -1s));
}

BOOST_AUTO_TEST_CASE(a_plan_is_the_first_decision_that_waiting_brings) {
    quorate::autopilot_options const o{5s, 15s, 20s};
    int planned_count = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        auto dice = seed;
        auto const draw = [&](std::uint64_t n) { return quorate::codecs::splitmix64(dice) % n; };
        auto s = beside_two({voter(3), spare(4), spare(5)});
        if (draw(4) == 0) s.servers.push_back(applicant(6));
        for (server& each : s.servers) {
            bool const works = each.role == server_role::applicant || draw(3) != 0;
            each = with(each, works ? server_health::working : static_cast<server_health>(draw(5)),
                        std::chrono::seconds{draw(12)});
            each.zone = std::string(1, "abc"[draw(3)]);
            if (draw(4) == 0) each.retry_in = std::chrono::seconds{draw(20)};
        }
        s.quiet_for = std::chrono::seconds{draw(8)};
        std::optional<quorate::piloting::change> first;
        duration wait = -1s;
        while (!first && wait < 21s) first = decide(advanced(s, wait += 1s), o);
        auto const planned = plan_ahead(s, o);
        BOOST_REQUIRE_MESSAGE(planned.has_value() == first.has_value(), "seed " << seed);
        if (!planned || !first) continue;
        ++planned_count;
        BOOST_TEST((planned->due_in == wait && planned->change.reason == first->reason),
                   "seed " << seed);
    }
    BOOST_TEST(planned_count > 80);
}

BOOST_AUTO_TEST_SUITE_END()
