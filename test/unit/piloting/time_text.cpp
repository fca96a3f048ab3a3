// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/piloting/detail/time_text.hpp>

BOOST_AUTO_TEST_SUITE(piloting_time_text)

BOOST_AUTO_TEST_CASE(the_unit_grows_with_the_duration) {
    using namespace std::chrono_literals;
    using quorate::piloting::time_text;
    BOOST_TEST(time_text(999ms) == "999 ms");
    BOOST_TEST(time_text(119s) == "119 s");
    BOOST_TEST(time_text(179s) == "2 min");
    BOOST_TEST(time_text(50h) == "50 h");
}

BOOST_AUTO_TEST_SUITE_END()
