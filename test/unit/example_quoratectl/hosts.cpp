// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <set>
#include <string>
#include <tools/quoratectl/hosts/planning.hpp>
#include <tools/quoratectl/hosts/report.hpp>
#include <tools/quoratectl/hosts/tables.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "four_hosts.hpp"

BOOST_AUTO_TEST_SUITE(example_quoratectl_hosts)

namespace ctl = quoratectl;
using planning_test::four_hosts, planning_test::has, planning_test::parse, planning_test::request,
    planning_test::split;
using planning_test::ids, planning_test::kind;

BOOST_AUTO_TEST_CASE(lists_of_groups_are_merged_and_checked) {
    auto const set = *ctl::group_set::parse("09, 1-3,2-4,5,18446744073709551614");
    BOOST_TEST(set.text() == "1-5,9,18446744073709551614");
    BOOST_TEST((set.count() == 7 && set.contains({5}) && !set.contains({6}) && !set.contains({})));
    BOOST_TEST((set.next({5}).value == 9 && !set.next({ctl::group_number_max})));
    for (auto const* const bad :
         {"", "0", "1,", "3-2", "1-", "-1", "1-2-3", "+1", "1x", "18446744073709551615"})
        BOOST_TEST(!ctl::group_set::parse(bad), bad);
    ctl::group_set odd;
    for (std::uint64_t g = 1; g < 1000; g += 2) odd.add(quorate::group_id{g});
    BOOST_TEST((odd.name().starts_with("500 groups (1,3,") && odd.name().size() < 80));
}

BOOST_FIXTURE_TEST_CASE(a_witness_replaces_a_server_only_on_request, four_hosts) {
    seen.hosts.at({4}).is_witness = true;
    BOOST_TEST(plan("create 1") == "1 create on hosts 1,2,3");
    BOOST_TEST(plan("create 1 on 1,4") == "1 fails");
    for (int g = 1; g <= 20; ++g)
        BOOST_TEST(asked("create " + std::to_string(g) + " on 1,2,4").front().value != 4U);
    add(1, {1, 2, 3});
    BOOST_TEST(plan("drain 1") == "1 fails");
    auto const moved = ctl::plan_of(request("move 1 1 4"), seen).steps.at(0);
    BOOST_TEST((moved.new_role_is_witness == true));

    seen.hosts.at({3}).is_witness = true;
    seen.groups.clear();
    add(2, {1, 2, 3});
    BOOST_TEST(plan("create 3") == "3 create on hosts 1,2,4");
    BOOST_TEST(plan("drain 3") == "2 move from host 3 to host 4");
    BOOST_TEST((asked("backup today") == ids{{2}, {1}}));
    replica(2, 0).trouble = replica(2, 1).trouble = "stopped";
    BOOST_TEST(plan("drop 2") == "2 fails");  // the witness is no copy
}

// (rule: drop-spares-members)
BOOST_FIXTURE_TEST_CASE(drop_spares_the_server_that_an_exposed_group_waits_for, four_hosts) {
    seen.hosts.at({3}).is_witness = true;
    add(1, {1, 2, 3});
    auto& stopped = replica(1, 0);
    stopped.state = stopped.trouble = "stopped";
    stopped.leads = false;
    BOOST_TEST(plan("drop 1") == "1 fails");
    BOOST_TEST(plan("drop 1 on 1") == "1 fails");
    BOOST_TEST(plan("drop 1 force") == "1 drop from host 1 by force");
    replica(1, 1).leads = true;
    BOOST_TEST(plan("drop 1") == "1 drop from host 1 by force");
}

BOOST_AUTO_TEST_CASE(commands_of_nodes_keep_their_meaning) {
    using enum ctl::addressee;
    auto const whom = [](std::string const& line) {
        auto const words = split(line);
        return ctl::host_parser{words}.meant_for();
    };
    for (auto const* const line : {"members", "plan", "replace 3 h:1", "replace 3", "plan add 4",
                                   "add 4 h:1", "address 4 h:1"})
        BOOST_TEST((whom(line) == node), line);
    for (auto const* const line :
         {"upgrade", "plan upgrade force", "backup x", "add 4 5", "address 4 force"})
        BOOST_TEST((whom(line) == either), line);
    for (auto const* const line :
         {"replace 3 4", "upgrade 1-9", "plan drain", "HOSTS", "add 1-9", "add 1 2,3"})
        BOOST_TEST((whom(line) == host), line);
}

