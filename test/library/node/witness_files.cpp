// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A witness with the default policies: its directory, and the tools that might be given it.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/salvage.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/node/rehearsal.hpp>
#include <string>
#include <utility>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_witness_files)

using namespace real_nodes;
using quorate::errc;

namespace {

using policies = quorate::default_policies;

/// As a command and as a state, these are the bytes "XXXXXXXX".
constexpr std::int64_t marker = 0x5858'5858'5858'5858;

struct with_witness : three_nodes {
    with_witness() {
        witness = 3;
        start();
        for (auto const& n : nodes) ports.push_back(n->local_address());
    }
    void write(std::int64_t delta) {
        std::optional<error_code> done;
        nodes[0]->async_propose(delta, [&](error_code ec, std::int64_t) { done = ec; });
        BOOST_REQUIRE(run_until([&] { return done.has_value(); }));
        BOOST_REQUIRE(done == error_code{});
    }
    /// Takes a backup of a server, which also makes a snapshot there.
    node_type::backup back_up(node_type& server) {
        std::optional<node_type::backup> got;
        quorate::backups::async_take(server, [&](error_code ec, node_type::backup b) {
            BOOST_TEST(!ec);
            got = std::move(b);
        });
        BOOST_REQUIRE(run_until([&] { return got.has_value(); }));
        return std::move(got).value_or(node_type::backup{});
    }
    void stop_last() {
        bool is_stopped = false;
        nodes.back()->async_stop([&](error_code) { is_stopped = true; });
        BOOST_REQUIRE(run_until([&] { return is_stopped; }));
        nodes.pop_back();
    }
    node_type& open(std::uint64_t id) {
        make(id);
        nodes.back()->async_open(
            [](error_code ec, quorate::start_report const& r) { BOOST_TEST(!ec, r.text); });
        return *nodes.back();
    }
    /// Whether the witness has acknowledged the leader's whole log, which is then on its disk.
    bool has_acknowledged() {
        std::optional<bool> result;
        nodes[0]->async_membership([&](error_code ec, auto const& report) {
            result = !ec && report.members.at(2).match == report.last_index;
        });
        BOOST_REQUIRE(run_until([&] { return result.has_value(); }));
        return result.value_or(false);
    }
    /// Restarts the stopped witness, and waits until it has applied and stored the leader's log. It
    /// may apply an entry that the servers have committed before it stores it.
    quorate::node_status catch_up() {
        auto const& n = open(3);
        BOOST_REQUIRE(run_until([&] { return n.status().applied == nodes[0]->status().commit; }));
        BOOST_REQUIRE(run_until([&] { return has_acknowledged(); }));
        return n.status();
    }

    quorate::node_options<policies> options_of(std::uint64_t id) const {
        quorate::node_options<policies> o;
        o.id = {id};
        o.store.directory = directory.path() + "/" + std::to_string(id);
        return o;
    }
    bool has_marker(std::uint64_t id) const {
        for (auto const& file :
             std::filesystem::recursive_directory_iterator{options_of(id).store.directory}) {
            if (!file.is_regular_file()) continue;
            std::string bytes(file.file_size(), '\0');
            std::ifstream{file.path(), std::ios::binary}.read(bytes.data(), std::ssize(bytes));
            if (bytes.find("XXXXXXXX") != std::string::npos) return true;
        }
        return false;
    }
    quorate::failure restore(std::string const& path, quorate::node_options<policies> const& o) {
        return quorate::backups::restore<counter>(path, o, quorate::majority::of(9), "127.0.0.1:1",
                                                  progress)
            .second;
    }

    quorate::work_progress progress;
};

void check_refusal(quorate::failure const& why, errc code) {
    BOOST_TEST((why.code == code), why.text);
    BOOST_TEST(why.text.find("witness") != std::string::npos, why.text);
}

}  // namespace

// (rule: witness-keeps-positions; rule: witness-serves-nothing)
BOOST_FIXTURE_TEST_CASE(a_witness_stores_no_data_and_no_tool_takes_it_for_a_server, with_witness) {
    write(marker);
    stop_last();
    catch_up();
    stop_last();
    BOOST_TEST(!has_marker(3));
    for (int i = 0; i != 2; ++i) {
        write(0);
        for (auto const& server : nodes) back_up(*server);
    }
    auto const installed = catch_up().snapshots;
    BOOST_TEST((installed.newest.value != 0 && installed.bytes == 0));
    stop_last();
    write(0);
    auto const last = catch_up();
    BOOST_TEST((last.base == installed.newest));
    stop_last();
    BOOST_TEST(!has_marker(3));

    auto const file = directory.path() + "/backup";
    auto const of_witness = options_of(3);
    auto const alone = quorate::majority::of(3);
    auto const [report, refused] =
        quorate::look_at_lost_quorum<policies>(of_witness.store, {3}, alone);
    check_refusal(refused, errc::configuration_invalid);
    BOOST_TEST((report.last.index == last.last_index));
    check_refusal(
        quorate::recover_from_lost_quorum<policies>(of_witness.store, {3}, alone, {1, 2}).second,
        errc::configuration_invalid);
    auto const salvage = [&](quorate::node_options<policies> const& o) {
        return quorate::backups::salvage<counter>(o, file, {}, progress, [] { return counter{}; })
            .second;
    };
    check_refusal(salvage(of_witness), errc::store_foreign);
    check_refusal(quorate::rehearse<counter>(of_witness).second, errc::store_foreign);
    std::filesystem::directory_iterator const snapshot{of_witness.store.directory + "/snapshots"};
    check_refusal(restore(snapshot->path().string(), options_of(9)), errc::store_foreign);

    auto backup = back_up(*nodes[0]);
    stop_last();
    BOOST_TEST(has_marker(2));
    auto as_witness = options_of(2);
    as_witness.witness = true;
    check_refusal(salvage(as_witness), errc::option_invalid);
    check_refusal(quorate::rehearse<counter>(as_witness).second, errc::option_invalid);

    BOOST_REQUIRE(!quorate::backups::write(backup, file, progress));
    as_witness = options_of(9);
    as_witness.witness = true;
    check_refusal(restore(file, as_witness), errc::option_invalid);
    BOOST_REQUIRE(!restore(file, options_of(9)));
    auto& restored = open(9);
    BOOST_REQUIRE(run_until([&] { return restored.status().is_leader(); }));
    std::int64_t value = 0;
    restored.async_propose(0, [&](error_code, std::int64_t v) { value = v; });
    BOOST_TEST(run_until([&] { return value == marker; }));
}

BOOST_AUTO_TEST_SUITE_END()
