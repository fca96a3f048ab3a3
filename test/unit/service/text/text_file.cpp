// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <fstream>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(service_text_text_file)

namespace service = quorate::service;

namespace {

std::string utf16(std::string_view ascii, bool is_little) {
    std::string out{is_little ? "\xFF\xFE" : "\xFE\xFF"};
    for (char const c : ascii) out += is_little ? std::string{c, '\0'} : std::string{'\0', c};
    return out;
}

/// "1: a b|3: c"
std::string read(std::string text) {
    if (auto wrong = service::make_plain(text); !wrong.empty()) return wrong;
    std::string out;
    for (auto const& line : service::lines_of(text)) {
        out += (out.empty() ? "" : "|") + std::to_string(line.number) + ":";
        for (auto const& word : line.words) out += " " + word;
    }
    return out;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_text_means_the_same_however_it_was_saved) {
    std::string const clean = "a b\n\nc\n";
    for (std::string const& saved :
         {clean, std::string{"a b\n\nc"}, std::string{"a b\r\n\r\nc\r\n"},
          std::string{"a b\r\rc\r"}, "\uFEFF" + clean, utf16(clean, true), utf16(clean, false),
          utf16("a b\r\n\r\nc\r\n", true), clean + "\n \n\t\n", std::string{" a\t b  \n \nc \n"},
          std::string{"a\u00A0b\n\n\uFEFFc\u200B\n"}, std::string{"a b # x\n# y\nc\n"},
          clean + "\x1A"})
        BOOST_TEST(read(saved) == "1: a b|3: c");
    BOOST_TEST(read("") == "");
    BOOST_TEST(read("\uFEFF") == "");
}

BOOST_AUTO_TEST_CASE(what_is_no_text_is_refused) {
    BOOST_TEST(read(std::string("a\nb\0", 4)) ==
               "line 2: has a zero byte, so the file is damaged or is not UTF-8: save it as UTF-8");
    BOOST_TEST(read("\xFF\xFE\x01\xDC") == "the file is damaged or is not text: save it as UTF-8");

    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/text";
    std::string text;
    BOOST_TEST(service::read_text(path, text) ==
               "cannot read " + path + ": No such file or directory");
#ifndef _WIN32  // which reports a lack of permission
    BOOST_TEST(service::read_text(directory.path(), text) ==
               "cannot read " + directory.path() + ": Is a directory");
#endif
    std::ofstream{path} << std::string((1U << 20U) + 1, 'x');
    BOOST_TEST(service::read_text(path, text) ==
               path + " has more than 1 MiB, which is the limit: is it the right file?");
    std::ofstream{path, std::ios::binary} << "a\r\n";
    BOOST_TEST(service::read_text(path, text) == "");
    BOOST_TEST(text == "a\n");
}

// kv_ctl $(cat options)
BOOST_AUTO_TEST_CASE(words_of_a_file_are_those_that_were_typed) {
    char const* const words[] = {"program", "\uFEFF--at", "h:1,h:2\r", "\r", "", "a\rb"};
    std::string all;
    for (auto const& word : service::words_as_typed(6, words))
        all.append("[").append(word).append("]");
    BOOST_TEST(all == "[--at][h:1,h:2][][a\rb]");
}

// People write a blank behind a comma.
BOOST_AUTO_TEST_CASE(a_list_has_parts_without_blanks_around_them) {
    auto const parts = [](std::string_view list) {
        std::string out;
        for (auto const part : service::split_list(list)) out.append("[").append(part).append("]");
        return out;
    };
    BOOST_TEST(parts("a,b") == "[a][b]");
    BOOST_TEST(parts(" a, b c ,\n") == "[a][b c][]");
    BOOST_TEST(parts("") == "[]");
    BOOST_TEST(parts(",a,") == "[][a][]");
}

BOOST_AUTO_TEST_CASE(an_error_names_what_the_eye_does_not_find) {
    BOOST_TEST(service::in_quotes("größe") == "'größe'");
    BOOST_TEST(service::in_quotes("h:1\r") == R"('h:1\r' (with a carriage return))");
    BOOST_TEST(service::in_quotes("\u2013at") == "'\u2013at' (with an en dash, not -)");
    BOOST_TEST(service::in_quotes("\u201Ch:1\u201D") ==
               "'\u201Ch:1\u201D' (with a typographic quote, "
               "not \")");
    BOOST_TEST(service::in_quotes("h:1\u00A0") == "'h:1\u00A0' (with a no-break space)");
}

BOOST_AUTO_TEST_SUITE_END()
