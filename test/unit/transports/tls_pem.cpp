// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <quorate/transports/detail/tls_pem.hpp>
#include <string>
#include <support/authority.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_tls_pem)

using namespace quorate;
using namespace quorate::transports;

namespace {

std::string text_of(std::string const& file) {
    std::ifstream in{file};
    return {std::istreambuf_iterator<char>{in}, {}};
}

struct fixture {
    tls_test::authority ca;
    tls_files files = ca.of_node(1);
    std::string certificate = text_of(files.certificate);
    std::string key = text_of(files.key);
    std::string made = ca.path("made.pem");

    /// How many certificates and keys this text has; -1: it is refused.
    int certificates_in(std::string const& text) const {
        std::ofstream{made} << text;
        std::vector<certificate_ptr> all;
        return read_certificates("authorities", made, all) ? -1 : static_cast<int>(all.size());
    }
    int keys_in(std::string const& text) const {
        std::ofstream{made} << text;
        std::vector<key_ptr> all;
        return read_keys(made, all) ? -1 : static_cast<int>(all.size());
    }
};

std::string with_line_ends_of_windows(std::string text) {
    for (std::size_t at = 0; (at = text.find('\n', at)) != std::string::npos; at += 2)
        text.insert(at, 1, '\r');
    return text;
}

std::string in_utf_16(std::string const& text) {
    std::string wide = "\xFF\xFE";
    for (char const c : text) wide += {c, '\0'};
    return wide;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(files_are_read_as_editors_and_tools_leave_them, fixture) {
    std::string const mark = "\xEF\xBB\xBF";
    BOOST_TEST(certificates_in(certificate) == 1);
    // The first one would be passed over in silence.
    BOOST_TEST(certificates_in(mark + certificate + certificate) == 2);
    BOOST_TEST(certificates_in(certificate + mark + certificate) == 2);
    BOOST_TEST(certificates_in(with_line_ends_of_windows(mark + certificate)) == 1);
    BOOST_TEST(certificates_in(in_utf_16(certificate)) == 1);
    BOOST_TEST(certificates_in("subject=CN = node-1\n\n" + certificate + "the end") == 1);
    BOOST_TEST(certificates_in(key + certificate) == 1);
    auto without_end = certificate;
    without_end.pop_back();
    BOOST_TEST(certificates_in(without_end) == 1);

    BOOST_TEST(keys_in(with_line_ends_of_windows(mark + key)) == 1);
    BOOST_TEST(keys_in(certificate + key + key) == 2);
    BOOST_TEST(keys_in("-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n"
                       "-----END EC PARAMETERS-----\n" +
                       key) == 1);
}

BOOST_FIXTURE_TEST_CASE(what_has_none_or_is_damaged_is_refused, fixture) {
    for (auto const& text : {std::string{}, std::string{"\0\1\2", 3}, key,
                             certificate.substr(0, certificate.size() / 2),
                             certificate + certificate.substr(0, certificate.size() / 2)})
        BOOST_TEST(certificates_in(text) == -1, text);
    auto damaged = certificate;
    damaged[damaged.size() / 2] = '!';
    BOOST_TEST(certificates_in(certificate + damaged) == -1);
    BOOST_TEST(keys_in(certificate) == -1);
    BOOST_TEST(keys_in(key.substr(0, key.size() / 2)) == -1);
    std::vector<key_ptr> all;
    BOOST_TEST(read_keys(ca.path("missing"), all).text.find("No such file") != std::string::npos);
    BOOST_TEST(read_keys(ca.path("."), all).text.find("directory") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
