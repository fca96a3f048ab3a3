// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/core/detail/rest.hpp>
#include <quorate/core/detail/rest_state.hpp>
#include <type_traits>
#include <variant>
#include "resting_group.hpp"

BOOST_AUTO_TEST_SUITE(core_rest)

using namespace quorate;
using test::idle_group;
using test::resting_group;

namespace {

using id = resting_group::id;
using core_type = resting_group::core_type;
using core::effects;

constexpr duration timeout = resting_group::timeout;
constexpr duration beat = resting_group::beat;

static_assert(std::is_empty_v<core::rest_state_of<core::rules<flexible, sequential_terms>>>);

}  // namespace

// ---- when a group rests

BOOST_AUTO_TEST_CASE(an_idle_group_has_one_timer_in_sixty_timeouts_and_stays_at_rest) {
    idle_group g{{.learners = 1}};
    BOOST_TEST(!g.until(600 * timeout, [&] { return !g.rests(); }));
    BOOST_TEST(g.timers == 10U);
    BOOST_TEST(g.sent == 10U * 3 * 2);
}

BOOST_AUTO_TEST_CASE(the_answer_to_a_commit_index_does_not_delay_the_rest) {
    idle_group g;
    for (id const n : {g.first, g.second}) g.want_commits(n);
    g.sent = 0;
    g.wake(g.head);
    g.run(beat - std::chrono::milliseconds{3});  // the timer runs while the commit index travels
    g.propose(g.head);
    BOOST_TEST(g.comes_to_rest(beat / 2));
    BOOST_TEST(g.sent == 3U * 2 * 2);  // the entry, the commit index and the announcement
}

BOOST_AUTO_TEST_CASE(a_member_with_a_slow_disk_gets_no_empty_append) {
    idle_group g;
    g.at(g.second).syncs = false;
    g.mark_slow(g.second);
    for (id const n : {g.first, g.second}) g.want_commits(n);
    g.sent = 0;
    g.propose(g.head);
    g.run(beat / 2);
    BOOST_TEST(g.sent == 4U + 1);
}

BOOST_AUTO_TEST_CASE(a_group_rests_soon_after_a_write_even_with_a_member_down) {
    for (bool const is_one_down : {false, true}) {
        idle_group g;
        if (is_one_down) g.kill(g.second);
        g.propose(g.head);
        BOOST_TEST(g[g.head].is_awake());
        BOOST_TEST(g.comes_to_rest());
        BOOST_TEST((g[g.first].commit() == g[g.head].last_index()));
        BOOST_TEST((g[g.head].progress_of(g.who(g.second))->reachable ==
                    (is_one_down ? reachability::no : reachability::yes)));
    }
}

BOOST_AUTO_TEST_CASE(a_sole_voter_campaigns_at_once_and_rests) {
    resting_group g{{.voters = 1}};
    g.run(duration{});
    BOOST_TEST(g.leader() == 1U);
    g.run(beat);
    BOOST_TEST(g.rests());
}

BOOST_AUTO_TEST_CASE(a_node_starts_paused_but_campaigns_as_soon_as_it_has_bootstrapped) {
    resting_group g{{}};
    core::start_state<resting_group::quorum> empty;
    empty.self = g.who(1);
    core_type node{{}, empty, 1, {}};
    BOOST_TEST(!node.is_awake());
    BOOST_TEST(!node.is_resting());
    effects out;
    node.bootstrap(*g[1].configuration(), {}, out);
    node.durable(out.writes.back().number, {}, out);
    BOOST_TEST((node.deadline() == instant{}));
}

BOOST_AUTO_TEST_CASE(the_longest_election_timeout_does_not_overflow) {
    core_options options;
    options.election_timeout = quorate::clocks::timeout_max;
    instant const late{200 * quorate::clocks::timeout_max};
    core_type const node{options, {}, 1, late};
    BOOST_TEST((node.deadline() == instant::max()));
}

