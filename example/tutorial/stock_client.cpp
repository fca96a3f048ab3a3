// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A client of stock.cpp. Its arguments are the addresses of the servers.
// clang-format off
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>
#include <quorate/client.hpp>

namespace asio = boost::asio;

// A client needs only the declarations of the state machine.
struct stock {
    struct add { std::string article; std::uint32_t count; };
    struct take { std::string article; std::uint32_t count; };
    struct left { std::string article; };
    using command = std::variant<add, take>;
    using query = std::variant<left>;

    bool apply(add const&);
    bool apply(take const&);
    std::uint64_t answer(left const&) const;
};

asio::awaitable<void> add_screws(quorate::client_options options) {
    quorate::client<stock> shop{co_await asio::this_coro::executor, options};
    stock::add const add{"screw", 7};
    co_await shop.async_propose(add, asio::use_awaitable);
    stock::left const left{"screw"};
    auto const count = co_await shop.async_read(left, asio::use_awaitable);
    std::cout << count << " screws are left\n";
}

int main(int argc, char** argv) try {
    quorate::client_options options;
    options.servers.assign(argv + 1, argv + argc);
    asio::io_context io;
    asio::co_spawn(io, add_screws(options), [](std::exception_ptr const& error) {
        if (error) std::rethrow_exception(error);
    });
    io.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
