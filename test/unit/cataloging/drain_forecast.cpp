// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/drain_forecast.hpp>
#include "sized_hosts.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_drain_forecast)

using namespace catalog_test;

// Host 5 has room, but is in the wrong zone, and hosts 1 and 2 are members.
BOOST_AUTO_TEST_CASE(a_drain_needs_exactly_the_missing_bytes) {
    for (int const variant : {0, 1, 2, 3}) {
        std::int64_t const withheld = variant % 2;
        sized_hosts f{"abcca"};
        f.keeps_snapshots = 2 <= variant;
        f.add_groups(8, 7, {1, 2, 3});
        f.add_groups(2, 100, {1, 2, 3});
        f.leave_room(4, 15);
        f.settle();
        auto const space = f.space(3);
        BOOST_TEST((space.has_forecast && space.stranded == 0));
        BOOST_TEST(space.replica_bytes == sized_hosts::bytes(256));
        BOOST_TEST(f.space(2).stranded == 10U);
        f.capacity[4] += static_cast<std::int64_t>(space.missing_bytes >> 20U) - withheld;
        f.host(3).record.state = host_state::draining;
        f.all.known.set.is_paused = true;
        f.settle();
        BOOST_TEST(f.space(3).missing_bytes == sized_hosts::bytes(withheld));
        f.all.known.set.is_paused = false;
        f.settle();
        BOOST_TEST(f.count_on(3) == withheld);
    }
}

BOOST_AUTO_TEST_CASE(the_only_host_of_a_zone_needs_room_in_the_others_for_its_repair) {
    for (std::int64_t const withheld : {0, 1}) {
        sized_hosts f{"abcc"};
        f.add_groups(2, 100, {1, 2, 3});
        f.leave_room(4, 15);
        f.settle();
        auto const space = f.space(1);
        BOOST_TEST((space.stranded == 2 && space.missing_bytes != 0));
        f.capacity[4] += static_cast<std::int64_t>(space.missing_bytes >> 20U) - withheld;
        f.host(1).health = host_health::dead;
        f.settle();
        BOOST_TEST(f.count_on(4) == 2 - withheld);
    }
}

BOOST_AUTO_TEST_CASE(only_active_hosts_of_the_same_role_count_up_to_their_limits) {
    sized_hosts f{"---w---"};
    f.all.known.set.is_paused = true;
    f.add_groups(5, 1, {1, 2, 3});
    f.host(5).health = host_health::dead;
    f.host(6).record.state = host_state::draining;
    f.host(7).groups_max = 2;
    f.settle();
    BOOST_TEST(f.space(1).stranded == 3U);
}

BOOST_AUTO_TEST_CASE(a_custom_system_is_judged_by_its_own_rules) {
    for (bool const is_custom : {false, true}) {
        scene s{"abcdea", {1, 2, 3, 4, 5}};
        if (is_custom) s.use_thresholds({1, 2, 3, 4, 5}, {2, 4});
        drain_forecast forecast{s.all};
        drain_forecast::ticket ticket;
        forecast.update(ticket, s.view(), {});
        forecast.advance(0s, 1s);
        BOOST_TEST(forecast.find({1})->stranded == 0U);
        BOOST_TEST(forecast.find({2})->stranded == (is_custom ? 1U : 0U));
    }
}

BOOST_AUTO_TEST_CASE(it_promises_neither_unknown_nor_reserved_room) {
    scene s{"----"};
    s.on(1).bytes = 50;
    drain_forecast forecast{s.all};
    drain_forecast::ticket ticket;
    forecast.update(ticket, s.view(), {});
    forecast.advance(0s, 1h);
    BOOST_TEST(!forecast.find({1}));
    s.host(4).health = host_health::dead;
    s.host(5) = s.host(3);
    s.host(5).disk = {1000, 200, 100};
    s.host(5).incoming = 20;
    forecast.on_hosts();
    forecast.advance(1s, 1h);
    BOOST_REQUIRE(forecast.find({1}));
    BOOST_TEST(forecast.find({1})->missing_bytes == 10U);
}

BOOST_AUTO_TEST_SUITE_END()
