// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: backup-behind-a-read)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/backups/take.hpp>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

/// What a backup has, and whose it is.
BOOST_AUTO_TEST_SUITE(node_backup)

using namespace quorate_test;

namespace {

using node_type = quorate::node<counter, test_policies>;

struct with_backups : basic_cluster<test_policies, counter> {
    using basic_cluster::basic_cluster;

    void write(std::uint64_t at) {
        outcome_of_call<std::int64_t> one;
        (*this)[at].async_propose(1, one.handler());
        BOOST_REQUIRE(until([&] { return one.calls != 0; }));
        BOOST_REQUIRE(!one.ec);
    }
    std::pair<error_code, node_type::backup> back_up(std::uint64_t at) {
        std::pair<error_code, node_type::backup> got;
        int calls = 0;
        quorate::backups::async_take((*this)[at], [&](error_code ec, node_type::backup b) {
            got = {ec, std::move(b)};
            ++calls;
        });
        until([&] { return calls != 0; });
        BOOST_TEST(calls == 1);
        return got;
    }
    static std::int64_t value_in(node_type::backup& b) {
        quorate::snapshot_chunk c;
        BOOST_REQUIRE(!b.read(0, c));
        quorate::reader in{c.bytes};
        return static_cast<std::int64_t>(in.u64());
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_follower_gives_what_was_acknowledged_at_the_leader_before) {
    with_backups c;
    BOOST_REQUIRE(c.start());
    auto const follower = c.follower();
    for (int value = 1; value <= 3; ++value) {
        c.write(c.leader());
        auto [ec, b] = c.back_up(follower);
        BOOST_REQUIRE(!ec);
        BOOST_TEST(c.value_in(b) == value);
        BOOST_TEST((b.head().cluster == c[1].status().cluster));
    }
}

// It still knows the leader, and has not heard of what the others have committed meanwhile.
BOOST_AUTO_TEST_CASE(a_follower_that_lags_gives_no_old_state) {
    with_backups c;
    BOOST_REQUIRE(c.start());
    auto const follower = c.follower();
    c.isolate(follower);
    c.write(c.leader());
    c.reconnect(follower);
    auto got = c.back_up(follower);
    for (int i = 0; i < 100 && got.first; ++i) {
        c.pass(10ms);
        got = c.back_up(follower);
    }
    BOOST_REQUIRE(!got.first);
    BOOST_TEST(c.value_in(got.second) == 1);
}

BOOST_AUTO_TEST_CASE(it_stays_as_long_as_its_reader_wants) {
    with_backups c{1};
    BOOST_REQUIRE(c.start());
    c.write(1);
    auto [ec, b] = c.back_up(1);
    BOOST_REQUIRE(!ec);
    for (int i = 0; i < 4; ++i) {
        c.write(1);
        BOOST_REQUIRE(!c.back_up(1).first);
    }
    BOOST_TEST(c.value_in(b) == 1);
    c.destroy(1);
    c.settle();
    BOOST_TEST(c.value_in(b) == 1);
}

BOOST_AUTO_TEST_CASE(it_can_be_cancelled_at_any_moment) {
    with_backups c{1};
    BOOST_REQUIRE(c.start());
    int cancelled = 0;
    for (int handlers = 0; handlers < 30; ++handlers) {
        c.write(1);
        boost::asio::cancellation_signal signal;
        std::vector<error_code> ended;
        quorate::backups::async_take(
            c[1], boost::asio::bind_cancellation_slot(
                      signal.slot(),
                      [&](error_code ec, node_type::backup const&) { ended.push_back(ec); }));
        c.context.restart();
        for (int i = 0; i < handlers && ended.empty(); ++i) c.context.poll_one();
        bool const is_under_way = ended.empty();
        signal.emit(boost::asio::cancellation_type::terminal);
        BOOST_REQUIRE(c.until([&] { return !ended.empty(); }));
        c.settle();
        BOOST_REQUIRE(ended.size() == 1U);
        bool const was_cancelled = ended[0] == quorate::errc::cancelled;
        BOOST_TEST((was_cancelled || !ended[0]));
        // The last handler may have been posted already.
        cancelled += is_under_way && was_cancelled;
        if (handlers < 8) BOOST_TEST(was_cancelled, handlers);
    }
    BOOST_TEST(cancelled >= 8);
}

BOOST_AUTO_TEST_CASE(without_a_leader_there_is_none) {
    with_backups c;
    BOOST_REQUIRE(c.start());
    auto const left = c.follower();
    for (std::uint64_t id = 1; id <= 3; ++id)
        if (id != left) c.destroy(id);
    c.pass(5s);
    BOOST_TEST((c.back_up(left).first == quorate::errc::no_leader));
}

BOOST_AUTO_TEST_SUITE_END()
