// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/analysis/advice.hpp>
#include <tools/quoratectl/common/advice.hpp>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_advice)

using namespace examples;

namespace {
constexpr search_options briefly{.steps_max = 10'000'000};
auto const five = threshold_tree::of("3 of (a,b,c,d,e)");
}  // namespace

BOOST_AUTO_TEST_CASE(a_faster_system_is_reached_by_steps_that_are_each_lawful) {
    auto const a = must(advise(five, regions("eeuua"), {{1, 0}}, briefly));
    BOOST_TEST(is_close(*a.value_now - a.value, 79));
    BOOST_TEST(a.system.text() == "commit 2 of (1, 2, 3, 4, 5) elect 4 of (1, 2, 3, 4, 5)");
    BOOST_REQUIRE(a.steps.size() == 3U);
    BOOST_TEST(!broken_laws<sequential_terms>(five, a.system).empty());
    BOOST_TEST((a.steps[0].survives == tolerance{2, 1} && a.steps[0].copies == 3));
    BOOST_TEST((a.steps[1].jointly == a.system && a.steps[1].survives == tolerance{1, 0}));
    BOOST_TEST((a.steps[2].decides == a.system && a.steps[2].copies == 2));
    BOOST_TEST(a.leaders[0].node == 2U);
}

BOOST_AUTO_TEST_CASE(a_system_is_kept_unless_another_one_is_clearly_better) {
    auto d = regions("eeuua");
    BOOST_TEST(must(advise(five, d, {{2, 1}}, briefly)).steps.size() == 1U);
    for (auto& row : d.round_trips)
        for (auto& time : row) time /= 1000;
    auto const a = must(advise(five, d, {{1, 0}}, briefly));
    BOOST_TEST((a.system == five && a.leaders[0].priority == 0));
}

BOOST_AUTO_TEST_CASE(new_voters_catch_up_first) {
    auto const a =
        must(advise(threshold_tree::of("2 of (a,b,c)"), regions("eeuua"), {{2, 0}}, briefly));
    BOOST_TEST(!a.value_now);
    BOOST_TEST((a.system == five && a.steps.size() == 4 && a.steps[1].catches_up));
}

BOOST_AUTO_TEST_CASE(a_present_system_that_cannot_run_is_refused) {
    auto const split = threshold_tree::of("commit 3 of (a,b,c,d) elect 2 of (a,b,c,d)");
    BOOST_TEST(fails(advise(split, regions("eeuu"), {}), fault::bad_input, "distinct terms"));
    BOOST_TEST(must(advise<distinct_terms>(split, regions("eeuu"), {}, briefly)).steps.size() > 1U);
    BOOST_TEST(fails(advise(five, regions("eeuu"), {}), fault::bad_input, "member 5"));
}

BOOST_AUTO_TEST_CASE(a_present_system_that_is_too_large_to_solve_is_not_said_to_miss_the_demands) {
    auto many = equal_nodes(16);
    many.reads.resize(32);
    auto const now = threshold_tree::of("9 of (a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p)");
    BOOST_TEST(fails(advise(now, many, {{1, 0}, strategy_goal{}}, briefly), fault::too_large,
                     "the current system"));
}

// test/servers/kv/kv_ctl.cpp has real servers, which are not far apart.
BOOST_AUTO_TEST_CASE(kv_ctl_turns_reported_round_trips_into_commands) {
    std::vector<quoratectl::seen_member> members{
        {{1}, 0, {{2, 900}, {3, 80000}, {14, 80000}, {9, 1}}},
        {{2}, 0, {{14, 80000}, {3, 80000}}},
        {{3}, 0, {{14, 700}}},
        {{14}, 0, {}},
        {{9}, 0, {}}};
    auto const ask = [&](std::vector<std::string> const& words,
                         char const* system = "majority of (1,2,3,14)") {
        auto const request = quoratectl::read_advice_request(words);
        if (auto const* bad = std::get_if<error>(&request)) return result<std::string>{*bad};
        auto const zoned = quoratectl::with_stored_zones(std::get<0>(request), {});
        if (auto const* bad = std::get_if<error>(&zoned)) return result<std::string>{*bad};
        return quoratectl::advice_text(system, members, std::get<0>(zoned), "kv_ctl");
    };
    auto const text = must(ask({"advise", "clients", "3,14"}));
    BOOST_TEST(text.ends_with("  system 'commit 2 of (1, 2, 3, 14) elect 3 of (1, 2, 3, 14)'\n"
                              "  priority 3 1\n  priority 14 1\n"),
               text);
    BOOST_TEST(must(ask({"advise", "zone", "x", "1,2,3"})).find("Node 14 is in no ZONE") !=
               std::string::npos);
    members[2].priority = members[3].priority = 7;
    BOOST_TEST(
        must(ask({"advise", "clients", "3,14"}, "commit 2 of (1,2,3,14) elect 3 of (1,2,3,14)"))
            .ends_with("No change is needed.\n"));
    BOOST_TEST(fails(ask({"advise", "zone", "x", "9"}), fault::bad_input, "9 is not a voter"));
    BOOST_TEST(
        fails(ask({"advise", "zone", "x", "1", "zone", "y", "1"}), fault::bad_input, "twice"));
    BOOST_TEST(fails(ask({"advise", "zone", "x"}), fault::bad_input, "arguments at 'zone'"));
    BOOST_TEST(fails(ask({"advise", "survive", "1", "zones"}), fault::bad_input, "name them"));
    members[2].round_trips_us = {{14, 0}};
    BOOST_TEST(fails(ask({"advise"}), fault::unreachable, "between the nodes 3 and 14"));
}

