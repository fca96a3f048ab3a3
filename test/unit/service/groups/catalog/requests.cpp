// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/groups/catalog/catalog_service.hpp>
#include <quorate/service/detail/groups/catalog/requests.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_catalog_requests)

using namespace quorate;
using namespace quorate::service;
using cataloging::verb;

BOOST_AUTO_TEST_CASE(each_request_has_a_route_and_only_reads_need_no_admin) {
    for (std::uint8_t i = 0; is_known(verb{i}); ++i) {
        verb const what{i};
        BOOST_REQUIRE(i < std::size(catalog_route_table));
        BOOST_TEST(route_of(what).verb == i);
        auto const& route = route_of(what);
        bool const reads = what <= verb::list || what == verb::progress || what == verb::locate;
        BOOST_TEST((route.needs == (reads ? right::read : right::admin)));
        BOOST_TEST((route.is_post() || reads || what == verb::backup));
    }
}

BOOST_AUTO_TEST_CASE(a_bad_request_names_its_field) {
    struct bad_case {
        verb what;
        char const* text;
        char const* field;
    };
    for (auto const& [what, text, field] : std::vector<bad_case>{
             {verb::create, "{}", "groups"},
             {verb::create, R"({"groups":"3-1"})", "groups"},
             {verb::create, R"({"groups":"1","hosts":[]})", "hosts"},
             {verb::create, R"({"groups":"1","plna":true})", "plna"},
             {verb::destroy, R"({"groups":"1-2"})", "force"},
             {verb::set_replicas, R"({"groups":"1","replicas":4294967296})", "replicas"},
             {verb::set_hosts, R"({"hosts":[1],"state":"dead"})", "state"},
             {verb::choose_copy, R"({"groups":"1","host":0})", "host"},
             {verb::adopt, R"({"others":[{"id":2,"address":"a b"}]})", "others"},
             {verb::rebuild, R"({"backup":{"base64":""}})", "backup: is empty"},
             {verb::rebuild, R"({"backup":"?"})", "backup"},
             {verb::locate, "group=0", "group"},
             {verb::list, "from=leader", "query"}}) {
        cataloging::request r;
        auto const bad = read_catalog_request(route_of(what), text, text, r);
        BOOST_TEST((bad.code == errc::request_invalid && bad.text.find(field) != std::string::npos),
                   text << ": " << bad.text);
    }
}

BOOST_AUTO_TEST_SUITE_END()
