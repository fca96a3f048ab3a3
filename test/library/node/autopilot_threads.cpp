// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Autopilots with real threads, sockets and disks. ThreadSanitizer runs this file.
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <future>
#include <optional>
#include <quorate/autopilot.hpp>
#include <quorate/threaded_node.hpp>
#include <support/lone_node.hpp>
#include <support/temporary_directory.hpp>
#include <tuple>
#include <vector>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_autopilot_threads)

using namespace std::chrono_literals;
namespace asio = boost::asio;
using threaded = quorate::threaded_node<real_nodes::counter>;

BOOST_AUTO_TEST_CASE(a_server_joins_while_another_thread_watches_and_destroys_autopilots) {
    wal_test::temporary_directory const first_directory;
    wal_test::temporary_directory const directory;
    asio::thread_pool disk{2};
    std::optional<threaded> first{quorate_test::lone_node_options(first_directory.path(), disk)};
    quorate::autopilot leader{*first, {.stable_after = 100ms}};
    std::ignore = leader.async_start({{{1}, "127.0.0.1:0"}}, asio::use_future).share().get();

    std::vector<quorate::first_member> const members{{{1}, first->local_address()}};
    auto options = quorate_test::lone_node_options(directory.path(), disk);
    options.id = {2};
    threaded node{options};
    auto const admitted = node.async_wait(quorate::until::leader_known, asio::use_future).share();
    {
        // doc/autopilot.md quotes these lines.
        quorate::autopilot pilot{node, {.stable_after = 500ms, .zone = "east"}};
        auto const started = pilot.async_start(members, asio::use_future).share();
        std::ignore = started.get();  // throws if the options, list or data directory are invalid

        auto const deadline = std::chrono::steady_clock::now() + 60s;
        while (admitted.wait_for(1ms) != std::future_status::ready) {
            BOOST_REQUIRE((std::chrono::steady_clock::now() < deadline));
            BOOST_REQUIRE((pilot.status().state == quorate::autopilot_state::standby));
            BOOST_REQUIRE(!leader.status().needs_operator);
        }
    }
    auto const report = first->async_membership(asio::use_future).share().get();
    BOOST_REQUIRE(report.members.size() == 2U);
    BOOST_TEST((report.members[1].spare && report.members[1].zone == "east"));
    first.reset();  // before its autopilot
}

BOOST_AUTO_TEST_SUITE_END()
