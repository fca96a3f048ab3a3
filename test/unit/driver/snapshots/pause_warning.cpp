// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/snapshots/pause_warning.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_pause_warning)

BOOST_AUTO_TEST_CASE(it_reports_100_ms_and_then_each_doubling) {
    quorate::driver::pause_warning warning;
    std::vector<int> reported;
    for (int const ms : {0, 99, 100, 100, 199, 900, 200, 1599, 1600})
        if (!warning.after(std::chrono::milliseconds{ms}).empty()) reported.push_back(ms);
    BOOST_TEST((reported == std::vector{100, 900, 1600}));
}

BOOST_AUTO_TEST_SUITE_END()