// (rule: only-idle-groups-rest)
BOOST_AUTO_TEST_CASE(a_leader_stays_awake_while_a_disk_or_its_machine_has_work) {
    for (int which = 0; which < 3; ++which) {
        idle_group g;
        auto const slow = which == 2 ? g.first : g.head;
        bool& works = which == 0 ? g.at(slow).applies : g.at(slow).syncs;
        works = false;
        g.propose(g.head);
        BOOST_TEST(!g.until(2 * timeout, [&] { return g[g.head].is_resting(); }));
        works = true;
        g.poke(slow);
        BOOST_TEST(g.comes_to_rest(3 * beat));
    }
}

// (rule: ready-voters-lead)
BOOST_AUTO_TEST_CASE(a_leader_stays_awake_for_a_voter_that_replays_but_not_for_one_that_hangs) {
    for (bool const hangs : {false, true}) {
        idle_group g;
        g.at(g.first).applies = false;
        g.propose(g.head);
        BOOST_TEST(g.comes_to_rest());
        g.wake(g.head);  // the entry is overdue by now
        BOOST_TEST(!g.until(2 * timeout, [&] { return g[g.head].is_resting(); }));
        g.at(g.first).applies = !hangs;
        BOOST_TEST(g.comes_to_rest(hangs ? 2 * timeout : 3 * beat));
    }
}

// (rule: rest-skips-slow-disks)
BOOST_AUTO_TEST_CASE(a_slow_disk_neither_delays_rest_nor_ends_it_by_its_acknowledgement) {
    idle_group g;
    for (id const slow : {g.head, g.first}) {
        g.mark_slow(slow);
        g.at(slow).syncs = false;
        g.propose(g.head);
        g.run(2 * beat);
        BOOST_TEST(g.rests());
        g.at(slow).syncs = true;
        g.poke(slow);
        g.run(beat / 10);
        BOOST_TEST(g.rests());
        BOOST_TEST(g[slow].commit().value == g[g.head].last_index().value);
    }
}

BOOST_AUTO_TEST_CASE(a_slow_member_gets_lost_entries_at_the_long_heartbeat_or_when_it_recovers) {
    for (bool const recovers : {false, true}) {
        idle_group g;
        g.mark_slow(g.first);
        g.drops = [&](message const& m) { return m.to.id.value == g.first; };
        g.propose(g.head);
        g.drops = {};
        g.run(timeout);
        BOOST_TEST(g[g.first].last_index().value < g[g.head].last_index().value);
        if (recovers) g.mark_slow(0);
        g.run(recovers ? timeout : core::rest_heartbeat_timeouts * timeout);
        BOOST_TEST(g[g.first].last_index().value == g[g.head].last_index().value);
        BOOST_TEST((g.rests() && g.pre_votes == 0U));
    }
}

BOOST_AUTO_TEST_CASE(a_follower_whose_disk_hangs_pauses_when_it_has_lost_its_leader) {
    idle_group g;
    g.at(g.first).syncs = false;
    g.propose(g.head);
    g.run(beat);
    g.set_link(g.head, g.first, false);
    g.run((core::rest_sync_timeouts + 2) * timeout);
    BOOST_TEST(!g[g.first].is_awake());
}

BOOST_AUTO_TEST_CASE(a_lost_announcement_is_repeated_before_the_leader_rests) {
    idle_group g;
    g.propose(g.head);
    g.run(beat / 2);
    g.drops = [&](message const& m) { return m.to == g.who(g.first); };
    g.run(3 * beat);
    BOOST_TEST(g[g.head].is_awake());
    g.drops = {};
    BOOST_TEST(g.comes_to_rest());
}

BOOST_AUTO_TEST_CASE(a_late_heartbeat_that_wakes_a_follower_causes_no_campaign) {
    idle_group g;
    std::optional<message> late;
    g.drops = [&](message const& m) {
        bool const keeps = !late && m.to == g.who(g.first);
        if (keeps) late = m;
        return keeps;
    };
    g.read(g.head);
    g.run(timeout);
    g.feed(g.first, [&](core_type& c, effects& out) { c.receive(*late, {}, g.now, out); });
    BOOST_TEST(g[g.first].is_awake());
    BOOST_TEST(g.comes_to_rest());
}

