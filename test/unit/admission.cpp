// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/admission.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/testing/timed_machine.hpp>
#include <quorate/with_time.hpp>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <variant>

BOOST_AUTO_TEST_SUITE(admission_reasons)

using quorate::admission;
using quorate::machines::is_admissible;

static_assert(!std::is_convertible_v<char const*, admission>);

BOOST_AUTO_TEST_CASE(a_reason_is_one_line_of_whole_characters) {
    BOOST_TEST(admission::refuse("a\r\nb\x1B[0m\x7F").reason() == "a  b [0m ");
    std::string const start(253, 'x');
    BOOST_TEST(admission::refuse(start + "\xE2\x82\xAC!").reason() == start + "\xE2\x82\xAC");
    BOOST_TEST(admission::refuse(start + "x\xE2\x82\xAC").reason() == start + "x");
    BOOST_TEST(!admission::refuse(std::string(300, '\x80')));
    BOOST_TEST(!admission::refuse(""));
}

BOOST_AUTO_TEST_CASE(the_error_has_the_reason) {
    BOOST_TEST(!admission{true}.error());
    BOOST_TEST((admission{false}.error() == quorate::errc::command_refused));
    BOOST_TEST(quorate::message_of(admission::refuse("not \"x\"").error()) == "not \"x\"");
}

namespace {

struct timed {
    using command = std::variant<int, bool, quorate::with_time>;
    static admission admissible(int n) { return n != 13 ? true : admission::refuse("unlucky"); }
    static bool admissible(bool b) { return b; }
    static void apply(int /*any*/) {}
    static void apply(bool /*any*/) {}
};
struct both_forms {
    using command = std::variant<int, bool>;
    static admission admissible(command const& c) {
        return c.index() == 0 ? true : admission::refuse("whole");
    }
    static admission admissible(int n) { return n != 13 ? true : admission::refuse("part"); }
};

}  // namespace

BOOST_AUTO_TEST_CASE(either_form_gives_its_reason) {
    BOOST_TEST(is_admissible<both_forms>(true).reason() == "whole");
    BOOST_TEST(is_admissible<both_forms>(13).reason() == "part");
    BOOST_TEST(!is_admissible<both_forms>(1).error());
}

BOOST_AUTO_TEST_CASE(sessions_and_the_adapter_pass_the_reason_on) {
    using wrapped = quorate::sessions<timed>;
    BOOST_TEST(is_admissible<quorate::adapted<timed>>(13).reason() == "unlucky");
    BOOST_TEST(is_admissible<wrapped>(timed::command{13}).reason() == "unlucky");
    BOOST_TEST(!is_admissible<wrapped>(timed::command{false}));
    BOOST_TEST(!is_admissible<wrapped>(timed::command{quorate::with_time{}}));
    BOOST_TEST(!is_admissible<wrapped>(timed::command{1}).error());
    BOOST_TEST(!is_admissible<wrapped>(quorate::open_session{}).error());
}

BOOST_AUTO_TEST_CASE(a_timed_machine_throws_the_reason) {
    quorate::testing::timed_machine<timed> m;
    BOOST_CHECK_EXCEPTION(m.apply(13), std::invalid_argument,
                          [](auto const& e) { return std::string{e.what()}.ends_with("unlucky"); });
}

BOOST_AUTO_TEST_SUITE_END()
