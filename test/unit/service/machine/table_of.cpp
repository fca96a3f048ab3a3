// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/machine/table_of.hpp>
#include <string>
#include <support/served_machine.hpp>
#include <variant>

BOOST_AUTO_TEST_SUITE(service_machine_table_of)

using namespace quorate::service;
using namespace served_test;
using quorate::errc;
using quorate::right;
using with_sessions = quorate::sessions<tally>;

namespace {

errc prepared(std::string const& command, right may, quorate::session_id session = {}) {
    quorate::writer entry;
    auto const check = prepare_write<with_sessions>(
        {.session = session, .number = 1, .lowest = 1, .command = bytes_of(command), .may = may},
        entry);
    BOOST_TEST((entry.size() == 0) == (check.error != errc::ok));
    return check.error;
}

struct without_result {
    using command = int;
    using result = void;
    using query = int;
    void apply(command) {}
    std::optional<int> answer(int q) const { return q; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
};
struct other_answer : without_result {
    std::string answer(int) const;
};

}  // namespace

// (rule: commands-need-their-right)
BOOST_AUTO_TEST_CASE(a_command_needs_the_right_that_the_machine_names) {
    for (auto const session : {quorate::session_id{}, {{1, 1}, 1}}) {
        BOOST_TEST(
            (prepared(command_bytes(tally::add{1}), right::read, session) == errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::add{1}), right::write, session) == errc::ok));
        BOOST_TEST((prepared(command_bytes(tally::reset{}), right::write, session) ==
                    errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::reset{}), right::admin, session) == errc::ok));
        BOOST_TEST(
            (prepared(command_bytes(tally::tick{}), right::admin, session) == errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::add{13}), right::admin, session) ==
                    errc::command_refused));
    }
}

// (rule: clients-send-only-commands)
BOOST_AUTO_TEST_CASE(the_commands_of_the_wrapper_cannot_be_sent) {
    for (with_sessions::command const& c :
         {with_sessions::command{quorate::limit_sessions{1}},
          with_sessions::command{quorate::once<tally::command>{{{1, 1}, 1}, 1, tally::reset{}}}})
        BOOST_TEST((prepared(encoded(c), right::admin) == errc::command_not_decodable));
    BOOST_TEST((prepared(command_bytes(tally::add{1}) + "x", right::admin) ==
                errc::command_not_decodable));
    BOOST_TEST((prepared("", right::admin) == errc::command_not_decodable));
    BOOST_TEST((prepared("", right::write, {{1, 1}, 1}) == errc::ok));  // it gives up the number
}

BOOST_AUTO_TEST_CASE(a_result_is_the_same_from_this_node_and_from_the_leader) {
    with_sessions::result given{.what = 7};
    auto const sent = encoded(given);
    for (auto const& from :
         {quorate::driver::write_result{&given, {}}, {nullptr, bytes_of(sent)}}) {
        machine_result r;
        BOOST_TEST(read_result<with_sessions>(from, r));
        BOOST_TEST(chars_of(r.value.view()) == encoded(std::int64_t{7}));
    }
    machine_result r;
    BOOST_TEST(!read_result<with_sessions>({nullptr, bytes_of("?")}, r));
    using silent = quorate::sessions<without_result>;
    BOOST_TEST(read_result<silent>({}, r));
    auto const busy = encoded(silent::result{.outcome = quorate::session_outcome::busy});
    BOOST_TEST(read_result<silent>({nullptr, bytes_of(busy)}, r));
    BOOST_TEST((r.outcome == quorate::session_outcome::busy && r.value.size() == 0));
}

BOOST_AUTO_TEST_CASE(a_query_need_not_be_a_variant_and_its_answer_is_part_of_its_type) {
    without_result const machine;
    quorate::writer out;
    BOOST_TEST(answer_query<without_result>(&machine, bytes_of(encoded(5)), out));
    BOOST_TEST(chars_of(out.view()) == encoded(std::optional{5}));
    BOOST_TEST(!answer_query<without_result>(&machine, bytes_of("?"), out));
    BOOST_TEST(!agree(interface_of<without_result>.queries, interface_of<other_answer>.queries));
}

BOOST_AUTO_TEST_SUITE_END()
