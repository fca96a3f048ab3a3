// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a program costs that uses Boost.Asio and nothing of quorate: an echo server.
#include <array>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <utility>

namespace asio = boost::asio;
using asio::ip::tcp;
constexpr auto tuple = asio::as_tuple(asio::use_awaitable);

asio::awaitable<void> echo(tcp::socket peer) {
    std::array<char, 4096> bytes;
    for (;;) {
        auto const [bad, n] = co_await peer.async_read_some(asio::buffer(bytes), tuple);
        if (bad) co_return;
        auto const [gone, sent] = co_await asio::async_write(peer, asio::buffer(bytes, n), tuple);
        if (gone) co_return;
    }
}

asio::awaitable<void> serve(tcp::acceptor acceptor) {
    for (;;) {
        auto peer = co_await acceptor.async_accept(asio::use_awaitable);
        asio::co_spawn(peer.get_executor(), echo(std::move(peer)), asio::detached);
    }
}

int main() {
    asio::io_context context{1};
    tcp::acceptor acceptor{context, {asio::ip::address_v4::loopback(), 0}};
    asio::co_spawn(context, serve(std::move(acceptor)), asio::detached);
    context.run();
}
