// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/change_decision.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_change_decision)

namespace service = quorate::service;
using namespace sample_members;
using quorate::errc;
using service::answer_kind;
using service::cluster_verb;
using terms = quorate::sequential_terms;

namespace {

/// The answer; for a change that the node would be asked for, its text is "approved".
service::cluster_answer decide(service::cluster_request const& request, report_type const& now) {
    auto const decision = service::decide_change<terms>(request, now, status(), {});
    auto const* const answer = std::get_if<service::cluster_answer>(&decision);
    return answer ? *answer : service::cluster_answer{.text = "approved"};
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_plan_changes_nothing_and_warns_of_a_member_that_repairs_its_log) {
    auto r = report();
    r.members[1].repairs = true;
    r.leads = false;
    auto const a = decide({.verb = cluster_verb::remove, .plan = true, .id = {3}}, r);
    BOOST_TEST((a.kind == answer_kind::planned));
    BOOST_TEST(a.text.find("WARNING: node 2 is repairing its log") != std::string::npos, a.text);
    BOOST_TEST(
        (decide({.verb = cluster_verb::remove, .id = {3}}, r).kind == answer_kind::not_leader));
}

BOOST_AUTO_TEST_CASE(a_plan_warns_of_a_voter_that_is_down_but_not_of_a_learner) {
    auto r = report();
    r.members[1].reachable = quorate::reachability::no;
    auto const text = decide({.verb = cluster_verb::remove, .plan = true, .id = {3}}, r).text;
    BOOST_TEST(text.find("WARNING: node 2 is down") != std::string::npos, text);
    BOOST_TEST(text.find("WARNING: node 3") == std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(a_dry_run_with_nothing_to_do_is_planned) {
    BOOST_TEST((decide({.verb = cluster_verb::upgrade, .plan = true}, report()).kind ==
                answer_kind::planned));
}

BOOST_AUTO_TEST_CASE(an_upgrade_is_refused_while_a_member_runs_the_old_program) {
    auto r = report();
    r.level = r.level_known = 2;
    for (auto& m : r.members) m.level_known = 2;
    r.members[1].level_known = 3;
    auto const mixed = decide({.verb = cluster_verb::upgrade}, r);
    BOOST_TEST((mixed.kind == answer_kind::refused));
    BOOST_TEST(mixed.text.starts_with("the old program still runs on nodes 1, 3 ("), mixed.text);
    r.level_known = 3;
    for (auto& m : r.members) m.level_known = 3;
    auto const text = decide({.verb = cluster_verb::upgrade, .plan = true}, r).text;
    BOOST_TEST(text.find("would enable the new release;") != std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(a_change_that_is_based_on_another_configuration_conflicts) {
    service::cluster_request remove{
        .verb = cluster_verb::remove, .id = {3}, .based_on = {{1}, {7}}};
    BOOST_TEST(decide(remove, report()).text == "approved");
    remove.based_on.term = {2};
    BOOST_TEST((decide(remove, report()).kind == answer_kind::conflict));
    BOOST_TEST((decide(remove, report()).error == errc::membership_changed));
    BOOST_TEST(
        (decide({.verb = cluster_verb::remove, .id = {9}}, report()).error == errc::unknown_node));
}

BOOST_AUTO_TEST_CASE(a_change_without_a_quorum_of_live_members_needs_force) {
    service::cluster_request system{.verb = cluster_verb::system, .system = "majority of (1,3)"};
    auto const a = decide(system, report());
    BOOST_TEST((a.kind == answer_kind::refused));
    BOOST_TEST(a.text.starts_with("node 3 does not answer"), a.text);
    system.force = true;
    BOOST_TEST(decide(system, report()).text == "approved");
}

BOOST_AUTO_TEST_CASE(a_change_after_which_those_who_answer_do_not_decide_is_a_risk) {
    auto r = report();
    r.members[2].reachable = reachability::no;  // 3, which learns
    bool may_come = false;
    auto const risk = [&](std::vector<quorate::node_id> const& voters) {
        auto wanted = r.wanted();
        wanted.quorum = quorate::majority{voters};
        auto const found = quorate::driver::missed_by(
            r, std::get<0>(quorate::membership::make_plan<terms>(r, wanted)));
        may_come = found.may_come;
        return found.text;
    };
    BOOST_TEST(risk({{1}, {2}, {3}}) == "");
    BOOST_TEST(risk({{1}, {3}}).starts_with("node 3 does not answer: without it, "),
               risk({{1}, {3}}));
    BOOST_TEST(!may_come);
    r.members[2].reachable = reachability::unknown;  // it became a member just now
    BOOST_TEST(risk({{1}, {3}}).starts_with("node 3 has not answered yet: without it, "),
               risk({{1}, {3}}));
    BOOST_TEST(may_come);
    BOOST_TEST(risk({{1}, {2}, {3}}) == "");
    r.members[1].reachable = reachability::no;
    BOOST_TEST(risk({{1}}) == "");  // it decides alone about it
    BOOST_TEST(risk({{1}, {2}, {3}}).starts_with("node 2 does not answer: "),
               risk({{1}, {2}, {3}}));
    BOOST_TEST(!may_come);  // whatever becomes of 3
    r.members[2].reachable = reachability::no;
    r.configuration.current.quorum = quorate::majority::of(1, 2, 3);
    r.configuration.current.members[0].priority = 1;
    auto wanted = r.wanted();
    wanted.members[0].priority = 2;
    auto const both =
        quorate::driver::missed_by(r, std::get<0>(quorate::membership::make_plan<terms>(r, wanted)))
            .text;
    BOOST_TEST(both.starts_with(
                   "nodes 2, 3 do not answer: without them, majority of (1,2,3) has no quorum"),
               both);
    r.leads = false;
    BOOST_TEST(risk({{1}, {3}}) == "");  // only a leader knows who answers
}

BOOST_AUTO_TEST_CASE(a_server_that_is_far_behind_is_not_ready) {
    auto s = status();
    BOOST_TEST(service::why_not_ready(s) == "");
    s.behind = true;
    BOOST_TEST(service::why_not_ready(s) == "this node is far behind in applying the log");
    s.disk.level = quorate::disk_level::full;
    BOOST_TEST(service::why_not_ready(s) == "this node's disk is full; free some space");
}

BOOST_AUTO_TEST_CASE(a_host_whose_disk_hangs_is_not_ready) {
    quorate::host_status host;
    host.state = quorate::run_state::running;
    BOOST_TEST(service::why_not_ready(host) == "");
    host.is_disk_hung = true;
    BOOST_TEST(service::why_not_ready(host) == "this host's disk hangs; check the disk");
}

BOOST_AUTO_TEST_CASE(a_transfer_tells_who_leads_and_for_how_long) {
    auto r = report();
    BOOST_TEST(service::transferred({2}, service::view_of(r, status()).members) == "node 2 leads");
    BOOST_TEST(service::transferred({}, service::view_of(r, status()).members) ==
               "another node leads");
    r.members[2].what.priority = 9;  // it does not vote
    BOOST_TEST(service::transferred({2}, service::view_of(r, status()).members) == "node 2 leads");
    r.members[0].what.priority = 1;
    BOOST_TEST(service::transferred({2}, service::view_of(r, status()).members) ==
               "node 2 leads; node 1 has a higher priority and will take over again");
    BOOST_TEST(service::transferred({1}, service::view_of(r, status()).members) == "node 1 leads");
}

BOOST_AUTO_TEST_CASE(an_exposed_cluster_keeps_a_voter_with_the_newest_writes) {
    auto r = report();
    auto& current = r.configuration.current;
    current.quorum = quorate::majority::of(1, 2, 3);
    current.members[2].who.store.high = quorate::witness_mark;
    r.members[2] = {current.members[2], true, reachability::yes, {100}};
    r.members[0].match = {100};
    r.members[1].match = {50};
    service::cluster_request only{.verb = cluster_verb::system, .system = "majority of (2)"};
    BOOST_TEST(decide(only, r).text == "approved");
    r.exposed_for = quorate::duration{};
    BOOST_TEST((decide(only, r).kind == answer_kind::try_again));
    only.plan = true;
    BOOST_TEST(decide(only, r).text.find("no server that would still vote") != std::string::npos);
    only = {.verb = cluster_verb::system, .system = "majority of (1)"};
    BOOST_TEST(decide(only, r).text == "approved");

    auto s = status();
    s.members = current.members;
    BOOST_TEST(service::transfer_error(errc::unknown_node, {3}, true, s, {}).text ==
               "node 3 is a witness, which never leads: name a server");
}

BOOST_AUTO_TEST_CASE(a_plan_uses_the_stored_zones_of_each_step_unless_zones_are_named) {
    auto r = report();
    r.configuration.era = {{1, 1}, 1 | quorate::levels::with_zones};
    r.configuration.current.placements = {{{1}, "east"}};
    service::cluster_request request{
        .verb = cluster_verb::zone, .plan = true, .id = {1}, .zone = "west"};
    auto text = decide(request, r).text;
    BOOST_TEST(text.find("MUST NOT fail: east\nstep 1") != text.npos, text);
    BOOST_TEST(text.find("MUST NOT fail: west\n") != text.npos, text);
    request.zones = {{"typed", {{2}}}};
    text = decide(request, r).text;
    BOOST_TEST((text.find("fail: typed\n") != text.npos && text.find("east") == text.npos), text);
}

BOOST_AUTO_TEST_CASE(only_a_change_that_keeps_the_roles_is_repeated_after_the_autopilots) {
    service::cluster_view view;
    auto const explained = [&](service::cluster_request const& r) {
        service::cluster_answer a{answer_kind::refused, errc::change_in_progress, "busy", {}, view};
        service::explain_conflict(a, r);
        return a;
    };
    BOOST_TEST(explained({.verb = cluster_verb::pause}).text == "busy");
    view.autopilot = quorate::autopilot_status{quorate::autopilot_state::changing, "why"};
    BOOST_TEST((explained({.verb = cluster_verb::pause}).kind == answer_kind::try_again));
    auto const removal = explained({.verb = cluster_verb::remove});
    BOOST_TEST((removal.kind == answer_kind::refused));
    BOOST_TEST(removal.text.find("autopilot is changing the membership (why)") !=
               std::string::npos);
    BOOST_TEST((explained({.verb = cluster_verb::pause, .based_on = {{1}, {7}}}).kind ==
                answer_kind::refused));
}

BOOST_AUTO_TEST_SUITE_END()
