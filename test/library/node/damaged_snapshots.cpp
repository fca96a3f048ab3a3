// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <string>
#include <support/reserved_address.hpp>
#include <utility>
#include <vector>
#include "three_nodes.hpp"

/// A disk changes a bit of a snapshot. The node finds that when it reads the snapshot, and saves
/// its state again.
BOOST_AUTO_TEST_SUITE(node_damaged_snapshots)

using namespace real_nodes;
namespace fs = std::filesystem;

namespace {

struct with_snapshots : three_nodes {
    with_snapshots() {
        ports = {"127.0.0.1:0", quorate_test::reserved_address()};  // node 2 restarts
        start();
    }
    void write(std::int64_t delta) {
        bool done = false;
        nodes[0]->async_propose(delta, [&](error_code ec, std::int64_t) { done = !ec; });
        BOOST_REQUIRE(run_until([&] { return done; }));
    }
    /// The state that a backup of node 2 has; nothing if there is no whole one.
    std::optional<std::int64_t> backed_up() {
        std::optional<node_type::backup> got;
        quorate::backups::async_take(*nodes[1], [&](error_code ec, node_type::backup b) {
            BOOST_TEST(!ec, ec.message());
            got = std::move(b);
        });
        BOOST_REQUIRE(run_until([&] { return got.has_value(); }));
        quorate::snapshot_chunk c;
        if (got->read(0, c)) return std::nullopt;
        quorate::reader in{c.bytes};
        return static_cast<std::int64_t>(in.u64());
    }
    std::string snapshots() const { return directory.path() + "/2/snapshots"; }
    std::vector<std::string> files() const {
        std::vector<std::string> all;
        for (auto const& f : fs::directory_iterator{snapshots()}) all.push_back(f.path().string());
        return all;
    }
    /// Changes the state in the newest snapshot of node 2.
    void damage() {
        auto const id = [](std::string const& path) {
            return quorate::snapshot_stores::parse_file_name(fs::path{path}.filename().string());
        };
        auto const path = std::ranges::max(files(), {}, id);
        auto const state = static_cast<std::streamoff>(fs::file_size(path)) - 30;
        std::fstream{path, std::ios::in | std::ios::out | std::ios::binary}.seekp(state).put(
            '\x5A');
    }
    bool are_whole() {
        for (auto const& path : files()) {
            quorate::backups::file f{{}, path};
            if (f.open() || quorate::snapshot_stores::read_all(f, progress)) return false;
        }
        return true;
    }
    quorate::work_progress progress;
};

}  // namespace

// (rule: damaged-snapshot-is-replaced)
BOOST_FIXTURE_TEST_CASE(a_backup_is_whole_and_the_damaged_snapshot_is_replaced, with_snapshots) {
    write(7);
    BOOST_REQUIRE((backed_up() == 7));
    damage();
    BOOST_REQUIRE(!are_whole());
    BOOST_TEST((backed_up() == 7));
    BOOST_TEST(are_whole());
    BOOST_TEST(nodes[1]->status().snapshots.failure.text == "");  // it has another one
    BOOST_TEST((backed_up() == 7));
}

// If the newest one is damaged next, the node needs the log behind the last one that is whole.
BOOST_FIXTURE_TEST_CASE(the_log_is_not_cut_behind_a_damaged_snapshot, with_snapshots) {
    write(7);
    BOOST_REQUIRE((backed_up() == 7));
    write(1);
    BOOST_REQUIRE((backed_up() == 8));
    auto const base = nodes[1]->status().base;
    BOOST_TEST(base.value != 0U);
    damage();
    write(1);
    bool is_made = false;
    nodes[1]->async_take_snapshot(
        [&](error_code ec, quorate::snapshot_report const&) { is_made = !ec; });
    BOOST_REQUIRE(run_until([&] { return is_made; }));
    BOOST_TEST((nodes[1]->status().base == base));
    BOOST_TEST((backed_up() == 9));
    BOOST_TEST(run_until([&] { return are_whole(); }));
}

BOOST_FIXTURE_TEST_CASE(damage_that_a_start_finds_is_mended_by_it, with_snapshots) {
    write(7);
    BOOST_REQUIRE((backed_up() == 7));
    bool is_closed = false;
    nodes[1]->async_stop([&](error_code) { is_closed = true; });
    BOOST_REQUIRE(run_until([&] { return is_closed; }));
    damage();
    make(2);
    std::swap(nodes[1], nodes.back());
    nodes.pop_back();
    std::string said;
    nodes[1]->async_open([&](error_code ec, quorate::start_report const& r) {
        BOOST_TEST(!ec, r.text);
        said = r.text + " ";
    });
    BOOST_REQUIRE(run_until([&] { return !said.empty(); }));
    BOOST_TEST(said.find("chunk 0 is damaged") != std::string::npos, said);
    BOOST_TEST(run_until([&] { return are_whole(); }));
    BOOST_TEST((backed_up() == 7));
}

BOOST_AUTO_TEST_SUITE_END()
