// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/detail/stream/result_forecast.hpp>

BOOST_AUTO_TEST_SUITE(service_stream_result_forecast)

BOOST_AUTO_TEST_CASE(a_large_result_counts_for_each_write_in_flight_until_small_ones_follow) {
    quorate::service::result_forecast forecast;
    for (int i = 0; i < 4; ++i) forecast.begin_write();
    BOOST_TEST(forecast.with_another_write() == 0U);
    forecast.end_write(4000);
    BOOST_TEST(forecast.with_another_write() == 4 * 4000U);
    forecast.end_write(std::nullopt);
    BOOST_TEST(forecast.with_another_write() == 3 * 4000U);
    forecast.end_write(8);
    BOOST_TEST(forecast.with_another_write() == 2 * 3000U);
    forecast.end_write(4000);
    BOOST_TEST(forecast.with_another_write() == 0U);  // a single write is always admitted
    forecast.begin_write();
    for (int i = 0; i < 10; ++i) {
        forecast.begin_write();
        forecast.end_write(8);
    }
    BOOST_TEST(forecast.with_another_write() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
