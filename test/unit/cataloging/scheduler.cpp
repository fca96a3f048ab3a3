// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/cataloging/detail/scheduler.hpp>
#include <quorate/cataloging/detail/summary.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_scheduler)

using namespace catalog_test;

/// Ten groups of 1 MiB have a replica on the dead host 3.
struct repairs : scene {
    repairs() : scene{"----"} {
        all.known.groups.assign({{1, 10}, {group_state::live, base}});
        host(3).health = host_health::dead;
        for (auto r : replicas)
            for (std::uint64_t g = 1; g <= 10; ++g) {
                r.group = {g};
                r.cluster.low = base.low + g;
                r.bytes = 1U << 20U;
                answer_poll(seen, r.host.value, {.replicas = {report_of(r)}});
            }
    }
    std::size_t moves_at(duration now) {
        work.advance(now);
        work.start_orders(out);
        return work.moves().size();
    }
    void fail_all() {
        for (auto const& each : scheduler::order_table{work.orders_of({1})})
            work.on_outcome({1}, each.first, {errc::catch_up_failed, "too slow"}, out);
    }
    survey seen{times, {}};
    scheduler work{all, seen, times, 0};
    cataloging::effects out;
};

BOOST_FIXTURE_TEST_CASE(moves_in_flight_are_limited, repairs) {
    all.options.moves_max = 4;
    BOOST_TEST(moves_at(0s) == 4U);
    BOOST_TEST(moves_at(1h) == 4U);
    BOOST_TEST(out.lines.at(0).text ==
               "group 1: moving a replica from host 3 to host 4, because host 3 is dead");
}

BOOST_FIXTURE_TEST_CASE(moves_keep_to_the_bandwidth, repairs) {
    all.options.move_bytes_per_second = 1U << 19U;
    for (unsigned n = 0; n < 5; ++n) BOOST_TEST(moves_at(n * 2s) == n + 1);
}

BOOST_FIXTURE_TEST_CASE(each_failure_doubles_the_pause, repairs) {
    duration now = 1min;
    moves_at(now);
    for (auto const pause : {1s, 2s, 4s}) {
        fail_all();
        BOOST_TEST(moves_at((now += pause) - 1ms) == 0U);
        BOOST_TEST(work.trouble_of(seven).text.ends_with("too slow"));
        BOOST_TEST(moves_at(now) == 10U);
    }
}

BOOST_FIXTURE_TEST_CASE(steps_that_keep_failing_need_an_operator, repairs) {
    for (int failures = 1; failures <= 6; ++failures) {
        duration const now = failures * 1min;
        moves_at(now);
        fail_all();
        for (auto const later : {0s, 1s, 2s}) work.advance(now + later);
        auto const s = cataloging::summary{all, seen, work, now}.status({1}, {});
        BOOST_TEST(*s.needs_operator == (failures == 6));
    }
}

BOOST_FIXTURE_TEST_CASE(a_repair_tries_every_host_before_it_repeats_one, repairs) {
    for (std::uint64_t const id : {5U, 6U}) host(id) = host(4);
    host(4).replicas = 100;
    host(6).replicas = 50;
    all.known.groups.assign({{2, 10}, {group_state::destroyed, base}});
    duration now{};
    for (std::uint64_t const target : {5U, 6U, 4U, 5U}) {
        BOOST_REQUIRE(moves_at(now += 1min) == 1);
        for (auto const& [number, o] : work.orders_of({1}))
            if (o.what == order_kind::change) BOOST_TEST(o.to.value == target);
        fail_all();
    }
}

// As when a host keeps restarting.
BOOST_FIXTURE_TEST_CASE(the_loads_become_known_although_no_pass_is_the_last, repairs) {
    all.known.groups.assign({{11, 3000}, {group_state::live, base}});
    for (duration now = 1s; now <= 3s; now += 1s) {
        BOOST_TEST(!work.knows_loads());
        work.examine_all();
        work.advance(now);
    }
    BOOST_TEST((work.knows_loads() && !work.is_complete()));
}

BOOST_FIXTURE_TEST_CASE(the_weakest_groups_go_first, repairs) {
    all.options.moves_max = 1;
    all.known.groups.assign({{1, 1}, {group_state::live, base, 4}});
    host(5) = host(4);
    for (auto r : scene{"----", {1, 2, 4}}.replicas) {
        r.group = {1};
        r.cluster.low = base.low + 1;
        answer_poll(seen, r.host.value, {.replicas = {report_of(r)}});
    }
    work.advance(0s);
    BOOST_REQUIRE(moves_at(1min) == 1);
    BOOST_TEST(work.moves().begin()->first.value == 2U);
    all.options.moves_max = 10;
    BOOST_TEST(moves_at(1min) == 10U);
}

// The last report of the remaining member may be from before a move.
BOOST_FIXTURE_TEST_CASE(a_wiped_host_still_waits_for_a_group_that_has_only_just_seemed_lost,
                        repairs) {
    for (std::uint64_t const id : {1U, 2U}) answer_poll(seen, id, {.replicas = {{seven}}});
    work.advance(1min);
    BOOST_TEST(work.sums().host({1}).awaited_by == 1U);
    work.advance(1min + times.silence());
    BOOST_TEST(work.sums().host({1}).awaited_by == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_silent_zone_may_have_the_groups_that_nobody_reports, repairs) {
    host(3).record.zone = "z";
    all.known.groups.assign({{11, 12}, {group_state::live, base}});
    work.advance(0s);
    auto const s = cataloging::summary{all, seen, work, 0s}.status({1}, {});
    BOOST_TEST((s.zones.at(0).needed_by == 2 && *s.hosts.at(2).sole_copies == 2));
}

BOOST_AUTO_TEST_SUITE_END()