BOOST_AUTO_TEST_CASE(wrong_words_are_refused_with_the_usage) {
    for (auto const* const line :
         {"hosts force", "plan groups", "groups 0", "create", "create 1 on", "create 1 on 2,2",
          "create 1-1000001", "move 1 2 2", "move 1 2", "drain 1 to 1,2", "drain h:1",
          "destroy 1 2", "backup -", "backup d except", "add 1-9", "add 1 2,2"})
        BOOST_TEST(has(std::get<std::string>(parse(line)), "; usage: "), line);
    auto const r = request("plan drain 1 to 4,2 force");
    BOOST_TEST((r.plan && r.force && r.from.value == 1 && r.hosts == ids{{2}, {4}}));
}

BOOST_FIXTURE_TEST_CASE(new_groups_go_to_the_least_loaded_hosts, four_hosts) {
    add(9, {1});
    BOOST_TEST(plan("create 1") == "1 create on hosts 2,3,4");
    std::multiset<quorate::node_id> chosen;
    for (auto const& s : ctl::plan_of(request("create 1-5"), seen).steps)
        chosen.insert(s.to.begin(), s.to.end());
    BOOST_TEST((chosen.count({1}) == 3 && chosen.count({2}) == 4 && chosen.count({4}) == 4));
    BOOST_TEST(plan("create 1 on 1") == "1 create on host 1");
    BOOST_TEST(has(plan("create 1 on 5"), "host 5 was not found"));
    seen.hosts[{2}].is_full = true;
    seen.hosts[{3}].groups_max = 1;
    BOOST_TEST(plan("create 1-2") == "1 create on hosts 1,3,4; 2 fails");
    seen.hosts[{4}].address = "0.0.0.0:1";
    BOOST_TEST(plan("create 1 on 4") == "1 fails");
}

BOOST_FIXTURE_TEST_CASE(six_hosts_share_groups_so_that_each_leads_to_the_others, four_hosts) {
    for (std::uint64_t id = 5; id <= 6; ++id)
        seen.hosts[{id}] = {.id = {id}, .address = "h:" + std::to_string(id), .groups_max = 9};
    std::set<quorate::node_id> linked;
    for (auto const& s : ctl::plan_of(request("create 1-18"), seen).steps)
        if (s.to.front().value == 1) linked.insert(s.to.begin(), s.to.end());
    BOOST_TEST(linked.size() == 6U);
}

BOOST_FIXTURE_TEST_CASE(a_second_copy_is_not_taken_for_a_group_without_leader, four_hosts) {
    add(1, {1, 2, 3});
    replica(1, 0).leads = false;
    auto& second = add_replica(1, 4, "running");
    second.leads = true;
    second.cluster = {9, 9};
    for (auto const* const line : {"backup d", "destroy 1", "create 1", "add 1 2"})
        BOOST_TEST(plan(line) == "1 fails", line);
    for (std::size_t i = 0; i < 3; ++i) replica(1, i).trouble = "orphan";
    BOOST_TEST((asked("backup d") == ids{{4}}));
}

BOOST_FIXTURE_TEST_CASE(no_group_is_created_twice, four_hosts) {
    add(1, {1});
    add_replica(2, 1, "stopped");
    add_replica(3, 1, "waiting");
    BOOST_TEST(plan("create 1-3") == "3 create on hosts 1,2,3; 2 waits; 1 unchanged");
    BOOST_TEST(plan("create 1,3 on 2,3,4") == "1 fails; 3 fails");
    BOOST_TEST(plan("create 4", {{{4}, {{1}, {2}, {4}}}}) == "4 create on hosts 1,2,4");
    lose(1);
    BOOST_TEST(plan("create 1").starts_with("cannot tell which groups exist: host 1: down"));
    BOOST_TEST(plan("create 1 force") == "1 create on hosts 2,3,4");
    BOOST_TEST(plan("create 4 force", {{{4}, {{1}, {2}, {4}}}}) == "4 waits");
    lose(2);
    BOOST_TEST(plan("create 4 force") == "4 fails");
}

