// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_DEFAULTS_CLUSTER_HPP
#define QUORATE_TEST_BENCH_DEFAULTS_CLUSTER_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <future>
#include <map>
#include <optional>
#include <quorate.hpp>
#include <quorate/threaded_node.hpp>
#include <string>
#include <string_view>
#include <support/reserved_address.hpp>
#include <thread>
#include <utility>
#include <vector>
#include "figures.hpp"
#include "store.hpp"

namespace quorate_bench::defaults {

using asio::use_future;

/// A `threaded_node`, or a `node` on a context that one thread of the program runs.
template <class Policies>
class member {
public:
    using node = quorate::node<store, Policies>;

    member(bool is_threaded, typename node::options const& options) {
        if (is_threaded) {
            threaded_.emplace(options);
            return;
        }
        plain_.emplace(context_.get_executor(), options);
        thread_ = std::thread{[this, work = make_work_guard(context_)] { context_.run(); }};
    }
    member(member const&) = delete;
    member& operator=(member const&) = delete;
    ~member() {
        if (!plain_) return;
        plain_->async_stop(use_future).wait();
        context_.stop();
        thread_.join();
    }

    node& get() { return plain_ ? *plain_ : threaded_.value(); }

private:
    asio::io_context context_{1};
    std::optional<node> plain_;
    std::optional<quorate::threaded_node<store, Policies>> threaded_;
    std::thread thread_;
};

/// Nodes with the IDs from 1 on, which talk over TCP.
template <class Policies>
class cluster {
public:
    using node = quorate::node<store, Policies>;

    cluster(std::string directory, bool is_threaded)
        : directory_{std::move(directory)}, is_threaded_{is_threaded} {}

    /// What all nodes get, besides their ID, directory and address.
    typename node::options common;

    std::string const& directory() const { return directory_; }
    typename node::options options_of(std::uint64_t id) {
        if (!addresses_.contains(id)) addresses_[id] = quorate_test::reserved_address();
        auto options = common;
        options.id = {id};
        options.store.directory = directory_ + "/" + std::to_string(id);
        options.transport.listen = addresses_[id];
        return options;
    }
    std::vector<quorate::first_member> list(std::uint64_t size) {
        std::vector<quorate::first_member> all;
        for (std::uint64_t id = 1; id <= size; ++id)
            all.push_back({{id}, options_of(id).transport.listen});
        return all;
    }

    /// Constructs the node if it does not exist.
    node& operator[](std::uint64_t id) {
        return members_.try_emplace(id, is_threaded_, options_of(id)).first->second.get();
    }
    /// Starts the nodes at the same time, by `call(node, id)`, which returns a future.
    template <class Call>
    void start(std::uint64_t size, Call call) {
        std::vector<std::future<quorate::start_report>> starts;
        for (std::uint64_t id = 1; id <= size; ++id) starts.push_back(call((*this)[id], id));
        for (auto& each : starts) each.get();
    }
    void open(std::uint64_t size) {
        start(size, [](node& n, std::uint64_t) { return n.async_open(use_future); });
    }
    /// Returns the leader, after the first write.
    node& bootstrap(std::uint64_t size) {
        common.nobody_else = size == 1;
        start(size, [&](node& n, std::uint64_t id) {
            return id == 1 ? n.async_bootstrap(list(size), use_future) : n.async_join(use_future);
        });
        common.nobody_else = false;
        return write_and_find_leader();
    }
    /// Repeats the write until it succeeds.
    node& write_and_find_leader() {
        auto& first = (*this)[1];
        for (;; std::this_thread::sleep_for(std::chrono::milliseconds{1})) {
            auto const known = first.async_wait(quorate::until::leader_known, use_future).get();
            try {
                write(first);
                return (*this)[known.leader.value];
            } catch (boost::system::system_error const& error) {
                check(first.status().state == quorate::run_state::running, error.what());
            }
        }
    }
    static void write(node& at) { at.async_propose(store::text{}, use_future).get(); }
    /// Waits until this node has applied all that the leader has committed.
    static void await_commit(node& follower, node const& leader) {
        follower.async_wait(quorate::until::applied(leader.status().commit), use_future).get();
    }

    void stop(std::uint64_t id) { members_.erase(id); }
    /// Stops one node after another, and the leader last, when it has no successor.
    void stop_all() {
        auto const leader = (*this)[1].status().leader.value;
        std::erase_if(members_, [&](auto const& each) { return each.first != leader; });
        members_.clear();
    }

private:
    std::string directory_;
    bool is_threaded_;
    std::map<std::uint64_t, std::string> addresses_;
    std::map<std::uint64_t, member<Policies>> members_;
};

template <class Policies>
using scenarios = std::map<std::string_view, void (*)(cluster<Policies>&, std::uint32_t size)>;

/// The `main` of a program. It does not wait until the nodes have stopped and freed their states.
template <class Policies>
[[noreturn]] void run_scenario(int argc, char** argv, scenarios<Policies> const& all) try {
    check(argc == 5 && all.contains(argv[1]),
          "the arguments are: SCENARIO node|threaded_node SIZE DIRECTORY");
    cluster<Policies> nodes{argv[4], std::string_view{argv[2]} == "threaded_node"};
    all.at(argv[1])(nodes, static_cast<std::uint32_t>(std::stoul(argv[3])));
    std::_Exit(0);
} catch (std::exception const& error) {
    static_cast<void>(std::fprintf(stderr, "bench: %s\n", error.what()));
    std::_Exit(1);
}

}  // namespace quorate_bench::defaults

#endif
