// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <functional>
#include <quorate/service/detail/admin/program_hooks.hpp>
#include <quorate/service/detail/port/port_log.hpp>
#include <string>
#include <string_view>

BOOST_AUTO_TEST_SUITE(service_port_port_log)

using namespace quorate::service;
using quorate::events::severity;

struct recorded_log {
    void write(std::string_view line, severity level) {
        text.append(level == severity::info ? "info " : "warning ").append(line).append("\n");
    }
    std::string text;
};

BOOST_AUTO_TEST_CASE(the_caller_chooses_the_severity_whatever_the_text_is) {
    recorded_log log;
    quorate::admin_options options{.log = port_log::writing_to(log)};
    auto const copy = options.log;
    options.log = copy;
    program_hooks hooks{"node 1", options};
    hooks.log("a");
    hooks.log("admin: b", severity::warning);
    BOOST_TEST(log.text == "info node 1: a\nwarning node 1: admin: b\n");
}

BOOST_AUTO_TEST_CASE(a_program_may_wrap_or_replace_it_with_a_function_of_the_line) {
    recorded_log log;
    quorate::admin_options options{.log = port_log::writing_to(log)};
    std::function<void(std::string_view)> const inner = options.log;
    options.log = [&inner](std::string_view line) { inner("wrapped " + std::string{line}); };
    options.log.write("a", severity::warning);
    options.log = inner;
    options.log("b");
    BOOST_TEST(log.text == "info wrapped a\ninfo b\n");
    options.log = nullptr;
    BOOST_TEST(!options.log);
}

BOOST_AUTO_TEST_SUITE_END()
