// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/transports/tcp.hpp>
#include <support/random_messages.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "lines.hpp"
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_snapshots)

// The chunks of snapshots have a connection of their own (rule: control-passes-bulk).

using namespace quorate;
using namespace quorate::transports;
using namespace net_test;
using transports_test::make_run;

namespace {

constexpr std::size_t chunk_size = std::size_t{1} << 20U;

parcel chunk(std::uint32_t number, shared_bytes bytes) {
    messages::chunk_reply reply;
    reply.number = number;
    return {{identity(1).self, identity(2).self, {1}, {1}, reply}, {}, std::move(bytes)};
}

/// Node 1 reaches node 2 over lines that the test can cut.
struct fixture {
    io_context ctx;
    station a;
    station b{ctx, identity(2)};
    exchange_of_lines lines{ctx, b.at()};
    shared_bytes const bytes = make_run(1, 1, chunk_size - entry_header_size).bytes;
    std::uint32_t last_chunk = 0;

    explicit fixture(tcp::options const& o = quick(), local_identity const& who = identity(1))
        : a{ctx, who, o} {
        a.end.connect({2}, lines.at());
        BOOST_REQUIRE(exchange(ctx, a, b, 1, 2));
    }
    template <class Message>
    std::vector<parcel const*> came() const {
        std::vector<parcel const*> out;
        for (auto const& p : b.seen.parcels)
            if (std::holds_alternative<Message>(p.message.body)) out.push_back(&p);
        return out;
    }
    /// Sends a new chunk until it comes, since one that is lost is asked for again.
    bool deliver_chunk() {
        ++last_chunk;
        return run_until(ctx, [&] {
            a.end.send(chunk(last_chunk, {}));
            a.end.flush();
            auto const* last =
                std::get_if<messages::chunk_reply>(&b.seen.parcels.back().message.body);
            return last && last->number == last_chunk;
        });
    }
    void expect_no_loss() const {
        for (auto const* s : {&a, &b}) {
            BOOST_TEST(s->seen.peers.size() == 1U);
            BOOST_TEST(s->seen.lost.empty());
            BOOST_TEST(s->seen.refused.empty());
        }
    }
};

}  // namespace

// (rule: control-passes-bulk)
BOOST_AUTO_TEST_CASE(chunks_arrive_whole_and_in_order_beside_the_heartbeats) {
    static constexpr std::uint32_t count = 20;
    fixture f;
    std::uint32_t sent = 0;
    BOOST_REQUIRE(run_until(f.ctx, [&] {
        if (sent < count && f.a.end.send(chunk(sent, f.bytes)))
            BOOST_TEST(f.a.end.send(heartbeat(1, 2, ++sent)));
        f.a.end.flush();
        return f.b.seen.parcels.size() == 1 + 2 * count;  // with the one by which they met
    }));
    std::uint32_t number = 0;
    for (auto const* p : f.came<messages::chunk_reply>()) {
        BOOST_TEST(std::get<messages::chunk_reply>(p->message.body).number == number++);
        BOOST_REQUIRE(p->body.size() == chunk_size);
        BOOST_TEST(std::memcmp(p->body.data(), f.bytes.data(), chunk_size) == 0);
    }
    BOOST_TEST(number == count);
    BOOST_TEST(f.lines.size() == 2U);
    BOOST_TEST(f.lines[0].carried < chunk_size);
    BOOST_TEST(f.lines[1].carried > count * chunk_size);
    f.expect_no_loss();
}

BOOST_AUTO_TEST_CASE(a_connection_for_snapshots_that_breaks_is_no_loss_and_the_next_chunk_dials) {
    fixture f;
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_REQUIRE(f.lines.size() == 2U);
    f.lines[1].cut();
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_REQUIRE(f.lines.size() == 3U);
    boost::asio::write(f.lines[2].near, boost::asio::buffer("x", 1));  // what no peer may do
    BOOST_REQUIRE(run_until(f.ctx, [&] { return f.lines[2].is_cut(); }));
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_TEST(f.lines.size() == 4U);
    BOOST_TEST(exchange(f.ctx, f.a, f.b, 1, 2));
    BOOST_TEST(!f.lines[0].is_cut());
    f.expect_no_loss();
}