BOOST_AUTO_TEST_CASE(the_preferred_member_leads_before_the_group_rests) {
    for (id preferred = 1; preferred <= 3; ++preferred) {
        resting_group g{{.preferred = preferred}};
        g.drops = [&](message const& m) {  // another member is elected first
            return m.from.id.value == preferred &&
                   std::holds_alternative<messages::pre_vote>(m.body);
        };
        BOOST_TEST(g.until(5 * timeout, [&] { return g.leader() != 0; }));
        g.drops = {};
        BOOST_TEST(g.until(5 * timeout, [&] { return g.rests(); }));
        BOOST_TEST(g.leader() == preferred);
        g.kill(preferred);
        g.run(10 * timeout);
        g.restart(preferred);
        BOOST_TEST(g.until(timeout, [&] { return g.rests() && g.leader() == preferred; }));
    }
}

BOOST_AUTO_TEST_CASE(a_failed_handover_is_repeated_when_its_backoff_ends) {
    idle_group g{{.preferred = 1}};
    g.kill(1);
    g.run(10 * timeout);
    g.drops = [](message const& m) {
        return std::holds_alternative<messages::timeout_now>(m.body);
    };
    g.restart(1);
    g.run(3 * timeout);
    BOOST_TEST(g.rests());
    g.drops = {};
    BOOST_TEST(g.until(core::backoff_min * timeout, [&] { return g.leader() == 1; }));
}

// ---- lost links

// (rule: lost-link-ends-rest)
BOOST_AUTO_TEST_CASE(followers_that_lose_their_leader_campaign_within_one_timeout) {
    for (bool const was_woken : {false, true}) {
        idle_group g;
        if (was_woken) g.wake(g.first);
        g.kill(g.head);
        BOOST_TEST((g[g.first].deadline() < g.now + timeout));
        BOOST_TEST(g.has_leader_within(timeout + beat));
    }
}

BOOST_AUTO_TEST_CASE(resting_followers_take_part_in_fast_failover) {
    idle_group g;
    g.kill(g.head);
    for (id const n : {g.first, g.second})
        g.feed(n, [&](core_type& c, effects& out) { c.peer_down({g.head}, g.now, out); });
    BOOST_TEST(g.has_leader_within(beat / 2));
}

BOOST_AUTO_TEST_CASE(a_link_between_followers_does_not_wake_them) {
    idle_group g;
    for (bool const is_up : {false, true}) {
        g.set_link(g.first, g.second, is_up);
        BOOST_TEST(g.rests());
    }
}

BOOST_AUTO_TEST_CASE(a_resting_leader_that_loses_its_commit_quorum_steps_down) {
    idle_group g{{.voters = 5, .commit = 4}};
    g.kill(g.first);
    BOOST_TEST(g.comes_to_rest());
    g.kill(g.second);
    g.run(timeout);
    BOOST_TEST(g.leader() == 0U);
}

BOOST_AUTO_TEST_CASE(the_long_timers_find_members_that_hang_on_working_links) {
    idle_group g;
    g.at(g.head).hangs = true;
    BOOST_TEST(g.has_leader_within(154 * timeout));
    idle_group h;
    h.at(h.first).hangs = h.at(h.second).hangs = true;
    h.run(121 * timeout);
    BOOST_TEST(h.leader() == 0U);
}

// (rule: new-session-wakes)
BOOST_AUTO_TEST_CASE(a_member_that_returns_catches_up_at_once) {
    idle_group g;
    g.kill(g.first);
    g.propose(g.head);
    g.run(10 * timeout);
    g.restart(g.first);
    BOOST_TEST(g.comes_to_rest(4 * beat));
    BOOST_TEST((g[g.first].commit() == g[g.head].last_index()));
}

