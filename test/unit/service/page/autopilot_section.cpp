// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <quorate/service/detail/admin/status_page.hpp>
#include <quorate/service/detail/page/autopilot_section.hpp>
#include <string>
#include <support/sample_views.hpp>

BOOST_AUTO_TEST_SUITE(service_page_autopilot_section)

using quorate::autopilot_action;
using quorate::autopilot_state;
using quorate::server_health;
using quorate::server_role;
using sample_views::member;

/// Node 1 leads the voters 1 to 3 and the spare 4, and its autopilot is idle.
struct piloted_cluster {
    piloted_cluster() {
        pilot.state = autopilot_state::idle;
        pilot.text = "there is nothing to do";
        pilot.servers = {{{1}}, {{2}}, {{3}}, {.id = {4}, .role = server_role::spare}};
    }
    quorate::autopilot_server& fail(std::uint64_t id, server_health health) {
        member(view, id).answers = quorate::reachability::no;
        if (health == server_health::new_disk)
            member(view, id).other_store = quorate::incarnation{7, 7};
        auto& server = pilot.servers[id - 1];
        server.health = health;
        server.since = std::chrono::seconds{40};
        return server;
    }
    void plan(autopilot_action action, int seconds) {
        pilot.state = autopilot_state::waiting;
        pilot.next = action;
        pilot.next_in = std::chrono::seconds{seconds};
    }
    void check(std::initializer_list<char const*> shown,
               std::initializer_list<char const*> not_shown = {}) const {
        auto const body = quorate::service::status_page(status, view, {}).body;
        for (auto const* const part : shown)
            BOOST_TEST(body.find(part) != body.npos, "the page lacks " << part);
        for (auto const* const part : not_shown)
            BOOST_TEST(body.find(part) == body.npos, "the page contains " << part);
    }

    sample_views::cluster_view view =
        sample_views::with_spare(sample_views::view(sample_views::majority_text(3)));
    quorate::node_status status = sample_members::status();
    quorate::autopilot_status& pilot = status.autopilot.get_or_make();
};

BOOST_FIXTURE_TEST_CASE(a_cluster_without_the_features_shows_none, piloted_cluster) {
    status.autopilot.reset();
    view.members.pop_back();
    check({}, {"utopilot", "pare", "Zone", "zone"});
    view = sample_views::with_zones(view, {"east", "west"});
    check({" and zone</th>", ">Zone east<", "loss of zone east or west."}, {"utopilot"});
}

BOOST_FIXTURE_TEST_CASE(a_silent_spare_costs_no_margin, piloted_cluster) {
    check({">Idle<", "There is nothing to do.", ">1 of 1<", ">Spare<"}, {"<h3>", "Last change"});
    fail(4, server_health::silent);
    check({"class='good'><h2>Survives any 1 further failure", "1 spare is down", ">0 of 1<",
           "warning'>Down<", "warning'>Silent<", "For 40 s."},
          {"state bad", "repair"});
}

BOOST_FIXTURE_TEST_CASE(the_verdict_says_what_becomes_of_a_failed_voter, piloted_cluster) {
    auto& third = fail(3, server_health::silent);
    plan(autopilot_action::replace, 260);
    check({"Survives no further failure", "In 4 min, the autopilot will give", "bad'>Silent<"},
          {"an operator"});
    pilot.needs_operator = true;
    check({"It also needs an operator", "bad'>Waiting, and needs an operator<"});
    pilot.state = autopilot_state::changing;
    check({"is making a repair now"});
    plan(autopilot_action::admit, 5);
    check({"has not planned a repair"});
    pilot.state = autopilot_state::blocked;
    third.note = "there is no working spare";
    check({"cannot repair this", "For 40 s. There is no working spare."});
    pilot.state = autopilot_state::paused;
    check({"is paused, so it repairs nothing"});
}

BOOST_FIXTURE_TEST_CASE(a_new_disk_needs_a_command_only_if_nobody_readmits_it, piloted_cluster) {
    auto& second = fail(2, server_health::new_disk);
    plan(autopilot_action::readmit, 7);
    check({"In 7 s, the autopilot will readmit", "which the autopilot will readmit"},
          {"quoratectl replace"});
    second.note = "it came back as a witness";
    check({"quoratectl replace 2"});
    second.note.clear();
    pilot.state = autopilot_state::paused;
    check({"quoratectl replace 2"});
    view = sample_views::as_follower(view);
    check({"whether the autopilot will readmit it"}, {"quoratectl replace"});
}

BOOST_FIXTURE_TEST_CASE(applicants_and_the_history_are_shown, piloted_cluster) {
    pilot.servers.push_back({.id = {9},
                             .address = "new:1",
                             .zone = "north",
                             .role = server_role::applicant,
                             .note = "run `quoratectl remove`, or wait"});
    pilot.last_change = "admit node 4: done";
    pilot.changes_made = {1, 0, 0, 2};
    pilot.changes_failed = {0, 5};
    check({"Node 9 ", ">Asks to join<", "<code>new<", "in zone north",
           "Run <code>quoratectl remove</code>, or wait.", "Admit node 4: done.",
           "3 done, 5 failed"});
}

BOOST_FIXTURE_TEST_CASE(other_nodes_show_only_the_pause, piloted_cluster) {
    fail(3, server_health::silent);  // this report is from the node's time as the leader
    view = sample_views::as_follower(view);
    check({"its page has the details"}, {"Paused", ">Idle<", "Silent", "repair"});
    view.autopilot_paused = true;
    check({"Paused by an operator", "quoratectl autopilot resume"});
    pilot = {.state = autopilot_state::blocked, .text = "dead_after: too short"};
    check({">Blocked<", "dead_after: too short"});
    status.autopilot.reset();
    check({"Paused by an operator", "This node has no autopilot."});
}

BOOST_FIXTURE_TEST_CASE(an_empty_server_says_what_it_waits_for, piloted_cluster) {
    status.state = quorate::run_state::waiting;
    check({"waiting for its cluster", "when all listed servers run"}, {"quoratectl add"});
    status.text = "is empty, and waits for node 2";
    check({"It is empty, and waits for node 2."});
}

// (rule: text-stays-text)
BOOST_FIXTURE_TEST_CASE(text_from_peers_stays_text, piloted_cluster) {
    std::string const text = "'\"><script>`<script>&\x1b\xff";
    pilot.text = pilot.last_change = text;
    pilot.servers.push_back({{9}, text, text, server_role::applicant, false, {}, {}, text});
    for (auto& m : view.members) m.zone = text + std::to_string(m.id.value);
    fail(3, server_health::silent).note = text;
    status.text = "is " + text;
    for (auto const state : {quorate::run_state::running, quorate::run_state::waiting}) {
        status.state = state;
        check({"&#60;script&#62;"}, {"<script", "'\"", "\x1b", "\xff"});
    }
}

BOOST_AUTO_TEST_SUITE_END()
