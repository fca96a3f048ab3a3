// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/core/detail/lazy_commit.hpp>
#include <quorate/message.hpp>
#include <variant>
#include "resting_group.hpp"

// (rule: readers-get-commits-at-once)
BOOST_AUTO_TEST_SUITE(core_lazy_commit)

using namespace quorate;
using namespace std::chrono_literals;

struct lazy_group : test::idle_group {
    using idle_group::idle_group;

    bool knows_commit(id n) { return (*this)[n].commit() == (*this)[head].last_index(); }
    /// Returns long before the next heartbeat.
    void write() {
        propose(head);
        run(10ms);
    }
};

BOOST_FIXTURE_TEST_CASE(a_lazy_follower_learns_the_commit_from_the_next_heartbeat, lazy_group) {
    write();
    BOOST_TEST((knows_commit(head) && !knows_commit(first)));
    BOOST_TEST(sent == 4U);
    run(beat);
    BOOST_TEST((knows_commit(first) && rests()));
    BOOST_TEST(sent == 8U);
}

BOOST_FIXTURE_TEST_CASE(a_reader_costs_one_message_and_wakes_nobody, lazy_group) {
    want_commits(first);
    want_commits(first);
    run(10ms);
    BOOST_TEST(rests());
    BOOST_TEST(sent == 1U);
    at(first).syncs = false;  // the leader does not need an acknowledgement to know of the reader
    write();
    BOOST_TEST((knows_commit(first) && !knows_commit(second)));
}

BOOST_FIXTURE_TEST_CASE(the_first_reader_waits_one_round_trip, lazy_group) {
    write();
    want_commits(first);
    run(2 * latency);
    BOOST_TEST(knows_commit(first));
}

BOOST_FIXTURE_TEST_CASE(a_follower_is_lazy_again_when_its_readers_have_left, lazy_group) {
    want_commits(second);
    run(9 * timeout);
    write();
    BOOST_TEST(knows_commit(second));
    run(timeout);
    write();
    write();
    BOOST_TEST(!knows_commit(second));
}

BOOST_FIXTURE_TEST_CASE(a_waiting_acknowledgement_replaces_a_lost_request, lazy_group) {
    at(first).syncs = false;
    write();
    drops = [](message const& m) { return core::is_commit_request(m); };
    want_commits(first);
    at(first).syncs = true;
    poke(first);
    run(2 * latency);
    BOOST_TEST(knows_commit(first));
}

BOOST_FIXTURE_TEST_CASE(a_read_index_is_followed_by_the_commit_index, lazy_group) {
    write();
    // The answer cannot commit entries that it has overtaken.
    drops = [](message const& m) {
        return std::holds_alternative<messages::read_index_reply>(m.body);
    };
    read(first);
    run(2 * latency);
    BOOST_TEST(knows_commit(first));
}

BOOST_FIXTURE_TEST_CASE(a_follower_of_an_older_release_gets_each_commit, lazy_group) {
    message plain;
    drops = [&](message const& m) {
        if (m.from == who(first)) plain = m;
        return m.from == who(first);
    };
    write();
    std::get<messages::append_reply>(plain.body).hint = {};
    feed(head, [&](core_type& c, effects& out) { c.receive(plain, {}, now, out); });
    run(latency);
    BOOST_TEST(knows_commit(first));
}

BOOST_AUTO_TEST_CASE(configurations_and_the_first_entry_of_a_term_do_not_wait) {
    lazy_group g{{.voters = 4}};
    g.remove(g.second);
    g.run(20ms);
    BOOST_TEST(g.knows_commit(g.first));
    g.feed(g.head, [&](auto& c, auto& out) { c.transfer({g.first}, g.now, out); });
    g.run(20ms);
    BOOST_TEST(g.leader() == g.first);
    BOOST_TEST(g[g.head].commit().value == g[g.first].last_index().value);
}

BOOST_AUTO_TEST_SUITE_END()
