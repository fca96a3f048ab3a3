// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/core/detail/witness.hpp>
#include "resting_group.hpp"

// Witnesses in groups that rest. The scripts of test/protocol/scripts cover the other groups.

BOOST_AUTO_TEST_SUITE(core_witness)

/// Two servers and a witness, which have rested for a while.
struct witnessed_group : ::test::resting_group {
    static constexpr id witness = 3;
    id head = 0;
    id follower = 0;

    witnessed_group() : resting_group{{.witness = witness}} {
        run(20 * timeout);
        head = leader();
        follower = 3 - head;
        BOOST_REQUIRE(rests_protected());
    }
    bool is_exposed() { return (*this)[head].exposed_since().has_value(); }
    bool rests_protected() { return rests() && !is_exposed(); }
};

BOOST_FIXTURE_TEST_CASE(a_write_after_a_long_rest_exposes_nothing, witnessed_group) {
    propose(head);
    BOOST_TEST(!until(3 * beat, [this] { return is_exposed(); }));
    BOOST_TEST(rests());
    BOOST_TEST(((*this)[witness].commit() == (*this)[head].last_index()));
}

// (rule: lean-after-proof-or-timeout)
BOOST_FIXTURE_TEST_CASE(a_group_whose_follower_died_at_rest_writes_and_becomes_protected_again,
                        witnessed_group) {
    kill(follower);
    run(5 * timeout);
    BOOST_TEST(rests());
    BOOST_TEST(writes_within(head, 2 * beat));
    run(5 * timeout);
    BOOST_TEST(rests());
    BOOST_TEST(is_exposed());

    restart(follower);
    BOOST_TEST(until(timeout, [this] { return rests_protected(); }));
    kill(head);
    BOOST_TEST(writes_within(follower, 2 * timeout));
}

// Unlike a restarted follower, this one has no log to replay, which would also delay the rest.
BOOST_FIXTURE_TEST_CASE(a_group_whose_follower_was_cut_off_is_protected_before_it_rests,
                        witnessed_group) {
    set_link(head, follower, false);
    BOOST_TEST(writes_within(head, 2 * timeout));
    BOOST_TEST(is_exposed());
    set_link(head, follower, true);
    BOOST_TEST(until(2 * timeout, [this] { return rests_protected(); }));
}

// (rule: lean-after-proof-or-timeout)
BOOST_FIXTURE_TEST_CASE(a_resting_leader_takes_no_lost_link_for_proof, witnessed_group) {
    set_link(head, follower, false);
    run(2 * beat);
    BOOST_REQUIRE((*this)[head].is_resting());
    propose(head);
    run(2 * beat);
    set_link(head, witness, false);
    BOOST_TEST(writes_within(follower, 3 * timeout));
}

// The witness cannot campaign, so its pre-vote must end the server's pause
// (rule: failed-pre-votes-back-off).
BOOST_FIXTURE_TEST_CASE(a_witness_that_loses_its_leader_wakes_a_paused_server, witnessed_group) {
    set_link(head, follower, false);
    run(400 * timeout);
    BOOST_REQUIRE(!(*this)[follower].is_awake());
    kill(head);
    // The witness asks within one timeout, and the server's timer then runs for at most two.
    BOOST_TEST(until(3 * timeout + beat, [this] { return leader() == follower; }));
}

// (rule: rest-skips-slow-disks)
BOOST_FIXTURE_TEST_CASE(a_witness_with_a_slow_disk_rests_with_its_group, witnessed_group) {
    at(witness).syncs = false;
    feed(head, [this](core_type& c, effects&) {
        c.note_slow_disks([](quorate::node_id n) { return n.value == witness; }, now);
    });
    propose(head);
    run(5 * beat);
    BOOST_TEST(rests());
    BOOST_TEST(((*this)[witness].last_index() == (*this)[head].last_index()));
}

// (rule: witness-never-leads)
BOOST_FIXTURE_TEST_CASE(a_group_that_waits_for_a_server_pauses_until_it_returns, witnessed_group) {
    kill(follower);
    BOOST_REQUIRE(writes_within(head, 2 * timeout));
    kill(head);
    restart(follower);
    run(600 * timeout);
    BOOST_TEST(leader() == 0U);
    BOOST_TEST(!(*this)[follower].is_awake());

    restart(head);
    BOOST_TEST(until(4 * timeout, [this] { return leader() == head && rests_protected(); }));
}

BOOST_AUTO_TEST_SUITE_END()
