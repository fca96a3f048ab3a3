// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <support/direct_writes.hpp>
#include <utility>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_real)

using namespace real_nodes;

BOOST_AUTO_TEST_CASE(three_nodes_over_tcp_and_disk_keep_what_they_acknowledged) {
    three_nodes t;
    t.start();

    constexpr int writes = 600;
    int applied = 0, ended = 0;
    for (int i = 0; i < writes; ++i)
        t.nodes[static_cast<std::size_t>(i) % 3]->async_propose(1,
                                                                [&](error_code ec, std::int64_t) {
                                                                    ++ended;
                                                                    applied += !ec;
                                                                });
    BOOST_REQUIRE(t.run_until([&] { return ended == writes; }));
    BOOST_TEST(applied == writes);

    for (auto& n : t.nodes) t.ports.push_back(n->local_address());
    int stopped = 0;
    for (auto& n : t.nodes) n->async_stop([&](error_code ec) { stopped += !ec; });
    BOOST_REQUIRE(t.run_until([&] { return stopped == 3; }));
    t.nodes.clear();
    for (std::uint64_t id = 1; id <= 3; ++id) {
        t.make(id);
        t.nodes.back()->async_open(
            [](error_code ec, quorate::start_report r) { BOOST_TEST(!ec, r.text); });
    }
    BOOST_REQUIRE(t.run_until([&] { return t.all_know_leader(); }));
    for (auto& n : t.nodes) {
        std::optional<std::int64_t> seen;
        n->async_read([](counter const& c) { return c.value; },
                      [&](error_code ec, std::int64_t v) {
                          BOOST_TEST(!ec);
                          seen = v;
                      });
        BOOST_REQUIRE(t.run_until([&] { return seen.has_value(); }));
        BOOST_TEST(*seen == writes);
    }
}

// The executor for the disk is run by hand here, and only if a write waits for it.
BOOST_AUTO_TEST_CASE(a_write_becomes_durable_without_the_executor_for_the_disk,
                     *boost::unit_test::precondition(wal_test::has_direct_writes)) {
    wal_test::temporary_directory const directory;
    std::int64_t acknowledged = 0;
    // The first node ends with its context and a write under way, and the second one goes on.
    for (bool const is_stopped : {false, true}) {
        boost::asio::io_context context{1};
        boost::asio::io_context disk;
        quorate::node_options o;
        o.id = {1};
        o.store.directory = directory.path();
        o.nobody_else = true;
        o.disk = disk.get_executor();
        node_type node{context.get_executor(), o};
        auto const jobs_of = [&](auto begin) {
            bool ended = false;
            begin([&](error_code ec, auto const&...) {
                ended = true;
                BOOST_TEST(!ec);
            });
            std::size_t jobs = 0;
            auto const end = std::chrono::steady_clock::now() + 20s;
            while (!ended) {
                BOOST_REQUIRE(std::chrono::steady_clock::now() < end);
                disk.restart();
                jobs += disk.poll();
                context.run_one_for(1ms);
            }
            return jobs;
        };
        jobs_of([&](auto done) { node.async_bootstrap({{{1}, "127.0.0.1:0"}}, done); });
        jobs_of([&](auto done) { node.async_wait(quorate::until::in_office, done); });
        jobs_of([&](auto done) {
            node.async_read([&](counter const& c) { BOOST_TEST(c.value >= acknowledged); }, done);
        });
        int directly = 0;
        for (int i = 0; i < 2000 && directly < 20; ++i, ++acknowledged)
            directly += jobs_of([&](auto done) { node.async_propose(1, done); }) == 0 ? 1 : 0;
        BOOST_TEST(directly == 20);
        // A file that a backup program has read into the cache takes the next write all the same.
        for (auto const& file : std::filesystem::directory_iterator{directory.path()})
            if (file.is_regular_file()) std::ifstream{file.path()}.ignore(1U << 24U);
        jobs_of([&](auto done) { node.async_propose(1, done); });
        ++acknowledged;
        for (int tries = 0;; ++tries) {
            BOOST_REQUIRE(tries < 2000);
            auto const last = node.status().last_index;
            node.async_propose(1, [](error_code, std::int64_t) {});
            while (node.status().last_index == last) context.run_one();
            disk.restart();
            if (disk.poll() == 0 && node.status().commit <= last) break;  // the device has it
            jobs_of([&](auto done) { node.async_propose(1, done); });
        }
        if (is_stopped) jobs_of([&](auto done) { node.async_stop(done); });
    }
}

