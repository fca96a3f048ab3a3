// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The smallest whole program: a durable counter, in a cluster of one node. Run it again and it goes
// on counting.
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <quorate.hpp>
#include <stdexcept>
#include <string_view>
#include <vector>

struct counter {  // the state machine: what the log means
    using command = std::int64_t;
    using result = std::int64_t;  // only to open directories written by quorate 0.2
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;
};

namespace asio = boost::asio;
constexpr auto tuple = asio::as_tuple(asio::use_awaitable);

asio::awaitable<void> count(quorate::node<counter>& node) {
    std::vector<quorate::first_member> const members{{{1}, "127.0.0.1:0"}};
    auto const [ec, report] = co_await node.async_bootstrap(members, tuple);
    if (ec) throw std::runtime_error(report.text);  // what is wrong, and where
    std::cout << report.text << std::endl;          // what it found
    co_await node.async_wait(quorate::until::leader_known, asio::use_awaitable);
    auto const [error, now] = co_await node.async_propose(5, tuple);  // on disk, and applied
    std::cout << "added 5: " << quorate::message_of(error) << ", now " << now << std::endl;
    auto const seen =
        co_await node.async_read([](counter const& c) { return c.value; }, asio::use_awaitable);
    std::cout << "read back: " << seen << std::endl;  // linearizable
    co_await node.async_stop(asio::use_awaitable);
}

int main(int argc, char** argv) try {
    if (argc > 2 || (argc == 2 && argv[1][0] == '-')) {
        std::cerr << "usage: counter [DIRECTORY]\n"
                     "The log is stored in DIRECTORY, or by default in a temporary directory."
                  << std::endl;
        return argc == 2 && std::string_view{argv[1]} == "--help" ? 0 : 2;
    }
    quorate::node_options options;
    options.id = {1};
    options.store.directory =
        argc > 1 ? argv[1] : (std::filesystem::temp_directory_path() / "quorate-counter").string();
    options.nobody_else = true;  // otherwise it first listens for members that know it
    asio::io_context context{1};
    asio::thread_pool disk{1};  // writes the log, and nothing waits for it that need not
    options.disk = disk.get_executor();
    quorate::node<counter> node{context.get_executor(), options};
    asio::co_spawn(context, count(node), [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
