// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A host with a catalog, inside a program (doc/groups.md). It asks for its groups at every start,
// and gets each only once. Usage: shard_catalog DIRECTORY
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <exception>
#include <iostream>
#include <quorate/catalog.hpp>
#include <vector>
#include "shard.hpp"

using boost::asio::use_awaitable;
using namespace std::chrono_literals;

boost::asio::awaitable<void> run(quorate::host<shard>& host) {
    std::vector<quorate::first_member> const first_hosts{{{1}, "127.0.0.1:0"}};
    quorate::catalog catalog{host, {.hosts = first_hosts, .zone = "east", .stable_after = 1s}};
    co_await host.async_open(use_awaitable);
    auto const groups = quorate::group_set::of({1, 100});
    co_await catalog.async_create(groups, /* replicas */ 1, use_awaitable);

    auto const node = host.find({17});  // with more hosts, this one may have no replica
    shard::put const row{"a", "b"};
    co_await node->async_propose(row, use_awaitable);
    auto const live = co_await catalog.async_groups(use_awaitable);
    std::cout << "wrote to one of the " << live.name() << '\n';
    co_await host.async_stop(use_awaitable);
}

int main(int argc, char** argv) try {
    if (argc != 2) {
        std::cerr << "usage: shard_catalog DIRECTORY\n";
        return 2;
    }
    boost::asio::io_context context;
    quorate::host<shard> host{context.get_executor(),
                              {.id = {1}, .name = "shards", .directory = argv[1]}};
    boost::asio::co_spawn(context, run(host), [](std::exception_ptr const& error) {
        if (error) std::rethrow_exception(error);
    });
    context.run();
} catch (boost::system::system_error const& e) {
    std::cerr << quorate::message_of(e.code()) << '\n';
    return 1;
}
