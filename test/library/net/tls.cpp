// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: certificates-name-nodes)
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <future>
#include <optional>
#include <quorate/testing/transport_suite.hpp>
#include <quorate/transports/tls.hpp>
#include <span>
#include <string>
#include <support/authority.hpp>
#include <support/random_messages.hpp>
#include <support/tls_caller.hpp>
#include <utility>
#include <vector>
#include "lines.hpp"
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_tls)

using namespace quorate;
using namespace quorate::transports;
using namespace net_test;
using namespace std::chrono_literals;
using tls_test::authority;
using transports_test::make_run;

namespace {

using tls_station = station_of<tls>;
using raw_io_socket = tls_stream<io_executor>::socket_type;

tls_options secure(tls_files const& files, tls_mode mode = tls_mode::only) {
    return {quick(), mode, tls_credentials{files}};
}
tls_options secure(tls_credentials const& c, std::string const& at = "127.0.0.1:0") {
    return {quick(at), tls_mode::only, c};
}

/// Runs until this side has heard of a refusal that names all of this.
bool is_told(io_context& ctx, recorder const& seen, std::vector<std::string> const& parts) {
    return run_until(ctx, [&] {
        return std::ranges::any_of(seen.refused, [&](failure const& why) {
            return std::ranges::all_of(parts, [&](std::string const& part) {
                return why.text.find(part) != std::string::npos;
            });
        });
    });
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_passes_the_conformance_suite) {
    authority const a;
    auto const all = a.make("all", "URI:quorate://any/1,URI:quorate://any/2,URI:quorate://any/3");
    for (auto const& finding : quorate::testing::transport_suite<tls>([&] { return secure(all); }))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(entries_of_all_sizes_arrive_whole_and_in_order) {
    authority const ca;
    io_context ctx;
    tls_station a{ctx, identity(1), secure(ca.of_node(1))};
    tls_station b{ctx, identity(2), secure(ca.of_node(2))};
    a.end.connect({2}, b.at());
    BOOST_REQUIRE(exchange(ctx, a, b, 1, 2));
#ifdef __linux__
    BOOST_TEST(a.end.round_trip({2}).has_value());
#endif
    b.seen.parcels.clear();
    static constexpr std::uint64_t count = 200;
    auto const run_of = [](std::uint64_t i) {
        return make_run(1 + i, 1, i % 100 == 0 ? std::size_t{1'000'000} : std::size_t{i * 97});
    };
    std::uint64_t sent = 0;
    BOOST_REQUIRE(run_until(ctx, [&] {
        while (sent < count && a.end.send(append(1, 2, run_of(sent)))) ++sent;
        a.end.flush();
        return b.seen.parcels.size() == count;
    }));
    std::uint64_t wrong = 0;
    for (std::uint64_t i = 0; i < count; ++i) {
        auto const& entries = b.seen.parcels[i].entries;
        wrong += entries.size() != 1 ||
                 !std::ranges::equal(entries[0].bytes.view(), run_of(i).bytes.view());
    }
    BOOST_TEST(wrong == 0U);
}

// Each case is one node whose certificate is not good, which dials one whose certificate is. Both
// hear of it, by the certificate and the reason (Z113).
BOOST_AUTO_TEST_CASE(who_has_no_valid_certificate_gets_nowhere_and_both_sides_say_why) {
    authority const ca;
    authority const other;
    io_context ctx;
    tls_station good{ctx, identity(1), secure(ca.of_node(1))};
    auto const check = [&](tls_files const& files, std::string const& name, std::string const& here,
                           std::string const& there) {
        tls_station bad{ctx, identity(2), secure(files)};
        bad.end.connect({1}, good.at());
        BOOST_TEST(is_told(ctx, good.seen, {name, here}), here);
        BOOST_TEST(is_told(ctx, bad.seen, {"node 1 at " + good.at(), name, there}), there);
    };
    check(ca.of_node(7), "quorate://any/7", "does not name node 2", "does not name node 2");
    auto const foreign = other.make("foreign", "URI:quorate://any/2");
    tls_test::copy_file(ca.path("authority.crt"), foreign.authorities, true);
    check(foreign, "foreign", "self-signed certificate", "unknown CA");
    check(ca.make("elsewhere", "URI:quorate://0000000000000000000000000000000a/2"), "elsewhere",
          "does not name node 2 of cluster", "does not name node 2 of cluster");
    BOOST_TEST(good.seen.peers.empty());
    BOOST_TEST(good.seen.parcels.empty());
}

// An autopilot admits the servers whose questions are reported.
BOOST_AUTO_TEST_CASE(only_a_question_with_a_valid_certificate_is_reported) {
    authority const ca;
    authority const other;
    io_context ctx;
    tls_station asked{ctx, identity(1), secure(ca.of_node(1))};
    auto empty = identity(2);
    empty.cluster = {};
    empty.announced.autopilot = true;
    auto const is_answered = [&](tls_options const& o) {
        auto const reports = [&] { return asked.seen.askers.size() + asked.seen.refused.size(); };
        auto const before = reports();
        tls_station caller{ctx, empty, o};
        caller.end.ask({1}, asked.at());
        BOOST_REQUIRE(
            run_until(ctx, [&] { return !caller.seen.answers.empty() && before < reports(); }));
        return !caller.seen.answers[0].second;
    };
    auto const foreign = other.make("foreign", "URI:quorate://any/2");
    tls_test::copy_file(ca.path("authority.crt"), foreign.authorities, true);
    BOOST_TEST(!is_answered(secure(foreign)));
    BOOST_TEST(!is_answered(secure(ca.of_node(7))));
    station plain{ctx, empty};
    plain.end.ask({1}, asked.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !plain.seen.answers.empty(); }));
    BOOST_TEST(is_answered(secure(ca.of_node(2))));
    BOOST_REQUIRE(run_until(ctx, [&] { return !asked.seen.askers.empty(); }));
    BOOST_TEST(asked.seen.askers.size() == 1U);
    BOOST_TEST(asked.seen.askers[0].address != plain.at());
}

