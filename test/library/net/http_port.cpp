// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <string>
#include <support/http_caller.hpp>
#include <support/http_server.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(net_http_port)

using namespace quorate::service;
using namespace std::chrono_literals;
using http_test::ask;
using http_test::caller;
using http_test::eventually;
using http_test::request;
using http_test::response;

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(silent_connections_keep_nobody_out) {
    http_test::server const s{{.connections_max = 4, .head_time = 1h}};
    std::deque<caller> silent;
    for (int i = 0; i < 8; ++i) silent.emplace_back(s.address);
    BOOST_TEST(ask(s.address, "GET", "/").status == 200);
    response const told{silent.front().read_all()};
    BOOST_TEST(told.status == 503);
    BOOST_TEST(told.has("4 connections"), told.body);
}

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(strangers_have_fewer_places_than_clients) {
    http_test::server const s{{.connections_max = 100, .head_time = 1h, .strangers_max = 2}};
    std::deque<caller> known;
    for (int i = 0; i < 4; ++i) {
        known.emplace_back(s.address).send(request("GET", "/"));
        BOOST_REQUIRE(response{known.back().read_some()}.status == 200);
    }
    std::deque<caller> silent;
    for (int i = 0; i < 3; ++i) silent.emplace_back(s.address);
    response const told{silent.front().read_all()};
    BOOST_TEST((told.status == 503 && told.has("of 2 connections that")), told.body);
    known.front().send(request("GET", "/"));
    BOOST_TEST(response{known.front().read_some()}.status == 200);
}

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(a_refusal_closes_a_connection_that_has_shown_no_right) {
    http_test::server s{{.head_time = 1h}};
    caller known{s.address};
    known.send(request("GET", "/"));
    BOOST_REQUIRE(response{known.read_some()}.status == 200);
    s.is_refusing = true;
    caller stranger{s.address};
    stranger.send(request("GET", "/"));
    BOOST_TEST(response{stranger.read_all()}.status == 403);
    known.send(request("GET", "/"));
    BOOST_TEST(known.read_some().find("Connection: close") == std::string::npos);
}

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(watches_leave_room_for_streams_and_those_for_other_requests) {
    http_test::server const s{{.connections_max = 16}};
    std::deque<caller> waiting;
    for (int i = 0; i < 14; ++i) waiting.emplace_back(s.address).send(request("GET", "/watch"));
    BOOST_REQUIRE(eventually([&] { return s.requests == 14; }));
    BOOST_TEST(ask(s.address, "GET", "/watch").has("use 14 of this server's 16"));
    waiting.emplace_back(s.address).send(request("GET", "/stream"));
    BOOST_REQUIRE(eventually([&] { return s.requests == 16; }));
    BOOST_TEST(ask(s.address, "GET", "/stream").has("use 15 of"));
    BOOST_TEST(ask(s.address, "GET", "/").status == 200);
}

/// A connection without a port, whose client has sent a watch that has waited for one check.
struct waiting_watch {
    waiting_watch() {
        using boost::asio::ip::tcp;
        tcp::acceptor acceptor{context, {boost::asio::ip::address_v4::loopback(), 0}};
        client.connect(acceptor.local_endpoint());
        port_socket socket{strand};
        acceptor.accept(socket);
        connection = std::make_shared<http_connection>(std::move(socket), service, handshakes,
                                                       std::make_shared<port_usage>());
        connection->start();
        send_watch();
        run_until([&] { return watches.size() == 1; });
        check_after(0s);
    }
    void send_watch() { client.send(boost::asio::buffer(request("GET", "/watch"))); }
    void run_until(std::function<bool()> const& is_done) {
        context.restart();
        while (!is_done()) BOOST_REQUIRE(context.run_one_for(60s) != 0);
    }
    void check_after(std::chrono::seconds wait) const {
        connection->check_time(std::chrono::steady_clock::now() + wait);
    }

    std::vector<http_responder> watches;
    int departures = 0;
    http_service service{
        [](auto const&...) { return http_verdict{.may = right::read}; },
        [this](auto const&, auto const&, http_responder const& respond) {
            BOOST_TEST(!respond.begin(long_request::watch, [this] { ++departures; }));
            watches.push_back(respond);
        }};
    boost::asio::io_context context;
    port_executor strand{context.get_executor()};
    turns handshakes{strand};
    boost::asio::ip::tcp::socket client{context};
    std::shared_ptr<http_connection> connection;
};

BOOST_FIXTURE_TEST_CASE(a_watch_needs_no_timer_until_its_client_leaves, waiting_watch) {
    BOOST_REQUIRE(!connection->needs_timer());
    client.close();
    run_until([&] { return connection->needs_timer(); });
    check_after(0s);
    BOOST_TEST(departures == 1);
    connection->close_now();
    BOOST_TEST(departures == 1);
}

BOOST_FIXTURE_TEST_CASE(a_watch_ends_when_the_server_closes_its_connection, waiting_watch) {
    connection->close_now();
    BOOST_TEST(departures == 1);
}

BOOST_FIXTURE_TEST_CASE(a_watch_reads_ahead_only_once_and_loses_no_request, waiting_watch) {
    send_watch();
    run_until([&] { return connection->needs_timer(); });
    check_after(0s);
    BOOST_TEST(connection->needs_timer());  // it has begun no further read
    http_responder{watches.front()}(text_response(200, ""));
    run_until([&] { return watches.size() == 2; });
    BOOST_TEST(departures == 0);
}

#ifdef __linux__  // elsewhere a closed connection is noticed only by reading
BOOST_FIXTURE_TEST_CASE(a_watch_before_a_pipelined_request_is_polled, waiting_watch) {
    send_watch();
    run_until([&] { return connection->needs_timer(); });
    client.close();
    auto wait = 0s;
    BOOST_TEST(eventually([&] {
        check_after(wait += 60s);
        return departures == 1;
    }));
}
#endif

