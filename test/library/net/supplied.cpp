// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Endpoints whose connections the program supplies. ../connections/ has whole nodes.
#ifndef _WIN32

#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/testing/transport_suite.hpp>
#include <quorate/transports/supplied.hpp>
#include <quorate/transports/tls.hpp>
#include <quorate/transports/tunnel.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/program_ports.hpp>
#include <system_error>
#include <vector>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_supplied)

using namespace net_test;
using quorate_test::any_supplied;
using quorate_test::program_ports;
using quorate_test::program_streams;

namespace {

using own_station = station_of<any_supplied<>>;

template <class Protocol = tcp>
auto attached(auto& network, typename Protocol::options const& base = quick()) {
    typename any_supplied<Protocol>::options o{base};
    network.attach(o);
    return o;
}

/// The test completes each attempt to dial.
struct manual_dialling {
    std::vector<std::string> addresses;
    std::vector<dial_done> attempts;
    any_supplied<>::options options{quick(), [this](std::string const& address, dial_done done) {
                                        addresses.push_back(address);
                                        attempts.push_back(std::move(done));
                                    }};
    std::optional<io_context> ctx{std::in_place};

    manual_dialling() {
        options.advertise = "own.invalid:1";
        options.handshake_timeout = 1h;
    }
    dial_done attempt(std::size_t number) {
        BOOST_REQUIRE(run_until(*ctx, [&] { return number < attempts.size(); }));
        return attempts[number];
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_shared_port_and_tunnels_pass_the_conformance_suite) {
    program_ports ports;
    program_streams streams;
    for (bool const tunnels : {false, true})
        for (auto const& finding : testing::transport_suite<any_supplied<>>(
                 [&] { return tunnels ? attached(streams) : attached(ports); }, 60s))
            BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(tls_checks_certificates_on_a_shared_port) {
    tls_test::authority const ca;
    program_ports ports;
    io_context ctx;
    auto const secure = [&](std::uint64_t id, tls_mode mode) {
        return attached<tls>(ports, {quick(), mode, tls_credentials{ca.of_node(id)}});
    };
    station_of<any_supplied<tls>> a{ctx, identity(1), secure(1, tls_mode::both)};
    station_of<any_supplied<tls>> b{ctx, identity(2), secure(2, tls_mode::only)};
    station_of<any_supplied<tls>> misnamed{ctx, identity(3), secure(5, tls_mode::only)};
    own_station plain{ctx, identity(4), attached(ports)};
    a.end.connect({2}, b.at());
    BOOST_TEST(exchange(ctx, a, b, 1, 2));
    a.end.connect({4}, plain.at());  // dials a second time, without TLS
    BOOST_TEST(exchange(ctx, a, plain, 1, 4));
    misnamed.end.connect({2}, b.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !b.seen.refused.empty(); }));
    BOOST_TEST((b.seen.refused[0].code == errc::certificate_invalid));
}

BOOST_AUTO_TEST_CASE(tunnels_report_questions_and_stopped_peers) {
    program_streams streams;
    io_context ctx;
    own_station a{ctx, identity(1), attached(streams)};
    own_station b{ctx, identity(2), attached(streams)};
    a.end.ask({2}, b.at());
    a.end.connect({2}, b.at());
    BOOST_TEST(run_until(ctx, [&] { return !b.seen.askers.empty() && !a.seen.peers.empty(); }));
    BOOST_TEST(a.seen.down.empty());
    b.end.close();
    BOOST_TEST(run_until(ctx, [&] { return !a.seen.down.empty(); }));
}

BOOST_FIXTURE_TEST_CASE(only_a_refused_attempt_shows_that_a_peer_is_down, manual_dialling) {
    own_station a{*ctx, identity(1), options};
    a.end.connect({2}, "first.invalid:2,[::1]:3");
    attempt(0)(std::make_error_code(std::errc::timed_out), -1);
    attempt(1)({}, -1);
    auto const third = attempt(2);
    BOOST_TEST((a.seen.down.empty() && a.seen.refused.size() == 2));
    third(std::make_error_code(std::errc::connection_refused), -1);
    attempt(3);
    BOOST_TEST(a.seen.down.size() == 1U);
    BOOST_TEST((addresses[0] == "first.invalid:2" && addresses[1] == "[::1]:3"));
}

BOOST_FIXTURE_TEST_CASE(a_repeated_completion_closes_its_socket, manual_dialling) {
    own_station a{*ctx, identity(1), options};
    a.end.connect({2}, "peer.invalid:2");
    tunnel const first{attempt(0)};
    tunnel const second{attempt(0)};
    ctx->poll();
    BOOST_TEST((first.write("q") && !second.write("q")));
}

BOOST_FIXTURE_TEST_CASE(late_completions_and_connections_are_closed, manual_dialling) {
    options.handshake_timeout = 5ms;
    std::optional<own_station> a{std::in_place, *ctx, identity(1), options};
    a->end.connect({2}, "peer.invalid:2");
    attempt(1);
    BOOST_TEST(!tunnel{attempts[0]}.write("q"));
    tunnel const queued{options.inbox};
    a.reset();
    ctx.reset();
    BOOST_TEST(!queued.write("q"));
    BOOST_TEST(!tunnel{attempts[1]}.write("q"));
    BOOST_TEST(!tunnel{dial_done{}}.write("q"));
    BOOST_TEST(!tunnel{options.inbox}.write("q"));
}

BOOST_FIXTURE_TEST_CASE(an_idle_endpoint_keeps_its_context_running, manual_dialling) {
    own_station a{*ctx, identity(1), options};
    ctx->poll();
    BOOST_TEST(!ctx->stopped());
    a.end.close();
    ctx->poll();
    BOOST_TEST(ctx->stopped());
}

BOOST_FIXTURE_TEST_CASE(misuse_is_refused_by_name, manual_dialling) {
    auto const start = [&](any_supplied<>::options const& o) {
        recorder seen;
        return decltype(own_station::end){ctx->get_executor(), o, seen}.listen(identity(1)).text;
    };
    auto const adopt_new = [&](int type, std::size_t bytes) {
        return options.inbox.adopt_connection(::socket(AF_UNIX, type, 0), std::string(bytes, 'x'))
            .code;
    };
    BOOST_TEST(start({}).starts_with("dial: "));
    BOOST_TEST(start({quick(), options.dial}).starts_with("advertise: "));
    BOOST_TEST(start(options).empty());
    BOOST_TEST((adopt_new(SOCK_STREAM, 0) == errc::not_running));
    own_station a{*ctx, identity(1), options};
    BOOST_TEST(start(options).starts_with("inbox: "));
    BOOST_TEST((adopt_new(SOCK_DGRAM, 0) == errc::option_invalid));
    BOOST_TEST((adopt_new(SOCK_STREAM, 65537) == errc::option_invalid));

    BOOST_TEST(tunnel{options.inbox}.write("GET / HTTP/1.1\r\n\r\n"));
    BOOST_REQUIRE(run_until(*ctx, [&] { return !a.seen.refused.empty(); }));
    BOOST_TEST(a.seen.refused[0].text.starts_with("a local socket: invalid handshake"));
}

BOOST_AUTO_TEST_SUITE_END()

#endif
