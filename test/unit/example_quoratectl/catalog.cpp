// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <tools/quoratectl/hosts/catalog_request.hpp>
#include <tools/quoratectl/hosts/catalog_table.hpp>
#include "four_hosts.hpp"

BOOST_AUTO_TEST_SUITE(example_quoratectl_catalog)

namespace ctl = quoratectl;
using planning_test::four_hosts, planning_test::has, planning_test::parse, planning_test::request,
    planning_test::split;

BOOST_AUTO_TEST_CASE(commands_for_one_node_keep_their_meaning) {
    auto const is_for_node = [](char const* line) {
        auto const words = split(line);
        return ctl::host_parser{words}.meant_for() == ctl::addressee::node;
    };
    for (auto const* const line : {"remove 5", "remove 5 force", "priority 1 0",
                                   "priority 1 2 force", "transfer", "transfer 2"})
        BOOST_TEST(is_for_node(line), line);
    for (auto const* const line :
         {"remove 1 5", "priority 1-9 1 0", "priority 7 spread", "transfer 7 to 2"})
        BOOST_TEST((!is_for_node(line) && parse(line).index() == 0), line);
    for (auto const* const line :
         {"priority 1 1 256", "transfer 7 2", "drop 1-2 on 1 working", "drop 1-2 working force"})
        BOOST_TEST(parse(line).index() == 1U, line);
}

BOOST_FIXTURE_TEST_CASE(a_removed_host_passes_its_priority_on, four_hosts) {
    add(1, {1, 2, 3});
    lose(3);
    auto const edits = [&] { return ctl::plan_of(request("remove 1 3"), seen).steps.at(0).edits; };
    replica(1, 0).priorities = {{{3}, 1}};
    BOOST_TEST((edits().size() == 2 && edits().front().priority == 1));
    replica(1, 0).priorities[edits().front().id] = 1;  // as after an interruption
    BOOST_TEST(edits().size() == 1U);
    BOOST_TEST(plan("priority 1 3 0") == "1 change the priorities");
    BOOST_TEST(has(plan("priority 1 9 0"), "host 9 was not found"));
    BOOST_TEST(plan("transfer 1 to 4") == "1 fails");
    BOOST_TEST(plan("transfer 1 from 2") == "1 unchanged");
}

BOOST_FIXTURE_TEST_CASE(replicas_are_moved_by_hand_only_while_no_autopilot_acts, four_hosts) {
    add(1, {1, 2, 3});
    seen.hosts.at({1}).catalog = "leaderless";
    BOOST_TEST(plan("remove 1 3") == "1 remove host 3");
    seen.hosts.at({1}).catalog = "settled";
    for (auto const* const line : {"remove 1 3", "move 1 3 4 force", "drain 3"})
        BOOST_TEST(has(plan(line), "autopilot pause"), line);
    seen.hosts.at({2}).catalog = "paused";
    BOOST_TEST(plan("remove 1 3") == "1 remove host 3");
}

BOOST_FIXTURE_TEST_CASE(a_backup_has_the_groups_that_the_catalog_lists, four_hosts) {
    add(1, {1, 2, 4});
    add(2, {4});
    add(3, {1});
    lose(4);
    seen.live = ctl::group_set::of({1, 2});
    BOOST_TEST(plan("backup d") == "1 back up; 2 waits");
    BOOST_TEST(plan("backup d except 2") == "1 back up");
    ctl::outcome_table table{true};
    begin(table, "backup d");
    seen.live = ctl::group_set::only({1});  // group 2 was destroyed meanwhile
    begin(table, "backup d");
    BOOST_TEST(table.count(ctl::outcome_table::stage::open) == 1U);
}