BOOST_AUTO_TEST_CASE(after_a_pause_only_a_preferred_member_campaigns_early) {
    for (id const preferred : {0U, 2U}) {
        resting_group g{{.preferred = preferred}};
        g.run(5 * beat);
        BOOST_TEST(g.leader() == preferred);
        BOOST_TEST(g.rests() == (preferred != 0));
    }
}

BOOST_AUTO_TEST_CASE(a_preferred_member_that_returns_hears_its_leader_before_it_would_campaign) {
    idle_group g{{.preferred = 2}};
    g.kill(2);
    g.run(20 * timeout);
    g.pre_votes = 0;
    g.restart(2);
    BOOST_TEST(g.until(2 * beat, [&] { return static_cast<bool>(g[2].leader()); }));
    BOOST_TEST(g.pre_votes == 0U);
}

BOOST_AUTO_TEST_CASE(a_member_that_repairs_its_log_gets_it_back_before_the_group_rests) {
    idle_group g;
    g.kill(g.first);
    g.run(timeout);
    g.restart(g.first, true);
    BOOST_TEST(g[g.first].is_repairing());
    BOOST_TEST(g.comes_to_rest(5 * beat));
    BOOST_TEST(!g[g.first].is_repairing());
}

// ---- callers

BOOST_AUTO_TEST_CASE(a_caller_at_one_follower_replaces_a_leader_that_hangs) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        idle_group g{{.voters = 5, .seed = seed}};
        g.at(g.head).hangs = true;
        g.wake(g.first);
        BOOST_TEST(g.until(2 * timeout + beat, [&] { return g[g.second].is_awake(); }));
        BOOST_TEST(g.writes_within(g.first, 3 * timeout));
    }
}

// (rule: vote-request-wakes-the-follower)
BOOST_AUTO_TEST_CASE(a_follower_that_lost_only_its_own_link_deposes_no_leader) {
    idle_group g;
    auto const term = g[g.head].current_term();
    g.set_link(g.head, g.first, false);
    g.run(600 * timeout);
    for (id n = 1; n <= 3; ++n) BOOST_TEST((g[n].current_term() == term));
}

// (rule: woken-follower-wakes-its-leader)
BOOST_AUTO_TEST_CASE(a_follower_that_wakes_gets_a_heartbeat_and_rests_again) {
    idle_group g;
    g.wake(g.first);
    BOOST_TEST(g[g.first].is_awake());
    BOOST_TEST(g.comes_to_rest());
    BOOST_TEST(g.pre_votes == 0U);
}

// (rule: failed-pre-votes-back-off)
BOOST_AUTO_TEST_CASE(a_minority_pauses_until_a_member_returns) {
    idle_group g{{.voters = 5}};
    g.drops = [&](message const& m) { return m.to == g.who(g.second); };
    g.propose(g.head);
    g.run(beat);  // the two survivors have different logs
    g.drops = {};
    for (id n = 1; n <= 5; ++n)
        if (n != g.first && n != g.second) g.kill(n);
    g.run(600 * timeout);
    g.timers = 0;
    g.run(1500 * timeout);
    BOOST_TEST(g.timers < 1500U);
    g.restart(g.head);
    BOOST_TEST(g.has_leader_within(3 * timeout));
}

BOOST_AUTO_TEST_CASE(a_node_campaigns_without_a_pause_while_a_caller_waits) {
    idle_group g;
    g.kill(g.head);
    g.kill(g.second);
    g.run(300 * timeout);
    BOOST_TEST(!g.writes_within(g.first, 2 * timeout));
    BOOST_TEST(!g.until(10 * timeout, [&] {
        g.wake(g.first);
        return g[g.first].current_role() != role::pre_candidate;
    }));
}

BOOST_AUTO_TEST_CASE(a_paused_node_with_the_newest_log_campaigns_for_a_caller_elsewhere) {
    idle_group g;
    g.set_link(g.head, g.second, false);
    g.propose(g.head);
    g.run(beat);
    g.drops = [](message const&) { return true; };
    g.kill(g.head);
    g.run(300 * timeout);
    BOOST_REQUIRE(!g[g.first].is_awake() && !g[g.second].is_awake());
    g.drops = {};
    BOOST_TEST(g.writes_within(g.second, 5 * timeout));
}

