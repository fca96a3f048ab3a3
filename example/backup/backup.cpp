// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A snapshot keeps the log short. A backup is a snapshot in a file, and a new cluster can begin
// with it: after a wrong command, which every node has obeyed.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <quorate.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <stdexcept>
#include <string>
#include <vector>

struct counter {
    using command = std::int64_t;
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;  // a snapshot holds every field
};

namespace asio = boost::asio;
using counter_node = asio::use_awaitable_t<>::as_default_on_t<quorate::node<counter>>;

void check(quorate::failure const& bad) {
    if (bad) throw std::runtime_error(bad.text);
}

asio::awaitable<void> run(counter_node& node, counter_node& second,
                          counter_node::options const& options_of_second, std::string file) {
    std::vector<quorate::first_member> const members{{{1}, "127.0.0.1:0"}};
    co_await node.async_bootstrap(members);
    co_await node.async_wait(quorate::until::leader_known);
    co_await node.async_propose(5);

    auto const made = co_await node.async_take_snapshot();  // the node does that by itself, too
    std::cout << "a snapshot of " << made.bytes << " bytes covers the log up to entry "
              << made.at.index.value << '\n';

    quorate::work_progress progress;  // for who wants to see how far it is, or to end it
    auto backup = co_await quorate::backups::async_take(node);
    check(quorate::backups::write(backup, file, progress));

    std::cout << "after a mistaken write: " << co_await node.async_propose(-1000) << '\n';
    co_await node.async_stop();

    // The directory of a first node, made of the file. Others join it as they join any cluster.
    auto const [report, bad] =
        quorate::backups::restore<counter>(file, options_of_second, "127.0.0.1:0", progress);
    check(bad);
    co_await second.async_open();
    co_await second.async_wait(quorate::until::serving);  // a backup of several voters awaits them
    std::cout << "restored: "
              << co_await second.async_read([](counter const& c) { return c.value; }) << std::endl;
    co_await second.async_stop();
}

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-backup";
    std::filesystem::remove_all(data);
    std::filesystem::create_directory(data);
    asio::io_context context{1};
    asio::thread_pool disk{1};
    counter_node::options options;
    options.disk = disk.get_executor();
    options.nobody_else = true;
    options.id = {1};
    options.store.directory = data / "1";
    counter_node node{context.get_executor(), options};
    options.id = {2};
    options.store.directory = data / "2";
    counter_node second{context.get_executor(), options};
    asio::co_spawn(context, run(node, second, options, data / "counter.backup"),
                   [](std::exception_ptr e) {
                       if (e) std::rethrow_exception(e);
                   });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
