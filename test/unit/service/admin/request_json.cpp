// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_admin_request_json)

using namespace quorate::service;
using enum cluster_verb;

namespace {

cluster_request parsed(cluster_verb verb, std::string const& body) {
    cluster_request r;
    BOOST_TEST(read_cluster_request(verb, body, r).text == "", body);
    return r;
}
void is_refused(cluster_verb verb, std::string const& body, std::string const& start) {
    cluster_request r;
    auto const bad = read_cluster_request(verb, body, r);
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
    is_refused(transfer, "[1]", "the body must be a JSON object");
    is_refused(transfer, std::string(10'000, '['), "the body is nested deeper than 32");
}

BOOST_AUTO_TEST_CASE(a_wrong_field_is_named) {
    is_refused(cluster_verb::remove, "{}", "field 'id': is missing");
    is_refused(cluster_verb::remove, R"({"id":1,"dry_run":true})",
               "field 'dry_run': is unknown; this route takes id, plan");
    is_refused(cluster_verb::remove, R"({"id":1,"plan":true,"plan":false})",
               "field 'plan': is given twice");
    is_refused(cluster_verb::remove, R"({"id":1,"plan":"true"})",
               "field 'plan': must be true or false");
    is_refused(transfer, R"({"plan":true})", "field 'plan': is unknown");
    for (std::string const id :
         {"0", "-1", "1.0", "1e0", "true", "null", "[1]", "{}", "18446744073709551616"})
        is_refused(cluster_verb::remove, R"({"id":)" + id + "}",
                   "field 'id': must be an integer from 1");
    is_refused(priority, R"({"id":1,"priority":256})",
               "field 'priority': must be an integer from 0 to 255");
    is_refused(add, R"({"id":1,"address":"<b>:1"})", "field 'address': '<b>:1' is no address");
    is_refused(replace, R"({"id":1,"address":"h:1","store":"9"})", "field 'store'");
    is_refused(cluster_verb::system, R"({"system":"2 of ("})", "field 'system'");
    is_refused(upgrade, R"({"based_on":"77"})", "field 'based_on'");
    is_refused(upgrade, R"({"zones":{"a":[1]}})", "field 'zones': is only for a plan");
    for (std::string const zones : {"[]", R"({"a":[]})", R"({"a":1})", R"({"a":[1,1]})",
                                    R"({"a":[1],"a":[2]})", R"({"a":[[1]]})"})
        is_refused(upgrade, R"({"plan":true,"zones":)" + zones + "}", "field 'zones'");
}

BOOST_AUTO_TEST_SUITE_END()