// ---- other features

// (rule: sync-does-not-end-rest)
BOOST_AUTO_TEST_CASE(nodes_cut_their_logs_without_waking) {
    idle_group g;
    for (id n = 1; n <= 3; ++n) {
        g.at(n).syncs = false;
        g.feed(n, [&](core_type& c, effects& out) {
            c.snapshot_taken({c.state().log.last_id(), {}}, c.commit(), g.now, out);
        });
        g.run(beat);
        g.at(n).syncs = true;
        g.poke(n);
    }
    g.run(10 * timeout);
    BOOST_TEST(g.sent == 0U);
    BOOST_TEST(!g.has_stalled);
}

// (rule: rest-is-not-a-stall)
BOOST_AUTO_TEST_CASE(the_first_write_after_a_rest_reports_no_stalled_machine) {
    idle_group g;
    g.propose(g.head);
    BOOST_TEST(g.comes_to_rest());
    BOOST_TEST(!g.has_stalled);
}

// (rule: membership-change-wakes-everyone)
BOOST_AUTO_TEST_CASE(a_removed_member_learns_of_it_and_then_pauses) {
    for (bool const is_down : {false, true}) {
        idle_group g{{.voters = 4}};
        if (is_down) g.kill(g.first);
        g.remove(g.first);
        if (is_down) {
            g.run(20 * timeout);
            g.restart(g.first);
        }
        BOOST_TEST(g.until(3 * timeout, [&] { return g[g.first].is_removed(); }));
        g.run(3 * timeout);
        BOOST_TEST(!g[g.first].is_awake());
        BOOST_TEST(g[g.head].is_resting());
    }
}

BOOST_AUTO_TEST_CASE(a_leader_that_removes_itself_hands_over) {
    idle_group g;
    g.remove(g.head);
    g.run(timeout);
    BOOST_TEST((g.leader() != 0 && g.leader() != g.head));
    BOOST_TEST((g[g.first].is_resting() && g[g.second].is_resting()));
}

BOOST_AUTO_TEST_CASE(a_change_that_waits_for_an_absent_voter_keeps_the_leader_awake) {
    idle_group g{{.learners = 2}};
    g.kill(4);
    g.feed(g.head, [&](core_type& c, effects& out) {
        BOOST_REQUIRE(!c.change(g.electorate({1, 2, 3, 4, 5}), g.now, out));
    });
    BOOST_TEST(g.comes_to_rest((core::catch_up_standstill_max + 1) * timeout));
    BOOST_TEST(!g[g.head].configuration()->target);
}

BOOST_AUTO_TEST_CASE(a_transfer_wakes_the_group) {
    idle_group g;
    g.feed(g.head, [&](core_type& c, effects& out) { c.transfer({g.first}, g.now, out); });
    g.run(2 * beat);
    BOOST_TEST(g.leader() == g.first);
    BOOST_TEST(g.rests());
}

BOOST_AUTO_TEST_CASE(a_leader_that_declines_hands_over_before_the_group_rests) {
    idle_group g;
    g.wake(g.head);
    g[g.head].decline_office(true);
    BOOST_TEST(g.comes_to_rest(3 * beat));
    BOOST_TEST(g.leader() != g.head);
}

BOOST_AUTO_TEST_CASE(a_lease_runs_out_during_rest_and_is_renewed_on_demand) {
    idle_group g{{.lease = timeout}};
    g.run(70 * timeout);
    auto const alone_until = [&] {
        std::optional<instant> end;
        g.feed(g.head,
               [&](core_type& c, effects& out) { end = c.lead_alone_until({}, g.now, out); });
        return end;
    };
    BOOST_TEST(!alone_until());
    BOOST_TEST(g[g.head].is_awake());
    BOOST_TEST(g.comes_to_rest());
    BOOST_TEST(alone_until().has_value());
    g.run(10 * timeout);
    g.read(g.head);
    BOOST_TEST(g.reads_answered == 0U);
    g.run(beat);
    BOOST_TEST(g.reads_answered == 1U);
}