BOOST_AUTO_TEST_CASE(the_stored_zones_of_voters_count_unless_zones_are_named) {
    quorate::service::cluster_view view;
    view.members = {{.id = {1}, .votes = true, .zone = "a"},
                    {.id = {2}, .zone = "a", .spare = true}};
    using zones = std::vector<quorate::service::named_zone>;
    zones const stored{{"a", {{1}}}}, named{{"x", {{1}}}};
    quoratectl::advice_request r{{}, {}, {}, 1};
    BOOST_TEST((must(quoratectl::with_stored_zones(r, view)).zones == stored));
    r.zones = named;
    BOOST_TEST((must(quoratectl::with_stored_zones(r, view)).zones == named));
}

BOOST_AUTO_TEST_CASE(two_sites_and_a_small_third_get_a_witness) {
    auto const last_step = [](char const* now, deployment const& d) {
        auto const asked = tolerance_to_ask(placed(now, d));
        return must(advise(threshold_tree::of(now), d, {asked}, briefly)).steps.back();
    };
    auto const three = last_step("all of (a,b)", with_witnesses("c", regions("eua")));
    BOOST_TEST(three.decides.text() == "2 of (1, 2, 3)");
    BOOST_TEST((three.copies == 2 && three.with_witnesses->while_exposed == 1));
    // Another system would be a little faster with these round trips, but survive less.
    auto d = with_witnesses("e", regions("eeuua"));
    d.round_trips[0][2] = d.round_trips[2][0] = 0.9;
    auto const two_each = last_step("3 of (a,b,c,d)", d);
    BOOST_TEST((two_each.decides == five && two_each.survives == tolerance{2, 1}));
    // A majority would not survive the loss of the large site.
    auto const uneven = last_step("3 of (a,b,c,d)", with_witnesses("e", regions("eeeua")));
    BOOST_TEST((uneven.survives == tolerance{1, 1}));
}

BOOST_AUTO_TEST_CASE(quoratectl_plans_a_witness_and_knows_a_running_one) {
    std::vector<quoratectl::seen_member> members{{{1}, 0, {{2, 20000}, {3, 500}}},
                                                 {{2}, 0, {{3, 20000}}}};
    auto const ask = [&](std::vector<std::string> const& words, char const* system) {
        return quoratectl::advice_text(system, members,
                                       must(quoratectl::read_advice_request(words)), "quoratectl");
    };
    auto const planned = must(ask({"advise", "witness", "3"}, "majority of (1,2)"));
    BOOST_TEST(planned.find("Add 3 as a witness") != std::string::npos, planned);
    BOOST_TEST(planned.ends_with(
        ":\n  add 3 HOST:PORT learner witness\n  system 'majority of (1,2,3)'\n"));
    BOOST_TEST(fails(ask({"advise", "witness", "2"}, "majority of (1,2)"), fault::bad_input,
                     "node 2 is a server"));
    members.push_back({.id = {3}, .witness = true});
    BOOST_TEST(must(ask({"advise", "witness", "3"}, "majority of (1,2)"))
                   .ends_with(":\n  system 'majority of (1,2,3)'\n"));
    auto const running = must(ask({"advise"}, "majority of (1,2,3)"));
    BOOST_TEST(running.find("2 disks, or on 1 while exposed") != std::string::npos, running);
    BOOST_TEST(running.find("led by 3") == std::string::npos, running);
    BOOST_TEST(fails(ask({"advise", "clients", "3"}, "majority of (1,2,3)"), fault::bad_input,
                     "node 3 is a witness"));
}

BOOST_AUTO_TEST_SUITE_END()
