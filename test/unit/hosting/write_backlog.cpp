// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/hosting/write_backlog.hpp>

BOOST_AUTO_TEST_SUITE(hosting_write_backlog)

using quorate::hosting::write_backlog;

// (rule: host-bounds-pending-writes)
BOOST_AUTO_TEST_CASE(at_the_bound_only_a_group_without_pending_writes_takes_more) {
    write_backlog backlog{5};
    backlog.on_change(0, 2);
    backlog.on_change(0, 2);
    BOOST_TEST(backlog.admits(2));
    backlog.on_change(2, 3);
    BOOST_TEST(!backlog.admits(1));
    BOOST_TEST(backlog.admits(0));
    backlog.on_change(2, 0);
    BOOST_TEST(backlog.admits(3));
}

BOOST_AUTO_TEST_CASE(one_hot_group_does_not_use_up_the_bound) {
    write_backlog backlog{write_backlog::counted_max + 1};
    backlog.on_change(0, 60'000);
    BOOST_TEST(backlog.admits(60'000));
    backlog.on_change(0, 1);
    BOOST_TEST(!backlog.admits(1));
    backlog.on_change(60'000, write_backlog::counted_max - 1);
    BOOST_TEST(backlog.admits(1));
}

BOOST_AUTO_TEST_SUITE_END()
