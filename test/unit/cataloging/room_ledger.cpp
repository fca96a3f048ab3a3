// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/room_ledger.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <string>
#include "sized_hosts.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_room_ledger)

using namespace catalog_test;

// (rule: moves-fit-their-disks)
BOOST_AUTO_TEST_CASE(a_repair_that_does_not_fit_waits_for_the_bytes_that_it_names) {
    sized_hosts f{"----"};
    f.add_groups(10, 10, {1, 2, 3});
    f.host(3).health = host_health::dead;
    f.leave_room(4, 105);
    f.settle();
    BOOST_TEST(f.count_on(4) == 5);
    BOOST_TEST((*f.status().needs_operator && *f.status().groups.without_room == 5));
    BOOST_TEST(f.status().text.find("host 4 lacks 5 MiB") != std::string::npos);
    f.capacity[4] += 5;
    for (int i = 0; i < 3; ++i) f.tick();
    BOOST_TEST((f.moves == 6 && !*f.status().needs_operator));
}

BOOST_AUTO_TEST_CASE(the_weakest_groups_get_the_room) {
    sized_hosts f{"----"};
    f.add_groups(30, 1, {1, 2, 3});
    f.add_groups(6, 10, {1, 2});
    f.host(3).record.state = host_state::draining;
    f.leave_room(4, 110);
    f.settle();
    for (auto const& each : f.groups) BOOST_TEST(each.second.seats.size() == 3U);
}

BOOST_AUTO_TEST_CASE(a_repair_waits_for_a_busy_host_in_its_zone) {
    sized_hosts f{"abcca"};
    f.add_groups(6, 10, {1, 2, 3});
    f.host(3).health = host_health::dead;
    f.host(5).is_low = true;  // so that it gets nothing by balancing
    f.leave_room(4, 110);
    f.settle();
    BOOST_TEST((f.count_on(4) == 6 && f.moves == 6));
}

// (rule: low-hosts-shed-what-they-lack)
BOOST_AUTO_TEST_CASE(a_low_or_full_host_sheds_only_what_it_lacks) {
    for (std::int64_t const lack : {15, 45}) {
        sized_hosts f{"----"};
        f.all.options.dead_after = f.all.options.stable_after;
        f.add_groups(1, 500, {1, 2, 3});
        f.add_groups(20, 10, {1, 2, 3});
        f.host(4).is_low = true;
        f.leave_room(3, -lack);
        f.settle();
        BOOST_TEST(f.room(3) == 5);
        BOOST_TEST((f.status().phase == catalog_phase::settled));
    }
}

BOOST_AUTO_TEST_CASE(three_full_hosts_share_a_new_one) {
    sized_hosts f{"----"};
    f.add_groups(15, 10, {1, 2, 3});
    for (std::uint64_t const id : {1U, 2U, 3U}) f.leave_room(id, -70);
    f.settle();
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(f.room(id) == -20);
    BOOST_TEST((f.moves == 15 && *f.status().needs_operator));
    BOOST_TEST(f.status().text.starts_with("host 1 lacks 20 MiB of disk space, and no other"));
}

BOOST_AUTO_TEST_CASE(balancing_leaves_a_tenth_of_the_disk_and_notices_new_room) {
    sized_hosts f{"----"};
    f.add_groups(40, 2, {1, 2, 3});
    f.capacity[4] = 100;
    f.settle();
    BOOST_TEST(f.room(4) == 12);
    f.capacity[4] = 200;
    for (int i = 0; i < 20; ++i) f.tick();
    BOOST_TEST(f.count_on(4) == 30);
    f.capacity[4] = 400;
    for (int i = 0; i < 4; ++i) {
        f.tick();
        BOOST_TEST((f.status().phase == catalog_phase::settled));
    }
}

BOOST_AUTO_TEST_CASE(a_witness_needs_no_room_for_the_state) {
    sized_hosts f{"abww"};
    f.add_groups(3, 1000, {1, 2, 3});
    f.host(3).health = host_health::dead;
    f.leave_room(4, 1);
    f.settle();
    BOOST_TEST((f.count_on(4) == 3 && f.space(4).replica_bytes == 0));
}

/// Sizes and rooms differ a hundredfold. Host 1 dies or is drained, and some hosts start low.
void place_random_sizes(std::uint64_t seed) {
    auto const below = [&](std::uint64_t n) { return codecs::splitmix64(seed) % n; };
    auto const any_size = [&] { return static_cast<std::int64_t>(1 + below(2U << below(7))); };
    bool const has_zones = below(2) == 0;
    std::string zones(4 + below(4), '-');
    for (auto& z : zones) z = has_zones ? static_cast<char>('a' + below(3)) : z;
    sized_hosts f{zones};
    f.keeps_snapshots = below(2) == 0;
    for (int i = 0; i < 16; ++i) {
        ids members;
        for (auto const count = below(8) == 0 ? 2U : 3U; members.size() < count;)
            if (auto const id = 1 + below(zones.size());
                std::ranges::count(members, id) == 0 && (count == 3 || id != 1))
                members.push_back(id);
        f.add_groups(1, any_size(), members);
    }
    for (std::uint64_t id = 1; id <= zones.size(); ++id)
        f.leave_room(id, below(4) == 0 ? -std::min<std::int64_t>(any_size(), 40) : 10 * any_size());
    bool const dies = below(2) == 0;
    if (dies) f.host(1).health = host_health::dead;
    else f.host(1).record.state = host_state::draining;
    for (auto n = below(12); n != 0; --n) f.tick();
    f.replace_scheduler();
    f.settle();
    f.settle();
    for (auto const& [number, g] : f.groups) {
        bool needs_host = dies && sized_hosts::has(g.seats, 1);
        for (auto const& s : g.seats)
            if (s.who.id.value == 1 || f.room(s.who.id.value) < 0 || g.seats.size() < 3)
                needs_host = needs_host || !has_zones;
        for (std::uint64_t id = 2; needs_host && id <= zones.size(); ++id)
            BOOST_TEST((sized_hosts::has(g.seats, id) ||
                        f.room(id) < (f.keeps_snapshots ? 3 : 2) * g.size),
                       "group " << number << " would fit on host " << id);
    }
    BOOST_TEST(((f.status().phase == catalog_phase::settled) != *f.status().needs_operator));
    BOOST_TEST(f.moves <= 3 * 16);
    for (auto const& [id, h] : f.all.hosts) BOOST_TEST(h.incoming + h.outgoing == 0U);
}

BOOST_AUTO_TEST_CASE(with_random_sizes_no_move_makes_a_host_low_and_all_that_fits_is_placed) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) BOOST_TEST_CONTEXT("seed " << seed) {
            place_random_sizes(seed);
        }
}

BOOST_AUTO_TEST_SUITE_END()
