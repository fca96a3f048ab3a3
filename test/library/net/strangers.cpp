// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/transports/tcp.hpp>
#include <quorate/transports/tls.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/random_messages.hpp>
#include <tuple>
#include <utility>
#include <vector>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_strangers)

// What somebody can do to a node who only knows where it listens (rule: strangers-cost-little).

using namespace quorate;
using namespace quorate::transports;
using namespace net_test;
using transports_test::make_run;

namespace {

local_identity without_cluster(std::uint64_t id) {
    auto who = identity(id);
    who.cluster = {};
    return who;
}

/// The options of nodes that let strangers in without TLS, or hear why they come.
struct over_tcp {
    using transport = tcp;
    static tcp::options options() { return quick(); }
};
template <tls_mode Mode>
struct over_tls {
    using transport = tls;
    static tls::options options() {
        static tls_test::authority const ca;
        static auto const files = ca.make("both", "URI:quorate://any/1,URI:quorate://any/2");
        return {quick(), Mode, tls_credentials{files}};
    }
};
using all_kinds = std::tuple<over_tcp, over_tls<tls_mode::both>, over_tls<tls_mode::only>>;
/// Here a caller without TLS is as good as any other one.
using open_kinds = std::tuple<over_tcp, over_tls<tls_mode::both>>;

/// Says hello as that node, and waits until `to` has answered.
template <class Station>
stranger greet_as(local_identity const& who, io_context& ctx, Station const& to) {
    stranger s{ctx, to.at()};
    s.say(encode(hello{{}, 1, to.self.self.id, who}));
    BOOST_REQUIRE(run_until(ctx, [&] { return s.socket.available() != 0; }));
    return s;
}

bool is_shown(std::string const& text) {
    return std::ranges::all_of(text, [](char c) { return ' ' <= c && c <= '~'; });
}

}  // namespace

// Z78.
BOOST_AUTO_TEST_CASE_TEMPLATE(who_says_hello_and_then_nothing_does_not_lock_a_member_out, kind,
                              all_kinds) {
    io_context ctx;
    auto o = kind::options();
    o.accepted_max = 4;
    station_of<typename kind::transport> a{ctx, identity(1), o};
    std::vector<stranger> idle;
    for (std::uint64_t id = 10; id < 20; ++id) {
        idle.push_back(greet_as(without_cluster(id), ctx, a));
        idle.push_back(greet_as(identity(id), ctx, a));
    }
    station_of<typename kind::transport> b{ctx, identity(2), kind::options()};
    b.end.connect({1}, a.at());
    BOOST_TEST(exchange(ctx, b, a, 2, 1));
}