BOOST_AUTO_TEST_CASE(admitted_clients_that_withhold_their_bodies_keep_nobody_out) {
    http_test::server const s{{.connections_max = 2}};
    std::deque<caller> slow;
    for (int i = 0; i < 2; ++i) {
        slow.emplace_back(s.address).send(
            "GET / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
        BOOST_REQUIRE(slow.back().read_some().starts_with("HTTP/1.1 100 "));
    }
    BOOST_TEST(ask(s.address, "GET", "/").status == 200);
}

// TLS is a table of functions here, which counts its sessions and never completes a handshake.
BOOST_AUTO_TEST_CASE(a_closed_connection_does_not_wait_for_its_handshake_in_memory) {
    auto const sessions = std::make_shared<int>();
    std::vector<std::byte> no_output;
    std::promise<void> all_are_connected;
    auto const connected = all_are_connected.get_future().share();
    std::atomic<long> most = 0;
    std::atomic<int> begun = 0;
    auto const begin = [&] {
        connected.wait();
        most = std::max(most.load(), sessions.use_count());
        ++begun;
        return std::make_unique<any_tls_session>(
            any_tls_session{[sessions](auto) {},
                            [](auto) { return 0U; },
                            {},
                            [&]() -> auto& { return no_output; },
                            [] {},
                            [] { return false; },
                            [] { return false; },
                            {},
                            {}});
    };
    http_test::server const s{{.connections_max = 24}, {[] { return quorate::failure{}; }, begin}};
    boost::asio::io_context context;
    std::deque<boost::asio::ip::tcp::socket> flood;
    constexpr int count = 120;  // older systems queue at most 128
    for (int i = 0; i < count; ++i) {
        flood.emplace_back(context).connect(
            *quorate::transports::numeric_endpoint(*quorate::transports::parse_address(s.address)));
        flood.back().send(boost::asio::buffer("\x16", 1));
    }
    all_are_connected.set_value();
    BOOST_REQUIRE(eventually([&] { return begun == count; }));
    BOOST_TEST(most <= 24 + 32 + 1);  // those that are open, and one round of accepted ones
}

BOOST_AUTO_TEST_CASE(a_port_that_is_full_of_busy_clients_refuses_until_one_leaves) {
    http_test::server const s{{.connections_max = 2}};
    std::deque<caller> busy;
    for (int i = 0; i < 2; ++i) busy.emplace_back(s.address).send(request("GET", "/hang"));
    BOOST_REQUIRE(eventually([&] { return s.requests == 2; }));
    BOOST_TEST(response{caller{s.address}.read_all()}.status == 503);
#ifdef __linux__  // elsewhere a closed connection is noticed only by reading
    busy.pop_back();
    BOOST_TEST(eventually([&] { return ask(s.address, "GET", "/").status == 200; }));
#endif
}

BOOST_AUTO_TEST_CASE(a_client_gains_no_time_by_sending_slowly) {
    for (std::string const start :
         {"GET / HTTP/1.1\r\nX: ", "POST / HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n"}) {
        http_test::server const s{{.head_bytes_max = 1'000'000,
                                   .body_bytes_max = 1'000'000,
                                   .head_time = 100ms,
                                   .idle_time = 100ms}};
        caller c{s.address};
        c.send(start);
        BOOST_TEST(eventually([&] { return !c.send("x"); }), start);
        BOOST_TEST(s.requests == 0);
    }
}

BOOST_AUTO_TEST_CASE(late_idle_and_deaf_clients_are_closed_and_waiting_ones_are_not) {
    http_test::server s{{.head_time = 500ms, .idle_time = 500ms}};
    caller waiting{s.address};
    waiting.send(request("GET", "/hang"));
    caller late{s.address};
    late.send("GET /");
    caller idle{s.address};
    idle.send(request("GET", "/"));
    caller deaf{s.address};
    deaf.send(request("GET", "/endless"));

    BOOST_TEST(response{late.read_all()}.status == 408);
    BOOST_TEST(response{idle.read_all()}.body == "names:");
    BOOST_TEST(eventually([&] { return s.requests == 3 && s.downloads() == 0; }));
    for (int i = 0; i < 3; ++i) {  // a closed socket would answer the first byte with a reset
        BOOST_TEST(waiting.send("x"));
        BOOST_TEST(ask(s.address, "GET", "/").status == 200);
    }
}

BOOST_AUTO_TEST_CASE(requests_are_answered_in_order_and_only_as_fast_as_the_client_reads) {
    http_test::server const s{{}};
    caller c{s.address};
    c.send(request("GET", "/a") + request("GET", "/endless") + request("GET", "/never"));
    BOOST_TEST(c.read_some().starts_with("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n"));
    BOOST_REQUIRE(eventually([&] { return s.downloads() != 0; }));
    BOOST_TEST(ask(s.address, "GET", "/").status == 200);
    BOOST_TEST(s.requests == 3);
}

// (rule: each-request-is-checked)
BOOST_AUTO_TEST_CASE(a_download_ends_when_its_right_is_gone) {
    http_test::server s{{}};
    caller c{s.address};
    c.send(request("GET", "/endless"));
    BOOST_REQUIRE(eventually([&] { return s.downloads() != 0; }));
    s.check_rights();
    BOOST_TEST(ask(s.address, "GET", "/").status == 200);
    BOOST_TEST(s.downloads() != 0);
    s.is_refusing = true;
    s.check_rights();
    BOOST_TEST(eventually([&] { return s.downloads() == 0; }));
}

BOOST_AUTO_TEST_SUITE_END()
