// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/text/base64.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(service_text_base64)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(the_examples_of_rfc_4648) {
    std::pair<std::string, std::string> const examples[] = {{"", ""},
                                                            {"f", "Zg=="},
                                                            {"fo", "Zm8="},
                                                            {"foo", "Zm9v"},
                                                            {"foob", "Zm9vYg=="},
                                                            {"fooba", "Zm9vYmE="},
                                                            {"foobar", "Zm9vYmFy"},
                                                            {"\xFB\xFF\xBF", "+/+/"}};
    for (auto const& [bytes, text] : examples) {
        BOOST_TEST(to_base64(bytes) == text);
        BOOST_TEST(from_base64(text).value_or("refused") == bytes);
    }
    BOOST_TEST(from_base64("Zg").value_or("refused") == "f");
    BOOST_TEST(!from_base64("-_-_"));
}

BOOST_AUTO_TEST_SUITE_END()
