// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <signal.h>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>
#include "servers.hpp"

// Writes that count once: a client sends them again when servers die.
BOOST_AUTO_TEST_SUITE(process_sessions)

using namespace process;

namespace {

constexpr char const* client = QUORATE_TEST_DIR "/../example/python_session/session.py";

constexpr char const* indexer = QUORATE_TEST_DIR "/../example/python_index/index.py";

using command_line = std::vector<std::string>;
command_line with(command_line words, command_line const& more) {
    words.insert(words.end(), more.begin(), more.end());
    return words;
}
/// A Python for each redis-py that is installed: the current release, which test/run puts into
/// build/redis-py, and that of Debian, whose Python need not be the first one in PATH.
std::vector<command_line> pythons_with_redis(cluster const& c) {
    std::vector<command_line> all{
        {"/usr/bin/env", "PYTHONPATH=" QUORATE_TEST_DIR "/../build/redis-py", "python3", "-B"},
        {"/usr/bin/env", "PYTHONPATH=", "/usr/bin/python3", "-B"}};
    std::erase_if(all, [&](command_line const& python) {
        bool const is_missing = run(c, with(python, {"-c", "import redis"})).code != 0;
        if (is_missing) BOOST_TEST_MESSAGE("skipped: no redis-py for " << python[2]);
        return is_missing;
    });
    return all;
}
std::string ports(cluster const& c) {
    std::string all;
    for (std::size_t id = 1; id <= c.size(); ++id) {
        auto const address = c.client_address(id);
        all += (id == 1 ? "" : ",") + address.substr(address.rfind(':') + 1);
    }
    return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(redis_py_counts_once_while_leaders_die) {
    cluster nodes{3};
    auto const pythons = pythons_with_redis(nodes);
    if (pythons.empty()) return;
    nodes.start_all();
    auto const count = [&] {
        for (std::size_t id = 1; id <= nodes.size(); ++id) {
            redis_connection c;
            if (!nodes[id].running() || !c.connect(nodes.client_address(id))) continue;
            if (auto const r = c.call({"GET", "n"}))
                return std::strtol(r->text.c_str(), nullptr, 10);
        }
        return 0L;
    };
    child counter{with(pythons.front(), {client, ports(nodes), "n", "1000"}), nodes.path("count")};
    for (long const then : {100L, 300L, 500L, 700L}) {
        BOOST_REQUIRE_MESSAGE(eventually([&] { return then <= count(); }), counter.output());
        auto const leader = nodes.leader();
        if (leader == 0) continue;
        nodes[leader].kill();
        nodes.start(leader);
    }
    BOOST_TEST(counter.wait(std::chrono::seconds{60}).value_or(-1) == 0);
    BOOST_TEST(counter.output() == "1000\n");
    BOOST_TEST(count() == 1000);
}

BOOST_AUTO_TEST_CASE(an_index_follows_while_it_and_leaders_die) {
    cluster nodes{3};
    auto const pythons = pythons_with_redis(nodes);
    if (pythons.empty()) return;
    nodes.start_all();
    auto const follow = with(pythons.front(), {indexer, ports(nodes), nodes.path("index")});
    auto const look = [&](char const* word) {
        auto words = follow;
        words.push_back(word);
        auto const file = nodes.path(std::string{"found"} + word);
        child one{words, file};
        BOOST_TEST(one.wait(std::chrono::seconds{30}).value_or(-1) == 0);
        auto const text = one.output();
        return text.substr(0, text.find('\n'));
    };
    child index{follow, nodes.path("follower")};
    for (int i = 0; i < 60; ++i) {
        auto const key = "k" + std::to_string(i % 10);
        auto const text = i < 50 ? "old words" : i % 2 == 0 ? "new even" : "new odd";
        BOOST_REQUIRE(eventually([&] {
            redis_connection c;
            auto const id = nodes.leader();
            if (id == 0 || !c.connect(nodes.client_address(id))) return false;
            auto const said = c.call({"SET", key, text});
            return said && said->text == "OK";
        }));
        if (i % 20 != 10) continue;
        index.kill();
        auto const leader = nodes.leader();
        if (leader != 0) nodes[leader].kill(), nodes.start(leader);
        index = child{follow, nodes.path("follower")};
    }
    index.kill();
    BOOST_TEST(look("even") == "k0 k2 k4 k6 k8");
    BOOST_TEST(nodes.connect(1).call({"DEL", "k2", "k3"})->text == "2");
    BOOST_TEST(look("new") == "k0 k1 k4 k5 k6 k7 k8 k9");
    BOOST_TEST(nodes.connect(1).call({"FLUSHALL"})->text == "OK");
    BOOST_TEST(look("neww").empty());
}

BOOST_AUTO_TEST_CASE(the_python_examples_get_past_a_hung_server) {
    cluster nodes{3};
    auto const pythons = pythons_with_redis(nodes);
    if (pythons.empty()) return;
    nodes.start_all();
    auto c = nodes.connect(2);
    BOOST_REQUIRE(eventually([&] { return c.call({"SET", "k", "word"})->text == "OK"; }));
    nodes[1].signal(SIGSTOP);
    std::vector<child> counters, indexes;
    for (auto const& python : pythons) {
        auto const name = "n" + std::to_string(counters.size());
        counters.emplace_back(with(python, {client, ports(nodes), name, "3"}), nodes.path(name));
        indexes.emplace_back(
            with(python, {indexer, ports(nodes), nodes.path(name + "-index"), "word"}),
            nodes.path(name + "-found"));
    }
    for (auto& one : counters) {
        BOOST_TEST(one.wait(std::chrono::seconds{30}).value_or(-1) == 0);
        BOOST_TEST(one.output() == "3\n");
    }
    for (auto& one : indexes) {
        BOOST_TEST(one.wait(std::chrono::seconds{20}).value_or(-1) == 0);
        BOOST_TEST(one.output().ends_with("\nk\n"), one.output());
    }
}

BOOST_AUTO_TEST_CASE(the_python_examples_report_a_missing_password) {
    cluster nodes{1};
    auto const users = nodes.path("users");
    std::ofstream{users} << "default write $6$salt$" << std::string(86, 'a') << "\n";
    std::filesystem::permissions(users, std::filesystem::perms::owner_read);
    nodes.options = {"--users", users, "--trust-network"};
    nodes.start(1);
    nodes.connect(1);
    for (auto const& python : pythons_with_redis(nodes))
        for (auto const& words : {command_line{client, ports(nodes), "n", "1"},
                                  command_line{indexer, ports(nodes), nodes.path("index")}}) {
            auto const end = run(nodes, with(python, words));
            BOOST_TEST((end.code == 1 && end.says(".py: AuthenticationError: ")), end.text);
        }
}

// (rule: unknown-stays-unknown)
BOOST_AUTO_TEST_CASE(session_py_calls_no_write_refused_that_may_have_been_executed) {
    cluster nodes{1};
    nodes.start_all();
    for (auto const& python : pythons_with_redis(nodes)) {
        auto const end = run(
            nodes, with(python, {QUORATE_TEST_DIR "/servers/kv/lost_replies.py", ports(nodes)}));
        BOOST_TEST(end.code == 0, end.text);
    }
}

BOOST_AUTO_TEST_CASE(each_server_knows_its_sessions_after_a_restart) {
    for (auto const& program : kv_programs()) {
        cluster nodes{1};
        nodes.server = program;
        nodes.start_all();
        auto c = nodes.connect(1);
        auto const text = [&](std::vector<std::string> const& words) {
            auto const r = c.call(words);
            return r ? r->text : "nothing";
        };
        auto const s = text({"SESSION"});
        BOOST_TEST(text({"ONCE", s, "1", "SET", "k", "v", "GET"}).empty());
        BOOST_TEST(text({"ONCE", s, "2", "GETSET", "k", "w"}) == "v");
        text({"FLUSHALL"});
        text({"SET", "k", "x"});
        auto const again = [&] { BOOST_TEST(text({"ONCE", s, "2", "GETSET", "k", "w"}) == "v"); };
        again();
        nodes[1].kill();
        nodes.start(1);
        c = nodes.connect(1);
        again();
        text({"SAVE"});
        nodes[1].kill();
        nodes.start(1);
        c = nodes.connect(1);
        again();
        BOOST_TEST(text({"GET", "k"}) == "x");
    }
}

BOOST_AUTO_TEST_SUITE_END()
