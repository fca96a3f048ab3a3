// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/groups/routes/group_requests.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(service_admin_group_requests)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(paging_takes_only_its_two_numbers) {
    group_paging paging;
    BOOST_TEST(!read_group_paging("limit=1000&after=18446744073709551615", paging));
    BOOST_TEST(paging.after.value == UINT64_MAX);
    BOOST_TEST(!read_group_paging("after=0&limit=1", paging));
    BOOST_TEST(paging.limit == 1U);
    for (auto const* query : {"limit=0", "limit=1001", "limit=-1", "limit", "after=", "after=x",
                              "after=18446744073709551616", "after=1&after=2", "&", "start=1"})
        BOOST_TEST((read_group_paging(query, paging).code == quorate::errc::request_invalid),
                   query);
}

BOOST_AUTO_TEST_CASE(a_creation_lists_its_members) {
    creation_request r;
    BOOST_TEST(read_creation_request(R"x({"members": [{"id": "2", "address": "b:1", "priority": 3},
        {"address": "a:1", "id": 1}], "plan": true, "system": "all of (1,2)"})x",
                                     r)
                   .text == "");
    BOOST_TEST(to_text(r) == "create on 2,1 by all of (1,2)");
    BOOST_TEST(r.plan);
    BOOST_TEST(r.members.at(0).priority == 3);
    BOOST_TEST(r.members.at(1).address == "a:1");
}

BOOST_AUTO_TEST_CASE(a_bad_creation_names_its_field) {
    std::string const one = R"({"id": 1, "address": "a:1"})";
    std::pair<std::string, char const*> const cases[] = {
        {"[]", "members: list at least one"},
        {"{}", "members: expected an array"},
        {"[1]", "members[0]: expected an object"},
        {R"([{"id": 1}])", "members[0].address: is missing"},
        {R"([{"id": 0, "address": "a:1"}])", "members: expected an integer from 1"},
        {R"([{"id": {}, "address": "a:1"}])", "members[0].id: expected an integer"},
        {R"([{"id": 1, "address": "<a>"}])", "members: '<a>' is not a valid address"},
        {R"([{"id": 1, "address": "a:1", "priority": 256}])", "members[0].priority: "},
        {"[" + one + R"(, {"id": 2, "address": "a:1"}])", "members: each host needs"},
        {"[" + one + R"(], "pln": true)", "the body: unknown field 'pln'"},
        {"[" + one + R"(], "system": "2 of")", "system: "}};
    for (auto const& [members, error] : cases) {
        creation_request r;
        auto const text = read_creation_request(R"({"members": )" + members + "}", r).text;
        BOOST_TEST(text.starts_with(error), text);
    }
}

BOOST_AUTO_TEST_CASE(only_a_drop_can_be_forced) {
    removal_request r;
    BOOST_TEST(!read_removal_request(R"({"force": true})", true, r));
    BOOST_TEST((r.force && !r.plan));
    BOOST_TEST(!!read_removal_request(R"({"force": true})", false, r));
}

BOOST_AUTO_TEST_SUITE_END()
