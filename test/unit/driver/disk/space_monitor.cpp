// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <stdexcept>

BOOST_AUTO_TEST_SUITE(driver_space_monitor)

using namespace quorate;
using namespace std::chrono_literals;

namespace {
constexpr std::uint64_t mebibyte = 1U << 20U;

disk_level level_at(std::uint64_t available, std::uint64_t capacity, std::uint64_t snapshot) {
    driver::space_monitor watch{100 * mebibyte};
    watch.begin({}, 0, snapshot * mebibyte);
    watch.measure([&] { return disk_space{available * mebibyte, capacity * mebibyte}; });
    watch.end(snapshot * mebibyte);
    return watch.status().level;
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_levels_follow_the_reserve_and_the_next_snapshot) {
    BOOST_TEST((level_at(300, 1000, 50) == disk_level::ample));
    BOOST_TEST((level_at(299, 1000, 50) == disk_level::tight));
    BOOST_TEST((level_at(249, 1000, 50) == disk_level::low));
    BOOST_TEST((level_at(149, 1000, 50) == disk_level::full));
    BOOST_TEST((level_at(24, 1000, 50) == disk_level::exhausted));
    BOOST_TEST((level_at(20, 40, 0) == disk_level::ample));  // a small disk has a small reserve
}

BOOST_AUTO_TEST_CASE(it_measures_each_second_and_after_many_bytes) {
    driver::space_monitor watch{80 * mebibyte};
    BOOST_TEST(watch.is_due({}, 0));
    watch.begin({}, 0, 0);
    BOOST_TEST(!watch.is_due(instant{1s}, 0));
    watch.measure([]() -> disk_space { throw std::runtime_error{"unknown"}; });
    BOOST_TEST(watch.end(0).empty());
    BOOST_TEST(!watch.is_due(instant{999ms}, 10 * mebibyte - 1));
    BOOST_TEST((watch.is_due(instant{1s}, 0) && watch.is_due({}, 10 * mebibyte)));
    BOOST_TEST(!driver::space_monitor{0}.is_due(instant{1s}, 10 * mebibyte));
}

BOOST_AUTO_TEST_SUITE_END()
