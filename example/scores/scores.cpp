// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A server with eight worker threads and a map in memory, replicated (doc/existing_programs.md).
#include <boost/asio.hpp>
#include <iostream>
#include <map>
#include <quorate/parse_members.hpp>
#include <quorate/threaded_node.hpp>
#include <sstream>

namespace asio = boost::asio;
using asio::ip::tcp;

struct scores {  // the server's map, without its mutex
    struct add {
        std::string player;
        std::int32_t points = 0;
    };
    using command = std::variant<add>;  // one struct and one apply for each kind of write
    std::int64_t apply(add const& a) { return totals[a.player] += a.points; }
    std::int64_t total(std::string const& player) const {
        return totals.contains(player) ? totals.at(player) : 0;
    }
    std::map<std::string, std::int64_t> totals;
};

// Runs on any worker.
std::string answer(quorate::threaded_node<scores>& node, std::istringstream request) try {
    std::string verb, player;
    request >> verb >> player;
    if (std::int32_t points = 0; verb == "add" && request >> points)
        return std::to_string(node.propose(scores::add{player, points}));
    if (verb == "get")
        return std::to_string(node.read([&](scores const& s) { return s.total(player); }));
    return "failed: send add PLAYER POINTS, or get PLAYER";
} catch (boost::system::system_error const& e) {
    bool const is_unknown = quorate::outcome_of(e.code()) == quorate::outcome::unknown;
    return (is_unknown ? "unknown: " : "failed: ") + quorate::message_of(e.code());
}

// The network code does not change. Each connection carries one request.
void accept_clients(tcp::acceptor& acceptor, asio::thread_pool& workers, auto const& handler) {
    acceptor.async_accept([&](auto, tcp::socket socket) {
        asio::post(workers, [&, client = tcp::iostream{std::move(socket)}]() mutable {
            client.expires_after(std::chrono::seconds{30});
            if (char line[256]; client.getline(line, sizeof line).good())
                client << handler(line) << std::endl;
        });
        accept_clients(acceptor, workers, handler);
    });
}

int main(int argc, char** argv) try {
    if (argc != 4) throw std::invalid_argument{"usage: scores ID MEMBERS PORT"};
    asio::io_context context;
    asio::signal_set signals{context, SIGINT, SIGTERM};
    signals.async_wait([&](auto const&...) { context.stop(); });
    auto const port = static_cast<asio::ip::port_type>(std::stoul(argv[3]));
    tcp::acceptor acceptor{context, {asio::ip::address_v4::loopback(), port}};

    quorate::node_options options;
    options.id = {std::stoul(argv[1])};
    options.store.directory = "data" + std::to_string(options.id.value);
    quorate::threaded_node<scores> node{options};
    node.start(quorate::parse_members(argv[2]));
    node.async_wait(quorate::until::stopped, [&](auto const&...) { context.stop(); });

    auto const handler = [&](char const* line) { return answer(node, std::istringstream{line}); };
    asio::thread_pool workers{8};  // destroyed before the node
    accept_clients(acceptor, workers, handler);
    context.run();
    return node.status().failure ? 1 : 0;
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
