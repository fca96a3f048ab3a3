// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/piloting/options.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(piloting_options)

using namespace std::chrono_literals;

namespace {

/// The option that the refusal names; empty if the options are valid.
std::string refused(quorate::autopilot_options const& o) {
    auto const bad = quorate::validate(o);
    BOOST_TEST((!bad || bad.code == quorate::errc::option_invalid));
    return bad.text.substr(0, bad.text.find(':'));
}

}  // namespace

BOOST_AUTO_TEST_CASE(autopilot_options_are_valid_at_their_bounds) {
    BOOST_TEST(refused({}) == "");
    BOOST_TEST(refused({100ms, 100ms, 100ms, 1, "a"}) == "");
    BOOST_TEST(refused({1h, 8760h, 8760h, 64, std::string(63, 'z')}) == "");
    BOOST_TEST(refused({.zone = "eu-west_1.A"}) == "");
}

BOOST_AUTO_TEST_CASE(an_autopilot_option_beyond_its_bounds_is_named) {
    BOOST_TEST(refused({.stable_after = 99ms}) == "stable_after");
    BOOST_TEST(refused({.stable_after = 61min, .dead_after = 2h}) == "stable_after");
    BOOST_TEST(refused({.dead_after = 9s}) == "dead_after");
    BOOST_TEST(refused({.dead_after = quorate::duration::max()}) == "dead_after");
    BOOST_TEST(refused({.remove_after = -1s}) == "remove_after");
    BOOST_TEST(refused({.remove_after = 299s}) == "remove_after");
    BOOST_TEST(refused({.remove_after = 8761h}) == "remove_after");
    BOOST_TEST(refused({.members_max = 0}) == "members_max");
    BOOST_TEST(refused({.members_max = 65}) == "members_max");
    BOOST_TEST(refused({.zone = "two words"}) == "zone");
    BOOST_TEST(refused({.zone = std::string(64, 'z')}) == "zone");
}

BOOST_AUTO_TEST_CASE(an_autopilot_ticks_at_least_once_a_second) {
    BOOST_TEST((quorate::piloting::tick_of({.stable_after = 100ms}) == 10ms));
    BOOST_TEST((quorate::piloting::tick_of({.stable_after = 1h}) == 1s));
}

BOOST_AUTO_TEST_SUITE_END()