BOOST_FIXTURE_TEST_CASE(deleting_several_groups_needs_force, four_hosts) {
    add(1, {2, 1});
    add(2, {1, 2});
    replica(2, 1).trouble = "stopped";
    add_replica(3, 3, "running").trouble = "orphan";
    BOOST_TEST(has(plan("destroy 1-9"), "the data of 3 groups"));
    BOOST_TEST(has(plan("drop 1-9"), "append 'force'"));
    BOOST_TEST(plan("plan destroy 1-9") == "1 destroy; 2 destroy; 3 fails");
    BOOST_TEST((asked("destroy 1") == ids{{2}}));
    BOOST_TEST(plan("destroy 4") == "");
    BOOST_TEST(plan("drop 1-9 force") == "2 drop from host 2; 3 drop from host 3; 1 unchanged");
    BOOST_TEST(plan("drop 1-9 on 1 force") == "3 unchanged");
    BOOST_TEST((plan("drop 1 force") == "1 fails" && plan("drop 1 on 1") == "1 fails"));
    BOOST_TEST(plan("drop 1 on 1 force") == "1 drop from host 1 by force");
}

BOOST_FIXTURE_TEST_CASE(moves_continue_from_what_the_hosts_report, four_hosts) {
    add(1, {1, 2, 3});
    add(2, {2, 3, 4});
    add(3, {1, 2, 3});
    add(4, {2, 3});
    add(5, {1, 4});
    replica(3, 0).is_changing = true;
    BOOST_TEST(plan("move 1-9,11 1 4") ==
               "1 move from host 1 to host 4; 3 waits; 5 fails; 11 fails; 1 unchanged");
    BOOST_TEST(plan("move 4 1 4") == "4 fails");
    ++seen.hosts[{3}].groups;
    BOOST_TEST(plan("drain 1") ==
               "1 move from host 1 to host 4; 5 move from host 1 to host 2; 3 waits");
    BOOST_TEST(has(plan("drain 1", {{{5}, {{3}}}}), "5 move from host 1 to host 3"));
}

BOOST_FIXTURE_TEST_CASE(a_drain_lasts_until_the_replicas_are_gone, four_hosts) {
    add(1, {2, 3, 4});
    auto& old = add_replica(1, 1, "running");
    old.cluster = replica(1, 0).cluster;
    old.leader = {2};
    BOOST_TEST(plan("drain 1") == "1 waits");
    auto const why = [&] { return ctl::plan_of(request("drain 1"), seen).obstacles.at(0).why; };
    BOOST_TEST(plan("drop 1 on 1 force") == "1 drop from host 1 by force");
    old.members = {{1}, {2}};
    BOOST_TEST(has(why(), "has not yet deleted its replica"));
    old.trouble = "stopped";
    BOOST_TEST(plan("drain 1") == "1 drop from host 1");
    replica(1, 0).is_changing = true;
    BOOST_TEST(plan("drain 1") == "1 waits");
    seen.groups.clear();
    add_replica(2, 1, "running").trouble = "orphan";  // it may be the last copy
    BOOST_TEST(plan("drain 1") == "2 waits");
}

BOOST_FIXTURE_TEST_CASE(no_command_leaves_the_replica_of_a_former_member, four_hosts) {
    add(1, {2, 3});
    auto& old = add_replica(1, 1, "running");
    old.cluster = replica(1, 0).cluster;
    old.leader = {2};
    auto removed = request("drop 1");  // what follows `--group 1 remove 1`
    removed.from = {1};
    for (auto const* const line : {"move 1 1 3", "replace 1 3 force", "destroy 1"})
        BOOST_TEST(plan(line) == "1 waits", line);
    BOOST_TEST(ctl::plan_of(removed, seen).obstacles.size() == 1U);
    BOOST_TEST(plan("plan destroy 1") == "1 destroy");
    old.leader = {};  // nobody has told it
    for (auto const* const line : {"move 1 1 3", "replace 1 3 force", "destroy 1"})
        BOOST_TEST(plan(line) == "1 drop from host 1", line);
    BOOST_TEST(plan("move 1 1 4") == "1 fails");
    seen.hosts.at({1}).is_disk_hung = true;
    BOOST_TEST(plan("destroy 1") == "1 destroy");
    BOOST_TEST(plan("move 1 1 3") == "1 unchanged");
    seen.hosts.at({1}).is_disk_hung = false;

    ctl::run_result run{ctl::outcome_table{true}};
    begin(run.groups, "destroy 1");
    run.groups.record({1}, kind::applied, "", false);
    BOOST_TEST(!run.is_complete());
    lose(1);  // a host that does not answer is not waited for
    BOOST_TEST(begin(run.groups, "destroy 1") == 1U);
    BOOST_TEST(plan("destroy 1") == "1 destroy");
    BOOST_TEST(plan("move 1 1 3") == "1 unchanged");
    removed.from = {3};  // it was added again
    BOOST_TEST(ctl::plan_of(removed, seen).steps.empty());
}

