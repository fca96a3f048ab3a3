// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/core/detail/contradiction_text.hpp>

BOOST_AUTO_TEST_SUITE(driver_contradiction_text)

using namespace quorate;

BOOST_AUTO_TEST_CASE(each_names_the_leader_the_term_and_the_entry) {
    using kind = core::contradiction::kind;
    auto const says = [](kind what) { return driver::to_text({what, {{3}, {}}, {12}}, {7}, {9}); };
    BOOST_TEST(
        says(kind::two_leaders) ==
        "node 3, leader of term 7, is the second leader of that term, so a member has lost its "
        "record of a vote; look for a member that runs twice or was restored from a copy");
    BOOST_TEST(says(kind::committed_entry) ==
               "node 3, leader of term 7, has a different entry 12 from the one committed here, so "
               "one of the two nodes has lost data; see doc/repair.md");
    BOOST_TEST(says(kind::lost_entries) ==
               "node 3, leader of term 7, reports that this node acknowledged entry 12, but this "
               "node's log ends at 9: it has lost data; empty its data directory, start it in join "
               "mode, and replace the member");
}

BOOST_AUTO_TEST_SUITE_END()
