// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three nodes decide together. The leader stops, the two others go on, and the third comes back.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <quorate.hpp>
#include <string>
#include <vector>

struct counter {
    using command = std::int64_t;
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;
};

namespace asio = boost::asio;
using counter_node = asio::use_awaitable_t<>::as_default_on_t<quorate::node<counter>>;

// Ends when a node knows a leader, and another one than `old`.
quorate::condition leader_after(quorate::node_id old) {
    return {[](quorate::node_status const& s, std::uint64_t id) {
                return s.leader && s.leader.value != id;
            },
            old.value};
}

asio::awaitable<void> run(asio::io_context& context, asio::thread_pool& disk,
                          std::filesystem::path const& data) {
    std::map<quorate::node_id, counter_node> nodes;
    auto const make = [&](quorate::node_id id, std::string const& listen) -> counter_node& {
        counter_node::options options;
        options.id = id;
        options.store.directory = (data / std::to_string(id.value)).string();
        options.transport.listen = listen;
        options.disk = disk.get_executor();
        return nodes.try_emplace(id, context.get_executor(), options).first->second;
    };
    // Nodes 2 and 3 wait until a cluster names them. Node 1 begins one, and names them.
    std::vector<quorate::first_member> members{{{1}, "127.0.0.1:0"}};  // port 0: any free one
    for (quorate::node_id const id : {quorate::node_id{2}, quorate::node_id{3}}) {
        co_await make(id, "127.0.0.1:0").async_join();
        members.push_back({id, nodes.at(id).local_address()});
    }
    co_await make({1}, "127.0.0.1:0").async_bootstrap(members);

    auto& any = nodes.at({3});  // a follower sends writes on to the leader
    co_await any.async_wait(quorate::until::leader_known);
    std::cout << "added 5, now " << co_await any.async_propose(5) << std::endl;

    auto const old = any.status().leader;
    auto const address = nodes.at(old).local_address();
    co_await nodes.at(old).async_stop();
    nodes.erase(old);
    auto& other = nodes.begin()->second;
    co_await other.async_wait(leader_after(old));
    std::cout << "node " << old.value << " led and was stopped, node "
              << other.status().leader.value << " leads\n";
    std::cout << "added 7, now " << co_await other.async_propose(7) << std::endl;

    auto& back = make(old, address);  // on its directory, with all that was in it
    co_await back.async_open();
    co_await back.async_wait(quorate::until::leader_known);
    std::cout << "node " << old.value << " is back and reads "
              << co_await back.async_read([](counter const& c) { return c.value; }) << std::endl;
    for (auto& [id, node] : nodes) co_await node.async_stop();
}

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-three-nodes";
    std::filesystem::remove_all(data);  // each run begins a new cluster
    asio::io_context context{1};
    asio::thread_pool disk{1};
    asio::co_spawn(context, run(context, disk, data), [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
