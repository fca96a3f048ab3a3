// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/redirect.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_redirect)

BOOST_AUTO_TEST_CASE(a_web_page_is_not_redirected) {
    quorate::service::http_head head;
    head.path = "/v1/groups/1/commands/put";
    BOOST_TEST(quorate::service::redirect_target(head, true) == head.path);
    head.fields.push_back({"Origin", "https://shop.example"});
    BOOST_TEST(quorate::service::redirect_target(head, true) == "");
}

BOOST_AUTO_TEST_SUITE_END()
