// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/node/until.hpp>

BOOST_AUTO_TEST_SUITE(node_until)

BOOST_AUTO_TEST_CASE(configured_holds_from_the_index_of_the_configuration_on) {
    auto const holds_at = [](std::uint64_t index) {
        quorate::node_status status;
        status.applied = {100};
        status.configured_at = {index};
        auto const condition = quorate::until::configured({7});
        return condition.holds(status, condition.number);
    };
    BOOST_TEST(!holds_at(6));
    BOOST_TEST(holds_at(7));
    BOOST_TEST(holds_at(8));
}

BOOST_AUTO_TEST_SUITE_END()