BOOST_FIXTURE_TEST_CASE(dropping_a_former_member_does_not_destroy_the_group, four_hosts) {
    add(1, {2});
    add_replica(1, 1, "running").cluster = {1, 1};
    ctl::run_result run{ctl::outcome_table{true}};
    BOOST_TEST(plan("destroy 1") == "1 drop from host 1");
    begin(run.groups, "destroy 1");
    run.groups.record({1}, kind::applied, "", false);
    seen.groups.at({1}).replicas.pop_back();
    lose(2);
    begin(run.groups, "destroy 1");
    BOOST_TEST(!run.is_complete());
}

BOOST_FIXTURE_TEST_CASE(a_move_that_leaves_the_old_replica_is_not_rejected, four_hosts) {
    add(1, {2, 1});
    ctl::run_result run{ctl::outcome_table{false}};
    auto const report = [&] { return ctl::json_of(ctl::report_of(request("move 1 1 3"), run)); };
    begin(run.groups, "move 1 1 3");
    BOOST_TEST(has(report(), R"("rejected")"));
    run.groups.record({1}, kind::applied, "", false);
    replica(1, 0).members = {{2}, {3}};
    begin(run.groups, "move 1 1 3");
    BOOST_TEST(has(report(), R"("partial")"));
}

BOOST_FIXTURE_TEST_CASE(a_move_that_only_waited_is_rejected, four_hosts) {
    add(1, {2, 1});
    ctl::run_result run{ctl::outcome_table{false}};
    ctl::host_plan waits;
    waits.obstacles.push_back({{1}, "no leader"});
    run.groups.begin_round(waits, seen);
    run.groups.begin_round({}, seen);  // another operator seems to have moved it
    run.groups.begin_round(waits, seen);
    BOOST_TEST(has(ctl::json_of(ctl::report_of(request("move 1 1 3"), run)), R"("rejected")"));
}

BOOST_FIXTURE_TEST_CASE(only_a_lost_host_is_replaced, four_hosts) {
    add(1, {1, 2, 3});
    BOOST_TEST(has(plan("replace 3 4"), "use 'drain'"));
    lose(3);
    BOOST_TEST(has(plan("drain 3"), "use 'replace'"));
    BOOST_TEST(plan("replace 3 4") == "1 move from host 3 to host 4");
    replica(1, 1).term = 1;  // so the leader was deposed
    BOOST_TEST((asked("replace 3 4") == ids{{2}}));
}

BOOST_FIXTURE_TEST_CASE(a_replacement_claims_nothing_about_unknown_members, four_hosts) {
    lose(3);
    auto const text = [&] {
        ctl::run_result run{ctl::outcome_table{true}, "", seen.missing};
        begin(run.groups, "replace 3 4");
        return ctl::report_of(request("replace 3 4"), run).text;
    };
    BOOST_TEST(has(text(), "no group that was seen has host 3 as a member"));
    BOOST_TEST(has(text(), "host 3 is unknown to all groups"));
    add_replica(1, 1, "");  // it is starting
    BOOST_TEST(plan("replace 3 4") == "1 waits");
}

BOOST_FIXTURE_TEST_CASE(levels_rise_only_when_all_hosts_are_updated, four_hosts) {
    for (std::uint64_t g = 1; g <= 3; ++g) add(g, {1, 2});
    replica(2, 0).level_known = replica(2, 1).level_known = replica(3, 1).level_known = 1;
    BOOST_TEST(plan("upgrade") == "2 upgrade; 3 fails; 1 unchanged");
}

