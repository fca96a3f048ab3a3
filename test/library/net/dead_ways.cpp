// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/error.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/transports/tcp.hpp>
#include <support/random_messages.hpp>
#include <variant>
#include "lines.hpp"
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_dead_ways)

// Large packets are lost on the way to a peer, and small ones pass: for example where a tunnel
// takes smaller ones than its ends believe. Heartbeats would pass, and appends would not (Z88).

using namespace quorate;
using namespace quorate::transports;
using namespace std::chrono_literals;
using namespace net_test;
using transports_test::make_run;

// Appends and heartbeats have one connection, so what holds up the ones holds up the others. The
// follower misses its leader then, and the leader an answer. After `stall_timeout` the connection
// ends, and the entry goes another way (rule: control-passes-bulk).
BOOST_AUTO_TEST_CASE(a_peer_that_no_entry_reaches_hears_no_heartbeat_and_is_dialled_anew) {
    auto o = quick();
    o.stall_timeout = 500ms;
    io_context ctx;
    station a{ctx, identity(1), o};
    station b{ctx, identity(2)};
    exchange_of_lines lines{ctx, b.at()};
    a.end.connect({2}, lines.at());
    BOOST_REQUIRE(exchange(ctx, a, b, 1, 2));
    lines[0].packet_max = 4096;
    auto const send_entry = [&, run = make_run(1, 1, std::size_t{1} << 20U)] {
        a.end.send(append(1, 2, run));
        a.end.flush();
    };
    send_entry();
    auto const heard = b.seen.parcels.size();
    BOOST_REQUIRE(run_until(ctx, [&] {
        a.end.send(heartbeat(1, 2, 2));
        a.end.flush();
        return !a.seen.lost.empty();
    }));
    BOOST_TEST(b.seen.parcels.size() == heard);
    BOOST_TEST(run_until(ctx, [&] {
        send_entry();
        return std::ranges::any_of(b.seen.parcels, [](auto& p) { return !p.entries.empty(); });
    }));
}

// The backoff is an hour, so the peer is reported down only if the next dial skips it.
// (rule: dead-leader-is-not-awaited)
BOOST_AUTO_TEST_CASE(a_peer_that_hangs_up_is_dialled_at_once_and_reported_down) {
    auto o = quick();
    o.backoff_min = o.backoff_max = 1h;
    o.handshake_timeout = 1h;
    two_of<tcp> both{o};
    both.b.end.close();
    BOOST_TEST(run_until(both.ctx, [&] { return !both.a.seen.down.empty(); }));
}

BOOST_AUTO_TEST_CASE(a_proxy_that_accepts_and_closes_counts_as_a_peer_that_is_down) {
    io_context ctx;
    boost::asio::ip::tcp::acceptor proxy{ctx, {boost::asio::ip::address_v4::loopback(), 0}};
    proxy.async_accept([](boost::system::error_code const&, raw_socket) {});
    auto o = quick();
    o.handshake_timeout = 1h;
    station a{ctx, identity(1), o};
    a.end.connect({2}, to_text(proxy.local_endpoint()));
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.down.empty(); }));
    BOOST_TEST(a.seen.down.front().value == 2U);
}

// The kernel of a paused process still accepts connections.
BOOST_AUTO_TEST_CASE(a_silent_peer_and_local_errors_do_not_count_as_down) {
    io_context ctx;
    boost::asio::ip::tcp::acceptor paused{ctx, {boost::asio::ip::address_v4::loopback(), 0}};
    auto o = quick();
    o.handshake_timeout = 10ms;
    station a{ctx, identity(1), o};
    a.end.connect({2}, to_text(paused.local_endpoint()));
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.refused.empty(); }));
    BOOST_TEST(a.seen.down.empty());
    namespace error = boost::asio::error;
    for (auto const local : {error::no_descriptors, error::no_memory, error::no_buffer_space,
                             error::network_unreachable, error::access_denied, error::timed_out})
        BOOST_TEST(!is_refused_by_host(local));
}

BOOST_AUTO_TEST_SUITE_END()