BOOST_AUTO_TEST_CASE(commands_for_a_catalog_are_checked) {
    auto const rebuild =
        std::get<0>(ctl::parse_catalog_command(split("plan catalog rebuild f gone 3,2 force")));
    auto const body = ctl::request_of(rebuild);
    BOOST_TEST((rebuild.file == "f" && body.plan && body.force && body.gone.value().size() == 2));
    for (auto const* const line :
         {"catalog", "catalog backup", "catalog backup -", "plan autopilot", "autopilot stop",
          "replicas 1", "replicas 1 0", "replicas 1 10", "gone", "gone 1,1", "activate 1 force",
          "catalog choose 1 2", "catalog adopt force"})
        BOOST_TEST(has(std::get<1>(ctl::parse_catalog_command(split(line))), "usage: "), line);
}

BOOST_FIXTURE_TEST_CASE(the_catalog_counts_for_a_stop_and_for_a_drain, four_hosts) {
    ctl::payloads::catalog_overview all{
        .phase = "settled", .text = "\x1b", .leader = 1, .complete = true};
    for (std::uint64_t id = 1; id <= 4; ++id)
        all.hosts.push_back(
            {.id = id, .state = "draining", .health = "working", .catalog = id != 4});
    BOOST_TEST(!has(ctl::catalog_table(all), "\x1b"));
    BOOST_TEST(ctl::why_catalog_needs({1}, all, seen) == "");
    lose(2);  // the catalog has not noticed it
    BOOST_TEST(ctl::why_catalog_needs({1}, all, seen) == "the catalog would have no quorum");
    BOOST_TEST(ctl::why_catalog_needs({4}, all, seen) == "");

    BOOST_TEST(!ctl::progress_of_emptying(all, {1}).is_done);
    all.groups.moving = 1;
    BOOST_TEST(!ctl::progress_of_emptying(all, {4}).is_done);
    all.groups.moving = 0;
    all.hosts[3].stored = 1;
    BOOST_TEST(!ctl::progress_of_emptying(all, {4}).is_done);
    all.hosts[3].health = "dead";
    BOOST_TEST(ctl::progress_of_emptying(all, {4}).is_done);
    // (rule: silent-disks-may-have-last-copies)
    for (auto* const count : {&all.groups.lost, &all.groups.leaderless}) {
        *count = 1;
        auto const p = ctl::progress_of_emptying(all, {4});
        BOOST_TEST((!p.is_done && has(p.why, "keep its disk")));
        *count = 0;
    }
    all.complete = false;
    BOOST_TEST(!ctl::progress_of_emptying(all, {4}).is_done);
    BOOST_TEST(ctl::why_catalog_needs({4}, all, seen) != "");
}

BOOST_AUTO_TEST_CASE(a_drain_that_does_not_fit_is_foreseen) {
    ctl::payloads::catalog_overview all{
        .leader = 1, .complete = true, .hosts = {{.id = 1, .replicas = 3}}};
    auto& host = all.hosts.front();
    BOOST_TEST(has(ctl::plan_emptying(host).text, "cannot tell"));
    BOOST_TEST(!has(ctl::catalog_table(all), "fits"));
    host.space = {4096, 3072, 2048, 1024, 0, 0};
    BOOST_TEST(!has(ctl::plan_emptying(host).text, "WARNING"));
    BOOST_TEST(has(ctl::catalog_table(all), "4 KiB  3 KiB  2 KiB  1 KiB  yes"));
    host.space.stranded = 1;
    BOOST_TEST(has(ctl::plan_emptying(host).text, "would not finish"));
    BOOST_TEST(!ctl::plan_emptying(host).lacks_space);
    host.space.missing_bytes = 1;
    BOOST_TEST(ctl::plan_emptying(host).lacks_space);
    BOOST_TEST(has(ctl::catalog_table(all), "NO: the others lack 1 KiB, and 1 replica needs"));
}

BOOST_AUTO_TEST_CASE(only_the_wait_for_the_autopilot_ends_for_any_trouble) {
    ctl::payloads::catalog_overview all{.phase = "waiting"};
    BOOST_TEST(!ctl::progress_of_settling(all).needs_operator);
    all.needs_operator = true;
    BOOST_TEST(ctl::progress_of_settling(all).needs_operator);
    BOOST_TEST(!ctl::progress_of_emptying(all, {1}).needs_operator);
}

BOOST_AUTO_TEST_SUITE_END()
