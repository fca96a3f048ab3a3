// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <library/net/lines.hpp>
#include <string>
#include <thread>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_dead_ways)

using namespace process;

namespace {

/// What the second of two servers is sent passes here.
struct way_to_second {
    explicit way_to_second(cluster const& nodes) : lines{network, nodes.peer_address(2)} {}
    ~way_to_second() { stop(); }
    void stop() {
        network.stop();
        if (carrier.joinable()) carrier.join();
    }
    void lose_large_packets() {
        boost::asio::post(network, [this] {
            for (dead = 0; dead < lines.size(); ++dead) lines[dead].packet_max = 4096;
        });
    }

    boost::asio::io_context network;
    net_test::exchange_of_lines lines;
    std::size_t dead = 0;  ///< so many of the lines, from the first one on
    std::thread carrier{[this] { network.run(); }};
};

}  // namespace

// Z88: of what the leader sends, only small packets arrive, so nothing can be committed. The
// connection ends after ten seconds (stall_timeout), and the next one has another way.
// (rule: control-passes-bulk)
BOOST_AUTO_TEST_CASE(writes_go_on_after_a_way_on_which_no_entry_passed) {
    cluster nodes{2};
    way_to_second way{nodes};
    auto first = nodes.command(1);
    *(std::ranges::find(first, "--bootstrap") + 1) =
        "1=" + nodes.peer_address(1) + ",2=" + way.lines.at();
    auto second = nodes.command(2);
    // Only the first leads: the other one would wait a minute for its turn.
    second.insert(second.end(), {"--advertise", way.lines.at(), "--election-timeout", "60000"});
    nodes[1] = child{first, nodes.path("log1")};
    nodes[2] = child{second, nodes.path("log2")};
    BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() == 1; }), nodes.logs());
    auto const writes = [&](std::string const& value) {
        auto const r = nodes.connect(1).call({"SET", "k", value});
        return r && r->text == "OK";
    };
    BOOST_REQUIRE(eventually([&] { return writes("before"); }));

    way.lose_large_packets();
    writes(std::string(1U << 20U, 'x'));  // nobody knows what becomes of it
    BOOST_TEST(eventually([&] { return writes("after"); }), nodes.logs());
    way.stop();
    BOOST_TEST((0 < way.dead && way.dead < way.lines.size()));
}

BOOST_AUTO_TEST_SUITE_END()
