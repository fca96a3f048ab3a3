// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Is given one host's address. Writes to each group whose number it reads, and prints the outcome.
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <iostream>
#include <map>
#include <quorate/client.hpp>
#include <shards/shard.hpp>

int main(int argc, char** argv) try {
    if (argc != 2) return 2;
    boost::asio::io_context context;
    quorate::client<shard> all{context.get_executor(),
                               {.servers = {argv[1]}, .timeout = std::chrono::minutes{2}}};
    std::map<std::uint64_t, quorate::client<shard>> groups;
    for (std::uint64_t number = 0; std::cin >> number;) {
        auto& group = groups.try_emplace(number, all.for_group({number})).first->second;
        group.async_propose(shard::put{"client", "was here"}, [&](quorate::error_code ec, auto...) {
            std::cout << (ec ? quorate::message_of(ec) : "ok") << '\n' << std::flush;
            context.stop();
        });
        context.restart();
        context.run();
    }
} catch (std::exception const& e) {
    std::cout << e.what() << '\n';
    return 1;
}
