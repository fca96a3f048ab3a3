// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/piloting/detail/pilot.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "observed_cluster.hpp"
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_pilot)

using namespace piloting_test;
using quorate::errc;
using quorate::piloting::change;
using quorate::piloting::server;

namespace {

/// A cluster whose leader has an autopilot. A voter is dead after 30 s.
struct piloted : observed_cluster {
    quorate::piloting::pilot pilot;
    quorate::failure outcome;  ///< of the next changes
    std::vector<std::string> lines;
    std::vector<change> changes;

    explicit piloted(std::vector<server> const& servers, std::string_view system = three,
                     duration remove_after = {})
        : observed_cluster{system, servers}, pilot{{10s, 30s, remove_after}} {
        pass(11s);
    }
    /// Leaves a change in progress.
    std::optional<change> look() {
        auto decided = pilot.observe(observe_after(1s));
        if (decided) changes.push_back(*decided);
        take_lines();
        return decided;
    }
    void pass(duration d) {
        for (; d > 0s; d -= 1s)
            if (auto const c = look()) {
                if (!outcome) commit(steps_of(*c).back());
                pilot.on_change_ended(outcome);
                take_lines();
            }
    }
    void take_lines() {
        for (auto const& l : pilot.take_lines())
            lines.push_back((l.is_info ? "info: " : "warning: ") + l.text);
    }
    quorate::autopilot_status const& shown() const { return pilot.status(); }
    std::string state() const { return to_string(shown().state); }
    bool has_voters(std::vector<node_id> const& ids) const {
        return std::ranges::equal(report.configuration.current.quorum.members(), ids);
    }
};

std::vector<server> three_voters_and(std::vector<server> others = {}) {
    others.insert(others.begin(), {voter(1), voter(2), voter(3)});
    return others;
}
constexpr auto replacements = static_cast<std::size_t>(autopilot_action::replace);

}  // namespace

// ---- what users of other autopilots have reported

// Z120 (rule: autopilot-never-worsens)
BOOST_AUTO_TEST_CASE(no_step_of_a_replacement_has_four_voters_that_need_three) {
    piloted c{three_voters_and({spare(4)})};
    c.stop(3);
    c.pass(29s);
    auto const decided = c.look();
    BOOST_REQUIRE(decided.has_value());
    auto const steps = c.steps_of(decided.value_or(change{}));
    auto const goes_on_without = [](observed_cluster::configuration const& step, node_id failed) {
        auto const decides = [&](quorate::threshold_tree const& q) {
            auto const up =
                quorate::slots_where(q, [&](node_id id) { return id.value != 3 && id != failed; });
            return q.commits(up) && q.elects(up);
        };
        return decides(step.current.quorum) && (!step.joint || decides(step.target->quorum));
    };
    // The spare is never needed while the dead voter still counts.
    BOOST_REQUIRE(steps.size() == 3U);
    for (auto const& step : steps) {
        BOOST_TEST(goes_on_without(step, {4}));
        BOOST_TEST(step.current.quorum.members().size() == 3U);
    }
    for (std::uint64_t id = 1; id <= 4; ++id) BOOST_TEST(goes_on_without(steps.back(), {id}));
}

// Z121
BOOST_AUTO_TEST_CASE(three_members_never_become_two_because_one_was_away) {
    piloted c{three_voters_and(), three, 40s};
    c.stop(3);
    c.pass(60s);
    c.start(3);
    c.pass(20s);
    BOOST_TEST((c.changes.empty() && c.shown().failures_survived == 1));

    // With a spare it loses its seat, is removed as was asked for, and can join again.
    c.ask(4);
    c.stop(3);
    c.pass(60s);
    BOOST_TEST((c.has_voters({{1}, {2}, {4}}) && c.report.members.size() == 3));
    c.ask(3, false);
    c.pass(20s);
    BOOST_TEST(contains(c.shown().servers.back().note, "restart it with an empty directory"));
    c.tick.applicants.clear();
    c.ask(3);
    c.pass(20s);
    BOOST_TEST(c.member(3).spare);
}

