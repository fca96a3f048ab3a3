// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/transports/detail/tls_watch.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(transports_tls_watch)

using namespace quorate;
using namespace quorate::transports;
using namespace std::chrono_literals;

// Z112: whatever renews certificates does so before their last quarter.
BOOST_AUTO_TEST_CASE(it_warns_well_before_a_certificate_expires) {
    std::chrono::sys_seconds const begin{};
    auto const warning = [&](std::chrono::hours lasts, std::chrono::hours age) {
        return judge_expiry({nullptr, "'CN = x'", begin, begin + lasts, 1}, begin + age).warning;
    };
    BOOST_TEST(warning(24h, 17h).empty());
    BOOST_TEST(warning(24h, 19h).find("'CN = x' expires soon") != std::string::npos);
    BOOST_TEST(warning(24h, 24h).find("'CN = x' has expired") != std::string::npos);
    // Of one that lasts for years, the last month.
    BOOST_TEST(warning(24h * 3650, 24h * 3619).empty());
    BOOST_TEST(!warning(24h * 3650, 24h * 3621).empty());
}

BOOST_AUTO_TEST_CASE(it_says_when_that_is_and_whether_it_has_come) {
    std::chrono::sys_seconds const begin{};
    tls_identity const own{nullptr, "", begin, begin + 1h, 1};
    BOOST_TEST(judge_expiry(own, begin).expires == 3600);
    BOOST_TEST(!judge_expiry(own, begin + 59min).is_expired);
    BOOST_TEST(judge_expiry(own, begin + 60min).is_expired);
    // Whoever checks it refuses one that is not valid yet, too.
    BOOST_TEST(judge_expiry(own, begin - 1s).is_expired);
    auto const early = judge_expiry(own, begin - 1s).warning;
    BOOST_TEST(early.find("not valid before 1970-01-01 00:00:00 UTC") != std::string::npos, early);
}

BOOST_AUTO_TEST_CASE(it_tells_of_a_certificate_that_waits) {
    std::chrono::sys_seconds const begin{};
    tls_identity const own{nullptr, "'CN = x'", begin, begin + 1h, 1, "'CN = next', from then on"};
    BOOST_TEST(judge_expiry(own, begin + 59min).warning.find("'CN = next'") != std::string::npos);
    BOOST_TEST(judge_expiry(own, begin + 1h).warning.find("has expired") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
