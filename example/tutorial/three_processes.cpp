// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <iostream>
#include <quorate.hpp>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

namespace asio = boost::asio;

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

using counter_node = quorate::node<counter>;
using member_list = std::vector<quorate::first_member>;
constexpr auto token = asio::as_tuple(asio::use_awaitable);  // returns errors instead of throwing

asio::awaitable<void> start(counter_node& node, member_list const& members, bool is_new) {
    quorate::error_code error;
    quorate::start_report report;
    if (!is_new) std::tie(error, report) = co_await node.async_open(token);
    else if (node.status().id.value != 1) std::tie(error, report) = co_await node.async_join(token);
    else std::tie(error, report) = co_await node.async_bootstrap(members, token);
    if (error) throw std::runtime_error(report.text);
}

asio::awaitable<void> count(counter_node& node, member_list const& members, bool is_new) {
    co_await start(node, members, is_new);
    asio::steady_timer timer{node.get_executor()};
    for (;;) {
        auto const [error, now] = co_await node.async_propose(1, token);
        auto const status = node.status();
        std::cout << "node " << status.id.value << (status.is_leader() ? " (leader)" : "");
        if (error) std::cout << " failed: " << quorate::message_of(error) << std::endl;
        else std::cout << " counted " << now << std::endl;
        timer.expires_after(std::chrono::seconds{1});
        co_await timer.async_wait(token);
    }
}

int main(int argc, char** argv) try {
    std::vector<std::string> const args(argv + 1, argv + argc);
    if (args.size() != 5 || (args[0] != "new" && args[0] != "open") ||
        (args[1] != "1" && args[1] != "2" && args[1] != "3"))
        throw std::runtime_error("usage: main new|open 1|2|3 ADDRESS ADDRESS ADDRESS");
    member_list const members{{{1}, args[2]}, {{2}, args[3]}, {{3}, args[4]}};
    auto const& self = members[std::stoul(args[1]) - 1];

    asio::io_context context{1};
    counter_node::options options;
    options.id = self.id;
    options.store.directory = "data" + args[1];
    options.transport.listen = self.address;
    counter_node node{context.get_executor(), options};
    bool const is_new = args[0] == "new";
    asio::co_spawn(context, count(node, members, is_new), [](std::exception_ptr const& e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
