// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/cataloging/detail/records.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_records)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(ranges_agree_with_one_record_for_each_number) {
    std::uint64_t seed = 1;
    auto const draw = [&](std::uint64_t below) { return codecs::splitmix64(seed) % below; };
    for (int round = 0; round < 50; ++round) {
        group_table table;
        std::array<std::uint32_t, 42> model{};
        for (int i = 0; i < 12; ++i) {
            auto const first = 1 + draw(30);
            auto const last = first + draw(8);
            auto const value = static_cast<std::uint32_t>(1 + draw(2));
            table.assign({{first, last}, {.replicas = value}});
            for (auto n = first; n <= last; ++n) model[n] = value;
        }
        table = decode_value<group_table>(encode_value(table)).value();
        std::uint64_t n = 1;
        std::size_t runs = 0;
        table.for_each({{1, 9}, {10, 40}}, [&](group_range r, group_record const* record) {
            BOOST_REQUIRE(r.first == n);
            for (; n <= r.last; ++n) {
                BOOST_REQUIRE((record ? record->replicas : 0) == model[n]);
                BOOST_REQUIRE(table.find({n}) == record);
                if (model[n] != 0 && model[n] != model[n - 1]) ++runs;
            }
        });
        BOOST_TEST(n == 41U);
        BOOST_TEST(table.ranges() == runs);
    }
}

BOOST_AUTO_TEST_CASE(counts_and_searches_skip_destroyed_groups) {
    using enum group_state;
    group_table table;
    table.assign({{1, 10}, {creating}});
    table.assign({{3, 12}, {live}});
    table.assign({{2, 6}, {destroyed}});
    BOOST_TEST((table.count(creating) == 1 && table.count(live) == 6));
    BOOST_TEST(table.count(destroyed) == 5U);
    BOOST_TEST(table.next({1}, {}).value == 7U);
    BOOST_TEST(table.next({1}, {4}).value == 4U);
    BOOST_TEST(table.next({7}, {20}).value == 8U);
    BOOST_TEST(table.next({12}, {20}).value == 20U);
    BOOST_TEST(!table.next({12}, {}));
}

BOOST_AUTO_TEST_CASE(invalid_ranges_change_nothing) {
    group_table table;
    for (group_range const r : {group_range{0, 3}, {5, 4}, {1, UINT64_MAX}}) table.assign({r, {}});
    BOOST_TEST(table.ranges() == 0U);
    table.assign({{1, hosting::group_number_max}, {}});
    BOOST_TEST(table.count(group_state::creating) == hosting::group_number_max);
}

BOOST_AUTO_TEST_CASE(a_command_needs_the_newest_version_and_term) {
    records all;
    std::vector<edit> const pause{switches{.is_paused = true}};
    BOOST_TEST(all.apply({0, {5}}));
    BOOST_TEST(!all.apply({0, {5}, pause}));
    BOOST_TEST(!all.apply({1, {4}, pause}));
    BOOST_TEST(!all.set.is_paused);
    BOOST_TEST((all.apply({1, {5}, pause}) && all.set.is_paused));
}

BOOST_AUTO_TEST_SUITE_END()