BOOST_FIXTURE_TEST_CASE(a_backup_misses_no_group_silently, four_hosts) {
    BOOST_TEST(plan("backup d").starts_with("no group was found"));
    BOOST_TEST(plan("backup d force") == "");
    add(1, {1, 2, 3});
    add(2, {2, 3, 4});
    BOOST_TEST((asked("backup d") == ids{{2}, {3}, {1}}));
    replica(1, 0).leader = {};
    BOOST_TEST(plan("backup d") == "2 back up; 1 back up");
    auto& second = add_replica(1, 4, "running");
    second.leads = true;
    second.cluster = {9, 9};
    BOOST_TEST(plan("backup d") == "2 back up; 1 fails");
    lose(4);
    BOOST_TEST(has(plan("backup d except 1"), "would lack any group that exists only there"));
    BOOST_TEST(plan("backup d except 1 force") == "2 back up");
}

BOOST_FIXTURE_TEST_CASE(an_unknown_outcome_stays_until_a_survey_decides_it, four_hosts) {
    add(1, {1});
    add(2, {2});
    add(3, {2});
    std::string const line = "destroy 1-3 force";
    ctl::run_result run{ctl::outcome_table{true}};
    auto& l = run.groups;
    BOOST_TEST(begin(l, line) == 3);
    l.record({1}, kind::unknown, "silence", false);
    l.record({2}, kind::rejected, "no\x1b", false);
    l.record({3}, kind::applied, "", false);
    BOOST_TEST(begin(l, line) == 1);
    l.record({1}, kind::try_again, "busy", false);
    auto e = ctl::report_of(request(line), run);
    BOOST_TEST((e.code == ctl::exit_code::unknown && e.text == "destroyed 1 group"));
    BOOST_TEST((has(e.error, "group 1: busy") && has(e.error, "group 2: no\\x1b")), e.error);
    auto const before = seen;
    lose(1);
    begin(l, line);
    BOOST_TEST(l.count(ctl::outcome_table::stage::open) == 1);
    seen = before;
    seen.groups.erase({1});
    begin(l, line);
    e = ctl::report_of(request(line), run);
    BOOST_TEST((e.code == ctl::exit_code::refused && has(ctl::json_of(e), R"("partial")")));
}

BOOST_FIXTURE_TEST_CASE(a_group_that_recovers_by_itself_counts_as_unchanged, four_hosts) {
    add(1, {1, 2});
    for (std::string const line : {"create 1", "drop 1-2 force"}) {
        replica(1, 0).leads = false;
        replica(1, 0).trouble = "orphan";
        ctl::run_result run{ctl::outcome_table{true}};
        if (begin(run.groups, line) != 0) run.groups.record({1}, kind::try_again, "", false);
        replica(1, 0).leads = true;
        replica(1, 0).trouble = "";
        begin(run.groups, line);
        auto const e = ctl::report_of(request(line), run);
        BOOST_TEST(e.text ==
                   (line == "create 1"
                        ? "created 0 groups; 1 needed no change"
                        : "dropped 0 groups; 1 had no orphan, outdated, stopped or empty replica"));
    }
}

BOOST_FIXTURE_TEST_CASE(only_a_missing_host_without_groups_is_waited_for, four_hosts) {
    add(1, {2, 3, 4});
    BOOST_TEST(!seen.misses_only_unused_hosts());
    lose(1);
    BOOST_TEST(seen.misses_only_unused_hosts());
    lose(2);
    BOOST_TEST(!seen.misses_only_unused_hosts());
}

BOOST_FIXTURE_TEST_CASE(a_group_on_a_missing_host_is_not_destroyed, four_hosts) {
    add(1, {1});
    lose(1);
    add(2, {2});
    auto const code = [&](std::string const& line) {
        ctl::run_result run{ctl::outcome_table{true}, "", seen.missing};
        if (begin(run.groups, line) != 0) run.groups.record({2}, kind::applied, "", false);
        return ctl::report_of(request(line), run).code;
    };
    for (auto const* const line : {"destroy 1", "destroy 1 force", "destroy 1-2 force"})
        BOOST_TEST((code(line) == ctl::exit_code::refused), line);
    BOOST_TEST((code("destroy 2") == ctl::exit_code::done));
}

