// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <optional>
#include <string>
#include <thread>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_faults_below)

using namespace process;

namespace {

/// From now on programs start with the disk and the name server of a test. The system's loader
/// takes a space for the end of a path, so the library gets a path without one.
void preload(cluster const& nodes) {
    auto const library = nodes.path("preloaded.so");
    std::filesystem::create_symlink(QUORATE_PRELOADED_BINARY, library);
    ::setenv("LD_PRELOAD", library.c_str(), 1);
}

}  // namespace

// Z68: the disk of the leader hangs and gives no error. Another node takes over, and writes go on.
BOOST_AUTO_TEST_CASE(writes_go_on_without_the_leader_whose_disk_hangs) {
    cluster nodes{3};
    preload(nodes);
    std::string const hangs = nodes.path("hangs");
    ::setenv("QUORATE_DISK_HANGS", hangs.c_str(), 1);
    kv_client::free_ports const free{1};
    auto const monitors = "127.0.0.1:" + std::to_string(free[0]);
    nodes.options = {"--metrics", monitors};
    nodes.start(1);
    nodes.options.clear();
    ::unsetenv("LD_PRELOAD");
    nodes.start(2);
    nodes.start(3);
    BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
    auto client = nodes.connect(2);
    auto const writes = [&] {
        auto const r = client.call({"SET", "k", "v"});
        return r && r->text == "OK";
    };
    BOOST_REQUIRE(eventually(writes));
    if (nodes.leader() != 1) client.call({"CLUSTER.TRANSFER", "1"});
    BOOST_REQUIRE(eventually([&] { return nodes.leader() == 1; }));
    BOOST_REQUIRE(eventually(writes));

    std::ofstream{hangs} << "";
    BOOST_TEST(eventually([&] { return writes() && nodes.leader() > 1; }), nodes.logs());
    BOOST_TEST(writes());
    BOOST_TEST(nodes.logs().find("the disk has not responded for three election timeouts") !=
               std::string::npos);
    // No read would end there, so no balancer should send one.
    redis_connection balancer;
    std::string answer;
    BOOST_TEST((balancer.connect(monitors) && balancer.send_raw("GET /ready HTTP/1.1\r\n\r\n") &&
                balancer.wait_closed(&answer)));
    BOOST_TEST(answer.ends_with("\r\n\r\nthis node's disk is stalled; check the disk\n"), answer);
    // The disk comes back, and the node goes on as a follower.
    std::filesystem::remove(hangs);
    BOOST_TEST(eventually([&] { return nodes.field(1, "applied") == nodes.field(2, "applied"); }),
               nodes.logs());
    BOOST_TEST(nodes.logs().find("are making progress again") != std::string::npos);
}

// Otherwise an upgrade, node by node, would cost each client errors.
BOOST_AUTO_TEST_CASE(a_request_waits_for_the_end_of_a_start) {
    cluster nodes{1};
    preload(nodes);
    std::string const hangs = nodes.path("hangs");
    ::setenv("QUORATE_DISK_HANGS", hangs.c_str(), 1);
    nodes.options = {"--election-wait", "60000"};
    nodes.start_all();
    nodes[1].kill();
    std::ofstream{hangs} << "";
    nodes.start(1);
    ::unsetenv("LD_PRELOAD");
    ::unsetenv("QUORATE_DISK_HANGS");
    auto client = nodes.connect(1);
    BOOST_TEST(client.send_raw(redis_connection::encode({"SET", "k", "v"}) +
                               redis_connection::encode({"GET", "k"})));
    BOOST_TEST(eventually([&] { return !file_text(hangs).empty(); }));
    BOOST_TEST(nodes.field(1, "state") == "starting");
    std::filesystem::remove(hangs);
    BOOST_TEST(client.receive().value().text == "OK");
    BOOST_TEST(client.receive().value().text == "v");
}

