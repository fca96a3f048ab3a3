// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/hosting/detail/thread_share.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(hosting_thread_share)

using namespace quorate;

// Directories and peers depend on these values.
BOOST_AUTO_TEST_CASE(a_group_keeps_its_thread_in_every_release) {
    auto const threads = [](std::uint64_t first, std::uint32_t count) {
        std::string all;
        for (std::uint64_t i = 0; i < 24; ++i)
            all += std::to_string(hosting::thread_of({first + i}, count));
        return all;
    };
    BOOST_TEST(threads(1, 2) == "110110111101111101011111");
    BOOST_TEST(threads(1, 3) == "221221011112112211112120");
    BOOST_TEST(threads(UINT64_MAX - 24, 3) == std::string(24, '0'));  // the numbers of catalogs
}

BOOST_AUTO_TEST_SUITE_END()
