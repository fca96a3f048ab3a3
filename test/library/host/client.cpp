// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The clients of groups against real hosts. Faults come at counts of writes, not at times.
#include <netinet/in.h>
#include <sys/socket.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/client.hpp>
#include <quorate/server.hpp>
#include <string>
#include <string_view>
#include <support/served_machine.hpp>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_client)

using namespace host_test;
using served_test::tally;

/// Hosts with a server each.
struct served_hosts : fleet<default_policies, sessions<tally>> {
    void start(std::uint64_t id) {
        servers.try_emplace(id, make(id),
                            server_options{.listen = "0", .log = [](std::string_view) {}});
        BOOST_REQUIRE(!completed([&](auto h) { at(id).async_open(std::move(h)); }));
    }
    /// No connection ends because the machine is slow.
    client_options options_for(std::uint64_t id) const {
        return {.servers = {servers.at(id).local_address()},
                .timeout = 5min,
                .silence = 5min,
                .connect_timeout = 5min};
    }
    /// The connections from this process to the server of a host.
    int connections_to(std::uint64_t id) const {
        auto const address = servers.at(id).local_address();
        int count = 0;
        for (int fd = 3; fd != 1024; ++fd) {
            sockaddr_in peer{};
            socklen_t size = sizeof peer;
            if (::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) == 0 &&
                peer.sin_family == AF_INET)
                count += address.ends_with(":" + std::to_string(ntohs(peer.sin_port)));
        }
        return count;
    }

    std::map<std::uint64_t, quorate::server> servers;
};

/// Keeps four writes in flight for each group. Each adds 1, so the n-th must return n.
class counted_groups {
public:
    counted_groups(client_options const& options, std::uint64_t groups)
        : all_{io_.get_executor(), options} {
        for (std::uint64_t g = 1; g <= groups; ++g) shards_.push_back({all_.for_group({g})});
    }

    void begin() {
        is_writing_ = true;
        for (auto& s : shards_)
            for (int i = 0; i != 4; ++i) write(s);
    }
    /// Returns when each group has completed further writes that began after this call.
    void advance() {
        for (auto& s : shards_) s.goal = s.begun + 4;
        for (auto const& s : shards_)
            while (s.ended < s.goal) BOOST_REQUIRE(io_.run_one() != 0);
    }
    void finish() {
        is_writing_ = false;
        for (auto& s : shards_) {
            while (s.ended < s.begun) BOOST_REQUIRE(io_.run_one() != 0);
            BOOST_TEST(run(s.client.async_read(tally::total{}, boost::asio::use_future)) ==
                       s.begun);
        }
        BOOST_TEST(wrong_ == "");
    }

private:
    struct shard {
        quorate::client<tally> client;
        std::int64_t begun = 0;
        std::int64_t ended = 0;
        std::int64_t goal = 0;
    };

    template <class T>
    T run(std::future<T> result) {
        while (result.wait_for(0s) != std::future_status::ready) BOOST_REQUIRE(io_.run_one() != 0);
        return result.get();
    }
    void write(shard& s) {
        s.client.async_propose(tally::add{1}, [this, &s, n = ++s.begun](error_code ec, auto sum) {
            if (wrong_.empty() && (ec || sum != n))
                wrong_ = "write " + std::to_string(n) + ": " +
                         (ec ? message_of(ec) : std::to_string(sum));
            ++s.ended;
            if (is_writing_) write(s);
        });
    }

    boost::asio::io_context io_;
    quorate::client<tally> all_;
    std::deque<shard> shards_;
    bool is_writing_ = false;
    std::string wrong_;
};

BOOST_FIXTURE_TEST_CASE(counted_writes_run_once_and_in_order_while_groups_move, served_hosts) {
    constexpr std::uint64_t groups = 40;
    for (std::uint64_t id = 1; id <= 4; ++id) start(id);
    for (std::uint64_t g = 1; g <= groups; ++g)
        BOOST_REQUIRE(!create(
            1, {g},
            members(g == 1 ? std::vector<std::uint64_t>{1} : std::vector<std::uint64_t>{1, 2, 3})));
    counted_groups load{options_for(2), groups};
    load.begin();
    load.advance();

    // The client has not heard of host 4, and none of the group's members remains.
    BOOST_REQUIRE(change({1}, {4}));
    BOOST_REQUIRE(eventually([&] { return !at(1).find({1}); }));
    load.advance();
    for (std::uint64_t id = 1; id <= 4; ++id) BOOST_TEST(connections_to(id) == 1);

    BOOST_REQUIRE(!stop(2));  // the only one whose address was given
    load.advance();
    load.finish();
}

// (rule: witness-serves-nothing)
BOOST_FIXTURE_TEST_CASE(a_client_that_knows_only_a_witness_finds_the_servers, served_hosts) {
    constexpr std::uint64_t groups = 6;
    configure = [](auto& o) { o.witness = o.id.value == 3; };
    for (std::uint64_t id = 1; id <= 3; ++id) start(id);
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_REQUIRE(!create(1, {g}, members()));
    counted_groups load{options_for(3), groups};
    load.begin();
    load.advance();
    BOOST_REQUIRE(!stop(1));
    load.advance();
    load.finish();
}

BOOST_FIXTURE_TEST_CASE(a_group_is_served_until_it_is_destroyed, served_hosts) {
    using boost::asio::use_future;
    for (std::uint64_t id = 1; id <= 2; ++id) start(id);
    BOOST_REQUIRE(!create(1, {17}, members({1, 2})));
    auto const executor = context.get_executor();
    auto const options = options_for(1);

    quorate::client<tally> all{executor, options};
    quorate::client<tally> shard = all.for_group({17});
    auto sum = shard.async_propose(tally::add{5}, use_future);
    BOOST_TEST(sum.get() == 5);

    auto other = all.for_group({17});
    BOOST_TEST(other.async_read(tally::total{}, at_least{shard.seen()}, use_future).get() == 5);
    auto changed = other.async_watch(tally::total{}, 5, patience, use_future);
    BOOST_TEST(shard.async_propose(tally::add{1}, use_future).get() == 6);
    BOOST_TEST(changed.get() == 6);

    auto const write_to = [](quorate::client<tally>& c) {
        return completed([&](auto h) { c.async_propose(tally::add{1}, std::move(h)); });
    };
    BOOST_TEST(message_of(write_to(all)).find("for_group") != std::string::npos);

    auto watch = started([&](auto h) { other.async_watch(tally::total{}, 6, std::move(h)); });
    BOOST_REQUIRE(
        at_leader({17}, [](auto& host, auto h) { host.async_destroy({17}, std::move(h)); }));
    // On a slow machine a replica may have missed its removal.
    for (auto& [id, host] : hosts)
        completed([&h = host](auto done) { h.async_drop({17}, std::move(done)); });
    BOOST_TEST((result_of(watch) == errc::wrong_group));
    BOOST_TEST(message_of(write_to(shard)).starts_with("no reachable host has group 17"));
}

BOOST_AUTO_TEST_SUITE_END()
