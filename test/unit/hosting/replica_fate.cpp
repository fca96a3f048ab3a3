// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <boost/test/unit_test.hpp>
#include <quorate/hosting/detail/replica_fate.hpp>

BOOST_AUTO_TEST_SUITE(hosting_replica_fate)

using namespace quorate;

// (rule: only-removed-replicas-are-dropped)
BOOST_AUTO_TEST_CASE(a_failed_creator_keeps_its_replica_only_if_the_group_exists) {
    hosting::replica_intent creator;
    creator.bootstraps = true;
    node_status last;
    last.failure = {errc::wrong_cluster, "the group exists"};
    BOOST_TEST((hosting::fate_of(last, creator) == hosting::replica_fate::restart));
    last.failure = {errc::configuration_invalid, "it has no members"};
    BOOST_TEST((hosting::fate_of(last, creator) == hosting::replica_fate::drop));
}

BOOST_AUTO_TEST_SUITE_END()
