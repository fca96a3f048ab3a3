// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>
#include <quorate.hpp>
#include <vector>

struct counter {
    using command = int;
    using result = int;  // only to open directories written by quorate 0.2
    int apply(int by) { return value += by; }
    int value = 0;
};

boost::asio::awaitable<void> count(quorate::node<counter>& node) {
    std::vector<quorate::first_member> const members{{{1}, "127.0.0.1:0"}};
    co_await node.async_start(members, boost::asio::use_awaitable);
    int const now = co_await node.async_propose(1, boost::asio::use_awaitable);
    std::cout << "run " << now << ", on disk" << std::endl;
    co_await node.async_stop(boost::asio::use_awaitable);
}

int main() {
    boost::asio::io_context context{1};
    quorate::node_options options;
    options.id = {1};
    options.store.directory = "data";
    options.nobody_else = true;
    quorate::node<counter> node{context.get_executor(), options};
    boost::asio::co_spawn(context, count(node), [](std::exception_ptr const& e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
}
