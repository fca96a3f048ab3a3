// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// rocksdb_log DIRECTORY IN_FLIGHT PAYLOAD_BYTES SECONDS: prints the writes per second of a lone
// node on log_stores::rocksdb. rocksdb_log.py also compiles it with the headers of fb26f50a.
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <quorate.hpp>
#include <quorate/log_stores/rocksdb.hpp>
#include <string>
#include <vector>

namespace {

struct byte_counter {
    using command = std::string;
    std::uint64_t apply(command const& c) { return bytes += c.size(); }
    std::uint64_t bytes = 0;
};
struct policies : quorate::default_policies {
    using log_store = quorate::log_stores::rocksdb;
};
using node = quorate::node<byte_counter, policies>;
using steady = std::chrono::steady_clock;

void require(quorate::error_code ec) {
    if (!ec) return;
    std::cerr << quorate::message_of(ec) << '\n';
    std::_Exit(1);
}

/// Each completed write starts another one, until the time is over.
struct writers {
    node& target;
    std::string payload;
    steady::duration length;
    steady::time_point begin{};
    std::uint64_t done = 0;
    int running = 0;

    void start(int in_flight) {
        begin = steady::now();
        for (running = 0; running < in_flight; ++running) write();
    }
    void write() {
        target.async_propose(payload, [this](quorate::error_code ec, std::uint64_t) {
            require(ec);
            ++done;
            std::chrono::duration<double> const passed = steady::now() - begin;
            if (passed < length) return write();
            if (--running != 0) return;
            std::cout << static_cast<double>(done) / passed.count() << '\n';
            target.async_stop(require);
        });
    }
};

}  // namespace

int main(int argc, char** argv) {
    if (argc != 5) return 2;
    int const in_flight = std::stoi(argv[2]);
    boost::asio::io_context context{1};
    boost::asio::thread_pool disk{1};
    quorate::node_options<policies> options;
    options.id = {1};
    options.store.directory = argv[1];
    options.nobody_else = true;
    options.disk = disk.get_executor();
    node n{context.get_executor(), options};
    writers load{n, std::string(std::stoul(argv[3]), 'x'),
                 std::chrono::seconds{std::stoi(argv[4])}};
    std::vector<quorate::first_member> const members{{{1}, "127.0.0.1:0"}};
    n.async_bootstrap(members, [&](quorate::error_code ec, auto const&) {
        require(ec);
        n.async_wait(quorate::until::leader_known, [&](quorate::error_code waited, auto const&) {
            require(waited);
            load.start(in_flight);
        });
    });
    context.run();
}
