// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <programs/kv/protocol/resp.hpp>
#include <string>
#include <string_view>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_resp)

namespace {

using kv::parse_status;

/// Feeds `bytes` in pieces of `piece` and collects the requests; the last line is the error, if
/// there is one.
std::vector<kv::request> parse(std::string_view bytes, std::size_t piece,
                               std::string* error = nullptr) {
    kv::resp_parser parser;
    std::vector<kv::request> requests;
    for (std::size_t at = 0; at < bytes.size(); at += piece) {
        parser.feed(bytes.substr(at, piece));
        kv::request r;
        while (parser.next(r) == parse_status::complete) requests.push_back(r);
    }
    if (error) *error = parser.error();
    return requests;
}

std::string error_of(std::string_view bytes) {
    std::string error;
    parse(bytes, bytes.size(), &error);
    return error;
}

}  // namespace

BOOST_AUTO_TEST_CASE(requests_are_the_same_however_the_bytes_are_cut) {
    std::string_view const bytes =
        "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\n\r\n*1\n\r\n"
        "PING  hello\r\n\r\n  \r\n*0\r\n*-1\r\n"
        "set 'a b' \"c d\"\n*1\r\n$0\r\n\r\n";
    std::vector<kv::request> const expected{
        {"SET", "k", "\r\n*1\n"}, {"PING", "hello"}, {"set", "a b", "c d"}, {""}};
    for (std::size_t piece = 1; piece <= bytes.size(); ++piece)
        BOOST_TEST((parse(bytes, piece) == expected));
}

BOOST_AUTO_TEST_CASE(a_length_beyond_the_limit_is_refused_before_its_bytes_come) {
    BOOST_TEST(error_of("*1\r\n$629145600\r\n") == "ERR Protocol error: invalid bulk length");
    BOOST_TEST(error_of("*1\r\n$8388609\r\n") == "ERR Protocol error: invalid bulk length");
    BOOST_TEST(error_of("*1\r\n$8388608\r\n") == "");
    BOOST_TEST(error_of("*1\r\n$-1\r\n") == "ERR Protocol error: invalid bulk length");
    BOOST_TEST(error_of("*1\r\n$99999999999999999999\r\n") ==
               "ERR Protocol error: invalid bulk length");
    BOOST_TEST(error_of("*65537\r\n") == "ERR Protocol error: invalid multibulk length");
    BOOST_TEST(error_of("*x\r\n") == "ERR Protocol error: invalid multibulk length");
}

BOOST_AUTO_TEST_CASE(many_arguments_have_a_bound_together) {
    std::string const large(kv::resp_limits{}.bulk_bytes_max, 'x');
    auto const one = "$" + std::to_string(large.size()) + "\r\n" + large + "\r\n";
    BOOST_TEST(error_of("*3\r\n" + one + one) == "");
    BOOST_TEST(error_of("*3\r\n" + one + one + "$1\r\n") == "ERR Protocol error: too big request");
}

BOOST_AUTO_TEST_CASE(what_is_no_frame_is_refused_for_good) {
    BOOST_TEST(error_of("*1\r\nPING\r\n") == "ERR Protocol error: expected '$', got 'P'");
    BOOST_TEST(error_of("*1\r\n\x01\r\n") == "ERR Protocol error: expected '$', got '?'");
    BOOST_TEST(error_of("*1\r\n$4\r\nPINGxx") ==
               "ERR Protocol error: expected CRLF after bulk string");
    BOOST_TEST(error_of("get 'a\r\n") == "ERR Protocol error: unbalanced quotes in request");
    kv::resp_parser parser;
    kv::request r;
    parser.feed("*1\r\nx\r\n");
    BOOST_TEST((parser.next(r) == parse_status::broken));
    parser.feed("PING\r\n");
    BOOST_TEST((parser.next(r) == parse_status::broken));
}