// Z72: each command takes 17 ms, and so many are open that they take many election timeouts. Nobody
// loses the office by that, whether the machine has an executor of its own or not.
BOOST_AUTO_TEST_CASE(a_slow_machine_costs_no_office) {
    auto const* const wanted = std::getenv("QUORATE_SLOW_WRITES");
    int const most = wanted ? std::atoi(wanted) : 400;
    for (bool const apart : {true, false}) {
        three_nodes t;
        t.a_command_takes = 17ms;
        if (apart)
            for (int i = 0; i < 3; ++i) t.machines.emplace_back(1);
        t.start();
        auto const before = t.leader()->status().term;
        int const writes = apart ? most : most / 3;  // three machines share a thread
        int applied = 0, ended = 0;
        for (int i = 0; i < writes; ++i)
            t.leader()->async_propose(1, [&](error_code ec, std::int64_t) {
                ++ended;
                applied += !ec;
            });
        BOOST_REQUIRE(t.run_until([&] { return ended == writes; }, 60s + writes * 68ms));
        BOOST_TEST(applied == writes);
        BOOST_REQUIRE(t.leader() != nullptr);
        BOOST_TEST((t.leader()->status().term == before));
    }
}

BOOST_AUTO_TEST_CASE(a_taken_port_and_a_held_directory_are_named) {
    three_nodes t;
    t.make(1);
    bool up = false;
    t.nodes[0]->async_join([&](error_code ec, quorate::start_report) { up = !ec; });
    BOOST_REQUIRE(t.run_until([&] { return up; }));
    std::optional<error_code> why;
    std::string text;
    auto const report = [&](error_code ec, quorate::start_report r) {
        why = ec;
        text = r.text;
    };
    t.make(1);  // the same directory
    t.nodes[1]->async_join(report);
    BOOST_REQUIRE(t.run_until([&] { return why.has_value(); }));
    BOOST_TEST((*why == quorate::errc::store_locked), text);
    BOOST_TEST((text.find(t.directory.path()) != std::string::npos), text);
    why.reset();
    t.ports = {"", t.nodes[0]->local_address()};
    t.make(2);  // the same port
    t.nodes[2]->async_join(report);
    BOOST_REQUIRE(t.run_until([&] { return why.has_value(); }));
    BOOST_TEST((*why == quorate::errc::address_in_use), text);
    BOOST_TEST((text.find(t.nodes[0]->local_address()) != std::string::npos), text);
}

// Another thread may start the node later. Until then nothing but the caller's wait keeps `run`
// from returning.
BOOST_AUTO_TEST_CASE(who_waits_at_an_idle_node_keeps_its_context_running) {
    boost::asio::io_context context{1};
    quorate::node_options<quorate::default_policies> o;
    o.id = {1};
    node_type node{context.get_executor(), o};
    int calls = 0;
    node.async_wait(quorate::until::stopped,
                    [&](error_code, quorate::node_status const&) { ++calls; });
    context.poll();
    BOOST_TEST(!context.stopped());
    node.async_stop([](error_code) {});
    context.run();
    BOOST_TEST(calls == 1);
}

namespace {

/// Something of a context that a handler owns: it looks whether that may be gone already.
struct of_another_context {
    ~of_another_context() {
        context.poll();
        *is_over = context.stopped();
    }
    boost::asio::io_context& context;
    bool* is_over;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_handler_is_dropped_before_its_own_context_may_end) {
    boost::asio::io_context other{1};
    bool is_over = true;
    {
        boost::asio::io_context home{1};
        quorate::node_options<quorate::default_policies> o;
        o.id = {1};
        node_type node{home.get_executor(), o};
        auto owned = std::make_unique<of_another_context>(other, &is_over);
        node.async_wait(quorate::until::stopped,
                        boost::asio::bind_executor(
                            other.get_executor(),
                            [owned = std::move(owned)](error_code, quorate::node_status const&) {
                                BOOST_ERROR("nobody has stopped the node");
                            }));
        home.poll();
    }
    BOOST_TEST(!is_over);
}

BOOST_AUTO_TEST_SUITE_END()
