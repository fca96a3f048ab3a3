// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Servers that know themselves and each other by names.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_addresses)

namespace {

using namespace process;

/// From now on there are names that end with .test (support/preloaded.cpp).
struct name_server {
    explicit name_server(cluster const& nodes) {
        auto const library = nodes.path("preloaded.so");
        std::filesystem::create_symlink(QUORATE_PRELOADED_BINARY, library);
        ::setenv("LD_PRELOAD", library.c_str(), 1);
    }
    name_server(name_server const&) = delete;
    name_server& operator=(name_server const&) = delete;
    ~name_server() { ::unsetenv("LD_PRELOAD"); }
};

std::vector<std::string> without(std::vector<std::string> words, std::string const& option) {
    auto const at = std::ranges::find(words, option);
    BOOST_REQUIRE(at != words.end());
    words.erase(at, at + 2);
    return words;
}

}  // namespace

// As compose and Kubernetes write it: one list for all, with one port, and the same command at each
// start.
BOOST_AUTO_TEST_CASE(servers_with_names_begin_and_come_back_by_one_command) {
    cluster nodes{3};
    auto const peers = nodes.peer_address(1);
    auto const port = peers.substr(peers.rfind(':'));
    auto const list = "1=2.test" + port + ",2=3.test" + port + ",3=4.test" + port;
    {
        name_server const names{nodes};
        for (int round = 0; round < 2; ++round) {
            for (std::size_t id = 1; id <= 3; ++id)
                nodes[id] = child{
                    {QUORATE_KV_BINARY, "--id", std::to_string(id), "--dir", nodes.directory(id),
                     "--client", nodes.client_address(id), "--found", list},
                    nodes.path("log" + std::to_string(id))};
            BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
            BOOST_TEST(eventually([&] {
                           auto const r = nodes.connect(1).call({"INCR", "round"});
                           return r && r->text == std::to_string(round + 1);
                       }),
                       nodes.logs());
            BOOST_TEST(nodes.field(2, "address") == "3.test" + port);
            for (std::size_t id = 1; id <= 3; ++id) nodes[id].kill();
        }
    }
}

BOOST_AUTO_TEST_CASE(a_name_that_nobody_knows_yet_keeps_no_server_from_starting) {
    cluster nodes{1};
    auto const peers = nodes.peer_address(1);
    auto words = without(without(nodes.command(1), "--peer"), "--bootstrap");
    words.insert(words.end(), {"--bootstrap", "1=later.invalid" + peers.substr(peers.rfind(':'))});
    words.emplace_back("--trust-network");  // it listens on every interface
    nodes[1] = child{words, nodes.path("log1")};
    BOOST_TEST(eventually([&] { return nodes.leader() == 1; }), nodes.logs());
}

// A client may dial either address of "localhost". A name may have one of its addresses twice.
BOOST_AUTO_TEST_CASE(each_address_of_a_name_is_served) {
    cluster nodes{1};
    auto const client = nodes.client_address(1);
    auto const port = client.substr(client.rfind(':'));
    auto words = nodes.command(1);
    *(std::ranges::find(words, "--client") + 1) = "v6.2.3.2.test" + port;
    {
        name_server const names{nodes};
        nodes[1] = child{words, nodes.path("log1")};
    }
    bool const has_ipv6 =
        std::filesystem::exists("/proc/net/if_inet6") && !file_text("/proc/net/if_inet6").empty();
    for (std::string const host : {"127.0.0.2", "127.0.0.3", "[::1]"}) {
        if (host == "[::1]" && !has_ipv6) continue;
        redis_connection c;
        BOOST_TEST(eventually([&] { return c.connect(host + port); }), host << nodes.logs());
        BOOST_TEST(c.call({"PING"}).value().text == "PONG");
    }
    auto const said = "clients at v6.2.3.2.test" + port;
    BOOST_TEST(eventually([&] { return nodes[1].output().find(said) != std::string::npos; }));
}

BOOST_AUTO_TEST_SUITE_END()
