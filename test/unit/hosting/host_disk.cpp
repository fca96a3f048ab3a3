// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/hosting/detail/host_disk.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(hosting_host_disk)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t mib = 1U << 20U;

struct half_empty {
    static std::optional<disk_space> free_space(std::string const&) {
        return disk_space{50 * mib, 100 * mib};
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_four_largest_snapshots_need_room) {
    struct files {
        static std::optional<disk_space> free_space(std::string const&) {
            return disk_space{19U << 20U, 100U << 20U};
        }
    };
    hosting::host_disk<files> disk{{}, "d", 2U << 20U};
    auto const measure = [&](instant now) {
        BOOST_REQUIRE(disk.begin(now, 0));
        disk.measure();
        return disk.end();
    };
    for (std::uint64_t g = 1; g <= 6; ++g) disk.expect_snapshot({g}, g << 20U);
    BOOST_TEST(measure({}).starts_with("the disk has 19 MiB free, and is full below 20 MiB"));
    disk.expect_snapshot({6}, 0);
    measure(instant{1s});
    BOOST_TEST(disk.watch().status().needed_bytes == 16U << 20U);
}

BOOST_AUTO_TEST_CASE(a_new_replica_needs_its_room_before_the_next_measurement) {
    hosting::host_disk<half_empty> disk{{}, "d", 4 * mib};
    for (auto const now : {0s, 1s, 2s}) {
        BOOST_REQUIRE(disk.begin(instant{now}, 0));
        disk.measure();
        disk.expect_snapshot({1}, 30 * mib);
        disk.end();
        BOOST_TEST(!disk.watch().would_be_low(12 * mib));
        BOOST_TEST(disk.watch().would_be_low(13 * mib));
    }
}

BOOST_AUTO_TEST_CASE(new_replicas_of_another_thread_need_room_for_four_snapshots) {
    hosting::thread_team team{2};
    hosting::host_disk<half_empty> own{{}, "d", 4 * mib, {0, 2, &team}};
    hosting::host_disk<half_empty> other{{}, "d", 4 * mib, {1, 2, &team}};
    for (auto* const disk : {&own, &other}) {
        BOOST_REQUIRE(disk->begin({}, 0));
        disk->measure();
        disk->end();
    }
    for (std::uint64_t g = 1; g <= 9; ++g) other.expect_snapshot({g}, 10 * mib);
    BOOST_TEST(!own.watch().would_be_low(2 * mib));
    BOOST_TEST(own.watch().would_be_low(3 * mib));
}

BOOST_AUTO_TEST_CASE(the_copies_of_stopped_replicas_count_until_they_are_gone) {
    hosting::host_disk<half_empty> disk{{}, "d", 4 * mib};
    disk.keep_copies({1}, 3 * mib);
    disk.keep_copies({2}, 5 * mib);
    BOOST_TEST(disk.watch().copies() == 8 * mib);
    for (std::uint64_t const group : {1U, 1U, 3U}) disk.forget_copies({group});
    BOOST_TEST(disk.watch().copies() == 5 * mib);
}

BOOST_AUTO_TEST_CASE(threads_count_their_disk_once) {
    hosting::thread_team team{2};
    hosting::host_disk<half_empty> first{{}, "d", 4 * mib, {0, 2, &team}};
    hosting::host_disk<half_empty> second{{}, "d", 4 * mib, {1, 2, &team}};
    auto const measure = [&](instant now) {
        for (auto* const disk : {&first, &second}) {
            BOOST_REQUIRE(disk->begin(now, 0));
            disk->measure();
            disk->end();
        }
    };
    for (std::uint64_t g = 1; g <= 6; ++g)
        (g % 2 == 0 ? first : second).expect_snapshot({g}, g * mib);
    measure({});
    BOOST_TEST(second.watch().status().needed_bytes == (4 + 3 + 4 + 5 + 6) * mib);

    auto const missing = [&] { return second.watch().missing(20 * mib, driver::copy_kind::added); };
    BOOST_TEST(missing() == 0U);
    std::uint64_t share = 0;
    first.watch().set_reserved(share, 20 * mib);
    BOOST_TEST(missing() == 12 * mib);
    first.watch().set_reserved(share, 0);  // these bytes may have been written
    BOOST_TEST(missing() == 12 * mib);
    measure(instant{1s});
    BOOST_TEST(missing() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
