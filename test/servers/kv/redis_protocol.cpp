// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <random>
#include <set>
#include <string>
#include <support/seeds.hpp>
#include <thread>
#include <vector>
#include "servers.hpp"

namespace {

using namespace process;

/// A server takes up to 16 MB in these tests, and 104 MB with AddressSanitizer.
constexpr std::size_t kilobytes_max = test::sanitized ? 200'000 : 64'000;

struct one_server {
    one_server() { nodes.start_all(); }
    ~one_server() {
        auto check = nodes.connect(1);
        auto const r = check.call({"PING"});
        BOOST_TEST((r && r->text == "PONG"), "the server is unharmed");
        nodes[1].signal(SIGTERM);
        BOOST_TEST(nodes[1].wait().value_or(-1) == 0);
    }
    cluster nodes{1};
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(process_redis_protocol, one_server)

BOOST_AUTO_TEST_CASE(an_announced_600_mb_argument_is_refused_and_the_connection_closed) {
    auto c = nodes.connect(1);
    BOOST_TEST(
        c.send_raw("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$629145600\r\n" + std::string(100000, 'x')));
    auto const r = c.receive();
    BOOST_REQUIRE(r);
    BOOST_TEST(r->text == "ERR Protocol error: invalid bulk length");
    BOOST_TEST(c.wait_closed());
    BOOST_TEST(resident_kilobytes(nodes[1].pid()) < kilobytes_max);
}

BOOST_AUTO_TEST_CASE(a_broken_frame_closes_after_the_replies_before_it) {
    auto c = nodes.connect(1);
    BOOST_TEST(c.send_raw("SET k v\r\nGET k\r\n*1\r\nGET\r\nPING\r\n"));
    BOOST_TEST(c.receive()->text == "OK");
    BOOST_TEST(c.receive()->text == "v");
    BOOST_TEST(c.receive()->text == "ERR Protocol error: expected '$', got 'G'");
    BOOST_TEST(c.wait_closed());
}

BOOST_AUTO_TEST_CASE(garbage_gets_errors_or_a_closed_connection) {
    std::mt19937 random{1};
    for (int round = 0; round < 20; ++round) {
        auto c = nodes.connect(1);
        std::string bytes(50000, '\0');
        for (auto& b : bytes) b = static_cast<char>(random() & 0xFFU);
        if (round % 2 == 1) bytes.insert(0, "*3\r\n$3\r\n");
        c.send_raw(bytes + "\r\n");
        auto const r = c.receive();
        BOOST_TEST((r && r->type == '-'));
    }
}

BOOST_AUTO_TEST_CASE(wrong_requests_are_answered_and_the_connection_goes_on) {
    auto c = nodes.connect(1);
    BOOST_TEST(c.call({"GET"})->text == "ERR wrong number of arguments for 'get' command");
    BOOST_TEST(c.call({"NOPE", "x"})->text ==
               "ERR unknown command 'NOPE', with args beginning with: 'x' ");
    BOOST_TEST(c.call({"SET", "t", "text"})->text == "OK");
    BOOST_TEST(c.call({"INCR", "t"})->text == "ERR value is not an integer or out of range");
    BOOST_TEST(c.call({"PING"})->text == "PONG");
}

BOOST_AUTO_TEST_CASE(an_endless_list_of_members_is_refused_at_once) {
    auto c = nodes.connect(1);
    std::string ids = "1";
    for (int i = 2; i < 900'000; ++i) ids += "," + std::to_string(i);
    auto const r = c.call({"CLUSTER.PLAN", "ZONE", "a", ids, "REMOVE", "1"});
    BOOST_TEST((r && r->is_error("ERR")));
}

BOOST_AUTO_TEST_CASE(info_takes_the_names_of_sections) {
    auto c = nodes.connect(1);
    auto const has = [&](std::vector<std::string> const& words, char const* text) {
        return c.call(words)->text.find(text) != std::string::npos;
    };
    BOOST_TEST((has({"INFO"}, "# Server") && has({"INFO"}, "# Raft")));
    BOOST_TEST((has({"INFO", "ALL"}, "# Server") && has({"INFO", "server", "raft"}, "# Raft")));
    BOOST_TEST((has({"INFO", "raft"}, "role:leader") && !has({"INFO", "raft"}, "# Server")));
    BOOST_TEST(c.call({"INFO", "modules"})->text == "");
}

BOOST_AUTO_TEST_CASE(hello_chooses_the_version_of_the_protocol) {
    auto c = nodes.connect(1);
    auto const flat = c.call({"HELLO", "2"});
    BOOST_REQUIRE((flat && flat->type == '*' && flat->parts.size() == 14));
    BOOST_TEST(c.call({"GET", "none"})->type == '$');
    // The replies to requests before HELLO still have the old version.
    BOOST_TEST(c.send_raw("GET none\r\nHELLO 3 SETNAME me\r\nGET none\r\nSET none x XX\r\n"));
    BOOST_TEST(c.receive()->type == '$');
    auto const map = c.receive();
    BOOST_REQUIRE((map && map->type == '%' && map->parts.size() == 14));
    BOOST_TEST(map->parts[4].text == "proto");
    BOOST_TEST(map->parts[5].text == "3");
    BOOST_TEST(c.receive()->type == '_');
    BOOST_TEST(c.receive()->type == '_');
    BOOST_TEST(c.call({"CLIENT", "GETNAME"})->text == "me");
    BOOST_TEST(c.call({"HELLO", "4"})->text == "NOPROTO unsupported protocol version");
    BOOST_TEST(c.call({"HELLO", "2", "AUTH", "a", "b"})->is_error("ERR"));
    BOOST_TEST(c.call({"GET", "none"})->type == '_');  // a refused HELLO changes nothing
}

BOOST_AUTO_TEST_CASE(clients_introduce_themselves_and_ask_where_they_are) {
    auto c = nodes.connect(1);
    BOOST_TEST(c.call({"CLIENT", "SETINFO", "LIB-NAME", "test"})->text == "OK");
    BOOST_TEST(c.call({"CLIENT", "TRACKING", "OFF"})->text == "OK");
    BOOST_TEST(c.call({"CLIENT", "TRACKING", "ON"})->is_error("ERR"));
    BOOST_TEST(c.call({"CLIENT", "ID"})->text != nodes.connect(1).call({"CLIENT", "ID"})->text);
    BOOST_TEST(c.call({"CLIENT", "GETNAME"})->nil);
    BOOST_TEST(c.call({"CLIENT", "SETNAME", "good-name"})->text == "OK");
    for (auto const* bad : {"two words", "two\nlines", "bell\a", "\xC3\xA4"})
        BOOST_TEST(c.call({"CLIENT", "SETNAME", bad})->text ==
                   "ERR Client names cannot contain spaces, newlines or special characters.");
    BOOST_TEST(c.call({"CLIENT", "SETNAME", std::string(257, 'a')})->is_error("ERR"));
    BOOST_TEST(c.call({"CLIENT", "GETNAME"})->text == "good-name");
    BOOST_TEST(c.call({"ROLE"})->parts.at(0).text == "master");
    auto const slots = c.call({"CLUSTER", "SLOTS"});
    BOOST_TEST(slots->parts.at(0).parts.at(1).text == "16383");
    auto const port = slots->parts.at(0).parts.at(2).parts.at(1).text;
    BOOST_TEST(nodes.client_address(1) == "127.0.0.1:" + port);
    BOOST_TEST(c.call({"CLUSTER", "SHARDS"})->parts.size() == 1U);
}

BOOST_AUTO_TEST_CASE(pipelined_transactions_watch_what_stands_before_them) {
    auto c = nodes.connect(1);
    BOOST_TEST(
        c.send_raw("SET a 1\r\nWATCH a\r\nMULTI\r\nINCR a\r\nEXEC\r\n"
                   "MULTI\r\nINCR a\r\nEXEC\r\n"
                   "WATCH a\r\nSET a 7\r\nMULTI\r\nINCR a\r\nEXEC\r\nGET a\r\n"));
    for (auto const* expected : {"OK", "OK", "OK", "QUEUED"})
        BOOST_TEST(c.receive()->text == expected);
    BOOST_TEST(c.receive()->parts.at(0).text == "2");
    for (auto const* expected : {"OK", "QUEUED"}) BOOST_TEST(c.receive()->text == expected);
    BOOST_TEST(c.receive()->parts.at(0).text == "3");
    for (auto const* expected : {"OK", "OK", "OK", "QUEUED"})
        BOOST_TEST(c.receive()->text == expected);
    BOOST_TEST(c.receive()->nil);
    BOOST_TEST(c.receive()->text == "7");
}

BOOST_AUTO_TEST_CASE(many_clients_that_watch_lose_no_step) {
    constexpr int clients = 4;
    constexpr int steps = 50;
    std::vector<std::thread> all;
    for (int i = 0; i < clients; ++i)
        all.emplace_back([&, c = nodes.connect(1)]() mutable {
            for (int done = 0; done < steps;) {
                c.call({"WATCH", "n"});
                auto const seen = c.call({"GET", "n"});
                if (!seen) return;
                auto const next = std::atoi(seen->text.c_str()) + 1;
                c.call({"MULTI"});
                c.call({"SET", "n", std::to_string(next)});
                auto const r = c.call({"EXEC"});
                if (!r) return;
                done += r->nil ? 0 : 1;
            }
        });
    for (auto& one : all) one.join();
    BOOST_TEST(nodes.connect(1).call({"GET", "n"})->text == std::to_string(clients * steps));
}

BOOST_AUTO_TEST_CASE(scan_finds_each_key_that_stays_while_others_come_and_go) {
    auto c = nodes.connect(1);
    for (int i = 0; i < 1000; ++i) c.send({"SET", "stays" + std::to_string(i), "v"});
    for (int i = 0; i < 1000; ++i) BOOST_REQUIRE(c.receive());
    std::set<std::string> found;
    std::string cursor = "0";
    int calls = 0;
    do {
        auto const r = c.call({"SCAN", cursor, "MATCH", "stays*", "COUNT", "20"});
        BOOST_REQUIRE((r && r->parts.size() == 2));
        cursor = r->parts[0].text;
        BOOST_TEST(r->parts[1].parts.size() <= 21U);
        for (auto const& key : r->parts[1].parts) BOOST_TEST(found.insert(key.text).second);
        c.call({"SET", "goes" + std::to_string(++calls), "v"});
        c.call({"DEL", "goes" + std::to_string(calls / 2)});
    } while (cursor != "0");
    BOOST_TEST(found.size() == 1000U);
}

BOOST_AUTO_TEST_CASE(the_memory_of_ended_keys_comes_back_by_itself) {
    auto c = nodes.connect(1);
    for (int i = 0; i < 3000; ++i) c.send({"SET", std::to_string(i), "v", "PX", "1"});
    for (int i = 0; i < 3000; ++i) BOOST_REQUIRE(c.receive());
    BOOST_TEST(eventually([&] { return c.call({"DBSIZE"})->text == "0"; }));
}

BOOST_AUTO_TEST_CASE(an_http_request_is_not_obeyed) {
    auto const end = std::string{"\r\n\r\nSET a stolen\r\n"};
    for (auto const* begin : {"POST / HTTP/1.1\r\nHost: x", "PUT / HTTP/1.1\r\nHost: x"}) {
        auto c = nodes.connect(1);
        BOOST_TEST(c.send_raw(begin + end));
        BOOST_TEST(c.wait_closed());
        BOOST_TEST(nodes.connect(1).call({"GET", "a"})->nil);
    }
}

BOOST_AUTO_TEST_CASE(a_pipeline_is_answered_in_order_and_sees_its_own_writes) {
    auto c = nodes.connect(1);
    std::string bytes;
    for (int i = 1; i <= 3000; ++i)
        bytes += redis_connection::encode({"INCR", "n"}) +
                 redis_connection::encode({"ECHO", std::to_string(i)});
    for (int i = 0; i < 50; ++i)
        bytes += redis_connection::encode({"SET", "k", std::to_string(i)}) +
                 redis_connection::encode({"GET", "k"});
    BOOST_TEST(c.send_raw(bytes));
    for (int i = 1; i <= 3000; ++i) {
        BOOST_REQUIRE(c.receive()->text == std::to_string(i));
        BOOST_REQUIRE(c.receive()->text == std::to_string(i));
    }
    for (int i = 0; i < 50; ++i) {
        BOOST_REQUIRE(c.receive()->text == "OK");
        BOOST_REQUIRE(c.receive()->text == std::to_string(i));
    }
}

BOOST_AUTO_TEST_CASE(a_client_that_does_not_read_costs_bounded_memory) {
    auto c = nodes.connect(1);
    BOOST_TEST(c.call({"SET", "large", std::string(1U << 20U, 'x')})->text == "OK");
    std::string bytes;
    for (int i = 0; i < 1000; ++i) bytes += redis_connection::encode({"GET", "large"});
    BOOST_TEST(c.send_raw(bytes));  // 1 GB of replies, and nobody reads
    auto other = nodes.connect(1);
    // Time for the server to go astray.
    for (int i = 0; i < 200; ++i) BOOST_REQUIRE(other.call({"INCR", "n"}));
    BOOST_TEST(resident_kilobytes(nodes[1].pid()) < kilobytes_max);
    for (int i = 0; i < 10; ++i) BOOST_REQUIRE(c.receive()->text.size() == 1U << 20U);
}

BOOST_AUTO_TEST_CASE(values_at_the_limit_pass_and_beyond_it_do_not) {
    auto c = nodes.connect(1);
    std::string const largest(8U << 20U, 'x');
    BOOST_TEST(c.call({"SET", "k", largest})->text == "OK");
    BOOST_TEST((c.call({"GET", "k"})->text == largest));
    BOOST_TEST(c.send({"SET", "k", largest + "x"}));
    BOOST_TEST(c.receive()->text == "ERR Protocol error: invalid bulk length");
}

BOOST_AUTO_TEST_SUITE_END()
