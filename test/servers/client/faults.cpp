// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Counted writes of several clients, while real servers are killed and paused and connections are
// cut. Faults come at counts of writes, not at times. QUORATE_CLIENT_WRITES sets their number.
#include <netinet/in.h>
#include <signal.h>
#include <sys/socket.h>
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <quorate/client.hpp>
#include <servers/kv/servers.hpp>
#include <string>
#include <support/http_caller.hpp>
#include <support/order_book.hpp>
#include <support/seeds.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(client_faults)

using namespace std::chrono_literals;
using client_test::order_book;
using quorate::error_code;

namespace {

/// Waits until all servers are ready, and returns the one that leads.
std::size_t ready_leader(process::cluster const& servers) {
    std::size_t leader = 0;
    auto const look = [&] {
        leader = 0;
        for (std::size_t id = 1; id <= servers.size(); ++id) {
            auto const address = servers.client_address(id);
            if (http_test::ask(address, "GET", "/ready").status != 200) return false;
            if (http_test::ask(address, "GET", "/v1/status").has(R"("role":"leader")")) leader = id;
        }
        return leader != 0;
    };
    BOOST_REQUIRE_MESSAGE(process::eventually(look, 120s), servers.logs());
    return leader;
}

/// Shuts down the connections of this process to the servers, and returns their number.
int cut_connections(process::cluster const& servers) {
    int count = 0;
    for (int fd = 3; fd != 1024; ++fd) {
        sockaddr_in peer{};
        socklen_t size = sizeof peer;
        if (::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) != 0) continue;
        auto const address = "127.0.0.1:" + std::to_string(ntohs(peer.sin_port));
        for (std::size_t id = 1; id <= servers.size(); ++id)
            if (peer.sin_family == AF_INET && address == servers.client_address(id))
                count += ::shutdown(fd, SHUT_RDWR) == 0;
    }
    return count;
}

/// Four clients. Each knows one server, and keeps 256 writes and two reads in flight.
class counted_load {
public:
    explicit counted_load(process::cluster const& servers) {
        for (std::size_t i = 0; i != 4; ++i)
            clients_.emplace_back(
                io_.get_executor(),
                quorate::client_options{.servers = {servers.client_address(1 + i % 3)},
                                        .timeout = 5min});
    }

    client_test::order_checker check;
    std::uint64_t reads = 0;

    void begin(std::uint64_t writes) {
        left_ = writes;
        ended_ = 0;
        for (std::uint32_t id = 0; id != clients_.size(); ++id) {
            for (int i = 0; i != 256; ++i) write(id);
            read(id), read(id);
        }
    }
    void run_until_ended(std::uint64_t writes) {
        while (ended_ < writes) BOOST_REQUIRE(io_.run_one() != 0);
    }
    void finish() {
        while (pending_ != 0) BOOST_REQUIRE(io_.run_one() != 0);
    }
    void check_end() {
        for (std::uint32_t id = 0; id != clients_.size(); ++id) {
            ++pending_;
            clients_[id].async_read(order_book::runs_of{id},
                                    [this, id](error_code ec, auto const& runs) {
                                        BOOST_TEST(!ec);
                                        check.check_end(id, runs, true);
                                        --pending_;
                                    });
        }
        finish();
    }

private:
    void write(std::uint32_t id) {
        if (left_ == 0) return;
        --left_, ++pending_;
        auto const w = check.begin_write(id);
        clients_[id].async_propose(w.step, [this, w](error_code ec, std::uint64_t place) {
            if (ec) check.require(false, quorate::message_of(ec).c_str(), w.step.number);
            check.end_write(w, ec, place);
            --pending_, ++ended_;
            write(w.step.client);
        });
    }
    void read(std::uint32_t id) {
        if (left_ == 0) return;
        ++pending_;
        clients_[id].async_read(order_book::total{}, [this, id, floor = check.known()](
                                                         error_code ec, std::uint64_t total) {
            if (ec) check.require(false, quorate::message_of(ec).c_str());
            else check.end_read(floor, total);
            --pending_, ++reads;
            read(id);
        });
    }

    boost::asio::io_context io_;
    std::deque<quorate::client<order_book>> clients_;
    std::uint64_t left_ = 0;
    std::uint64_t ended_ = 0;
    std::uint64_t pending_ = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(counted_writes_run_once_and_in_order_and_reads_are_linearizable) {
    enum fault : std::uint8_t { cut, kill, pause };
    auto const writes = test::from_environment("QUORATE_CLIENT_WRITES", 48'000);
    auto const rounds = std::clamp<std::uint64_t>(writes / 8'000, 1, 50);
    auto const each = writes / rounds;

    process::cluster servers{3};
    servers.server = QUORATE_ORDER_SERVER_BINARY;
    servers.options = {"--election-timeout", "500"};
    for (std::size_t id = 1; id <= 3; ++id) servers.start(id);
    counted_load load{servers};
    int cuts = 0;
    for (std::uint64_t round = 0; round != rounds; ++round) {
        auto const what = static_cast<fault>(round % 3);
        auto const leader = ready_leader(servers);
        load.begin(each);
        load.run_until_ended(each / 4);
        if (what == kill) servers[leader].kill();
        if (what == pause) servers[leader].signal(SIGSTOP);
        for (std::uint64_t part = 3; part <= 6; ++part) {
            if (what == cut) cuts += cut_connections(servers);
            load.run_until_ended(each * part / 8);
        }
        // A paused server still has the writes that it was sent.
        if (what == kill) servers.start(leader);
        if (what == pause) servers[leader].signal(SIGCONT);
        load.finish();
        BOOST_REQUIRE_MESSAGE(load.check.violation().empty(), load.check.violation());
    }
    load.check_end();
    BOOST_TEST(load.check.violation() == "");
    BOOST_TEST(load.check.writes(quorate::outcome::applied) == rounds * each);
    BOOST_TEST(cuts != 0);
    BOOST_TEST_MESSAGE(rounds * each << " writes and " << load.reads << " reads in " << rounds
                                     << " rounds of faults; " << cuts << " connections were cut");
}

BOOST_AUTO_TEST_CASE(the_example_client_uses_the_example_server) {
    process::cluster servers{1};
    servers.server = QUORATE_STOCK_BINARY;
    servers.start(1);
    auto const command = [&](std::vector<std::string> words) {
        words.insert(words.begin(), {QUORATE_STOCK_CLIENT_BINARY, servers.client_address(1)});
        return words;
    };
    auto const run = [&](std::vector<std::string> const& words) {
        return process::run(servers, command(words));
    };
    BOOST_TEST(run({"add", "nail", "5"}).code == 0);
    process::child const watch{command({"watch", "nail"}), servers.path("watch")};
    BOOST_REQUIRE(process::eventually([&] { return watch.output() == "5\n"; }));
    BOOST_TEST(run({"take", "nail", "6"}).code == 1);
    BOOST_TEST(run({"take", "nail", "2"}).text == "taken\n");
    BOOST_TEST(run({"left", "nail"}).text == "3\n");
    BOOST_TEST(process::eventually([&] { return watch.output() == "5\n3\n"; }));
    BOOST_TEST(run({"add", "nail", "-1"}).code == 2);

    process::child load{command({"load"}), servers.path("load")};
    BOOST_REQUIRE(process::eventually([&] { return load.output().starts_with("writing"); }));
    load.signal(SIGTERM);
    BOOST_TEST(load.wait(90s).value_or(-1) == 0);
    BOOST_TEST(load.output().ends_with("unknown 0, doubled 0, lost 0\n"), load.output());
}

BOOST_AUTO_TEST_SUITE_END()
