// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <fstream>
#include <programs/kv_client/redis_connection.hpp>
#include <string>
#include <support/authority.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_access)

BOOST_AUTO_TEST_CASE(certificates_are_taken_as_windows_saves_them) {
    tls_test::authority const ca;
    auto const files = ca.make("client", "DNS:client");
    kv_client::access how;
    how.authorities = files.authorities;
    how.certificate = files.certificate;
    how.key = files.key;
    BOOST_TEST(how.tls().problem.text == "");
    for (auto const& file : {files.authorities, files.certificate}) {
        std::ifstream in{file};
        std::string text{"\uFEFF"};
        for (std::string line; std::getline(in, line);) text += line + "\r\n";
        in.close();
        std::ofstream{file} << text;
    }
    BOOST_TEST(how.tls().problem.text == "");
    how.key = ca.make("other", "DNS:other").key;
    BOOST_TEST(how.tls().problem.text.starts_with("--key " + how.key + ": key values mismatch"));
    how.key = files.key;
    how.authorities = ca.path("none");
    BOOST_TEST(how.tls().problem.text.starts_with("--cacert " + how.authorities + ": "));
}

BOOST_AUTO_TEST_SUITE_END()
