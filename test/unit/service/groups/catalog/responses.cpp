// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/groups/catalog/responses.hpp>

BOOST_AUTO_TEST_SUITE(service_catalog_responses)

using namespace quorate;
using namespace quorate::service;

BOOST_AUTO_TEST_CASE(only_a_change_that_may_have_run_is_unknown) {
    auto const status = [](errc code, bool is_change) {
        return catalog_error_response(catalog_refusal({code, {}}, is_change)).status;
    };
    for (auto const code : {errc::cancelled, errc::outcome_unknown}) {
        BOOST_TEST(status(code, true) == 520U);
        BOOST_TEST(status(code, false) == 503U);
    }
    BOOST_TEST(status(errc::no_leader, true) == 503U);
    BOOST_TEST(status(errc::already_running, true) == 409U);
    BOOST_TEST(status(errc::store_corrupt, true) == 422U);
    BOOST_TEST(status(errc::request_invalid, true) == 400U);
}

BOOST_AUTO_TEST_CASE(a_redirect_has_only_an_encoded_target_and_a_usable_address) {
    auto const target = url_target({"POST", "/v1/groups/7/a%20", "b=\r\n\xC3#"});
    BOOST_TEST(referral_response({{7}, target, true, {2}, "b:1"}).fields ==
               "Location: https://b:1/v1/groups/7/a%20?b=%0D%0A%C3%23\r\n");
    for (auto const* const announced : {"127.0.0.1:1", "b:1\r\nX: y", "[fe80::1%eth0]:1"}) {
        host_status own;
        own.links.push_back({{2}, "b:2", true, {}, announced});
        auto const response = referral_response(
            {{7}, target, false, {2}, visible_link(own, {2}, false).client_address});
        BOOST_TEST((response.status == 404 && response.fields.empty()), announced);
    }
}

BOOST_AUTO_TEST_CASE(a_host_whose_disk_hangs_does_not_call_a_group_missing) {
    for (bool const is_hung : {false, true}) {
        host_status own;
        own.is_disk_hung = is_hung;
        for (auto const& response :
             {referral_response({.group = {7}, .is_disk_hung = is_hung}),
              catalog_read_response(cataloging::verb::locate, {}, own, true)}) {
            BOOST_TEST(response.status == (is_hung ? 503U : 404U));
            BOOST_TEST((response.body.find("disk hangs") != std::string::npos) == is_hung);
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
