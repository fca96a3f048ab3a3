// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a node prints if its program names no observer.
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <optional>
#include <quorate/node.hpp>
#include <quorate/turn_done.hpp>
#include <span>
#include <string>
#include <string_view>
#include <support/lone_node.hpp>
#include <support/temporary_directory.hpp>
#include <utility>

BOOST_AUTO_TEST_SUITE(node_default_warnings)

using namespace std::chrono_literals;

namespace {

struct never_done {
    using command = int;
    using result = int;
    void apply(std::span<command> /*commands*/, std::span<result> /*results*/,
               quorate::turn_done done) const {
        held->emplace(std::move(done));
    }
    void save(quorate::writer& /*out*/) const {}
    void load(quorate::reader& /*in*/) {}
    never_done fresh() const { return *this; }

    std::optional<quorate::turn_done>* held;
};

struct printed_lines {
    void write(std::string_view line, quorate::events::severity /*level*/) { all += line; }
    bool has(std::string_view words) const { return all.find(words) != all.npos; }

    std::string all;
};

}  // namespace

BOOST_AUTO_TEST_CASE(an_overdue_apply_and_a_stalled_machine_are_printed) {
    wal_test::temporary_directory const directory;
    boost::asio::io_context context;
    boost::asio::thread_pool disk{1};
    printed_lines printed;
    std::optional<quorate::turn_done> held;
    auto options = quorate_test::lone_node_options(directory.path(), disk);
    options.core.heartbeat_interval = 20ms;
    options.core.election_timeout = 200ms;
    options.observer = quorate::observers::hints::writing_to(printed);
    quorate::node<never_done> node{context.get_executor(), options, never_done{&held}};
    auto const until = [&](auto holds) {
        auto const end = std::chrono::steady_clock::now() + 60s;
        while (!holds() && std::chrono::steady_clock::now() < end) {
            context.restart();
            context.run_one_for(10ms);
        }
        return holds();
    };
    auto const ignore = [](auto const&...) {};
    node.async_bootstrap({{{1}, "127.0.0.1:0"}}, ignore);
    BOOST_TEST(until([&] { return node.status().role == quorate::role::leader; }));
    node.async_propose(1, ignore);
    BOOST_TEST(until([&] { return printed.has("has not called its turn_done"); }));
    BOOST_TEST(until([&] { return printed.has("node 1: the state machine has applied nothing"); }));
    node.async_stop(ignore);
    BOOST_TEST(until([&] { return node.status().state == quorate::run_state::stopped; }));
}

BOOST_AUTO_TEST_SUITE_END()