BOOST_AUTO_TEST_CASE(a_state_saved_during_rest_reaches_the_leader_with_the_next_heartbeat) {
    idle_group g;
    g[g.first].saved({{2}, 1, 77});
    BOOST_TEST(!g.until(60 * timeout, [&] { return !g.rests(); }));
    BOOST_REQUIRE(g.at(g.head).digests.size() == 1U);
    BOOST_TEST(g.at(g.head).digests[0].what.digest == 77U);
}

// ---- random faults

namespace {

void disturb(resting_group& g) {
    auto const a = 1 + g.below(g.size());
    auto const b = 1 + (a + g.below(g.size() - 1)) % g.size();
    auto const what = g.below(8);
    if (g.at(a).is_down) g.restart(a);
    else if (what == 0) g.kill(a);
    else if (what < 4) g.set_link(a, b, what != 1);
    else if (what < 6) g.read(a);
    else g.propose(a);
    // Mostly too short to come to rest, and sometimes long enough for a long pause.
    auto const most = g.below(4) != 0 ? 300U : g.below(4) != 0 ? 4'000U : 100'000U;
    g.run(std::chrono::milliseconds{g.below(most)});
}

}  // namespace

BOOST_AUTO_TEST_CASE(after_random_faults_a_write_commits_and_the_group_rests_again) {
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        resting_group g{{.voters = seed % 2 == 0 ? 3U : 5U,
                         .learners = seed % 5 == 0 ? 1U : 0U,
                         .commit = seed % 14 == 1 ? 4U : 0U,
                         .preferred = seed % 3,
                         .lease = seed % 4 < 2 ? timeout / 2 : duration{},
                         .seed = seed}};
        g.is_lossy = true;
        if (20 < seed) g.hints = {static_cast<int>(seed % 4) * beat, true};
        for (int i = 0; i < 40; ++i) disturb(g);
        g.is_lossy = false;
        for (id a = 1; a <= g.size(); ++a) {
            for (id b = 1; b < a; ++b) g.set_link(a, b, true);
            if (g.at(a).is_down) g.restart(a);
        }
        BOOST_TEST(g.writes_within(1 + g.below(g.size()), 5 * timeout));
        BOOST_REQUIRE(g.until(5 * timeout, [&] { return g.rests(); }));
        for (id n = 1; n <= g.size(); ++n) BOOST_TEST(g[n].commit().value == g.committed());
        BOOST_TEST(!g.has_stalled);
    }
}

// (rule: ties-differ-by-group)
BOOST_AUTO_TEST_CASE(the_store_decides_between_equal_successors) {
    for (bool const descend : {false, true})
        for (bool const is_killed : {false, true}) {
            idle_group g{{.preferred = 3, .stores_descend = descend}};
            if (is_killed) g.kill(3);
            for (id const n : {id{1}, id{2}})
                if (is_killed)
                    g.feed(n, [&](core_type& c, effects& out) { c.peer_down({3}, g.now, out); });
            g.feed(3, [&](core_type& c, effects& out) { c.transfer({}, g.now, out); });
            BOOST_TEST(g.until(beat, [&] { return g.leader() == (descend ? 2U : 1U); }));
        }
}

// A rival of an earlier release never yields to a higher id.
BOOST_AUTO_TEST_CASE(the_id_decides_if_a_failover_lasts) {
    idle_group g{{.preferred = 3, .stores_descend = true}};
    g.kill(3);
    g.drops = [](message const&) { return true; };
    g.feed(2, [&](core_type& c, effects& out) { c.peer_down({3}, g.now, out); });
    BOOST_TEST(core::campaigns_before(g[2].state(), g.who(2), g.who(1)));
    g.run(3 * beat);
    BOOST_TEST(core::campaigns_before(g[2].state(), g.who(1), g.who(2)));
}

BOOST_AUTO_TEST_SUITE_END()
