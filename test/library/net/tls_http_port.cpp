// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/with_tls.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/http_caller.hpp>
#include <support/http_server.hpp>
#include <support/tls_caller.hpp>

BOOST_AUTO_TEST_SUITE(net_tls_http_port)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_client_is_known_by_the_names_in_its_verified_certificate) {
    tls_test::authority const ours;
    tls_test::authority const other;
    auto const files = ours.make("server", "IP:127.0.0.1");
    auto const answer_to = [&](std::string const& authorities, quorate::transports::tls_files own) {
        quorate::with_tls const tls{files.certificate, files.key, authorities};
        BOOST_REQUIRE(!tls.load());
        http_test::server const s{{}, tls};
        auto const plain = http_test::ask(s.address, "GET", "/");
        BOOST_TEST(plain.has("this port needs TLS"), plain.body);
        BOOST_TEST(s.requests == 0);

        quorate::transports::tls_credentials credentials{std::move(own)};
        BOOST_REQUIRE(!credentials.load());
        auto const said =
            tls_test::say_and_end(s.address, credentials.now(), http_test::request("GET", "/"));
        BOOST_TEST((said.text.empty() || said.are_ended));
        return http_test::response{said.text}.body;
    };
    auto const ada = ours.make("ada", "DNS:ada.example,email:ada@example.org");
    BOOST_TEST(answer_to(files.authorities, ada) == "names: ada ada.example ada@example.org");
    BOOST_TEST(answer_to("", ada) == "names:");  // the server has no authority to verify it by

    auto const forged = other.make("ada", "DNS:ada.example");
    tls_test::copy_file(files.authorities, forged.authorities, true);
    BOOST_TEST(answer_to(files.authorities, forged) == "");
}

BOOST_AUTO_TEST_SUITE_END()
