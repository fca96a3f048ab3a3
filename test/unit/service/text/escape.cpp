// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_text_escape)

using namespace quorate::service;
using quorate::codecs::printable_utf8;

// (rule: text-stays-text)
BOOST_AUTO_TEST_CASE(no_text_becomes_markup) {
    BOOST_TEST(html_text("<a b='c'>\"&\xC3\xA4") == "&#60;a b=&#39;c&#39;&#62;&#34;&#38;\xC3\xA4");
    BOOST_TEST(html_text("\xC3<\x1B") == "\xEF\xBF\xBD&#60;\xEF\xBF\xBD");
}

BOOST_AUTO_TEST_CASE(no_text_controls_a_terminal) {
    BOOST_TEST(printable_utf8("a\x1B[2J\r\n\x7F") == R"(a\x1b[2J\x0d\x0a\x7f)");
    BOOST_TEST(printable_utf8("\xC2\x9B\x9B") == R"(\xc2\x9b\x9b)");
    BOOST_TEST(printable_utf8(std::string{'\xE2', '\x80', '\xAE'}) == R"(\xe2\x80\xae)");
    BOOST_TEST(printable_utf8("gr\xC3\xB6\xC3\x9F \xE2\x80\x93") ==
               "gr\xC3\xB6\xC3\x9F \xE2\x80\x93");
}

BOOST_AUTO_TEST_CASE(no_character_is_invisible_on_a_terminal) {
    BOOST_TEST(printable_utf8("a\u00A0b\u200B\uFEFF") == R"(a\xc2\xa0b\xe2\x80\x8b\xef\xbb\xbf)");
    BOOST_TEST(printable_utf8("\u2028\u2029") == R"(\xe2\x80\xa8\xe2\x80\xa9)");
    BOOST_TEST(printable_utf8(std::string{'\xE2', '\x81', '\xA6'}) == R"(\xe2\x81\xa6)");
    auto const once = printable_utf8("\u00A0\x1B\xFF");
    BOOST_TEST(printable_utf8(once) == once);
}

BOOST_AUTO_TEST_CASE(no_text_ends_a_json_string) {
    json_writer out;
    out.begin_object().field("a\"", "\\\",\"b\":1\n\x1B\xC2\x9B\xFF").key("list").begin_array();
    out.value(UINT64_MAX).value(true).value(std::optional<int>{}).begin_object().end_object();
    BOOST_TEST(out.end_array().end_object().take() ==
               R"({"a\"":"\\\",\"b\":1\n\u001b\u009b)"
               "\xEF\xBF\xBD"
               R"(","list":[18446744073709551615,true,null,{}]})"
               "\n");
}

BOOST_AUTO_TEST_CASE(each_byte_is_noticed_at_each_place_of_a_long_text) {
    for (unsigned byte = 0; byte < 256; ++byte) {
        std::string const c(1, static_cast<char>(byte));
        auto escaped = c;
        if (byte < 0x20)
            escaped = std::string{byte < 16 ? "\\u000" : "\\u001"} + "0123456789abcdef"[byte % 16];
        if (byte == '\n') escaped = "\\n";
        if (byte == '"' || byte == '\\') escaped = "\\" + c;
        if (byte >= 0x80) escaped = "\xEF\xBF\xBD";
        for (std::size_t at = 0; at <= 17; ++at) {
            auto const around = [at](std::string const& middle) {
                return std::string(at, 'a') + middle + std::string(17 - at, ' ');
            };
            std::string json;
            quorate::observers::append_json_string(json, around(c));
            BOOST_REQUIRE_EQUAL(json, '"' + around(escaped) + '"');
            BOOST_REQUIRE_EQUAL(utf8_prefix_size(around(c)), byte < 0x80 ? 18 : at);
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
