// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/service/process/flags.hpp>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_flags)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_program_adds_and_replaces_flags) {
    std::string text;
    std::uint32_t number = 0;
    bool is_on = false;
    bool wants_help = false;
    flag_table t;
    t.add({"--n", "N", "replaced below", text_into(text)});
    t.add({"--text", "T", "a text", text_into(text)});
    t.add({"--on", "", "a switch", assign_to(is_on, true), "give --on once"});
    t.add({"--n", "N", "a number", number_into(number)});
    auto const parse = [&](std::vector<std::string> const& all) {
        return t.parse(all, wants_help);
    };

    BOOST_TEST(parse({"--on", "--n", "7", "--text", "--help"}) == "");
    BOOST_TEST((is_on && number == 7 && text == "--help" && !wants_help));
    BOOST_TEST(parse({"--on", "--on"}) == "give --on once");
    BOOST_TEST(parse({"--n"}) == "--n needs a value");
    BOOST_TEST(parse({"--n", "100000001"}) ==
               "--n: '100000001' is not a number from 0 to 100000000");
    BOOST_TEST(parse({"--text", "a\n"}).starts_with("--text: 'a\\n'"));
    BOOST_TEST(parse({"-h", "--unknown"}) == "");
    BOOST_TEST(wants_help);
    BOOST_TEST(t.help() ==
               "  --n N                 a number\n"
               "  --text T              a text\n"
               "  --on                  a switch\n"
               "  --help                this text\n");
}

BOOST_AUTO_TEST_CASE(values_may_follow_an_equals_sign_and_words_may_be_anywhere) {
    using texts = std::vector<std::string>;
    std::string text;
    std::uint32_t number = 0;
    bool is_on = false;
    bool wants_help = false;
    texts words;
    flag_table t;
    t.add({"--text", "T", "", text_into(text)});
    t.add({"--n", "N", "", number_into(number)});
    t.add({"--on", "", "", assign_to(is_on, true)});
    auto const parse = [&](texts const& all) { return t.parse(all, wants_help); };

    BOOST_TEST(parse({"--text=1=a:2", "--n=07"}) == "");
    BOOST_TEST((text == "1=a:2" && number == 7));
    BOOST_TEST((parse({"--text=", "--on"}).empty() && text.empty() && is_on));
    BOOST_TEST(parse({"--on=no"}) == "--on takes no value");
    BOOST_TEST(parse({"--token=secret"}) == "unknown option '--token'; --help lists them");
    BOOST_TEST(parse({"word"}).starts_with("unknown option 'word'"));

    t.add_words(words);
    BOOST_TEST(parse({"a=b", "--n", "8", "-", "-5", "--", "--help", "--n", "--"}) == "");
    BOOST_TEST(words == (texts{"a=b", "-", "-5", "--help", "--n", "--"}));
    BOOST_TEST((number == 8 && !wants_help));
    BOOST_TEST(parse({"\u2013on"}).starts_with("unknown option"));
}

BOOST_AUTO_TEST_CASE(the_help_is_wrapped_and_loses_no_word) {
    std::string text;
    for (int i = 0; i < 60; ++i) text += "word ";
    flag_table t;
    t.add({"--a-name-that-needs-its-own-line", "VALUE", text, {}});
    std::istringstream lines{t.help()};
    for (std::string line; std::getline(lines, line);) BOOST_TEST(line.size() <= 100U);
    std::istringstream words{t.help()};
    int count = 0;
    for (std::string word; words >> word;) count += word == "word" ? 1 : 0;
    BOOST_TEST(count == 60);
}

BOOST_AUTO_TEST_CASE(the_help_has_each_heading_once) {
    flag_table t;
    for (auto const* const heading : {"First", "Empty", "Second"}) t.group(heading);
    t.add("--b", "", "b", {});
    t.group("First");
    t.add("--a", "N", "a", {});
    BOOST_TEST(t.help() ==
               "First:\n  --a N                 a\n\n"
               "Second:\n  --b                   b\n  --help                this text\n");
}

BOOST_AUTO_TEST_CASE(a_mistyped_flag_gets_the_nearest_name) {
    flag_table t;
    for (auto const* const name : {"--id", "--dir", "--peer", "--peer-tls", "--dead-after"})
        t.add(name, "", "", {});
    BOOST_TEST(t.unknown_option("--dri") == "unknown option '--dri'; did you mean --dir?");
    BOOST_TEST(t.nearest("PEER_TLS") == "--peer-tls");
    BOOST_TEST(t.nearest("peer-ssl") == "--peer-tls");
    BOOST_TEST(t.nearest("data-dir") == "--dir");
    BOOST_TEST(t.nearest("-dead") == "--dead-after");
    BOOST_TEST(t.nearest("--video") == "");
    BOOST_TEST(t.nearest(std::string(1000, 'x')) == "");
}

BOOST_AUTO_TEST_CASE(durations_take_units) {
    std::chrono::milliseconds time{};
    auto const read = duration_into<std::chrono::seconds>(time, 1, 172'800'000);
    for (auto const& [text, count] : {std::pair{"7", 7000},
                                      {"250ms", 250},
                                      {"1.05s", 1050},
                                      {"5 min", 300'000},
                                      {"1h30m", 5'400'000},
                                      {"2d", 172'800'000}}) {
        BOOST_TEST(read("--t", text) == "");
        BOOST_TEST(time.count() == count);
    }
    for (std::string const text : {"", "0", "s", "-1s", "1.5", "1,5s", "1.s", "5M", "1m30", "1s1m",
                                   "2d1ms", "18446744074s", "213503d24h"})
        BOOST_TEST(read("--t", text) ==
                   "--t: '" + text +
                       "' is not a duration from 1ms to 2d; the units are ms, s, m, h and d");
    BOOST_TEST(read("--t", "1.5ms") == "--t: '1.5ms' is not a multiple of 1ms");
    BOOST_TEST(time.count() == 172'800'000);
}

BOOST_AUTO_TEST_CASE(sizes_take_units) {
    std::uint32_t size = 0;
    for (auto const* const text : {"1536", "1536B", "1.5K", "1.5k", "1.5Ki", "1.5 KiB", "1.5kB"}) {
        BOOST_TEST(size_into(size, 0, 2048)("--s", text) == "");
        BOOST_TEST(std::exchange(size, 0) == 1536U);
    }
    for (auto const* const text : {"3K", "1s", "1BB", "1iB", "16777216T"})
        BOOST_TEST(size_into(size, 0, 2048)("--s", text) != "");
    auto const mebibytes = size_into(size, 0, 4096, 1U << 20U);
    BOOST_TEST((mebibytes("--s", "64").empty() && size == 64));
    BOOST_TEST((mebibytes("--s", "2G").empty() && size == 2048));
    BOOST_TEST(mebibytes("--s", "512K") == "--s: '512K' is not a multiple of 1M");
}

BOOST_AUTO_TEST_SUITE_END()