BOOST_AUTO_TEST_CASE(a_certificate_that_expires_keeps_its_connections_and_makes_no_new_one) {
    authority const ca;
    io_context ctx;
    tls_station a{ctx, identity(1), secure(ca.of_node(1))};
    auto const files = ca.of_node(2);
    ca.let_expire("node-2", 2);
    tls_credentials c{files};
    tls_station b{ctx, identity(2), secure(c)};
    b.end.connect({1}, a.at());
    BOOST_REQUIRE(exchange(ctx, b, a, 2, 1));
    auto const expired = [&](bool yes) {
        return run_until(ctx, [&] {
            return !b.seen.certificates.empty() && b.seen.certificates.back().is_expired == yes;
        });
    };
    BOOST_REQUIRE(expired(true));
    // OpenSSL 4 still accepts a certificate in the second in which it expires.
    auto const last_second = std::time(nullptr);
    BOOST_REQUIRE(run_until(ctx, [&] { return std::time(nullptr) > last_second; }));
    BOOST_TEST(exchange(ctx, b, a, 2, 1));
    a.end.connect({2}, b.at());
    BOOST_TEST(is_told(ctx, a.seen, {"node 2 at " + b.at(), "node-2", "has expired"}));
    BOOST_TEST(is_told(ctx, b.seen, {"node-2", "certificate expired"}));
    // Another one is loaded, without a restart (Z110).
    ca.of_node(2);
    BOOST_REQUIRE(!c.load());
    BOOST_TEST(exchange(ctx, a, b, 1, 2));
    BOOST_TEST(expired(false));
    BOOST_TEST(b.seen.certificates.back().warning.empty());
    BOOST_TEST(b.seen.lost.empty());
}

