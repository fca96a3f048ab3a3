// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a scraped admin port costs the writes: bench_admin [ROUNDS].
//
// Three nodes on disk share one thread with the leader's admin_server, and 64 writes of 256 bytes
// are in flight. In each round they run for a second without scrapes, with one scrape, and with 100
// scrapes, in a rotating order. One scrape is below the noise, so the last figure shows its cost.
#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <quorate.hpp>
#include <quorate/admin_server.hpp>
#include <stdexcept>
#include <string>
#include <support/http_caller.hpp>
#include <support/temporary_directory.hpp>
#include <thread>
#include <vector>

namespace bench_admin {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using steady = std::chrono::steady_clock;

struct sink {
    using command = std::array<std::uint8_t, 256>;
    using result = void;
    static constexpr bool loads_in_place = false;
    void apply(command const&) {}
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
};

void keep_writing(quorate::node<sink>& node, std::atomic<std::uint64_t>& written) {
    node.async_propose({}, [&](quorate::error_code ec) {
        if (ec) return;
        written.fetch_add(1, std::memory_order_relaxed);
        keep_writing(node, written);
    });
}

/// The writes in one second with so many scrapes, each on a new connection.
double rate_with(int scrapes, std::string const& address,
                 std::atomic<std::uint64_t> const& written) {
    auto const start = steady::now();
    auto const before = written.load();
    for (int i = 0; i < scrapes; ++i) {
        std::this_thread::sleep_until(start + i * 1000ms / scrapes);
        if (!http_test::ask(address, "GET", "/metrics").has("quorate_apply_seconds"))
            throw std::runtime_error{"the scrape failed"};
    }
    std::this_thread::sleep_until(start + 1s);
    return static_cast<double>(written.load() - before) /
           std::chrono::duration<double>{steady::now() - start}.count();
}

void measure(std::size_t rounds, std::string const& address,
             std::atomic<std::uint64_t> const& written) {
    constexpr std::array scrapes{0, 1, 100};
    std::array<std::vector<double>, 3> figures;  // writes a second, and two ratios to that
    for (std::size_t round = 0; round < rounds; ++round) {
        std::array<double, 3> rates{};
        for (std::size_t i = round; i < round + 3; ++i)
            rates[i % 3] = rate_with(scrapes[i % 3], address, written);
        for (std::size_t i = 0; i < 3; ++i)
            figures[i].push_back(i == 0 ? rates[0] : rates[i] / rates[0]);
    }
    for (auto& f : figures) std::ranges::sort(f);
    std::printf("without scrapes: %.0f writes a second (median of %zu rounds)\n",
                figures[0][rounds / 2], rounds);
    for (std::size_t i = 1; i < 3; ++i)
        std::printf("%3d a second: %.3f of that (quartiles %.3f and %.3f)\n", scrapes[i],
                    figures[i][rounds / 2], figures[i][rounds / 4], figures[i][3 * rounds / 4]);
}

}  // namespace bench_admin

int main(int argc, char** argv) {
    using namespace bench_admin;
    wal_test::temporary_directory const directory;
    std::atomic<std::uint64_t> written = 0;
    asio::thread_pool disk{3};
    asio::io_context context{1};
    std::deque<quorate::node<sink>> nodes;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        quorate::node_options o;
        o.id = {id};
        o.store.directory = directory.path() + "/" + std::to_string(id);
        o.disk = disk.get_executor();
        nodes.emplace_back(context.get_executor(), o);
    }
    quorate::observers::metrics::numbers const numbers;  // for a page of the full size
    quorate::admin_server const admin{nodes[0], {.listen = "0", .metrics = &numbers}};
    std::thread network{[&] { context.run(); }};

    std::vector<quorate::first_member> members{{{1}, "127.0.0.1:0"}};
    for (std::uint64_t id = 2; id <= 3; ++id) {
        nodes[id - 1].async_join(asio::use_future).get();
        members.push_back({{id}, nodes[id - 1].local_address()});
    }
    nodes[0].async_bootstrap(members, asio::use_future).get();
    nodes[0].async_wait(quorate::until::leader_known, asio::use_future).get();
    if (auto const leader = nodes[0].status().leader.value; leader != 1)
        nodes[leader - 1].async_transfer_leadership({1}, asio::use_future).get();
    nodes[0].async_lead(asio::use_future).get();
    for (int i = 0; i < 64; ++i) keep_writing(nodes[0], written);

    measure(argc > 1 ? std::max(1UL, std::strtoul(argv[1], nullptr, 10)) : 21,
            admin.local_address(), written);
    context.stop();
    network.join();
}
