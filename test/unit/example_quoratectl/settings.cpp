// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <string>
#include <tools/quoratectl/machine_request.hpp>
#include <tools/quoratectl/settings.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_quoratectl_settings)

using texts = std::vector<std::string>;

namespace {

std::string const token(32, 'x');

struct command_line {
    quoratectl::options options;
    quoratectl::credentials own;
    std::string read(texts const& words, quoratectl::environment const& env = {"a:1"}) {
        *this = {};
        return quoratectl::read_settings(words, env, options, own);
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(options_win_over_the_environment, command_line) {
    BOOST_TEST(read({"members"}, {"a:1, b:2\r\n", token + "\r\n"}) == "");
    BOOST_TEST(options.at == (texts{"a:1", "b:2"}));
    BOOST_TEST((own.token == token && !own.trust.trusts_network && !own.trust.verifies_tls));
    BOOST_TEST(read({"remove", "--trust-network", "--at=c:3", "2", "--wait", "7"}, {"bad"}) == "");
    BOOST_TEST((options.at == texts{"c:3"} && options.words == texts{"remove", "2"}));
    BOOST_TEST((options.wait.count() == 7 && own.trust.trusts_network));
    BOOST_TEST(read({"verify", "file"}, {"bad", "bad"}) == "");
}

BOOST_FIXTURE_TEST_CASE(amounts_take_units_and_bare_numbers_keep_theirs, command_line) {
    BOOST_TEST(read({"backup", "f", "--wait", "2m", "--rate", "500K"}) == "");
    BOOST_TEST((options.wait.count() == 120 && options.rate == 512'000));
    BOOST_TEST(read({"backup", "f", "--wait", "2", "--rate", "2"}) == "");
    BOOST_TEST((options.wait.count() == 2 && options.rate == 2'097'152));
    for (auto const* const age : {"1500", "1.5s"}) {
        BOOST_TEST(read({"query", "left", "--within", age}) == "");
        quoratectl::machine_request request;
        BOOST_TEST(quoratectl::read_machine_request(options, request) == "");
        BOOST_TEST(request.parameter == "?within=1500");
    }
}

BOOST_FIXTURE_TEST_CASE(wrong_arguments_are_named, command_line) {
    BOOST_TEST(read({"members"}, {}).starts_with("--at is needed"));
    BOOST_TEST(read({"members"}, {"a"}).starts_with("QUORATE_AT: 'a' lacks the port"));
    BOOST_TEST(read({"members", "--token=" + token}).starts_with("unknown option '--token';"));
    BOOST_TEST(read({"members", "--cacert", ""}) == "--cacert needs a value");
    BOOST_TEST(read({"members", "--cert", "a"}) == "--cacert is needed with --cert");
    BOOST_TEST(read({"members", "--cacert=/none"}).starts_with("--cacert /none: "));
    BOOST_TEST(read({"members", "--trust-network=no"}) == "--trust-network takes no value");
    BOOST_TEST(read({"members", "--rate", "0"}).starts_with("--rate: '0' is not a size from 64K"));
    BOOST_TEST(read({"memebrs"}, {}) == "unknown command 'memebrs'; did you mean 'members'?");
    BOOST_TEST(read({"members", "--token-file", "/"}).starts_with("--token-file: cannot read /"));
}

BOOST_AUTO_TEST_CASE(a_token_is_read_as_people_save_it) {
    for (auto const& text : {token, " " + token + " \n\n", "# mine\n" + token + " # new\n",
                             "\"" + token + "\"", "ann admin token " + token, token + "\u00A0"}) {
        std::string found;
        BOOST_TEST(quoratectl::parse_token("file", text, found) == "");
        BOOST_TEST(found == token);
    }
    for (auto const& text : {std::string{"\n"}, std::string{"'"}, token.substr(1), token + "\x01",
                             token + "\nX: y", token + " word"}) {
        std::string found;
        auto const why = quoratectl::parse_token("file", text, found);
        BOOST_TEST((why.starts_with("file") && why.find("xxx") == why.npos && found.empty()), why);
    }
}

BOOST_AUTO_TEST_SUITE_END()
