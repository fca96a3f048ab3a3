// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Is given one host's address. For each group number on its input, it writes, reads the value back,
// and prints the outcome.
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
        auto const report = [&](quorate::error_code ec, bool is_right) {
            std::cout << (ec         ? quorate::message_of(ec)
                          : is_right ? "ok"
                                     : "wrong value")
                      << '\n'
                      << std::flush;
            context.stop();
        };
        group.async_propose(shard::put{"client", "was here"}, [&](quorate::error_code ec, auto...) {
            if (ec) return report(ec, false);
            group.async_read(shard::get{"client"},
                             [&](quorate::error_code e, auto const& value, auto...) {
                                 report(e, value == "was here");
                             });
        });
        context.restart();
        context.run();
    }
} catch (std::exception const& e) {
    std::cout << e.what() << '\n';
    return 1;
}
