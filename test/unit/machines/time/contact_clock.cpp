// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/machines/detail/time/contact_clock.hpp>

BOOST_AUTO_TEST_SUITE(timing_contact_clock)

using namespace quorate;
using namespace std::chrono_literals;

// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(contact_adds_up_and_a_silence_counts_as_one_gap) {
    timing::contact_clock c;
    c.hear(instant{300ms}, 1s);
    c.hear(instant{1300ms}, 1s);
    BOOST_CHECK(c.total == 1300ms);
    BOOST_CHECK(c.read(instant{1500ms}, 1s) == 1500ms);
    BOOST_CHECK(c.read(instant{1h}, 1s) == 2300ms);
    c.hear(instant{1h}, 1s);
    BOOST_CHECK(c.read(instant{1h + 5ms}, 1s) == 2305ms);
}

BOOST_AUTO_TEST_SUITE_END()
