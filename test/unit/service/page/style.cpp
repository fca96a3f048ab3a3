// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <openssl/evp.h>
#include <array>
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/page/style.hpp>
#include <string>
#include <string_view>

BOOST_AUTO_TEST_SUITE(service_page_style)

BOOST_AUTO_TEST_CASE(the_hash_is_that_of_the_style) {
    std::string_view const style = quorate::service::page_style;
    std::array<unsigned char, 32> digest{};
    BOOST_REQUIRE(
        EVP_Digest(style.data(), style.size(), digest.data(), nullptr, EVP_sha256(), nullptr) == 1);
    std::array<unsigned char, 45> base64{};
    auto const size = EVP_EncodeBlock(base64.data(), digest.data(), int{digest.size()});
    std::string const hash{base64.begin(), base64.begin() + size};
    BOOST_TEST(quorate::service::page_style_hash == hash, "set page_style_hash to " << hash);
}

BOOST_AUTO_TEST_SUITE_END()
