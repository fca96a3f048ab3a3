// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/hosting/detail/peer_health.hpp>

BOOST_AUTO_TEST_SUITE(hosting_peer_health)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::disk_health;

namespace {

// The bits of a pulse are those of doc/contributing/formats/host.md.
constexpr unsigned full = 4;
constexpr unsigned exhausted = 8;
constexpr unsigned slow = 256;

struct one_host {
    bool pulse_from_2(unsigned bits, duration at = {}) {
        return health.on_pulse({2}, {{}, bits, {}}, instant{at});
    }

    hosting::peer_health health{1s};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(only_an_improvement_counts_as_a_recovery, one_host) {
    BOOST_TEST(!pulse_from_2(0));
    BOOST_TEST(!pulse_from_2(full));
    BOOST_TEST(!pulse_from_2(exhausted | slow));
    BOOST_TEST(!pulse_from_2(exhausted | slow));
    BOOST_TEST((health.disk_level_of({2}) == disk_level::exhausted));
    BOOST_TEST((health.disk_level_of({3}) == disk_level::ample && !health.has_slow_disk({3})));
    BOOST_TEST(pulse_from_2(full | slow));
    BOOST_TEST(pulse_from_2(full));
    BOOST_TEST((health.disk_level_of({2}) == disk_level::full && !health.has_slow_disk({2})));
}

BOOST_FIXTURE_TEST_CASE(one_pulse_can_end_both_conditions, one_host) {
    pulse_from_2(full | slow);
    BOOST_TEST(pulse_from_2(0));
    BOOST_TEST((health.disk_level_of({2}) == disk_level::ample && !health.has_slow_disk({2})));
    BOOST_TEST(!pulse_from_2(0));
}

BOOST_FIXTURE_TEST_CASE(a_host_reports_its_own_disk_and_limits, one_host) {
    BOOST_TEST(!health.set_own_disk({1}, disk_health::hung));
    BOOST_TEST((health.is_hung() && health.has_slow_disk({1})));
    BOOST_TEST(!health.set_own_disk({1}, disk_health::slow));
    BOOST_TEST(!health.set_own_limits({1}, {.disk = true}));
    BOOST_TEST((health.disk_level_of({1}) == disk_level::full));
    BOOST_TEST(health.make_pulse().round == (full | slow));
    BOOST_TEST(health.set_own_disk({1}, disk_health::good));
    BOOST_TEST(health.set_own_limits({1}, {}));
    BOOST_TEST(health.make_pulse().round == 0U);
}

BOOST_FIXTURE_TEST_CASE(contact_adds_up_until_the_host_is_forgotten, one_host) {
    pulse_from_2(0, 100ms);
    pulse_from_2(full | slow, 1h);
    health.on_tick({1}, instant{300ms});
    BOOST_TEST(health.contact_with({2}).total / 1ms == 1100);
    health.forget({2});
    BOOST_TEST(health.contact_with({2}).total / 1ms == 0);
    BOOST_TEST(health.contact_with({1}).total / 1ms == 300);
    BOOST_TEST((health.disk_level_of({2}) == disk_level::ample && !health.has_slow_disk({2})));
}

BOOST_AUTO_TEST_SUITE_END()
