// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include "servers.hpp"

#ifdef QUORATE_KV_ROCKSDB_BINARY
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <string>

/// Servers whose state is in RocksDB, killed again and again.
BOOST_AUTO_TEST_SUITE(process_durable_machine)

using namespace process;

namespace {

struct servers : cluster {
    explicit servers(std::size_t size) : cluster{size} {
        server = QUORATE_KV_ROCKSDB_BINARY;
        // A snapshot whenever the log has grown by the size of the state.
        options = {"--snapshot-log", "0"};
        start_all();
    }
};

/// Counts in the cluster until the server dies; gives the last number that it has acknowledged.
long count_until_death(cluster& nodes, long last) {
    redis_connection c;
    while (!c.connect(nodes.client_address(1), std::chrono::seconds{5}))
        if (nodes[1].is_over()) return last;
    while (c.call({"SET", "k" + std::to_string(last % 50), std::string(2000, 'x')})) {
        auto const said = c.call({"INCR", "n"});
        if (!said) break;
        // An error says that it is still starting.
        if (said->type == ':') last = std::stol(said->text);
    }
    return last;
}

}  // namespace

// Each run ends at the next step of the disk: a sync, a new name, a removal, of the log, of a
// snapshot or of the database.
BOOST_AUTO_TEST_CASE(a_kill_at_each_step_loses_nothing) {
    servers nodes{1};
    nodes[1].kill();
    auto const library = nodes.path("preloaded.so");
    std::filesystem::create_symlink(QUORATE_PRELOADED_BINARY, library);
    long acknowledged = 0;
    // A start has some fifty of them.
    for (int step = 0; step < 240; step += step < 20 ? 1 : 5) {
        ::setenv("LD_PRELOAD", library.c_str(), 1);
        ::setenv("QUORATE_DIES_AT", std::to_string(step).c_str(), 1);
        nodes.start(1);
        ::unsetenv("LD_PRELOAD");
        ::unsetenv("QUORATE_DIES_AT");
        auto const last = count_until_death(nodes, acknowledged);
        nodes[1].kill();
        // The one that was under way may count or not.
        BOOST_REQUIRE_MESSAGE(acknowledged <= last, "step " << step << ": " << nodes.logs());
        acknowledged = last;
        nodes.start(1);
        redis_connection c = nodes.connect(1);
        long now = 0;
        BOOST_REQUIRE_MESSAGE(eventually([&] {
                                  auto const said = c.call({"GET", "n"});
                                  if (said && said->type == '$')
                                      now = std::atol(said->text.c_str());
                                  return said && said->type == '$';
                              }),
                              "step " << step << ": " << nodes.logs());
        BOOST_REQUIRE_MESSAGE(acknowledged <= now && now <= acknowledged + 1,
                              "step " << step << ": " << now << " instead of " << acknowledged
                                      << ": " << nodes.logs());
        acknowledged = now;
        nodes[1].kill();
    }
    BOOST_TEST(acknowledged > 100);
}

BOOST_AUTO_TEST_CASE(members_that_are_killed_at_random_keep_what_was_acknowledged) {
    servers nodes{3};
    std::minstd_rand dice{7};
    long last = 0;
    for (int round = 0; round < 12; ++round) {
        auto const victim = 1 + dice() % 3;
        auto client = nodes.connect(1 + victim % 3);
        for (int i = 0; i < 30; ++i) {
            if (i == 10) nodes[victim].kill();
            auto const said = client.call({"INCR", "n"});
            BOOST_REQUIRE(said);
            if (said->type == ':') BOOST_REQUIRE(last < std::stol(said->text));
            if (said->type == ':') last = std::stol(said->text);
        }
        if (round % 4 == 3) {  // its disk is lost, too: it gets the state from another one
            std::filesystem::remove_all(nodes.directory(victim));
            nodes[victim] =
                child{{nodes.server, "--id", std::to_string(victim), "--dir",
                       nodes.directory(victim), "--client", nodes.client_address(victim), "--peer",
                       nodes.peer_address(victim), "--join"},
                      nodes.path("log" + std::to_string(victim))};
            auto const to = nodes.peer_address(victim);
            BOOST_REQUIRE_MESSAGE(eventually([&] {
                                      auto const l = nodes.leader();
                                      if (l == 0) return false;
                                      auto const said = nodes.connect(l).call(
                                          {"CLUSTER.REPLACE", std::to_string(victim), to});
                                      return said && said->type == '+';
                                  }),
                                  nodes.logs());
        } else {
            nodes.start(victim);
        }
        auto back = nodes.connect(victim);
        BOOST_REQUIRE_MESSAGE(eventually([&] {
                                  auto const said = back.call({"GET", "n"});
                                  return said && said->type == '$' &&
                                         last <= std::atol(said->text.c_str());
                              }),
                              nodes.logs());
    }
}

BOOST_AUTO_TEST_SUITE_END()
#endif