// The way of the chunks is dead, that of the heartbeats is well (Z88).
// (rule: control-passes-bulk)
BOOST_AUTO_TEST_CASE(a_connection_on_which_no_chunk_gets_on_is_dialled_anew) {
    auto o = quick();
    o.stall_timeout = 500ms;
    fixture f{o};
    BOOST_REQUIRE(f.deliver_chunk());
    f.lines[1].packet_max = 4096;
    BOOST_REQUIRE(f.a.end.send(chunk(2, f.bytes)));
    BOOST_TEST(exchange(f.ctx, f.a, f.b, 1, 2));
    BOOST_TEST(run_until(f.ctx, [&] {
        f.a.end.send(chunk(2, f.bytes));
        f.a.end.flush();
        return f.b.seen.parcels.back().body.size() == chunk_size;
    }));
    f.expect_no_loss();
}

BOOST_AUTO_TEST_CASE(a_connection_that_carries_no_chunk_any_more_ends) {
    auto o = quick();
    o.stall_timeout = 50ms;
    fixture f{o};
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_REQUIRE(run_until(f.ctx, [&] { return f.lines[1].is_cut(); }));
    BOOST_TEST(!f.lines[0].is_cut());
    BOOST_REQUIRE(f.deliver_chunk());
    f.expect_no_loss();
}

BOOST_AUTO_TEST_CASE(a_node_that_was_bound_sends_its_chunks_as_one_of_the_cluster) {
    auto joiner = identity(1);
    joiner.cluster = {};
    fixture f{quick(), joiner};
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_TEST((f.b.seen.clusters.back() == cluster_id{}));
    f.a.end.bind_cluster(identity(1).cluster);
    BOOST_REQUIRE(f.deliver_chunk());
    BOOST_TEST((f.b.seen.clusters.back() == identity(1).cluster));
}

BOOST_AUTO_TEST_CASE(few_chunks_wait_for_their_connection_and_none_for_a_peer_that_is_not_there) {
    fixture f;
    std::uint32_t taken = 0;
    while (f.a.end.send(chunk(taken, f.bytes))) ++taken;
    BOOST_TEST(taken == 7U);  // with their heads, eight are more than 8 MiB
    BOOST_TEST(f.a.end.send(heartbeat(1, 2, 1)));
    BOOST_REQUIRE(
        run_until(f.ctx, [&] { return f.came<messages::chunk_reply>().size() == taken; }));
    f.a.end.disconnect({2});
    BOOST_TEST(!f.a.end.send(chunk(0, {})));
    f.a.end.connect({2}, f.lines.at());
    BOOST_TEST(!f.a.end.send(chunk(0, {})));
}

BOOST_AUTO_TEST_CASE(over_a_connection_for_snapshots_nobody_is_met_and_nothing_else_is_heard) {
    fixture f;
    stranger s{f.ctx, f.b.at()};
    s.say(encode(hello{{}, 1, {2}, identity(1), false, lane::snapshots}));
    s.say(frame_of(chunk(0, {})));
    s.say(frame_of(heartbeat(1, 2, 9)));
    BOOST_REQUIRE(run_until(f.ctx, [&] { return !f.b.seen.refused.empty(); }));
    BOOST_TEST((f.b.seen.refused[0].code == errc::frame_corrupt));
    BOOST_TEST((f.b.seen.refused_ids[0] == node_id{}));
    BOOST_TEST(s.is_closed());
    BOOST_TEST(f.came<messages::chunk_reply>().size() == 1U);
    BOOST_TEST(f.came<messages::heartbeat>().size() == 1U);
    BOOST_TEST(f.b.seen.peers.size() == 1U);
    BOOST_TEST(f.b.seen.lost.empty());
    BOOST_TEST(exchange(f.ctx, f.a, f.b, 1, 2));
}

BOOST_AUTO_TEST_SUITE_END()
