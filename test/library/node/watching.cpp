// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Watchers that are told each command once, whichever node they ask, and whatever happens to it.
#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/node.hpp>
#include <string>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_watching)

using namespace quorate_test;
using changes = quorate::changes<counter>;
using three = basic_cluster<test_policies, counter>;

namespace {

struct world : three {
    explicit world(std::uint64_t size = 3) : three{size} { BOOST_REQUIRE(start()); }

    void add(std::uint64_t at, std::int64_t by) {
        for (int attempt = 0; attempt < 30; ++attempt) {
            outcome_of_call<std::int64_t> done;
            (*this)[at].async_propose(by, done.handler());
            until([&] { return done.calls != 0; });
            if (!done.ec) return sent.push_back(by);
            pass(200ms);
        }
        BOOST_ERROR("no write ends");
    }
    /// The next commands behind `cursor`, as this node has them.
    error_code follow(std::uint64_t at) {
        outcome_of_call<changes> got;
        (*this)[at].async_changes(cursor, got.handler());
        if (!until([&] { return got.calls != 0; })) return errc::no_leader;
        for (auto const& c : got.value.commands) {
            seen.push_back(c.what);
            BOOST_TEST((c.at.cluster == (*this)[at].status().cluster));
            BOOST_TEST(c.level == 1U);
        }
        if (!got.ec) BOOST_TEST((cursor.at < got.value.upto.at));
        if (!got.ec) cursor = got.value.upto;
        return got.ec;
    }
    void follow_all(std::uint64_t at) {
        while (seen.size() < sent.size()) BOOST_REQUIRE(!follow(at));
    }
    /// Makes these nodes the members, at the leader.
    void keep(std::vector<std::uint64_t> const& ids) {
        outcome_of_call<quorate::membership_report<quorum>> now;
        (*this)[leader()].async_membership(now.handler());
        BOOST_REQUIRE(until([&] { return now.calls != 0; }));
        auto wanted = now.value.wanted();
        std::erase_if(wanted.members,
                      [&](auto const& m) { return std::ranges::count(ids, m.id.value) == 0; });
        wanted.quorum = quorate::majority::of(ids[0], ids[1]);
        outcome_of_call<quorate::change_report> changed;
        (*this)[leader()].async_change_membership(wanted, changed.handler());
        BOOST_REQUIRE(until([&] { return changed.calls != 0; }));
        BOOST_REQUIRE(!changed.ec);
    }
    /// Writes once, and moves `cursor` to the end of the log.
    void catch_up() {
        add(leader(), 1);
        follow_all(leader());
        pass(500ms);
    }
    quorate::log_position cursor;
    std::vector<std::int64_t> sent;
    std::vector<std::int64_t> seen;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_watcher_goes_on_at_any_node_without_gap_or_repeat) {
    world w;
    for (int i = 1; i <= 30; ++i) {
        w.add(static_cast<std::uint64_t>(i % 3 + 1), i);
        if (i % 4 == 0) BOOST_TEST(!w.follow(static_cast<std::uint64_t>(i % 2 + 1)));
        if (i == 15) {
            w.destroy(3);
            w.make(3);
            w[3].async_open([](error_code, quorate::start_report const&) {});
            w.pass(2000ms);
        }
    }
    w.follow_all(3);
    BOOST_TEST(w.seen == w.sent);
}

// (rule: watchers-hold-nothing)
BOOST_AUTO_TEST_CASE(who_was_away_for_too_long_begins_with_the_state) {
    world w;
    for (int i = 1; i <= 10; ++i) w.add(1, i);
    w.follow_all(1);
    auto const old = w.cursor;
    for (int round = 0; round < 3; ++round) {
        w.add(1, 100);
        outcome_of_call<quorate::snapshot_report> saved;
        w[1].async_take_snapshot(saved.handler());
        BOOST_REQUIRE(w.until([&] { return saved.calls != 0; }));
        BOOST_REQUIRE(!saved.ec);
        w.pass(100ms);
    }
    BOOST_REQUIRE((old.at < w[1].status().base));
    BOOST_TEST(w.follow(1) == errc::log_cut);
    outcome_of_call<std::int64_t> state;
    w[1].async_read(
        [&](counter const& c, quorate::log_position const& at) {
            w.cursor = at;
            return c.value;
        },
        state.handler());
    BOOST_REQUIRE(w.until([&] { return state.calls != 0; }));
    BOOST_TEST(state.value == 355);
    w.seen = w.sent;
    w.add(1, 7);
    w.follow_all(1);
    BOOST_TEST(w.seen == w.sent);
    // A restored cluster counts on with other writes.
    w.cursor.cluster = {7, 7};
    BOOST_TEST(w.follow(1) == errc::log_cut);
}

// What memory does not hold any more comes from the disk.
BOOST_AUTO_TEST_CASE(a_watcher_may_be_behind_what_is_in_memory) {
    world w{1};
    for (int i = 1; i <= 20; ++i) w.add(1, i);
    w.disk(1).forgets_memory = true;
    w.follow_all(1);
    BOOST_TEST(w.seen == w.sent);
}

BOOST_AUTO_TEST_CASE(a_wait_ends_with_the_node_or_its_caller) {
    world w{1};
    w.add(1, 1);
    w.follow_all(1);
    std::vector<error_code> ends;
    auto const wait = [&](auto slot) {
        w[1].async_changes(w.cursor,
                           boost::asio::bind_cancellation_slot(
                               slot, [&](error_code ec, changes const&) { ends.push_back(ec); }));
    };
    boost::asio::cancellation_signal one;
    wait(one.slot());
    w.settle();
    BOOST_TEST(ends.empty());
    one.emit(boost::asio::cancellation_type::terminal);
    w.settle();
    BOOST_TEST((ends == std::vector<error_code>{errc::cancelled}));
    for (std::size_t i = 0; i < 257; ++i) wait(boost::asio::cancellation_slot{});
    w.settle();
    BOOST_REQUIRE(ends.size() == 2U);
    BOOST_TEST((ends.back() == errc::queue_full));
    w.destroy(1);
    w.settle();
    BOOST_TEST(ends.size() == 258U);
    BOOST_TEST((ends.back() == errc::not_running));
}

// (rule: nothing-new-is-confirmed)
BOOST_AUTO_TEST_CASE(watchers_and_reads_by_position_fail_at_a_removed_node) {
    world w;
    w.catch_up();
    auto const leader = w.leader();
    auto const gone = w.follower();
    auto const look = [](counter const& c) { return c.value; };
    w.isolate(gone);
    w.keep({leader, 6 - leader - gone});
    w.add(leader, 2);
    outcome_of_call<changes> waiting, late;
    outcome_of_call<std::int64_t> waiting_read, late_read;
    outcome_of_call<quorate::node_status> status;
    w[gone].async_changes(w.cursor, waiting.handler());
    w[gone].async_read(look, quorate::at_least{w[leader].seen()}, waiting_read.handler());
    w[gone].async_wait(quorate::until::stopped, status.handler());
    w.pass(5000ms);
    BOOST_TEST(waiting.calls + waiting_read.calls == 0);  // it is only cut off, as far as it knows
    w.reconnect(gone);
    BOOST_REQUIRE(w.until([&] { return w[gone].status().removed; }));
    BOOST_TEST(waiting.ec == errc::no_leader);
    BOOST_TEST(quorate::message_of(waiting.ec).find("removed") != std::string::npos);
    BOOST_TEST(waiting_read.ec == errc::no_leader);
    w[gone].async_changes({}, late.handler());
    w[gone].async_read(look, quorate::at_least{w.cursor}, late_read.handler());
    w.settle();
    BOOST_TEST(late.ec == errc::no_leader);
    BOOST_TEST(late_read.ec == errc::no_leader);
    outcome_of_call<std::int64_t> write;
    w[gone].async_propose(1, write.handler());
    w.settle();
    BOOST_TEST(quorate::message_of(write.ec).find("removed") != std::string::npos);
    BOOST_TEST(status.calls == 0);
}

BOOST_AUTO_TEST_CASE(no_call_waits_for_a_leader_at_a_removed_node) {
    world w;
    auto const leader = w.leader();
    auto const gone = w.follower();
    w.destroy(gone);
    w.settle();
    w.keep({leader, 6 - leader - gone});
    auto options = three::options(gone, w);
    options.leader_wait = quorate::duration::max();
    w.make(gone, options);
    w[gone].async_open([](error_code, quorate::start_report const&) {});
    w.settle();
    for (bool const knows : {false, true}) {
        BOOST_REQUIRE(w[gone].status().removed == knows);
        outcome_of_call<std::int64_t> write, read;
        w[gone].async_propose(1, write.handler());
        w[gone].async_read([](counter const& c) { return c.value; }, read.handler());
        BOOST_REQUIRE(w.until([&] { return write.calls + read.calls == 2; }));
        for (auto const& ec : {write.ec, read.ec}) {
            BOOST_TEST(ec == errc::no_leader);
            BOOST_TEST(quorate::message_of(ec).find("removed") != std::string::npos);
        }
    }
}

BOOST_AUTO_TEST_CASE(a_position_that_no_leader_has_is_cut_and_one_that_is_on_its_way_waits) {
    world w;
    w.catch_up();
    auto const away = w.follower();
    w.isolate(away);
    w.catch_up();
    quorate::log_position const made_up{w.cursor.cluster, {1'000'000}};
    outcome_of_call<changes> at_leader, cut_off, early;
    w[w.leader()].async_changes(made_up, at_leader.handler());
    w[away].async_changes(made_up, cut_off.handler());
    w[away].async_changes(w.cursor, early.handler());
    w.pass(5000ms);
    BOOST_TEST(at_leader.ec == errc::log_cut);
    BOOST_TEST(cut_off.calls == 0);
    w.reconnect(away);
    w.pass(5000ms);
    BOOST_TEST(cut_off.ec == errc::log_cut);
    BOOST_TEST(early.calls == 0);
    w.add(w.leader(), 7);
    BOOST_REQUIRE(w.until([&] { return early.calls != 0; }));
    BOOST_REQUIRE(early.value.commands.size() == 1U);
    BOOST_TEST(early.value.commands[0].what == 7);
}

// (rule: nothing-new-is-confirmed)
BOOST_AUTO_TEST_CASE(nothing_new_comes_only_after_the_leader_has_confirmed_it) {
    world w;
    w.catch_up();
    auto const at = w.follower();
    outcome_of_call<changes> idle, stale, endless, late, behind;
    w[at].async_changes(w.cursor, quorate::confirm_after{300ms}, idle.handler());
    w.pass(290ms);
    BOOST_TEST(idle.calls == 0);
    w.pass(20ms);
    BOOST_TEST((idle.calls == 1 && !idle.ec && idle.value.commands.empty()));
    BOOST_TEST((idle.value.upto == w.cursor));

    w.isolate(at);
    w.add(w.leader(), 5);
    w[at].async_changes(w.cursor, quorate::confirm_after{0ms}, stale.handler());
    w[at].async_changes(w.cursor, quorate::confirm_after{std::chrono::seconds::max()},
                        endless.handler());
    w.pass(5000ms);
    BOOST_TEST(stale.ec == errc::leadership_lost);
    BOOST_TEST(endless.ec == errc::no_leader);
    w[at].async_changes(w.cursor, quorate::confirm_after{1h}, late.handler());
    w.pass(10ms);
    BOOST_TEST(late.ec == errc::no_leader);

    w.reconnect(at);
    BOOST_REQUIRE(w.until([&] { return w.all_know_leader(); }));
    w[at].async_changes(w.cursor, quorate::confirm_after{0ms}, behind.handler());
    BOOST_REQUIRE(w.until([&] { return behind.calls != 0; }));
    BOOST_TEST(behind.value.commands.size() == 1U);
}

// Its timer must not be taken for a sign that the log is idle and needs a durable mark.
BOOST_AUTO_TEST_CASE(a_polling_watcher_causes_no_syncs) {
    world w{1};
    int const before = w.disk(1).syncs;
    for (int i = 0; i < 20; ++i) {
        w.add(1, 1);
        outcome_of_call<changes> polled;
        w[1].async_changes(w[1].seen(), quorate::confirm_after{1ms}, polled.handler());
        BOOST_REQUIRE(w.until([&] { return polled.calls != 0; }));
        BOOST_REQUIRE(!polled.ec);
    }
    BOOST_TEST(w.disk(1).syncs - before <= 22);
}

BOOST_AUTO_TEST_CASE(entries_that_are_no_commands_do_not_end_a_wait_for_confirmation) {
    for (bool const from_disk : {false, true}) {
        world w{1};
        w.disk(1).forgets_memory = from_disk;
        w.pass(100ms);
        outcome_of_call<changes> got;
        w[1].async_changes({}, quorate::confirm_after{100ms}, got.handler());
        w.pass(90ms);
        BOOST_TEST(got.calls == 0);
        w.pass(20ms);
        BOOST_TEST((got.calls == 1 && !got.ec && got.value.commands.empty()));
        BOOST_TEST((got.value.upto.at == w[1].status().applied));
        BOOST_TEST((got.value.upto.cluster == w[1].status().cluster));
    }
}

BOOST_AUTO_TEST_CASE(a_wait_for_confirmation_outlasts_an_election_within_leader_wait) {
    world w;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        w.destroy(id);
        w.settle();
        auto options = three::options(id, w);
        options.leader_wait = 30s;
        w.make(id, options);
        w[id].async_open([](error_code, quorate::start_report const&) {});
    }
    BOOST_REQUIRE(w.until([&] { return w.all_know_leader(); }));
    w.catch_up();
    auto const at = w.follower();
    outcome_of_call<changes> got, alone;
    w.destroy(w.leader());
    w[at].async_changes(w.cursor, quorate::confirm_after{0ms}, got.handler());
    BOOST_REQUIRE(w.until([&] { return got.calls != 0; }));
    BOOST_TEST((!got.ec && got.value.commands.empty()));
    w.isolate(at);
    w[at].async_changes(got.value.upto, quorate::confirm_after{0ms}, alone.handler());
    BOOST_REQUIRE(w.until([&] { return alone.calls != 0; }));
    BOOST_TEST(alone.ec == errc::no_leader);
}

BOOST_AUTO_TEST_SUITE_END()