// Host 2 has become the leader, has removed host 1, and has crashed.
BOOST_FIXTURE_TEST_CASE(a_redirected_destruction_stays_unknown_while_a_host_is_missing,
                        four_hosts) {
    add(1, {1, 2});
    ctl::run_result run{ctl::outcome_table{true}};
    begin(run.groups, "destroy 1");
    run.groups.record({1}, kind::unknown, "silence", false);
    lose(2);
    seen.groups.clear();
    begin(run.groups, "destroy 1");
    BOOST_TEST((ctl::report_of(request("destroy 1"), run).code == ctl::exit_code::unknown));
}

BOOST_FIXTURE_TEST_CASE(a_group_is_not_created_before_its_first_commit, four_hosts) {
    add(1, {1, 2, 3});
    replica(1, 0).commit = 0;
    BOOST_TEST(plan("create 1") == "1 waits");
}

BOOST_FIXTURE_TEST_CASE(the_last_copies_of_a_group_are_dropped_only_by_force, four_hosts) {
    for (std::uint64_t host = 1; host <= 3; ++host)
        add_replica(1, host, "stopped").trouble = "stopped";
    add_replica(1, 4, "waiting");
    add_replica(2, 4, "waiting");
    for (auto const* const line : {"drop 1", "plan drop 1", "drop 1 on 1,2,3", "drop 1 on 1"})
        BOOST_TEST(plan(line) == "1 fails", line);
    BOOST_TEST(plan("drop 1 force") == "1 drop from hosts 1,2,3,4 by force");
    BOOST_TEST(plan("drop 2") == "2 drop from host 4");
}

BOOST_FIXTURE_TEST_CASE(only_a_replica_with_the_same_writes_is_a_copy, four_hosts) {
    add(1, {1, 2});
    add_replica(1, 3, "").trouble = "stopped";
    BOOST_TEST(plan("drop 1") == "1 drop from host 3 by force");
    seen.hosts.at({1}).catalog = "paused";  // it may have suspended a recovered copy
    BOOST_TEST((plan("drop 1") == "1 fails" && plan("remove 1 3") == "1 fails"));
    seen.has_no_conflicts = true;
    BOOST_TEST(plan("drop 1") == "1 drop from host 3");
    BOOST_TEST(plan("drop 1 force") == "1 drop from host 3 by force");
    replica(1, 0).leads = false;
    replica(1, 0).state = replica(1, 0).trouble = "stopped";
    BOOST_TEST(plan("drop 1 on 1") == "1 drop from host 1");
    ++replica(1, 0).commit;
    BOOST_TEST(plan("drop 1 on 1") == "1 fails");
}

BOOST_FIXTURE_TEST_CASE(a_host_gets_force_only_for_a_replica_without_a_quorum, four_hosts) {
    for (std::uint64_t g = 1; g <= 2; ++g) {
        add(g, {2, 3});
        auto& old = add_replica(g, 1, g == 1 ? "running" : "stopped");
        old.cluster = {g, g == 1 ? 9U : 1U};  // the number 1 was used again
        old.members = {{1}, {4}};
        old.trouble = g == 1 ? "orphan" : "stopped";
    }
    BOOST_TEST(plan("drop 1") == "1 fails");
    BOOST_TEST(plan("drop 1 force") == "1 drop from host 1 by force");
    BOOST_TEST(has(plan("drain 1"), "2 drop from host 1 by force"));
    lose(4);  // it may be electing a leader with host 1
    BOOST_TEST(plan("drop 1 force") == "1 drop from host 1");
}

BOOST_FIXTURE_TEST_CASE(outdated_replicas_are_dropped_in_bulk, four_hosts) {
    for (std::uint64_t g = 1; g <= 4; ++g) {
        add(g, {2, 3, 4});
        auto& old = add_replica(g, 1, "running");
        old.cluster = {g, 1};
        old.members = {{1}, {8}, {9}};
        old.trouble = "leaderless";
    }
    replica(2, 0).is_changing = true;
    replica(3, 0).leads = false;
    replica(4, 3).commit = 3;  // it was added again after its leader was surveyed
    BOOST_TEST(plan("drop 1-4 on 1 force") == "1 drop from host 1; 3 unchanged");
    BOOST_TEST(plan("drain 1") == "1 drop from host 1; 2 waits; 3 waits; 4 waits");
    BOOST_TEST(has(ctl::groups_table(seen, true).text, "host 1 is no longer a member"));
    seen.missing.push_back({{8}, "down"});
    BOOST_TEST(has(plan("backup d"), "host 1 has outdated replicas"));
}

