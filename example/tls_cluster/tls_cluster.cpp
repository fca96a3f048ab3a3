// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// One of several servers that count together, encrypted, and tell Prometheus how they are.
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <quorate.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/transports/tls.hpp>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

namespace asio = boost::asio;
using asio::ip::tcp;
using quorate::observers::metrics;
using namespace std::chrono_literals;

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;  // only to open directories written by quorate 0.2
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;
};

struct policies : quorate::default_policies {
    using transport = quorate::transports::tls;
    using observer = metrics;
};
// Each call gives its error as a value: a server goes on.
using server_node =
    asio::as_tuple_t<asio::use_awaitable_t<>>::as_default_on_t<quorate::node<counter, policies>>;
constexpr auto tuple = asio::as_tuple(asio::use_awaitable);

asio::awaitable<void> count(server_node& node, std::vector<quorate::first_member> const& members) {
    // Node 1 begins the cluster, the others wait for it. On a directory with data both go on.
    quorate::error_code bad;
    quorate::start_report report;
    if (node.status().id.value != 1) std::tie(bad, report) = co_await node.async_join();
    else
        std::tie(bad, report) =
            co_await node.async_bootstrap(members, quorate::majority::of(1, 2, 3));
    if (bad) throw std::runtime_error(report.text);
    asio::steady_timer pause{co_await asio::this_coro::executor};
    for (;;) {
        co_await node.async_wait(quorate::until::leader_known);
        auto const [error, now] = co_await node.async_propose(1);
        if (error) std::cout << quorate::message_of(error) << std::endl;
        else std::cout << "counted " << now << std::endl;
        pause.expires_after(1s);
        co_await pause.async_wait(asio::use_awaitable);
    }
}

asio::awaitable<void> answer(tcp::socket& client, std::string const& text) {
    std::string request;
    std::string const reply =
        "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close\r\n"
        "Content-Length: " +
        std::to_string(text.size()) + "\r\n\r\n" + text;
    auto const [ec, size] = co_await asio::async_read_until(
        client, asio::dynamic_buffer(request, 4096), "\r\n\r\n", tuple);
    if (!ec) co_await asio::async_write(client, asio::buffer(reply), tuple);
}

// What Prometheus reads. One client has its turn at a time, and a second for it.
asio::awaitable<void> tell(tcp::acceptor& port, server_node& node, metrics::numbers const& seen) {
    using namespace asio::experimental::awaitable_operators;
    asio::steady_timer patience{port.get_executor()};
    for (;;) {
        auto [ec, client] = co_await port.async_accept(tuple);
        auto const text = to_prometheus(seen, node.status());
        patience.expires_after(1s);
        if (ec) co_await patience.async_wait(tuple);  // no file descriptor is left, for example
        else co_await (answer(client, text) || patience.async_wait(asio::use_awaitable));
    }
}

// tls_cluster ID ADDRESS ADDRESS ADDRESS: the one with this number, of three at these addresses.
int main(int argc, char** argv) try {
    auto const id = argc == 5 ? std::strtoull(argv[1], nullptr, 10) : 0;
    if (id < 1 || 3 < id)
        throw std::runtime_error(
            "usage: tls_cluster ID ADDRESS ADDRESS ADDRESS\n"
            "Runs node ID (1, 2 or 3) of the cluster whose nodes listen at these addresses.\n"
            "It reads node-ID.crt, node-ID.key and authority.crt from the directory tls.");
    std::vector<quorate::first_member> members;
    for (std::uint64_t n = 1; n <= 3; ++n) members.push_back({{n}, argv[n + 1]});

    auto const name = "node-" + std::string{argv[1]};
    metrics::numbers seen;
    asio::io_context context{1};
    asio::thread_pool disk{1};
    server_node::options options;
    options.id = {id};
    options.store.directory = name;
    options.disk = disk.get_executor();
    options.transport.listen = members[id - 1].address;
    options.transport.credentials = quorate::transports::tls_credentials{
        {"tls/" + name + ".crt", "tls/" + name + ".key", "tls/authority.crt"}};
    options.observer = metrics{seen};
    server_node node{context.get_executor(), options};

    auto const failed = [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    };
    tcp::acceptor port{context, {asio::ip::address_v4::loopback(), 0}};
    std::cout << "metrics: http://" << port.local_endpoint() << "/metrics" << std::endl;
    asio::co_spawn(context, count(node, members), failed);
    asio::co_spawn(context, tell(port, node, seen), failed);
    asio::signal_set signals{context, SIGINT, SIGTERM};
    signals.async_wait([&](auto, int) {  // a leader hands over before it goes
        node.async_stop([&](auto) { context.stop(); });
    });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
