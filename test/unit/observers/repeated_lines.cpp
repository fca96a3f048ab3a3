// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/observers/detail/repeated_lines.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(observers_repeated_lines)

using quorate::observers::repeated_lines;
using quorate::observers::without_ports;

namespace {

/// A log to which a caller of these addresses and texts leads.
struct log_of_callers {
    void call(std::string const& text) {
        if (lines.is_new(without_ports(text), text, now)) written.push_back(text);
    }
    void pass(std::chrono::seconds time) {
        for (; time > std::chrono::seconds{0}; time -= std::chrono::seconds{1}) {
            now += std::chrono::seconds{1};
            lines.tell_due(now, [&](std::string const& line) { written.push_back(line); });
        }
    }

    repeated_lines lines;
    repeated_lines::time_point now{};
    std::vector<std::string> written;
};

}  // namespace

BOOST_AUTO_TEST_CASE(addresses_are_compared_without_their_ports) {
    BOOST_TEST(without_ports("from 10.0.0.1:4711: refused") == "from 10.0.0.1:: refused");
    BOOST_TEST(without_ports("[fe80::1]:80 and [::1]:81") == "[fe80::1]: and [::1]:");
    BOOST_TEST(without_ports("kv1:7479: no, error 5:") == "kv1:: no, error 5:");
    BOOST_TEST(without_ports("") == "");
}

BOOST_FIXTURE_TEST_CASE(a_caller_that_returns_for_ever_is_counted, log_of_callers) {
    call("10.0.0.1:1: no");
    call("10.0.0.1:2: no");
    call("10.0.0.2:3: no");
    call("10.0.0.1:4: never");
    BOOST_TEST(written.size() == 3U);  // each peer and each reason at once
    pass(std::chrono::minutes{1});
    BOOST_TEST(written.size() == 4U);
    BOOST_TEST(written.back() == "10.0.0.1:2: no (1 more in 1 min)");
    for (int i = 0; i < 24 * 3600; ++i) {
        call("10.0.0.1:" + std::to_string(i) + ": no");
        pass(std::chrono::seconds{1});
    }
    BOOST_TEST(written.size() < 40U);
    BOOST_TEST(written.back().ends_with("(3840 more in 64 min)"), written.back());
    pass(std::chrono::hours{3});
    written.clear();
    call("10.0.0.1:9: no");
    BOOST_TEST(written.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_thousand_callers_take_little, log_of_callers) {
    for (int round = 0; round < 10; ++round)
        for (int i = 0; i < 1000; ++i)
            call("10.0." + std::to_string(i / 250) + "." + std::to_string(i % 250) + ":1: no");
    BOOST_TEST(written.size() == repeated_lines::kinds_max + 1);
    pass(std::chrono::minutes{1});
    BOOST_TEST(written.size() == 2 * (repeated_lines::kinds_max + 1));
}

BOOST_AUTO_TEST_SUITE_END()
