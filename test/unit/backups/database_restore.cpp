// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate/backups/restore.hpp>
#include <quorate/log_stores/on_database.hpp>
#include <quorate/node/policies.hpp>
#include <string>
#include <support/map_db.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(backups_database_restore)

using namespace wal_test;

namespace {

struct policies : quorate::default_policies {
    using log_store = quorate::log_stores::on_database<map_db>;
};

quorate::failure restore_into(std::string const& directory, map_rows& database) {
    quorate::node_options<policies> options;
    options.id = {1};
    options.store.directory = directory;
    options.store.database = &database;
    quorate::backups::state_versions const any{[](std::uint32_t) { return quorate::failure{}; }};
    quorate::work_progress progress;
    std::string const backup = QUORATE_TEST_DIR "/data/released/7400c5e0/stock.backup";
    return quorate::backups::restore(any, backup, options,
                                     quorate::backups::awaiting_start(options), "127.0.0.1:1",
                                     progress)
        .second;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_database_outside_the_directory_must_be_empty) {
    temporary_directory const parent;
    map_rows database;
    BOOST_REQUIRE(!restore_into(parent.path() + "/first", database));
    auto const base = database.rows.at("base");
    BOOST_TEST(says(restore_into(parent.path() + "/second", database),
                    quorate::errc::option_invalid, "already has a log"));
    BOOST_TEST(database.rows.at("base") == base);
    BOOST_TEST(!std::filesystem::exists(parent.path() + "/second"));
}

// Otherwise a crash could leave a log without its snapshot.
BOOST_AUTO_TEST_CASE(the_database_is_moved_last) {
    temporary_directory const directory;
    auto const& to = directory.path();
    for (char const* name : {"/restoring/log_database", "/restoring/snapshots", "/snapshots/taken"})
        std::filesystem::create_directories(to + name);
    BOOST_TEST(!!quorate::backups::move_up(to + "/restoring", to));
    BOOST_TEST(!std::filesystem::exists(to + "/log_database"));
    BOOST_TEST(!!quorate::backups::check_no_unfinished_restore(to));

    std::filesystem::remove_all(to + "/snapshots");
    BOOST_TEST(!quorate::backups::move_up(to + "/restoring", to));
    BOOST_TEST(!quorate::backups::check_no_unfinished_restore(to));
}

BOOST_AUTO_TEST_SUITE_END()