BOOST_AUTO_TEST_CASE(connections_end_when_the_authority_of_the_peer_is_removed) {
    authority const old;
    authority const fresh;
    io_context ctx;
    // Node 1 has a certificate of the new authority, and trusts both. Node 2 has an old one.
    auto const files = fresh.of_node(1);
    tls_test::copy_file(files.authorities, fresh.path("new.crt"));
    auto const late = old.of_node(2);
    tls_test::copy_file(late.authorities, files.authorities, true);
    tls_test::copy_file(fresh.path("new.crt"), late.authorities, true);
    tls_credentials c{files};
    auto patient = secure(c);
    patient.handshake_timeout = 60s;
    tls_station a{ctx, identity(1), patient};
    tls_station b{ctx, identity(2), secure(late)};
    a.end.connect({2}, b.at());
    b.end.connect({1}, a.at());
    BOOST_REQUIRE(exchange(ctx, a, b, 1, 2) && exchange(ctx, b, a, 2, 1));
    // A thief of an old key has shown its certificate, and says hello when that counts no more.
    tls_credentials stolen{late};
    BOOST_REQUIRE(!stolen.load());
    tls_stream<io_executor> thief{raw_io_socket{ctx}, secure(stolen)};
    bool is_there = false;
    thief.async_reach(*numeric_endpoint(*parse_address(a.at())), {{1}, {}},
                      [&](boost::system::error_code ec) { is_there = !ec; });
    BOOST_REQUIRE(run_until(ctx, [&] { return is_there; }));
    tls_test::copy_file(fresh.path("new.crt"), files.authorities);
    BOOST_REQUIRE(!c.load());
    BOOST_TEST(run_until(ctx, [&] { return a.seen.lost.size() == 2; }));
    BOOST_TEST(is_told(ctx, a.seen, {"node 2 at ", "node-2", "was rejected: "}));
    BOOST_TEST(is_told(ctx, b.seen, {"node 1 at " + a.at(), "node-2", "unknown CA"}));
    BOOST_TEST(!a.end.send(heartbeat(1, 2, 1)));
    auto const hi = encode(hello{{}, 1, {1}, identity(2)});
    std::vector<std::byte> answer;
    std::optional<errc> got;
    boost::asio::async_write(thief, boost::asio::buffer(hi), [](auto, auto) {});
    async_read_handshake(thief, answer, [&](errc code) { got = code; });
    BOOST_REQUIRE(run_until(ctx, [&] { return got.has_value(); }));
    BOOST_TEST((*got == errc::not_running));  // no byte came
}

BOOST_AUTO_TEST_CASE(nothing_goes_on_when_an_endpoint_is_closed) {
    authority const ca;
    io_context ctx;
    tls_station a{ctx, identity(1), secure(ca.of_node(1))};
    // Its own timer has ended, too, when this closes it.
    boost::asio::steady_timer before{ctx, std::chrono::steady_clock::time_point{}};
    before.async_wait([&](boost::system::error_code) { a.end.close(); });
    ctx.run_for(20s);
    BOOST_TEST(ctx.stopped());
}

// The way of a cluster from plain connections to TLS: at each step, any two neighbours in this list
// understand each other.
BOOST_AUTO_TEST_CASE(a_cluster_goes_from_plain_to_tls_one_node_at_a_time) {
    authority const ca;
    auto const one = ca.of_node(1);
    auto const two = ca.of_node(2);
    auto const meet = [&](auto& ctx, auto& a, auto& b) {
        a.end.connect({2}, b.at());
        b.end.connect({1}, a.at());
        return exchange(ctx, a, b, 1, 2) && exchange(ctx, b, a, 2, 1);
    };
    using enum tls_mode;
    for (auto const& [here, there] : {std::pair{plain, both}, {both, both}, {both, only}}) {
        io_context ctx;
        tls_station a{ctx, identity(1), secure(one, here)};
        tls_station b{ctx, identity(2), secure(two, there)};
        BOOST_TEST(meet(ctx, a, b));
    }
    io_context ctx;
    station old{ctx, identity(1)};
    tls_station next{ctx, identity(2), secure(two, both)};
    BOOST_TEST(meet(ctx, old, next));
    tls_station last{ctx, identity(2), secure(two)};
    old.end.connect({2}, last.at());
    BOOST_TEST(is_told(ctx, old.seen, {"connected without TLS, which is required"}));
    BOOST_TEST(is_told(ctx, last.seen, {"connected without TLS, which is required"}));
    last.end.connect({1}, old.at());
    BOOST_TEST(is_told(ctx, last.seen, {"node 1 at " + old.at(), "in the TLS handshake"}));
    BOOST_TEST(is_told(ctx, old.seen, {"the peer uses TLS, but this node does not"}));
}

// RFC 8446, 6.1: who only asks may close its direction at once.
BOOST_AUTO_TEST_CASE(a_hello_with_a_close_notify_is_answered_and_so_is_the_close_notify) {
    authority const ca;
    io_context ctx;
    tls_station a{ctx, identity(1), secure(ca.of_node(1))};
    tls_credentials own{ca.of_node(2)};
    BOOST_REQUIRE(!own.load());
    auto const hi = encode(hello{{}, 1, {1}, identity(2), true});
    std::string const text{reinterpret_cast<char const*>(hi.data()), hi.size()};
    auto caller = std::async(std::launch::async,
                             [&] { return tls_test::say_and_end(a.at(), own.now(), text); });
    BOOST_REQUIRE(run_until(ctx, [&] { return caller.wait_for(0s) == std::future_status::ready; }));
    auto const got = caller.get();
    BOOST_TEST(decode_hello_reply(std::as_bytes(std::span{got.text})).has_value());
    BOOST_TEST(got.are_ended);
}