BOOST_AUTO_TEST_CASE(an_inline_command_knows_the_quotes_of_redis) {
    auto const words = [](std::string_view line) { return parse(line, line.size()).at(0); };
    using list = kv::request;
    BOOST_TEST((words("a \"say \\\"hi\\\"\" b\n") == list{"a", "say \"hi\"", "b"}));
    BOOST_TEST((words("a \"\\x41\\n\\t\\\\\\q\\xzz\"\n") == list{"a", "A\n\t\\qxzz"}));
    BOOST_TEST((words("a 'it\\'s \\n' \"\"\n") == list{"a", "it's \\n", ""}));
    BOOST_TEST((words("a b\"c d\"\n") == list{"a", "bc d"}));
    for (auto const* line : {"a \"b\n", "a \"b\\\"\n", "a \"b\"c\n", "a 'b'c\n", "a b\"\n"})
        BOOST_TEST(error_of(line) == "ERR Protocol error: unbalanced quotes in request");
}

BOOST_AUTO_TEST_CASE(a_line_that_does_not_end_has_a_bound) {
    std::string const endless(64U << 10U, 'x');
    BOOST_TEST(error_of(endless) == "ERR Protocol error: too big inline request");
    BOOST_TEST(error_of("*" + endless) == "ERR Protocol error: too big mbulk count string");
    BOOST_TEST(error_of("*1\r\n$" + endless) == "ERR Protocol error: too big bulk count string");
}

BOOST_AUTO_TEST_CASE(version_3_has_a_null_and_maps) {
    using kv::protocol;
    std::string out;
    kv::reply::nil(out, protocol::resp2);
    kv::reply::map(out, protocol::resp2, 3);
    BOOST_TEST(out == "$-1\r\n*6\r\n");
    out.clear();
    kv::reply::nil(out, protocol::resp3);
    kv::reply::map(out, protocol::resp3, 3);
    BOOST_TEST(out == "_\r\n%3\r\n");
}

BOOST_AUTO_TEST_CASE(an_error_reply_stays_on_one_line) {
    std::string out;
    kv::reply::error(out, "ERR unknown command 'a\r\n+OK\r\n'");
    BOOST_TEST(out == "-ERR unknown command 'a  +OK  '\r\n");
}

BOOST_AUTO_TEST_CASE(a_large_request_leaves_no_memory_behind_once_it_is_taken) {
    std::string const value(1U << 20U, 'v');
    kv::resp_parser parser;
    parser.feed("*2\r\n$4\r\nECHO\r\n$1048576\r\n" + value + "\r\n");
    kv::request r;
    BOOST_REQUIRE(parser.next(r) == kv::parse_status::complete);
    BOOST_TEST((r == kv::request{"ECHO", value}));
    BOOST_TEST(parser.bytes() < 100U);
}

BOOST_AUTO_TEST_CASE(large_arguments_are_the_same_however_the_bytes_are_cut) {
    kv::request sent{"MSET", "a", std::string(16385, 'x'), "b", std::string(40000, 'y')};
    sent[2].back() = sent[4].front() = '\r';
    std::string bytes;
    kv::reply::array(bytes, sent.size());
    for (auto const& word : sent) kv::reply::bulk(bytes, word);
    bytes += "PING\r\n";
    for (std::size_t const piece : {1U, 7U, 16384U, 16413U, 30000U, 100000U})
        BOOST_TEST((parse(bytes, piece) == std::vector<kv::request>{sent, {"PING"}}), piece);
    BOOST_TEST(error_of("*1\r\n$16385\r\n" + sent[2] + "x\r\n") ==
               "ERR Protocol error: expected CRLF after bulk string");
}

BOOST_AUTO_TEST_CASE(a_large_argument_takes_memory_as_it_comes_and_no_more_than_its_size) {
    std::string const piece(10'000, 'v');
    constexpr std::size_t size = 1'100'000;
    kv::resp_parser parser;
    kv::request r;
    parser.feed("*1\r\n$1100000\r\n");
    for (std::size_t come = 0; come <= size; come += piece.size()) {
        BOOST_REQUIRE(parser.next(r) == parse_status::incomplete);
        BOOST_REQUIRE(come <= parser.bytes());
        BOOST_REQUIRE(parser.bytes() <= std::min(2 * come, size) + 2 * piece.size());
        parser.feed(come == size ? "\r\n" : piece);
    }
    BOOST_REQUIRE(parser.next(r) == parse_status::complete);
    BOOST_TEST(r.at(0).size() == size);
}

BOOST_AUTO_TEST_SUITE_END()
