// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/service/detail/process/log_format.hpp>

BOOST_AUTO_TEST_SUITE(service_process_log_format)

using namespace quorate::service;

constexpr std::chrono::system_clock::time_point leap_day{std::chrono::milliseconds{1709251199007}};

BOOST_AUTO_TEST_CASE(a_line_has_a_time_and_a_severity_unless_the_journal_adds_them) {
    BOOST_TEST(log_format{"kv"}.line(leap_day, quorate::events::severity::warning, "x") ==
               "2024-02-29T23:59:59.007Z warning kv: x\n");
    log_format const journal{.program = "kv", .is_journal = true};
    BOOST_TEST(journal.line(leap_day, quorate::events::severity::info, "x") == "<6>kv: x\n");
    BOOST_TEST(journal.line(leap_day, quorate::events::severity::warning, "x") == "<4>kv: x\n");
    BOOST_TEST(journal.line(leap_day, quorate::events::severity::error, "x") == "<3>kv: x\n");
}

BOOST_AUTO_TEST_CASE(any_text_stays_in_its_line) {
    auto const* const text = "\"\n<0>\x1b\xFF";
    BOOST_TEST((log_format{"kv", false, true}.line(leap_day, quorate::events::severity::info,
                                                   text)) == R"(<6>kv: "\x0a<0>\x1b\xff)"
                                                             "\n");
    BOOST_TEST((log_format{"kv", true}.line(leap_day, quorate::events::severity::error, text)) ==
               R"({"time":"2024-02-29T23:59:59.007Z","level":"error","program":"kv",)"
               R"("message":"\"\n<0>\u001b)"
               "\xEF\xBF\xBD\"}\n");
}

BOOST_AUTO_TEST_SUITE_END()
