// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_CLUSTER_WRITES_HPP
#define QUORATE_TEST_BENCH_CLUSTER_WRITES_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <functional>
#include <quorate.hpp>
#include <string>
#include <support/reserved_address.hpp>
#include <vector>
#include "measure.hpp"

namespace quorate_bench {

/// In seconds.
struct run_time {
    double wall = 0;
    double cpu = 0;  ///< of the thread
};

struct write_load {
    std::uint32_t in_flight = 1;
    std::uint32_t writes = 0;
    std::string command;
};

inline double thread_seconds() {
    timespec t{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_nsec) * 1e-9;
}

/// Starts a durable node for each member of `system`, and times the writes at their leader. The
/// nodes share this thread, and talk over TCP. Their IDs must count from 1, and `make_machine(id)`
/// returns their machines. The directory `home` is removed afterward.
template <class Policies, class MakeMachine>
run_time time_writes(typename Policies::quorum const& system, MakeMachine make_machine,
                     std::filesystem::path const& home, write_load const& load) {
    boost::asio::io_context context{1};
    std::vector<quorate::first_member> members;
    for (quorate::node_id const id : system.members())
        members.push_back({id, quorate_test::reserved_address()});
    std::vector<quorate::node<decltype(make_machine(quorate::node_id{})), Policies>> nodes;
    for (auto const& m : members) {
        quorate::node_options<Policies> options;
        options.id = m.id;
        options.store.directory = (home / std::to_string(m.id.value)).string();
        options.transport.listen = m.address;
        auto& node = nodes.emplace_back(context.get_executor(), options, make_machine(m.id));
        auto const on_start = [](auto error, auto const& report) { check(!error, report.text); };
        if (nodes.size() == 1) node.async_bootstrap(members, system, on_start);
        else node.async_join(on_start);
    }
    auto const is_ready = [](auto const& n) { return 2 <= n.status().applied.value; };
    while (!std::ranges::all_of(nodes, is_ready)) context.run_one();
    auto& leader = nodes.at(nodes.front().status().leader.value - 1);

    std::uint32_t sent = 0;
    std::uint32_t done = 0;
    std::function<void()> send_next = [&] {
        if (load.writes <= sent++) return;
        leader.async_propose(load.command, [&](quorate::error_code error, auto const&...) {
            if (error) check(false, quorate::message_of(error));
            ++done;
            send_next();
        });
    };
    run_time took{.cpu = -thread_seconds()};
    took.wall = seconds([&] {
        for (std::uint32_t i = 0; i != load.in_flight; ++i) send_next();
        while (done < load.writes && context.run_one() != 0) {
        }
    });
    took.cpu += thread_seconds();
    nodes.clear();
    context.run();
    std::filesystem::remove_all(home);
    return took;
}

}  // namespace quorate_bench

#endif
