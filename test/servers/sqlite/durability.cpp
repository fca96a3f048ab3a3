// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <programs/sqlite/database.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(sqlite_durability)

using sql::database;

namespace {

struct place {
    database open() const { return database{live}; }
    database image() {
        auto const copy = root.path() + "/" + std::to_string(++images);
        std::filesystem::copy(live, copy, std::filesystem::copy_options::recursive);
        return database{copy};
    }
    wal_test::temporary_directory root;
    std::string live = root.path() + "/live";
    int images = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_database_passes_the_durable_machine_suite) {
    std::vector<database::command> commands;
    for (auto const* const text : {"CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, n)",
                                   "INSERT INTO t(n) VALUES(1), (2)", "UPDATE t SET n = n + id",
                                   "DELETE FROM t WHERE id = 2"})
        commands.emplace_back(sql::execute{{{text}}});
    for (auto const& finding : quorate::testing::durable_machine_suite(place{}, commands))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_SUITE_END()