// The writes exceed the memory for clients, so some clients wait in the middle of their requests.
// The disk hangs for longer than the time that a client has to finish one.
BOOST_AUTO_TEST_CASE(clients_that_wait_for_memory_outlast_a_hanging_disk) {
    cluster nodes{1};
    preload(nodes);
    std::string const hangs = nodes.path("hangs");
    ::setenv("QUORATE_DISK_HANGS", hangs.c_str(), 1);
    nodes.start_all();
    ::unsetenv("LD_PRELOAD");
    ::unsetenv("QUORATE_DISK_HANGS");
    BOOST_REQUIRE(eventually([&] {
        auto const r = nodes.connect(1).call({"SET", "k", "v"});
        return r && r->text == "OK";
    }));
    std::vector<redis_connection> clients(160);
    for (auto& c : clients)
        BOOST_REQUIRE(c.connect(nodes.client_address(1), std::chrono::minutes{5}));
    std::ofstream{hangs} << "";
    auto const request = redis_connection::encode({"SET", "k", std::string(1U << 20U, 'x')});
    std::vector<std::future<std::string>> replies;
    for (auto& c : clients)
        replies.push_back(std::async(std::launch::async, [&] {
            auto const r = c.send_raw(request) ? c.receive() : std::nullopt;
            return r ? r->text : "disconnected";
        }));
    BOOST_TEST(eventually([&] { return !file_text(hangs).empty(); }));
    std::this_thread::sleep_for(std::chrono::seconds{14});  // the length of the fault
    std::filesystem::remove(hangs);
    for (auto& reply : replies) BOOST_TEST(reply.get() == "OK");
}

// Z69, Z70: node 1 restarts while the name server of node 2 hangs. It finds node 3 all the same, at
// the second address of its name, and the two of them go on. Nor does a stop wait for the look-up.
// (rule: look-ups-block-nobody)
BOOST_AUTO_TEST_CASE(a_name_server_that_hangs_delays_no_other_member_and_no_stop) {
    cluster nodes{3};
    nodes.hosts = {"127.0.0.1", "hang.1.test", "v6.1.test"};
    preload(nodes);
    nodes.start(2);
    nodes.start(3);
    std::string const hangs = nodes.path("hangs");
    ::setenv("QUORATE_NAMES_HANG", hangs.c_str(), 1);
    nodes.start(1);
    bool const began = eventually([&] { return nodes.leader() != 0; });
    std::ofstream{hangs} << "";
    nodes[1].kill();
    nodes.start(1);
    ::unsetenv("LD_PRELOAD");
    ::unsetenv("QUORATE_NAMES_HANG");
    BOOST_REQUIRE_MESSAGE(began, nodes.logs());
    nodes[2].kill();

    auto client = nodes.connect(1);
    BOOST_TEST(eventually([&] {
                   auto const r = client.call({"SET", "k", "v"});
                   return r && r->text == "OK";
               }),
               nodes.logs());
    nodes[1].signal(SIGTERM);
    BOOST_TEST(nodes[1].wait().value_or(-1) == 0);
    // The list knows node 3 by a name, and node 3 itself by a number: that is no other place.
    BOOST_TEST(nodes.logs().find("the configuration says") == std::string::npos, nodes.logs());
}

// Z82: clients leave behind 8 MB each that wait for a disk which hangs.
BOOST_AUTO_TEST_CASE(what_waits_for_a_client_that_left_counts_as_held) {
    cluster nodes{1};
    preload(nodes);
    std::string const hangs = nodes.path("hangs");
    ::setenv("QUORATE_DISK_HANGS", hangs.c_str(), 1);
    nodes.start(1);
    ::unsetenv("LD_PRELOAD");
    ::unsetenv("QUORATE_DISK_HANGS");
    BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() == 1; }), nodes.logs());
    std::ofstream{hangs} << "";
    auto const before = resident_kilobytes(nodes[1].pid());
    auto const request = redis_connection::encode({"SET", "k", "v"}) +
                         redis_connection::encode({"EXISTS", "k", std::string(8'000'000, 'x')});
    for (int i = 0; i < 30; ++i) {
        redis_connection client;
        BOOST_TEST(client.connect(nodes.client_address(1), std::chrono::milliseconds{300}));
        // No reply comes. While the client waits for one, the server reads what the reset would
        // drop. If it reads no more, the end of the client's patience comes earlier.
        if (client.send_raw(request)) client.receive();
        client.reset();
    }
    auto const more = resident_kilobytes(nodes[1].pid()) - before;
    BOOST_TEST_MESSAGE(more / 1024 << " MiB more");
    BOOST_TEST(more < (128 + 64) * 1024);  // one request may exceed the budget
    std::filesystem::remove(hangs);
}

BOOST_AUTO_TEST_SUITE_END()