BOOST_FIXTURE_TEST_CASE(the_new_address_of_a_host_goes_to_all_its_groups, four_hosts) {
    add(1, {2, 1});
    add(2, {2, 1});
    add(3, {2, 3});
    replica(1, 0).addresses = {{{1}, "old:1"}};
    replica(2, 0).addresses = {{{1}, "h:1"}};
    BOOST_TEST(plan("address 1") == "1 update the address of host 1; 1 unchanged");
    seen.hosts[{1}].address = "0.0.0.0:1";
    BOOST_TEST(plan("address 1") == "1 fails; 2 fails");
}

BOOST_FIXTURE_TEST_CASE(a_drain_believes_only_surveys_and_does_not_run_for_ever, four_hosts) {
    add(1, {1, 2, 3});
    ctl::run_result run{ctl::outcome_table{false}};
    auto& l = run.groups;
    auto const says_stop = [&] {
        return has(ctl::report_of(request("drain 1"), run).text, "stop");
    };
    begin(l, "drain 1");
    l.record({1}, kind::applied, "", false);
    auto const advances = l.advances();
    BOOST_TEST((begin(l, "drain 1") == 1 && !says_stop()));
    l.record({1}, kind::applied, "", false);
    BOOST_TEST(l.advances() == advances);
    seen.groups.clear();
    BOOST_TEST((begin(l, "drain 1") == 0 && says_stop()));
}

BOOST_FIXTURE_TEST_CASE(a_dry_run_joins_equal_steps_and_keeps_warnings, four_hosts) {
    for (std::uint64_t g = 1; g <= 3; ++g) add(g, {1, 2, 3});
    ctl::run_result run{ctl::outcome_table{true}};
    begin(run.groups, "plan drain 1");
    for (std::uint64_t g = 1; g <= 3; ++g)
        run.groups.record({g}, kind::applied, g == 2 ? "step\nWARNING: risk\n" : "step\n", true);
    BOOST_TEST(ctl::report_of(request("plan drain 1"), run).text ==
               "dry run: 3 groups would be moved\n  groups 1-3: move from host 1 to host 4\n"
               "  group 2: WARNING: risk");
}

BOOST_FIXTURE_TEST_CASE(the_list_of_troubles_has_groups_with_a_missing_host, four_hosts) {
    add(1, {1, 2});
    add(2, {1, 3});
    add(3, {1, 2});
    replica(3, 1).trouble = "stalled";
    replica(3, 1).text = "disk";
    lose(3);
    BOOST_TEST(
        ctl::groups_table(seen, true).text ==
        "group  leader  members  term  commit  state\n"
        "    2       1  1,3         0       2  host 3 is missing\n"
        "    3       1  1,2         0       2  stalled on host 2: disk\n"
        "2 groups in trouble\nwarning: the replicas of a missing host are left out: host 3: down");
}

BOOST_FIXTURE_TEST_CASE(the_worst_trouble_of_any_replica_is_shown, four_hosts) {
    add(1, {1, 2, 3});
    replica(1, 0).trouble = replica(1, 1).trouble = "degraded";
    replica(1, 2).trouble = "stopped";
    BOOST_TEST(has(ctl::groups_table(seen, true).text, "stopped on host 3"));
}

BOOST_FIXTURE_TEST_CASE(added_voters_get_their_share_of_leaders_after_any_interruption,
                        four_hosts) {
    using enum quorate::service::cluster_verb;
    std::set<quorate::node_id> preferred;
    for (std::uint64_t g = 1; g <= 20; ++g) {
        ctl::seen_replica now{.members = {{1}, {2}}, .learners = {{2}}, .priorities = {{{1}, 1}}};
        for (int i = 0; i < 4; ++i) {  // each run ends after its first request
            auto const edits = ctl::edits_to_add({g}, now, {{2}, {3}});
            if (edits.empty()) break;
            auto const& e = edits.front();
            if (e.verb == promote) std::erase(now.learners, e.id);
            else if (e.verb != priority) now.members.push_back(e.id);
            else if (e.priority == 0) now.priorities.erase(e.id);
            else now.priorities[e.id] = e.priority.value_or(0);
        }
        BOOST_TEST(ctl::edits_to_add({g}, now, {{2}, {3}}).empty());
        BOOST_TEST((now.voters() == ids{{1}, {2}, {3}} && !ctl::has_own_priorities({g}, now)));
        BOOST_TEST_REQUIRE(now.priorities.size() == 1U);
        preferred.insert(now.priorities.begin()->first);
        now.priorities = {{{1}, 7}};
        BOOST_TEST(ctl::edits_to_add({g}, now, {{4}}).size() == 1U);
    }
    BOOST_TEST(preferred.size() == 3U);
}