// Z122
BOOST_AUTO_TEST_CASE(dead_voters_do_not_pile_up_unseen) {
    piloted c{{voter(1), voter(2), voter(3), voter(4), voter(5), spare(6)}, five, 24h};
    BOOST_TEST(c.shown().failures_survived == 2U);
    c.stop(5);
    c.pass(1s);
    BOOST_TEST(c.shown().failures_survived == 1U);
    c.pass(40s);
    BOOST_TEST((c.has_voters({{1}, {2}, {3}, {4}, {6}}) && c.shown().failures_survived == 2));

    // The plan to remove node 5 tomorrow must not hide the next death.
    c.lines.clear();
    c.stop(4);
    c.pass(29s);
    BOOST_TEST(!c.shown().needs_operator);
    c.pass(20s);
    BOOST_TEST((c.shown().needs_operator && c.shown().failures_survived == 1));
    BOOST_TEST((c.state() == "blocked" && c.shown().next == autopilot_action::remove));
    std::vector<std::string> const expected{
        "warning: autopilot: cannot act: node 4 is silent, but there is no working spare; start "
        "this server again, or a new one"};
    BOOST_TEST(c.lines == expected, boost::test_tools::per_element());
}

// Z123
BOOST_AUTO_TEST_CASE(a_lost_volume_needs_no_person) {
    piloted c{three_voters_and()};
    c.wipe(3);
    auto const store = c.member(3).other_store;
    c.pass(10s);
    BOOST_TEST((c.changes.empty() && c.state() == "waiting" && !c.shown().needs_operator));
    c.pass(2s);
    BOOST_TEST((c.member(3).what.who.store == store && c.member(3).votes));
    c.pass(60s);
    BOOST_TEST((c.changes.size() == 1 && c.state() == "idle" && c.shown().failures_survived == 1));
}

// ---- patience