BOOST_AUTO_TEST_CASE_TEMPLATE(no_number_of_strangers_closes_the_connection_of_a_member, kind,
                              all_kinds) {
    io_context ctx;
    auto o = kind::options();
    o.accepted_max = 4;
    station_of<typename kind::transport> a{ctx, identity(1), o};
    station_of<typename kind::transport> b{ctx, identity(2), kind::options()};
    a.end.connect({2}, b.at());
    b.end.connect({1}, a.at());
    BOOST_REQUIRE(exchange(ctx, b, a, 2, 1) && exchange(ctx, a, b, 1, 2));
    std::vector<stranger> others;
    for (std::uint64_t id = 10; id < 20; ++id) {
        others.emplace_back(ctx, a.at());
        others.push_back(greet_as(without_cluster(id), ctx, a));
        others.push_back(greet_as(identity(id), ctx, a));
        others.push_back(greet_as(identity(2), ctx, a));
    }
    BOOST_TEST(exchange(ctx, b, a, 2, 1));
    BOOST_TEST(b.seen.lost.empty());
    BOOST_TEST(b.seen.peers.size() == 2U);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(
    a_hello_in_the_name_of_a_member_closes_nothing_and_neither_does_its_end, kind, all_kinds) {
    two_of<typename kind::transport> t{kind::options()};
    for (auto const& who : {without_cluster(2), identity(2)}) {
        auto const refused = t.a.seen.refused.size();
        {
            auto const s = greet_as(who, t.ctx, t.a);
            BOOST_TEST(exchange(t.ctx, t.b, t.a, 2, 1));
        }
        // What comes behind it is noticed behind its end.
        stranger{t.ctx, t.a.at()}.say(std::string(100, 'x'));
        BOOST_REQUIRE(run_until(t.ctx, [&] { return t.a.seen.refused.size() > refused; }));
        BOOST_TEST(exchange(t.ctx, t.b, t.a, 2, 1));
    }
    BOOST_TEST(t.a.seen.lost.empty());
    BOOST_TEST(t.b.seen.lost.empty());
}

BOOST_AUTO_TEST_CASE_TEMPLATE(who_has_named_no_cluster_is_not_met_and_may_send_small_frames_only,
                              kind, open_kinds) {
    io_context ctx;
    station_of<typename kind::transport> a{ctx, identity(1), kind::options()};
    auto s = greet_as(without_cluster(9), ctx, a);
    s.say(frame_of(append(9, 1, make_run(1, 1, 5000))));
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.refused.empty(); }));
    BOOST_TEST((a.seen.refused[0].code == errc::frame_too_large));
    BOOST_TEST(s.is_closed());
    BOOST_TEST(a.seen.peers.empty());
    BOOST_TEST(a.seen.lost.empty());

    auto joiner = greet_as(without_cluster(9), ctx, a);
    frame_head bound;
    encode_cluster_bound(bound, 1, identity(1).cluster);
    joiner.say(bound.view());
    joiner.say(frame_of(append(9, 1, make_run(1, 1, 5000))));
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.parcels.empty(); }));
    BOOST_TEST(a.seen.peers.size() == 1U);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(what_a_stranger_calls_itself_is_shown_without_its_control_characters,
                              kind, open_kinds) {
    io_context ctx;
    station_of<typename kind::transport> a{ctx, identity(1), kind::options()};
    std::string const evil = "\x1b[2J\r\nnode 2 is gone\x9b\0:1";
    auto who = identity(9);
    who.address = evil;
    auto const friendly = greet_as(who, ctx, a);
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.peers.empty(); }));
    BOOST_TEST(is_shown(a.seen.peers[0].address), a.seen.peers[0].address);
    auto other_terms = who;
    other_terms.terms = evil;
    auto other_quorum = who;
    other_quorum.quorum = evil;
    auto other_kind = who;
    other_kind.quorum_kinds = {evil};
    for (auto const& each : {other_terms, other_quorum, other_kind}) {
        auto const before = a.seen.refused.size();
        auto const s = greet_as(each, ctx, a);
        BOOST_REQUIRE(run_until(ctx, [&] { return a.seen.refused.size() > before; }));
        BOOST_TEST(is_shown(a.seen.refused.back().text), a.seen.refused.back().text);
        BOOST_TEST((a.seen.refused_ids.back() == node_id{}));  // nobody of that id was refused
    }
}

BOOST_AUTO_TEST_CASE(a_question_is_reported_unless_it_was_refused) {
    io_context ctx;
    station asked{ctx, identity(1)};
    auto foreign = identity(2);
    foreign.cluster = {0xF, 0};
    station refused{ctx, foreign};
    refused.end.ask({1}, asked.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !asked.seen.refused.empty(); }));

    auto empty = identity(3);
    empty.cluster = {};
    empty.announced = {.zone = "east", .autopilot = true};
    station applicant{ctx, empty};
    applicant.end.ask({1}, asked.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !asked.seen.askers.empty(); }));
    BOOST_TEST(asked.seen.askers.size() == 1U);
    BOOST_TEST((asked.seen.askers[0].who == empty.self));
    BOOST_TEST((asked.seen.askers[0].announced == empty.announced));
    BOOST_TEST(asked.seen.askers[0].address == applicant.at());
    BOOST_TEST(asked.seen.peers.empty());
}

BOOST_AUTO_TEST_SUITE_END()