BOOST_FIXTURE_TEST_CASE(hosts_are_added_where_they_are_no_voters, four_hosts) {
    add(1, {1});
    add(2, {1, 2, 3});
    add(3, {1});
    replica(2, 0).priorities = {{{1}, 7}};
    replica(3, 0).is_changing = true;
    BOOST_TEST(plan("add 1-3,9 2,3") == "1 add hosts 2,3; 3 waits; 9 fails; 1 unchanged");
    seen.hosts[{3}].is_full = true;
    BOOST_TEST(plan("add 1-2 2,3") == "1 fails; 1 unchanged");
    BOOST_TEST(ctl::is_plain_majority("majority of (1,2,3)"));
    BOOST_TEST((!ctl::is_plain_majority("3 of (4:2,5,6)") && !ctl::is_plain_majority("")));
}

BOOST_FIXTURE_TEST_CASE(nothing_changes_while_any_group_has_two_leaders, four_hosts) {
    add(1, {1, 2, 3});
    add(2, {1, 2, 3});
    auto& restored = add_replica(1, 4, "running");
    restored.leads = true;
    restored.cluster = {9, 9};
    for (auto const* const line : {"create 7", "create 7 force", "add 2 4", "destroy 2", "drain 1"})
        BOOST_TEST(has(plan(line), "restored or recovered, so check --at"), line);
    BOOST_TEST(plan("drop 1 on 4 force") == "1 drop from host 4 by force");
    restored.cluster = {1, 1};  // a deposed leader
    BOOST_TEST(plan("destroy 2") == "2 destroy");
    BOOST_TEST(plan("destroy 5-9") == "");
}

BOOST_FIXTURE_TEST_CASE(another_address_of_a_host_is_checked, four_hosts) {
    seen.hosts[{1}].links = {{{2}, true, "admin:2", "h:2"}, {{3}, true, "admin:3", "real:3"}};
    auto const found = ctl::conflicting_addresses(seen);
    BOOST_TEST((found.size() == 1 && found.contains({{3}, "admin:3"})));
}

BOOST_FIXTURE_TEST_CASE(failures_name_what_to_do, four_hosts) {
    auto const report = [&](std::string const& line) {
        ctl::run_result run{ctl::outcome_table{true}};
        if (begin(run.groups, line) != 0) run.groups.record({1}, kind::try_again, "no", false);
        auto const e = ctl::report_of(request(line), run);
        return e.text + e.error;
    };
    BOOST_TEST(has(report("destroy 999"), "no host has group 999"));
    BOOST_TEST(has(report("drain 1"), "remove it from --at"));
    BOOST_TEST(has(std::get<std::string>(parse("replace 3 3")), "run 'replace 3 NEW'"));
    BOOST_TEST(has(ctl::not_for_hosts_text(split("plan replace 3 h:1")), "run 'replace 3 NEW'"));
    BOOST_TEST(!has(ctl::not_for_hosts_text(split("advise")), "--group"));
    add(1, {3, 2, 1});
    lose(3);
    BOOST_TEST(!has(report("replace 3 4"), "doc/groups_operation.md"));
    replica(1, 0).trouble = replica(1, 1).trouble = "orphan";  // they may yet elect a leader
    BOOST_TEST(plan("destroy 1") == "1 waits");
    lose(2);
    BOOST_TEST(has(report("destroy 1 force"), "a missing host may still run it"));
    auto const missing = std::exchange(seen.missing, {});
    BOOST_TEST(has(report("destroy 1-5 force"), "'drop 1-5 force'"));
    seen.missing = missing;
    replica(1, 0).trouble = "leaderless";
    for (auto const* const line : {"replace 3 4", "backup d force"})
        BOOST_TEST(has(report(line), "doc/groups_operation.md"), line);
}

BOOST_AUTO_TEST_SUITE_END()
