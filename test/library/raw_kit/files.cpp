// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <iostream>
#include <quorate/testing/raw_node_suite.hpp>
#include <string>
#include <support/seeds.hpp>
#include <support/temporary_directory.hpp>
#include "file_server.hpp"

// doc/raw_node.md shows parts of this file.

BOOST_AUTO_TEST_SUITE(raw_kit_files)

using raw_kit::bug;
using raw_kit::server;

struct adapter {
    server s;  // your code; it takes the time from env.now(), and sends with env.send(to, bytes)

    explicit adapter(quorate::testing::raw_environment& env)
        : s{env.options(), env.directory(), env} {}
    auto& node() { return s.raft(); }
    void receive(quorate::bytes_view message) { s.on_message(message); }
    void turn() { s.run_once(); }
    void write(std::uint64_t number) { s.on_request("append " + std::to_string(number)); }
    std::string state() const { return s.dump(); }
};

bool passes(std::string const& directory) {
    auto const findings = quorate::testing::raw_node_suite<adapter>(directory);
    for (std::string const& finding : findings) std::cerr << finding << '\n';
    return findings.empty();
}

std::string finding_of(bug b, quorate::testing::raw_suite_options const& options) {
    wal_test::temporary_directory const directory{wal_test::memory_directory()};
    server::has = b;
    auto const findings = quorate::testing::raw_node_suite<adapter>(directory.path(), options);
    server::has = bug::none;
    return findings.empty() ? "" : findings.front();
}

/// Some bugs have two effects, and the seed decides which comes first.
void expect(bug b, char const* words, char const* other_words = nullptr) {
    auto const found = finding_of(b, {test::from_environment("QUORATE_FIRST_SEED", 1)});
    BOOST_TEST_MESSAGE(found);
    auto const has = [&](char const* w) { return w && found.find(w) != std::string::npos; };
    BOOST_CHECK_MESSAGE(has(words) || has(other_words),
                        "bug " << static_cast<int>(b) << " gives: " << found);
}

BOOST_AUTO_TEST_CASE(a_correct_program_passes_and_leaves_no_files) {
    wal_test::temporary_directory const directory{wal_test::memory_directory()};
    BOOST_CHECK(passes(directory.path()));
    BOOST_CHECK(std::filesystem::is_empty(directory.path()));
    BOOST_TEST(finding_of(bug::none, {100, test::from_environment("QUORATE_SEEDS", 0)}) == "");
}

BOOST_AUTO_TEST_CASE(early_reports_are_found) {
    expect(bug::never_syncs, "before any sync");
    expect(bug::reports_before_sync, "reported as durable; report only after");
    expect(bug::ignores_failed_sync, "reported as durable; report only after");
    expect(bug::no_directory_sync, "reported as durable; report only after");
    expect(bug::retries_failed_sync, "never retry a failed sync");
}

BOOST_AUTO_TEST_CASE(reordered_and_forgotten_records_are_found) {
    expect(bug::reorders, "comes after record", "is missing");
    expect(bug::forgets_record, "is missing", "has lost record");
    expect(bug::forgets_last_record, "has lost record");
    expect(bug::discards_too_much, "is missing", "has lost record");
}

BOOST_AUTO_TEST_CASE(careless_recovery_is_found) {
    expect(bug::no_sync_at_start, "found at an earlier start");
    expect(bug::keeps_torn_end, "is damaged", "has lost record");
    expect(bug::cuts_at_damage, "took the damaged record");
}

BOOST_AUTO_TEST_CASE(broken_snapshots_are_found) {
    expect(bug::reports_snapshot_early, "has lost snapshot");
    expect(bug::no_snapshot_sync, "snapshot");
    expect(bug::restores_nothing, "has another state");
    expect(bug::never_fetches, "fetch_snapshot has not led");
}

BOOST_AUTO_TEST_CASE(broken_loops_are_found) {
    expect(bug::loads_other_record, "under another key");
    expect(bug::never_loads, "does not reach entry");
    expect(bug::never_ticks, "does not reach entry");
    expect(bug::flushes_at_start, "flushes in its constructor");
}

BOOST_AUTO_TEST_CASE(the_seed_of_a_finding_replays_it) {
    auto const found = finding_of(bug::reports_snapshot_early, {.first_seed = 50});
    BOOST_REQUIRE(found.starts_with("seed "));
    BOOST_TEST(finding_of(bug::reports_snapshot_early, {std::stoull(found.substr(5)), 1}) == found);
}

BOOST_AUTO_TEST_SUITE_END()
