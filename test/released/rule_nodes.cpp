// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Embedded nodes with a quorum rule, for stored.py. Their files are in the working directory.
//
//   rule_nodes create    bootstraps three nodes, adds 40, takes a backup, and adds 2
//   rule_nodes open      opens them
//   rule_nodes restore   restores the backup as node 4
//   rule_nodes restored  opens that node
//
// After opening, it prints the sum at each node and whether the rule decides, and adds 100. It
// always ends as in a crash.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <exception>
#include <iostream>
#include <quorate.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/rule_policies.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace asio = boost::asio;

struct counter {
    using command = std::int64_t;
    std::int64_t apply(command delta) { return sum += delta; }
    std::int64_t sum = 0;
};
using counter_node =
    asio::use_awaitable_t<>::as_default_on_t<quorate::node<counter, quorate::rule_policies>>;
using quorum = quorate::rule_policies::quorum;

constexpr bool commits(quorate::votes v) { return v.has(1) && v.count() >= 2; }
constexpr auto rule = quorate::rule_of({1, 2, 3}, commits);
constexpr char backup_file[] = "rule_nodes.backup";

void check(quorate::failure const& bad) {
    if (bad) throw std::runtime_error{bad.text};
}

std::string address_of(std::uint64_t id) { return "127.0.0.1:" + std::to_string(29040 + id); }

counter_node::options options_of(std::uint64_t id, asio::thread_pool& disk) {
    counter_node::options options;
    options.id = {id};
    options.disk = disk.get_executor();
    options.disk_reserve_bytes = 0;
    options.store.directory = "rule_nodes-" + std::to_string(id);
    options.transport.listen = id == 4 ? "127.0.0.1:0" : address_of(id);
    return options;
}

asio::awaitable<void> add(counter_node& node, std::int64_t delta) {
    co_await node.async_wait(quorate::until::leader_known);
    co_await node.async_propose(delta);
}

asio::awaitable<void> create(std::deque<counter_node>& nodes) {
    std::vector<quorate::first_member> members;
    for (std::uint64_t id = 1; id <= 3; ++id) members.push_back({{id}, address_of(id)});
    co_await nodes[1].async_join();
    co_await nodes[2].async_join();
    co_await nodes[0].async_bootstrap(members, rule);
    co_await add(nodes[0], 40);
    quorate::work_progress progress;
    auto backup = co_await quorate::backups::async_take(nodes[0]);
    check(quorate::backups::write(backup, backup_file, progress));
    co_await add(nodes[0], 2);
}

asio::awaitable<void> open(std::deque<counter_node>& nodes) {
    for (auto& node : nodes) co_await node.async_open();
    for (auto& node : nodes) {
        co_await node.async_wait(quorate::until::leader_known);
        std::cout << co_await node.async_read([](counter const& c) { return c.sum; }) << ' ';
    }
    auto const now = co_await nodes[0].async_membership();
    std::cout << (now.wanted().quorum == quorum{rule} ? "rule" : "other") << std::endl;
    co_await add(nodes[0], 100);
}

int main(int argc, char** argv) try {
    std::string_view const verb = argc == 2 ? argv[1] : "";
    asio::io_context context{1};
    asio::thread_pool disk{1};
    std::deque<counter_node> nodes;
    if (verb == "restore") {
        quorate::work_progress progress;
        auto const [report, bad] = quorate::backups::restore<counter>(
            backup_file, options_of(4, disk), quorum{quorate::majority::of(4)}, "127.0.0.1:0",
            progress);
        check(bad);
        return 0;
    }
    if (verb == "restored") {
        nodes.emplace_back(context.get_executor(), options_of(4, disk));
    } else if (verb == "create" || verb == "open") {
        for (std::uint64_t id = 1; id <= 3; ++id)
            nodes.emplace_back(context.get_executor(), options_of(id, disk));
    } else {
        throw std::invalid_argument{"usage: rule_nodes create|open|restore|restored"};
    }
    asio::co_spawn(context, verb == "create" ? create(nodes) : open(nodes),
                   [](std::exception_ptr const& thrown) {
                       if (thrown) std::rethrow_exception(thrown);
                       std::_Exit(0);
                   });
    context.run();
    return 1;
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
