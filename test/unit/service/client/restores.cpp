// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <quorate/membership/detail/successor.hpp>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(service_client_restores)

using namespace client_rig;

// (rule: clients-follow-only-successors)
BOOST_AUTO_TEST_CASE(by_default_it_never_uses_a_restored_copy) {
    rig r{{.servers = {"a:1", "b:1"}}};
    r.end_of(r.read());
    r.a.is = r.c.is = mode::dead;
    r.b.cluster = quorate::membership::successor_of(our_cluster, {1U << 20U, 8});
    r.cut();
    auto const write = r.write("w");
    r.pass(10s);
    BOOST_TEST(r.is_pending(write));
    r.a.is = mode::answers;
    BOOST_TEST(!r.end_of(write, 5s));

    r.a.cluster = r.b.cluster;
    r.cut();
    BOOST_TEST((r.end_of(r.write("late"), 5s) == errc::wrong_cluster));
    BOOST_TEST((r.a.seen == lines{"q", "w"} && r.b.seen.empty()));
}

BOOST_AUTO_TEST_CASE(after_a_restore_it_goes_on_and_repeats_no_write) {
    auto const restored = quorate::membership::successor_of(our_cluster, {1U << 20U, 8});
    rig r{{.servers = {"a:1", "b:1", "c:1"}, .writes_in_flight = 1, .follows_restores = true}};
    r.index = 100;
    r.end_of(r.write("first"));
    r.a.is = mode::holds;
    auto const sent = r.write("sent");
    auto const waiting = r.write("waiting");
    r.settle();
    r.a.is = mode::dead;
    r.b.cluster = restored;
    r.c.cluster = {};  // it waits to be added
    r.leader = 2;
    r.index = 0;
    r.kinds.clear();
    BOOST_TEST((r.end_of(sent, 2s) == errc::outcome_unknown));
    BOOST_TEST(!r.end_of(waiting));
    BOOST_TEST(r.b.seen == lines{"waiting"});
    BOOST_TEST(std::ranges::count(r.kinds, frame_kind::open_session) == 1);
    BOOST_TEST((r.client.seen() == quorate::log_position{restored, {2}}));

    r.a.is = mode::answers;  // the old cluster comes back
    r.b.is = r.c.is = mode::dead;
    r.settle();
    BOOST_TEST((r.end_of(r.write("late", 5s), 5s) == errc::timed_out));
    BOOST_TEST(r.a.seen == (lines{"first", "sent"}));
}

BOOST_AUTO_TEST_CASE(it_avoids_a_restored_copy_beside_its_cluster_or_at_a_learned_address) {
    rig r{{.servers = {"a:1", "b:1"}, .follows_restores = true}};
    r.end_of(r.read());
    r.a.cluster = r.c.cluster = quorate::membership::successor_of(our_cluster, {1U << 20U, 8});
    r.b.is_ready = false;
    r.cut();
    BOOST_TEST(!r.end_of(r.write("w"), 10s));
    r.a.is = r.b.is = mode::dead;
    r.settle();
    BOOST_TEST((r.end_of(r.write("late", 5s), 5s) == errc::timed_out));
    BOOST_TEST((r.a.seen == lines{"q"} && r.b.seen == lines{"w"} && r.c.seen.empty()));
    r.b.is = mode::answers;
    BOOST_TEST(!r.end_of(r.write("back"), 10s));
    BOOST_TEST(r.b.seen == (lines{"w", "back"}));
}

BOOST_AUTO_TEST_CASE(it_follows_a_restored_copy_only_when_every_address_has_failed) {
    rig r{{.servers = {"a:1", "b:1"}, .follows_restores = true}};
    r.end_of(r.read());
    r.a.cluster = quorate::membership::successor_of(our_cluster, {1U << 20U, 8});
    r.b.is = mode::hung;
    r.c.is = mode::dead;
    r.cut();
    auto const write = r.write("w");
    r.pass(4s);  // less than connect_timeout
    BOOST_TEST((r.is_pending(write) && r.a.seen == lines{"q"}));
    BOOST_TEST(!r.end_of(write, 5s));
    BOOST_TEST(r.a.seen == (lines{"q", "w"}));
}

BOOST_AUTO_TEST_CASE(it_does_not_follow_a_restored_copy_that_is_pending) {
    rig r{{.servers = {"a:1", "b:1"}, .follows_restores = true}};
    r.end_of(r.read());
    r.a.is = r.c.is = mode::dead;
    r.b.cluster = quorate::membership::successor_of(our_cluster, {1U << 20U, 8});
    r.b.is_ready = false;
    r.cut();
    auto const write = r.write("w");
    r.pass(10s);
    r.a.is = mode::answers;
    BOOST_TEST(!r.end_of(write, 5s));
    BOOST_TEST((r.a.seen == lines{"q", "w"} && r.b.seen.empty()));
}

BOOST_AUTO_TEST_SUITE_END()
