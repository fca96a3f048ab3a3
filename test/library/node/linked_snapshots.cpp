// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Nodes whose snapshots link the files of their machines.
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <future>
#include <optional>
#include <quorate/node.hpp>
#include <quorate/snapshot_files.hpp>
#include <string>
#include <string_view>
#include <support/lone_node.hpp>
#include <support/temporary_directory.hpp>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_linked_snapshots)

using namespace quorate_test;

namespace {

namespace fs = std::filesystem;
using boost::asio::use_future;

struct table_store {
    using command = int;
    using result = int;
    static constexpr bool loads_in_place = true;

    static result apply(command c) { return c; }
    static bool has_data() { return true; }
    static bool is_immutable_file(fs::path const& /*name*/) { return true; }
    fs::path staging_directory() const { return table.parent_path() / "staging"; }
    void save_files(fs::path const& folder) const {
        fs::create_directory(folder);
        fs::create_hard_link(table, folder / "table");
    }
    static void load_files(fs::path const& /*folder*/) {}

    fs::path table;
};

/// One node with the default policies, whose store has a file of 1 MiB.
struct one_table_node {
    one_table_node() { std::ofstream{table} << std::string(1U << 20U, 'a'); }
    one_table_node(one_table_node const&) = delete;
    one_table_node& operator=(one_table_node const&) = delete;
    ~one_table_node() {
        if (node) wait(node->async_stop(use_future));
    }

    void start(std::uint64_t check_bytes_per_second) {
        auto options = lone_node_options(directory.path(), disk);
        options.check_bytes_per_second = check_bytes_per_second;
        options.observer = quorate::observers::hints::writing_to(*this);
        node.emplace(context.get_executor(), options, table_store{table});
        wait(node->async_bootstrap({{{1}, "127.0.0.1:0"}}, use_future));
        wait(node->async_wait(quorate::until::leader_known, use_future));
    }
    bool saves() {
        wait(node->async_propose(1, use_future));
        auto const succeeds = [](auto error, auto const&) { return !error; };
        return wait(node->async_take_snapshot(use_future(succeeds))).get();
    }
    /// As a failing disk would, in a block in which no chunk ends.
    void damage_table() const {
        auto const modified = fs::last_write_time(table);
        std::fstream{table}.seekp(100'000).put('b');
        fs::last_write_time(table, modified);
    }
    template <class Condition>
    bool until(Condition holds) {
        auto const end = std::chrono::steady_clock::now() + 60s;
        while (!holds() && std::chrono::steady_clock::now() < end) {
            context.restart();
            context.run_one_for(10ms);
        }
        return holds();
    }
    template <class T>
    std::future<T> wait(std::future<T> future) {
        BOOST_TEST(until([&] { return future.wait_for(0s) == std::future_status::ready; }));
        return future;
    }
    void write(std::string_view line, quorate::events::severity /*level*/) { printed += line; }

    wal_test::temporary_directory directory;
    fs::path table = fs::path{directory.path()} / "table";
    std::string printed;
    boost::asio::io_context context;
    boost::asio::thread_pool disk{1};
    std::optional<quorate::node<table_store>> node;
};

}  // namespace

#ifndef _WIN32
// (rule: checksums-follow-the-file)
BOOST_FIXTURE_TEST_CASE(a_save_does_not_read_an_unchanged_file, one_table_node) {
    start(0);
    BOOST_REQUIRE(saves());
    damage_table();
    BOOST_TEST(saves());
    BOOST_TEST(!node->status().failure);
}

BOOST_FIXTURE_TEST_CASE(the_background_check_finds_what_a_save_has_not_read, one_table_node) {
    start(1U << 30U);
    BOOST_REQUIRE(saves());
    damage_table();
    saves();
    BOOST_TEST(until([&] { return node->status().state == quorate::run_state::stopped; }));
    BOOST_CHECK(node->status().failure.code == errc::store_corrupt);
}

BOOST_FIXTURE_TEST_CASE(damage_that_a_save_meets_stops_the_node, one_table_node) {
    start(0);
    BOOST_REQUIRE(saves());
    auto const modified = fs::last_write_time(table);
    std::fstream{table} << std::string(1U << 20U, 'b');
    fs::last_write_time(table, modified);
    BOOST_TEST(!saves());
    BOOST_TEST(until([&] { return node->status().state == quorate::run_state::stopped; }));
    BOOST_CHECK(node->status().failure.code == errc::store_corrupt);
}
#endif

BOOST_FIXTURE_TEST_CASE(a_failed_save_is_printed_by_default, one_table_node) {
    start(0);
    BOOST_REQUIRE(saves());
    fs::remove(table);
    BOOST_TEST(!saves());
    BOOST_TEST(printed.find("node 1: no snapshot was made") != printed.npos, printed);
}

// This snapshot store cannot link, so the file is copied.
BOOST_FIXTURE_TEST_CASE(a_file_that_is_copied_does_not_fill_the_disk, one_table_node) {
    embedded_cluster<table_store> c{[&](std::uint64_t) { return table_store{table}; }, 1};
    c.configure = [](auto& o) { o.disk_reserve_bytes = 1000; };
    c.disk(1).space = {500'000, 1U << 30U};
    c.launch(1);
    BOOST_TEST(c.stops_with(1, "the disk lacks"));

    fs::resize_file(table, 1000);
    c.launch(1);
    c.write(1);
    fs::resize_file(table, 600'000);
    outcome_of_call<quorate::snapshot_report> taken;
    c[1].async_take_snapshot(taken.handler());
    BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
    BOOST_TEST(c.was_told("no snapshot was made: the disk lacks"));
}

BOOST_AUTO_TEST_SUITE_END()