// (rule: autopilot-is-patient)
BOOST_AUTO_TEST_CASE(a_new_leadership_starts_the_timers_at_zero) {
    piloted c{three_voters_and({spare(4)})};
    c.stop(3);
    c.pass(29s);
    c.status.term = {2};
    c.pass(29s);
    c.pilot.stand_by();
    BOOST_TEST((c.state() == "standby" && c.shown().servers.empty()));
    c.pass(30s);
    BOOST_TEST(c.changes.empty());
    c.pass(1s);
    BOOST_TEST(c.changes.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_failed_change_is_repeated_after_longer_pauses_and_calls_the_operator) {
    piloted c{three_voters_and({spare(4)})};
    c.outcome = {errc::node_not_found, "no answer"};
    c.stop(3);
    c.pass(30s);
    BOOST_TEST(c.lines.back().starts_with("warning: "));
    BOOST_TEST(c.lines.back().ends_with(": failed; no answer"));
    for (auto const pause : {20s, 40s, 60s, 60s}) {
        auto const before = c.changes.size();
        c.pass(pause - 1s);
        BOOST_TEST((c.changes.size() == before && c.shown().needs_operator));
        c.pass(1s);
        BOOST_TEST((c.changes.size() == before + 1 && c.shown().needs_operator));
    }
    BOOST_TEST(c.shown().changes_failed[replacements] == 5U);
    c.outcome = {};
    c.pass(61s);
    BOOST_TEST((c.state() == "idle" && !c.shown().needs_operator));
}

BOOST_AUTO_TEST_CASE(a_bad_spare_does_not_keep_a_good_one_from_its_seat) {
    piloted c{{voter(1), voter(2), voter(3), voter(4), voter(5), spare(6), spare(7)}, five};
    c.stop(4);
    c.stop(5);
    for (int second = 0; second < 90; ++second)
        if (auto const decided = c.look()) {
            bool const fails = std::ranges::count(decided->relies_on, node_id{6}) != 0;
            if (!fails) c.commit(c.steps_of(*decided).back());
            c.pilot.on_change_ended({fails ? errc::node_not_found : errc::ok, ""});
        }
    BOOST_TEST(c.member(7).votes);
}

BOOST_AUTO_TEST_CASE(a_change_that_gave_way_to_an_operator_is_no_failure) {
    piloted c{three_voters_and({spare(4)})};
    c.outcome = {errc::membership_changed, ""};
    c.stop(3);
    c.pass(39s);
    BOOST_TEST(c.shown().last_change.ends_with(": interrupted"));
    BOOST_TEST((!c.shown().needs_operator && c.shown().changes_failed[replacements] == 0));
    BOOST_TEST(c.changes.size() == 1U);
    c.pass(1s);
    BOOST_TEST(c.changes.size() == 2U);
}

// ---- what an operator sees

BOOST_AUTO_TEST_CASE(a_change_is_announced_logged_and_counted) {
    piloted c{{voter(1, "a"), voter(2, "b"), voter(3, "c"), spare(4, "a")}};
    BOOST_TEST((c.state() == "idle" && c.shown().zones_survived.size() == 3));
    c.stop(3);
    c.pass(10s);
    std::string const reason =
        "give the place of node 3 (zone c) to node 4 (zone a), after a silence of 30 s; until the "
        "vote returns, a write can be in only one zone";
    BOOST_TEST(c.shown().text == "in 20 s, it will " + reason);
    BOOST_TEST((c.shown().next == autopilot_action::replace && c.shown().next_in == 20s));
    BOOST_TEST((c.shown().zones_needed == std::vector<std::string>{"a", "b"}));
    c.pass(20s);
    BOOST_TEST(c.state() == "changing");
    std::vector const expected{"warning: autopilot: decided to " + reason,
                               "info: autopilot: " + reason + ": done"};
    BOOST_TEST(c.lines == expected, boost::test_tools::per_element());
    c.pilot.stand_by();
    BOOST_TEST(c.shown().changes_made[replacements] == 1U);
}

BOOST_AUTO_TEST_CASE(a_paused_autopilot_says_what_it_would_do) {
    piloted c{three_voters_and({spare(4)})};
    c.report.configuration.current.autopilot_paused = true;
    c.stop(3);
    c.pass(40s);
    BOOST_TEST((c.changes.empty() && c.state() == "paused" && c.shown().needs_operator));
    BOOST_TEST(contains(c.shown().text, "give the place of node 3 to node 4"));
}

BOOST_AUTO_TEST_CASE(each_obstacle_is_named) {
    auto const obstacle = [](std::vector<server> const& others, auto prepare) {
        piloted c{three_voters_and(others)};
        c.stop(3);
        prepare(c);
        c.pass(31s);
        BOOST_TEST((c.state() == "blocked" && c.shown().needs_operator && c.changes.empty()));
        return c.shown().text;
    };
    BOOST_TEST(contains(obstacle({witness(spare(4))}, [](piloted&) {}), "a witness cannot"));
    BOOST_TEST(contains(obstacle({spare(4)}, [](piloted& c) { c.stop(2); }), "are no quorum"));
    BOOST_TEST(contains(obstacle({spare(4)}, [](piloted& c) { c.status.level = 1; }), "upgrade"));
    BOOST_TEST(contains(obstacle({spare(4)},
                                 [](piloted& c) {
                                     c.tick.listed = {{1}, {3}};
                                 }),
                        "outside the --found list"));
    BOOST_TEST(contains(obstacle({}, [](piloted& c) { c.report.members.pop_back(); }), "vacant"));
    auto const change_role = [](piloted& c) { c.member(3).other_store = witness(voter(3)).store; };
    BOOST_TEST(contains(obstacle({}, change_role), "came back as a witness"));
}

BOOST_AUTO_TEST_CASE(a_type_that_cannot_rename_is_reported) {
    piloted c{three_voters_and({spare(4)})};
    c.stop(3);
    for (int second = 0; second < 31; ++second) {
        auto seen = c.observe_after(1s);
        seen.quorum.can_rename = [](auto) { return false; };
        BOOST_TEST(!c.pilot.observe(seen).has_value());
    }
    BOOST_TEST(c.shown().needs_operator);
    BOOST_TEST(contains(c.shown().servers[2].note, "renamed() or from_tree()"));
}

BOOST_AUTO_TEST_CASE(a_spare_that_catches_up_is_awaited_for_a_while) {
    piloted c{three_voters_and({spare(4)})};
    c.stop(3);
    c.pass(25s);
    c.member(4).repairs = true;
    c.pass(30s);
    BOOST_TEST((c.state() == "waiting" && !c.shown().needs_operator));
    BOOST_TEST(c.shown().text ==
               "node 3 is silent; node 4 can take its place once it has caught up");
    c.pass(1s);
    BOOST_TEST(c.shown().needs_operator);
}

BOOST_AUTO_TEST_CASE(a_voter_that_keeps_crashing_keeps_the_alert_on) {
    piloted c{three_voters_and()};
    c.stop(3);
    c.pass(30s);
    for (int second = 0; second < 40; ++second) {
        if (second % 8 < 6) c.start(3);
        else c.stop(3);
        c.pass(1s);
        BOOST_TEST(c.shown().needs_operator);
    }
    BOOST_TEST(c.lines.size() == 1U);
    c.start(3);
    c.pass(10s);
    BOOST_TEST(!c.shown().needs_operator);
}

BOOST_AUTO_TEST_CASE(a_change_that_never_ends_calls_the_operator) {
    piloted c{three_voters_and({spare(4)})};
    c.stop(3);
    c.pass(29s);
    BOOST_REQUIRE(c.look().has_value());
    c.report.committed = false;
    c.pass(29s);
    BOOST_TEST((c.state() == "changing" && !c.shown().needs_operator));
    c.pass(1s);
    BOOST_TEST((c.shown().needs_operator && c.changes.size() == 1));
}

BOOST_AUTO_TEST_CASE(with_invalid_options_it_only_reports_them) {
    piloted c{three_voters_and({spare(4)}), three, 1s};
    c.stop(3);
    c.pass(40s);
    BOOST_TEST((c.changes.empty() && c.state() == "blocked" && c.lines.size() == 1));
    BOOST_TEST(c.shown().text.starts_with("remove_after: "));
}

// (rule: zones-need-their-level)
BOOST_AUTO_TEST_CASE(a_spare_is_refused_below_its_level) {
    observed_cluster c{three, three_voters_and({learner(4)})};
    c.report.configuration.era.level = 1;
    auto wanted = c.report.wanted();
    wanted.members.back().spare = true;
    auto const plan = quorate::membership::make_plan<quorate::sequential_terms>(c.report, wanted);
    auto const* const bad = std::get_if<quorate::failure>(&plan);
    BOOST_TEST((bad && bad->code == errc::level_too_low));
}

// ---- what the operator chose

// (rule: autopilot-keeps-copies)
BOOST_AUTO_TEST_CASE(a_system_for_two_regions_keeps_its_votes_in_both) {
    piloted c{{voter(1, "east"), voter(2, "east"), voter(3, "east"), voter(4, "west"),
               voter(5, "west"), spare(6, "east"), spare(7)},
              "2 of (2 of (1,2,3), 1 of (4,5))"};
    c.pass(20s);
    BOOST_TEST((c.changes.empty() && c.shown().zones_with_only_copy->empty()));
    BOOST_TEST(*c.shown().disk_losses_survived == 2U);
    c.stop(5);
    c.pass(40s);
    BOOST_TEST((c.changes.empty() && c.shown().needs_operator));
    BOOST_TEST(contains(c.shown().text, "a write would be in fewer zones"));
}

// (rule: autopilot-keeps-copies)
BOOST_AUTO_TEST_CASE(two_votes_that_zones_have_lent_each_other_are_settled_together) {
    auto from_b = voter(1, "a");
    from_b.lent_vote = {{1}, "b"};
    auto const other = witness(voter(2, "a"));
    auto from_a = with(voter(5, "b"), server_health::silent, 1h);
    from_a.lent_vote = {{5}, "a"};
    auto const after = [&](server const& successor) {
        return quorate::piloting::lent_votes_after({&from_b, &other, &from_a},
                                                   {&from_b, &other, &successor});
    };
    BOOST_TEST(after(spare(3, "b")).empty());
    BOOST_TEST(after(spare(3, "c")).size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_lent_vote_returns_under_another_leader) {
    for (server const& third : {voter(3, "b"), witness(voter(3, "c")), witness(voter(3))}) {
        piloted c{{voter(1, "a"), voter(2, "b"), third, spare(4, "a")}};
        auto const before = c.report.configuration.current;
        c.stop(3);
        c.pass(40s);
        BOOST_TEST(c.has_voters({{1}, {2}, {4}}));
        BOOST_TEST(c.shown().servers.back().note.starts_with("it votes until"));
        BOOST_TEST(*c.shown().zones_with_only_copy == std::vector<std::string>{"a"});
        c.wipe(3);
        c.member(3).other_store = quorate::incarnation{third.store.high, 99};
        c.pilot = quorate::piloting::pilot{{10s, 30s}};
        c.pass(60s);
        BOOST_TEST((c.has_voters({{1}, {2}, {3}}) && c.changes.size() == 3));
        BOOST_TEST((c.report.configuration.current.placements == before.placements));
    }
}

BOOST_AUTO_TEST_CASE(a_vote_that_the_operator_has_moved_does_not_return) {
    piloted c{{voter(1, "a"), voter(2, "b"), voter(3, "b"), spare(4, "a"), spare(5, "a")}};
    c.stop(3);
    c.pass(40s);
    change by_hand{.members = c.report.wanted().members, .seats = {{{4}, {5}}}};
    c.commit(c.steps_of(by_hand).back());
    c.start(3);
    c.pass(40s);
    BOOST_TEST(c.has_voters({{1}, {2}, {5}}));
}

BOOST_AUTO_TEST_CASE(an_unused_margin_is_reported) {
    auto const could = [](std::vector<server> const& servers, std::string_view system) {
        return *piloted{servers, system}.shown().could_survive_more;
    };
    BOOST_TEST(could({voter(1), spare(2), spare(3)}, "1 of (1)"));
    BOOST_TEST(!could({voter(1), spare(2)}, "1 of (1)"));
    BOOST_TEST(could({voter(1), voter(2), spare(3)}, "2 of (1, 2)"));
    BOOST_TEST(could(three_voters_and({voter(4), spare(5)}), "3 of (1, 2, 3, 4)"));
    BOOST_TEST(!could(three_voters_and({spare(4), spare(5)}), three));
    BOOST_TEST(could({voter(1, "a"), voter(2, "a"), voter(3, "b"), witness(spare(4, "c"))}, three));
    BOOST_TEST(!could({voter(1, "a"), voter(2, "a"), voter(3, "b"), spare(4, "b")}, three));
}

// (rule: one-failure-margin)
BOOST_AUTO_TEST_CASE(a_silent_voter_may_have_made_a_write_with_fewer_disks) {
    piloted c{{voter(1), voter(2), voter(3), voter(4)}, "3 of (1, 2, 3, 4:2)"};
    c.stop(4);
    c.pass(10s);
    BOOST_TEST(*c.shown().disk_losses_survived == 1U);
}

// (rule: one-failure-margin)
BOOST_AUTO_TEST_CASE(the_margin_knows_of_exposure_and_of_unfilled_votes) {
    piloted c{{voter(1, "a"), voter(2, "b"), witness(voter(3, "c"))}};
    BOOST_TEST((c.shown().failures_survived == 1 && *c.shown().disk_losses_survived == 1));
    c.report.exposed_for = 1s;
    c.pass(1s);
    BOOST_TEST((c.shown().failures_survived == 0 && *c.shown().disk_losses_survived == 0));
    BOOST_TEST(c.shown().zones_needed == std::vector<std::string>{"a"});
    BOOST_TEST(piloted(three_voters_and({voter(4)}), five).shown().failures_survived == 1U);
}

BOOST_AUTO_TEST_CASE(the_advice_for_a_full_voter_names_its_disk) {
    piloted c{three_voters_and()};
    c.member(3).is_full = true;
    c.pass(40s);
    BOOST_TEST(c.shown().text.ends_with("node 3 has a full disk, but there is no working spare; "
                                        "free space on its disk, or start a new server"),
               c.shown().text);
}

// (rule: autopilot-never-worsens)
BOOST_AUTO_TEST_CASE(no_working_voter_gives_its_place_to_a_spare_that_lacks_a_link) {
    piloted c{{voter(1, "a"), voter(2, "a"), voter(3, "b"), spare(4, "b")}};
    c.member(4).announced_zone = "c";
    for (int i = 0; i < 60; ++i) {
        c.pass(1s);
        *c.member(4).missing_links = {{3}};
    }
    BOOST_TEST(c.has_voters({{1}, {2}, {3}}));
    BOOST_TEST(c.shown().servers[3].note.starts_with("it has no link to node 3"));
    c.member(4).missing_links->clear();
    c.pass(1s);
    BOOST_TEST(c.has_voters({{1}, {3}, {4}}));
}

// (rule: half-dead-is-dead)
BOOST_AUTO_TEST_CASE(a_voter_that_is_back_is_not_silent_unless_it_keeps_crashing) {
    piloted c{three_voters_and({spare(4)})};
    c.tick.down = c.tick.restarted = {{3}};
    c.pass(1s);
    BOOST_TEST((c.shown().servers[2].health == server_health::catching_up));
    BOOST_TEST(c.shown().text.find("silen") == std::string::npos, c.shown().text);
    c.pass(31s);
    BOOST_TEST(c.has_voters({{1}, {2}, {4}}));
}

BOOST_AUTO_TEST_SUITE_END()
