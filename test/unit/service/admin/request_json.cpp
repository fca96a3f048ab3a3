// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <string>
#include <support/port_routes.hpp>
#include <tools/quoratectl/json.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_request_json)

using namespace quorate::service;
using enum cluster_verb;

namespace {

/// Finds the row by the path that quoratectl uses.
route_row const& row_of(cluster_verb verb) {
    auto const path = quoratectl::path_of(verb).replace(0, 4, "/v1/groups/1/");
    auto const* const row = quorate_test::admin_routes_of(false).match({"POST", path}).row;
    BOOST_REQUIRE(row && cluster_verb{row->verb} == verb);
    return *row;
}
cluster_request parsed(cluster_verb verb, std::string const& body) {
    cluster_request r;
    BOOST_TEST(read_cluster_request(row_of(verb), body, r).text == "", body);
    return r;
}
void is_refused(cluster_verb verb, std::string const& body, std::string const& start) {
    cluster_request r;
    auto const bad = read_cluster_request(row_of(verb), body, r);
    BOOST_TEST((bad.code == quorate::errc::request_invalid), body);
    BOOST_TEST(bad.text.starts_with(start), body << " gives " << bad.text);
}

}  // namespace

BOOST_AUTO_TEST_CASE(every_field_is_read) {
    cluster_request const expected{.verb = add,
                                   .plan = true,
                                   .zones = {{"east", {{1}, {4}}}, {"west", {{2}}}},
                                   .id = {9007199254740993},
                                   .address = "[::1]:7",
                                   .learner = true,
                                   .priority = 3,
                                   .force = true,
                                   .based_on = {{2}, {77}}};
    BOOST_TEST(
        (parsed(add,
                R"({"id": 9007199254740993, "address": "[::1]:7", "learner": true, "priority": "3",
        "plan": true, "zones": {"east": [1, 4], "west": [2]}, "force": true,
        "based_on": "2-77"})") == expected));
    BOOST_TEST(
        (parsed(replace, R"({"id":1,"address":"h:1","store":"0000000000000009000000000000000a"})")
             .store == quorate::incarnation{9, 10}));
    BOOST_TEST(parsed(cluster_verb::system, R"json({"system":"2 of\u00a0(1,2,3)"})json").system ==
               "2 of (1,2,3)");
}

BOOST_AUTO_TEST_CASE(bodies_as_people_send_them_are_read) {
    for (auto const* body : {"", "\r\n", "{}", "\xEF\xBB\xBF{\r\n}\r\n"})
        BOOST_TEST(!parsed(transfer, body).id);
    is_refused(transfer, {"\xFF\xFE{\0}\0", 6}, "the body is UTF-16");
    is_refused(transfer, "{'id': 1}", "the body is not valid JSON: look at byte 2");
    is_refused(transfer, "id=1", "the body is not valid JSON");
    is_refused(transfer, R"({"id": 1} {})", "the body is not valid JSON: look at byte 11");
    is_refused(transfer, R"({"id": 1)", "the body is not valid JSON: it ends too early");
    is_refused(transfer, "[1]", "the body: expected an object");
    is_refused(transfer, std::string(10'000, '['), "the body is nested deeper than 32");
}

BOOST_AUTO_TEST_CASE(the_forms_that_commands_accept_are_read) {
    BOOST_TEST((parsed(add, R"({"id": 2.0, "address": {"base64": "aDox"}, "priority": 1e1,
        "learner": null, "zones": null, "based_on": null})") ==
                cluster_request{.verb = add, .id = {2}, .address = "h:1", .priority = 10}));
    BOOST_TEST(!parsed(transfer, R"({"id": null})").id);
    is_refused(cluster_verb::remove, R"({"id": null})", "id: is missing");
    is_refused(cluster_verb::remove, R"({"id": 1, "learner": null})", "the body: unknown field");
}

BOOST_AUTO_TEST_CASE(a_wrong_field_is_named) {
    is_refused(cluster_verb::remove, "{}", "id: is missing");
    is_refused(cluster_verb::remove, R"({"id":1,"dry_run":true})",
               "the body: unknown field 'dry_run'; expected one of id, plan");
    is_refused(cluster_verb::remove, R"({"id":1,"plan":true,"plan":false})",
               "plan: is given twice");
    is_refused(cluster_verb::remove, R"({"id":1,"plan":"true"})", "plan: expected true or false");
    is_refused(transfer, R"({"plan":true})", "the body: unknown field 'plan'");
    for (std::string const id :
         {"0", "-1", "1.5", "true", "9223372036854775808", "[1]", "{}", "18446744073709551616"})
        is_refused(cluster_verb::remove, R"({"id":)" + id + "}", "id: expected an integer from");
    is_refused(priority, R"({"id":1,"priority":256})",
               "priority: expected an integer from 0 to 255");
    is_refused(add, R"({"id":1,"address":"<b>:1"})", "address: '<b>:1' is not a valid address");
    is_refused(replace, R"({"id":1,"address":"h:1","store":"9"})", "store");
    is_refused(cluster_verb::system, R"({"system":"2 of ("})", "system");
    is_refused(upgrade, R"({"based_on":"77"})", "based_on");
    is_refused(upgrade, R"({"zones":{"a":[1]}})", "zones: is only for a dry run");
    for (std::string const zones : {"[1]", R"({"a":[]})", R"({"a":1})", R"({"a":[1,1]})",
                                    R"({"a":[1],"a":[2]})", R"({"a":[[1]]})"})
        is_refused(upgrade, R"({"plan":true,"zones":)" + zones + "}", "zones");
}

BOOST_AUTO_TEST_CASE(zones_and_spares_are_checked) {
    BOOST_TEST(parsed(cluster_verb::zone, R"({"id": 1, "zone": "east"})").zone == "east");
    BOOST_TEST(parsed(cluster_verb::zone, R"({"id": 1, "zone": ""})").zone.empty());
    BOOST_TEST(parsed(add, R"({"id": 4, "address": "h:1", "spare": true})").spare);
    is_refused(cluster_verb::zone, R"({"id": 1})", "zone: is missing");
    is_refused(cluster_verb::zone, R"({"id": 1, "zone": "a,b"})", "zone: 'a,b' is not a valid");
    is_refused(add, R"({"id": 4, "address": "h:1", "spare": true, "learner": true})", "spare: ");
    is_refused(cluster_verb::pause, R"({"id": 1})", "the body: unknown field");
}

BOOST_AUTO_TEST_SUITE_END()
