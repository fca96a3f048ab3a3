// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate/log_stores/on_database.hpp>
#include <quorate/testing/database_suite.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <sqlite_log/sqlite_db.hpp>
#include <string>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <vector>
#include "crash_vfs.hpp"

/// The log store of example/sqlite_log.
BOOST_AUTO_TEST_SUITE(sqlite_log_suites)

using namespace quorate::testing;
using namespace wal_test;
using sqlite_log = quorate::log_stores::on_database<sqlite_db>;

namespace {

/// Each row is a transaction, as without BEGIN and COMMIT.
struct autocommit_db : sqlite_db {
    void write(quorate::database_batch const& batch) {
        sqlite_db::write({batch.erases, {}});
        for (auto const& row : batch.puts) sqlite_db::write({{}, {&row, 1}});
    }
};

/// SQLite's files are on the simulated disk. Only the lock is in the real directory.
struct simulated_disk {
    template <class Db>
    quorate::log_stores::on_database<Db> store(crash_files const& files) {
        vfs.files = files;
        return quorate::log_stores::on_database<Db>{
            {.directory = directory.path(), .erase_entries_max = 2}};
    }
    sqlite_log_test::crash_vfs vfs;
    temporary_directory directory{memory_directory()};
};

/// For `log_store_restart_suite`.
struct world {
    explicit world(bool ignores_syncs) { on.vfs.ignores_syncs = ignores_syncs; }
    sqlite_log store() { return on.store<sqlite_db>(crash_files{disk}); }
    void crash() {
        disk.lose_power([](std::size_t) { return false; });
    }
    crash_disk disk;
    simulated_disk on;
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_database_keeps_its_contract) {
    temporary_directory const directory;
    for (auto const& finding : database_suite([] { return sqlite_db{}; }, directory.path()))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(the_suite_sees_a_missing_transaction) {
    temporary_directory const directory;
    auto const findings = database_suite([] { return autocommit_db{}; }, directory.path());
    BOOST_TEST(findings.at(0).find("must be atomic") != std::string::npos, findings[0]);
}

BOOST_AUTO_TEST_CASE(it_does_what_every_log_store_must) {
    for (std::uint64_t const memory_bytes_max : {0U, 1U << 20U}) {
        temporary_directory const parent{memory_directory()};
        int n = 0;
        auto const findings = log_store_suite([&] {
            return sqlite_log{{parent.path() + "/" + std::to_string(n++), memory_bytes_max}};
        });
        for (auto const& finding : findings) BOOST_ERROR(finding);
    }
}

BOOST_AUTO_TEST_CASE(compaction_returns_space_to_the_file_system) {
    temporary_directory const directory{memory_directory()};
    sqlite_log s{{directory.path()}};
    BOOST_REQUIRE(!s.open(make_it).second);
    s.append(make_run(1, 1, 1000, 2000));
    BOOST_REQUIRE(!wal_test::sync(s));
    s.compact_to(make_base({{1}, {999}}));
    BOOST_REQUIRE(!wal_test::sync(s));
    s.close();
    BOOST_TEST(std::filesystem::file_size(directory.path() + "/log_database/log.db") < 100'000U);
}

BOOST_AUTO_TEST_CASE(what_was_synced_survives_a_power_cut_after_every_step) {
    for (auto const& finding : log_store_restart_suite([] { return world{false}; }))
        BOOST_ERROR(finding);
    BOOST_TEST(!log_store_restart_suite([] { return world{true}; }).empty(), "syncs are needed");
}

BOOST_AUTO_TEST_CASE(it_survives_a_crash_or_a_failure_in_every_file_operation) {
    // Each commit has dozens of sectors, so the script is short.
    namespace step = crash_steps;
    static constexpr crash_step script[] = {
        step::ballot(1), step::append(1, 6, 20), step::sync, step::truncate(5),
        step::ballot(2), step::compact(4),       step::sync, step::reopen};
    simulated_disk on;
    crash_scope scope;
    scope.script = script;
    scope.exhaustive_up_to = 4;
    scope.draws = 4;
    crash_counts counts;
    auto const make = [&](crash_files const& files) { return on.store<sqlite_db>(files); };
    for (auto const& finding : log_store_crash_suite(make, scope, &counts)) BOOST_ERROR(finding);
    BOOST_TEST_MESSAGE(counts.changes << " file operations, " << counts.states() << " states");
    BOOST_TEST(counts.changes > 50U);
}

BOOST_AUTO_TEST_SUITE_END()