// With TLS on both sides, nothing of a message can be read on the way.
BOOST_AUTO_TEST_CASE(what_is_sent_is_encrypted_where_both_sides_can) {
    authority const ca;
    for (auto const mode : {tls_mode::both, tls_mode::only}) {
        io_context ctx;
        tls_station a{ctx, identity(1), secure(ca.of_node(1), mode)};
        tls_station b{ctx, identity(2), secure(ca.of_node(2), mode)};
        exchange_of_lines lines{ctx, b.at()};
        a.end.connect({2}, lines.at());
        BOOST_REQUIRE(exchange(ctx, a, b, 1, 2));
        std::string const heard{lines[0].there.begin(), lines[0].there.end()};
        BOOST_TEST(heard.find("quorate") == std::string::npos);
        BOOST_TEST(heard.find("majority") == std::string::npos);
    }
}

// What somebody can do who only knows where a node listens (rule: strangers-cost-little).
BOOST_AUTO_TEST_CASE(strangers_learn_nothing_change_nothing_and_lock_nobody_out) {
    authority const ca;
    io_context ctx;
    auto o = secure(ca.of_node(1));
    o.accepted_max = 4;
    o.handshake_timeout = 500ms;
    tls_station a{ctx, identity(1), o};
    tls_station b{ctx, identity(2), secure(ca.of_node(2))};
    a.end.connect({2}, b.at());
    b.end.connect({1}, a.at());
    BOOST_REQUIRE(exchange(ctx, a, b, 1, 2) && exchange(ctx, b, a, 2, 1));
    auto const peers = a.seen.peers.size();

    // Without TLS, in the name of a member: the answer says nothing of the cluster.
    stranger liar{ctx, a.at()};
    liar.say(encode(hello{{}, 1, {1}, identity(2)}));
    BOOST_REQUIRE(run_until(ctx, [&] { return liar.socket.available() != 0; }));
    std::vector<std::byte> answer(liar.socket.available());
    liar.socket.read_some(boost::asio::buffer(answer));
    auto const reply = decode_hello_reply(answer);
    BOOST_REQUIRE(reply.has_value());
    BOOST_TEST(reply->refusal.text.find("without TLS") != std::string::npos);
    BOOST_TEST(run_until(ctx, [&] { return liar.socket.available() == 0; }));

    // Handshakes that are begun and not ended, and bytes that are none.
    std::vector<stranger> idle;
    for (int i = 0; i < 20; ++i) {
        idle.emplace_back(ctx, a.at()).say("\x16\x03\x01");
        idle.emplace_back(ctx, a.at()).say("\x16" + std::string(3000, 'x'));
    }
    tls_station c{ctx, identity(3), secure(ca.of_node(3))};
    c.end.connect({1}, a.at());
    BOOST_TEST(exchange(ctx, c, a, 3, 1));
    BOOST_TEST(exchange(ctx, b, a, 2, 1));
    BOOST_TEST(run_until(ctx, [&] {
        return std::ranges::all_of(idle, [](stranger& s) {
            s.socket.non_blocking(true);
            return s.is_closed();
        });
    }));
    BOOST_TEST(a.seen.lost.empty());
    BOOST_TEST(b.seen.lost.empty());
    BOOST_TEST(a.seen.peers.size() == peers + 1);
}

BOOST_AUTO_TEST_CASE(a_peer_that_closes_before_the_tls_handshake_counts_as_down) {
    io_context ctx;
    authority const ours;
    boost::asio::ip::tcp::acceptor proxy{ctx, {boost::asio::ip::address_v4::loopback(), 0}};
    proxy.async_accept([](boost::system::error_code const&, raw_socket) {});
    auto o = secure(ours.of_node(1));
    o.handshake_timeout = 1h;
    tls_station a{ctx, identity(1), o};
    a.end.connect({2}, to_text(proxy.local_endpoint()));
    BOOST_TEST(run_until(ctx, [&] { return !a.seen.down.empty(); }));
}

BOOST_AUTO_TEST_SUITE_END()
