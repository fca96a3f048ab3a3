// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_THREE_NODES_HPP
#define QUORATE_TEST_NODE_THREE_NODES_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <memory>
#include <optional>
#include <quorate.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <thread>
#include <vector>

#ifndef QUORATE_SRC_HPP  // instantiation.cpp or the base includes it
extern template class quorate::driver::engine<quorate::default_policies>;
#endif

/// The default policies as users get them: write-ahead logs on the disk, TCP over loopback, real
/// time, fsync on a thread of its own.
namespace real_nodes {

using namespace std::chrono_literals;
using quorate::error_code;

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command delta) {
        if (takes != 0ms) std::this_thread::sleep_for(takes);
        return value += delta;
    }
    void save(quorate::writer& out) const { quorate::encode(out, value); }
    void load(quorate::reader& in) { quorate::decode(in, value); }
    std::int64_t value = 0;
    std::chrono::milliseconds takes{};
};
using node_type = quorate::node<counter>;

struct three_nodes {
    ~three_nodes() {
        nodes.clear();
        run_until([] { return false; }, 100ms);  // they close their files and sockets
    }

    void make(std::uint64_t id) {
        quorate::node_options<quorate::default_policies> o;
        o.id = {id};
        o.witness = id == witness;
        o.store.directory = directory.path() + "/" + std::to_string(id);
        o.core.heartbeat_interval = 50ms;
        o.disk = disk.get_executor();
        if (id <= machines.size()) o.machine = machines[id - 1].get_executor();
        if (id <= ports.size()) o.transport.listen = ports[id - 1];
        nodes.push_back(std::make_unique<node_type>(context.get_executor(), std::move(o),
                                                    counter{.takes = a_command_takes}));
    }
    void start(std::uint64_t count = 3) {
        // The others join first, so that their real ports are known to the bootstrapping node's
        // list.
        std::vector<quorate::first_member> list{{{1}, "127.0.0.1:0"}};
        make(1);
        for (std::uint64_t id = 2; id <= count; ++id) {
            make(id);
            bool up = false;
            nodes.back()->async_join([&](error_code ec, quorate::start_report r) {
                BOOST_TEST(!ec, r.text);
                up = true;
            });
            BOOST_REQUIRE(run_until([&] { return up; }));
            list.push_back({{id}, nodes.back()->local_address(), 0, id == witness});
        }
        nodes[0]->async_bootstrap(
            list, [](error_code ec, quorate::start_report r) { BOOST_TEST(!ec, r.text); });
        BOOST_REQUIRE(run_until([&] { return all_know_leader(); }));
    }
    template <class Condition>
    bool run_until(Condition holds, std::chrono::milliseconds limit = 20s) {
        auto const end = std::chrono::steady_clock::now() + limit;
        context.restart();
        while (!holds() && std::chrono::steady_clock::now() < end) {
            if (context.stopped()) context.restart();
            context.run_one_for(10ms);
        }
        return holds();
    }
    node_type* leader() {
        for (auto& n : nodes)
            if (n->status().is_leader()) return n.get();
        return nullptr;
    }
    bool all_know_leader() {
        auto const* l = leader();
        return l && std::ranges::all_of(
                        nodes, [&](auto& n) { return n->status().leader == l->status().id; });
    }

    wal_test::temporary_directory directory;
    boost::asio::thread_pool disk{1};
    std::deque<boost::asio::thread_pool> machines;  ///< of the nodes; if none, it is the context
    std::chrono::milliseconds a_command_takes{};
    std::uint64_t witness = 0;  ///< the id of the node that is one, if any
    boost::asio::io_context context;
    std::vector<std::string> ports;
    std::vector<std::unique_ptr<node_type>> nodes;
};

}  // namespace real_nodes

#endif
