// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <tools/quoratectl/common/ending.hpp>
#include <tools/quoratectl/common/top_table.hpp>
#include <tools/quoratectl/json.hpp>

BOOST_AUTO_TEST_SUITE(example_quoratectl_tables)

using quorate::service::cluster_view;

BOOST_AUTO_TEST_CASE(text_of_a_server_adds_no_line_and_no_escape_sequence) {
    std::string const bad = "\x1b[2J\n";
    cluster_view view{.asked = {1}, .leader = {1}, .system = bad, .change = bad};
    view.members = {{.id = {1}, .address = bad, .votes = true}};
    BOOST_TEST(quoratectl::members_table(view, "ctl") ==
               R"(quorum system: \x1b[2J\x0a  (configuration 0, not committed, commit index 0)
change in progress: \x1b[2J\x0a
id  address      role   lag  priority  state
 1  \x1b[2J\x0a  voter    ?         0  leads
)");
    quoratectl::seen_server const server{.id = {1}, .state = bad, .note = bad, .members = view};
    quoratectl::moment const now{{}, {{server}, {bad}}};
    BOOST_TEST(quoratectl::top_table(now, now, {}) ==
               R"(nobody leads in term 0; quorum system: \x1b[2J\x0a

id  role         lag  sync ms
 1  \x1b[2J\x0a    ?        -

node 1: \x1b[2J\x0a
\x1b[2J\x0a
)");
    BOOST_TEST(quoratectl::terminal_lines(bad + "\xff") == "\\x1b[2J\n\\xff\n");
}

BOOST_AUTO_TEST_CASE(the_members_show_results_that_differ) {
    namespace service = quorate::service;
    auto status = sample_members::status();
    status.result_difference.get_or_make("the results differ\n");
    auto const message = service::to_message(service::view_of(sample_members::report(), status));
    service::json_writer json;
    service::write_fields(json.begin_object(), message, [](auto) { return false; }).end_object();
    auto const body = json.take_value();
    auto const view = quoratectl::read_members(quoratectl::parse_body(body));
    BOOST_TEST(quoratectl::members_table(view.value(), "ctl")
                   .find("\nWARNING: the results differ\\x0a\n") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(progress_shows_the_member_that_catches_up) {
    cluster_view view;
    view.members = {{.id = {1}, .votes = true, .lag = 9000}, {.id = {4}, .lag = 120}};
    BOOST_TEST(quoratectl::change_progress(view, {4}) == "node 4 is 120 entries behind");
    BOOST_TEST(quoratectl::change_progress(view, {5}) == "waiting for node 5");
    view.members[1].snapshot_percent = 37;
    BOOST_TEST(quoratectl::change_progress(view, {}) == "node 4 has 37 % of a snapshot");
}

BOOST_AUTO_TEST_CASE(the_members_show_whether_their_release_is_enabled) {
    cluster_view view{.asked = {1}, .leader = {1}, .level = 2};
    view.members = {{.id = {1}, .program_version = "1.4", .level_known = 2},
                    {.id = {2}, .program_version = "1.5", .level_known = 3}};
    BOOST_TEST(quoratectl::programs_text(view, "ctl") == R"(
node 1: version 1.4; OLD PROGRAM
node 2: version 1.5
Not enabled yet: release 1.5.
When all servers run the new program and you will not go back, run: ctl upgrade
)");
    view.level = 3;
    view.members[0] = {.id = {1}, .program_version = "9", .level_known = 9, .witness = true};
    BOOST_TEST(quoratectl::programs_text(view, "ctl")
                   .ends_with("\nAll features of release 1.5 are enabled.\n"));
}

// (rule: text-stays-text)
BOOST_AUTO_TEST_CASE(a_printed_result_is_still_json) {
    std::string const sent = R"(["\u001b\u009b\u00a0\u061c\u200d\u202e\ufeff"])";
    auto const tokens = quoratectl::parse_body(sent);
    BOOST_TEST(quoratectl::terminal_lines(quoratectl::json_text(tokens)) == sent + "\n");
}

BOOST_AUTO_TEST_SUITE_END()
