// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/client/trust.hpp>

BOOST_AUTO_TEST_SUITE(service_client_trust)

// (rule: credentials-need-trust)
BOOST_AUTO_TEST_CASE(credentials_go_to_a_learned_address_only_with_trust) {
    using quorate::service::may_send_credentials;
    BOOST_TEST(may_send_credentials({"127.0.0.1:1"}, {}));
    BOOST_TEST(!may_send_credentials({"a:1"}, {}));
    BOOST_TEST(!may_send_credentials({"a:1", {2}}, {}));
    BOOST_TEST(!may_send_credentials({"127.0.0.1:1", {2}}, {}));
    BOOST_TEST(may_send_credentials({"a:1", {2}}, {.verifies_tls = true}));
    BOOST_TEST(may_send_credentials({"a:1", {2}}, {.trusts_network = true}));
}

BOOST_AUTO_TEST_SUITE_END()
