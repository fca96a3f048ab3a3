// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/piloting/detail/monitor.hpp>
#include <string>
#include "observed_cluster.hpp"
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_monitor)

using namespace piloting_test;
using quorate::piloting::server;

struct watched : observed_cluster {
    quorate::piloting::monitor watcher;
    situation now;

    watched() : observed_cluster{three, {voter(1), voter(2), voter(3), spare(4), learner(5)}} {
        look(0s);
    }
    void look(duration after = 1s) { now = watcher.observe(observe_after(after), {}); }
    void pass(duration d) {
        for (; d > 0s; d -= 1s) look();
    }
    /// The leader commits ten entries, which all members but this one store.
    void write_without(std::uint64_t id) {
        status.commit.value += 10;
        status.last_index = status.commit;
        for (auto& m : report.members)
            if (m.what.who.id.value != id) m.match = status.commit;
        look();
    }
    server const& at(std::uint64_t id) const { return *now.member({id}); }
    std::string health(std::uint64_t id) const { return to_string(at(id).health); }
};

BOOST_FIXTURE_TEST_CASE(each_member_has_a_role_and_a_health, watched) {
    BOOST_TEST((at(1).role == server_role::voter && at(1).leads && !at(2).leads));
    BOOST_TEST((at(4).role == server_role::spare && at(5).role == server_role::learner));
    stop(2);
    wipe(3);
    member(4).is_full = true;
    member(5).refuses = true;
    look();
    BOOST_TEST(health(1) == "working");
    BOOST_TEST(health(2) == "silent");
    BOOST_TEST(health(3) == "new_disk");
    BOOST_TEST(health(4) == "cannot_store");
    BOOST_TEST(health(5) == "cannot_store");
    start(3);  // the member answers, so the other store is a stranger
    start(2);
    member(2).repairs = true;
    look();
    BOOST_TEST(health(3) == "working");
    BOOST_TEST(health(2) == "catching_up");
}

// (rule: autopilot-is-patient)
BOOST_FIXTURE_TEST_CASE(time_in_which_the_leader_stood_still_is_no_silence, watched) {
    stop(3);
    look(1h);
    look(1h);
    BOOST_TEST((at(3).failed_for <= 4s && at(3).since <= 2s && now.quiet_for <= 4s));
}

BOOST_FIXTURE_TEST_CASE(only_steady_work_resets_the_timer_of_failures, watched) {
    for (int crash = 0; crash < 3; ++crash) {
        stop(3);
        pass(1s);
        start(3);
        pass(9s);
    }
    BOOST_TEST((at(3).failed_for == 30s));
    pass(1s);
    BOOST_TEST((at(3).failed_for == 0s));
}

BOOST_FIXTURE_TEST_CASE(each_new_disk_starts_its_own_timer, watched) {
    wipe(3);
    pass(8s);
    wipe(3);
    pass(3s);
    BOOST_TEST((at(3).since == 2s && at(3).failed_for == 11s));
    BOOST_TEST((at(3).other_store == member(3).other_store));
}

BOOST_FIXTURE_TEST_CASE(a_member_that_trails_a_busy_leader_closely_works, watched) {
    for (int i = 0; i < 20; ++i) {
        member(3).match = status.commit;
        write_without(3);
        BOOST_TEST(health(3) == "working");
    }
}

BOOST_FIXTURE_TEST_CASE(a_member_that_lags_catches_up_while_it_makes_progress, watched) {
    for (int i = 0; i < 30; ++i) {
        member(3).match.value += i % 5 == 0 ? 1U : 0U;
        write_without(3);
    }
    BOOST_TEST(health(3) == "catching_up");
    status.snapshots.sends = {{{3}, 0, 100, true}};
    pass(20s);
    BOOST_TEST(health(3) == "catching_up");
    for (std::uint64_t sent = 1; sent <= 20; ++sent) {
        status.snapshots.sends = {{{3}, sent, 100, false}};
        look();
    }
    BOOST_TEST((health(3) == "catching_up" && at(3).failed_for == 0s));
    pass(10s);
    BOOST_TEST(health(3) == "cannot_store");
}

BOOST_FIXTURE_TEST_CASE(a_stalled_voter_is_noticed_although_it_prevents_all_commits, watched) {
    stop(2);
    member(1).match = status.last_index = {status.commit.value + 1};
    pass(7s);
    BOOST_TEST(health(1) == "working");
    BOOST_TEST(health(3) == "catching_up");
    pass(5s);
    BOOST_TEST(health(3) == "cannot_store");
}

BOOST_FIXTURE_TEST_CASE(a_member_that_returns_has_time_to_catch_up, watched) {
    stop(3);
    for (int i = 0; i < 30; ++i) write_without(3);
    start(3);
    look();
    BOOST_TEST(health(3) == "catching_up");
}

BOOST_FIXTURE_TEST_CASE(every_change_restarts_the_quiet_time, watched) {
    pass(7s);
    BOOST_TEST((now.quiet_for == 7s));
    commit(report.configuration);
    look();
    BOOST_TEST((now.quiet_for == 0s));
    report.committed = false;
    pass(5s);
    BOOST_TEST((now.is_changing && now.quiet_for == 0s && now.changing_for == 5s));
}

BOOST_FIXTURE_TEST_CASE(the_pause_after_failed_changes_doubles_up_to_a_limit, watched) {
    for (auto const pause : {20s, 40s, 80s, 160s, 320s, 600s, 600s}) {
        watcher.on_change_ended({{4}}, true, {});
        look(0s);
        BOOST_TEST((at(4).retry_in == pause && at(4).has_failed_change));
    }
    watcher.on_change_ended({{4}}, false, {});
    look(0s);
    BOOST_TEST((at(4).retry_in == 0s && !at(4).has_failed_change));
}

BOOST_FIXTURE_TEST_CASE(servers_of_a_failed_change_return_one_by_one_and_are_forgiven, watched) {
    watcher.on_change_ended({{4}, {5}}, true, {});
    pass(20s);
    BOOST_TEST((at(4).retry_in == 0s && at(5).retry_in == 10s && at(4).has_failed_change));
    pass(301s);
    BOOST_TEST(!at(4).has_failed_change);
}

BOOST_FIXTURE_TEST_CASE(the_new_disk_of_a_member_is_no_applicant, watched) {
    tick.listed = {{1}, {2}, {3}};
    ask(3);
    wipe(3);
    member(3).other_store = tick.applicants.back().who.store;
    tick.applicants.back().zone = "east";
    ask(6);
    pass(4s);
    BOOST_TEST(at(3).other_zone == "east");
    BOOST_REQUIRE(now.servers.size() == 6U);
    server const& last = now.servers.back();
    BOOST_TEST((last.id.value == 6 && last.role == server_role::applicant && last.since == 4s));
    BOOST_TEST((!last.is_listed && !at(4).is_listed && at(3).is_listed));
}

BOOST_FIXTURE_TEST_CASE(an_invalid_announced_zone_is_ignored, watched) {
    member(2).announced_zone = "east";
    member(3).announced_zone = "two\nlines";
    look();
    BOOST_TEST(at(2).announced_zone == "east");
    BOOST_TEST(at(3).announced_zone == "");
}

BOOST_AUTO_TEST_SUITE_END()
