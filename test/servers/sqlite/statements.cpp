// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sqlite3.h>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <exception>
#include <fstream>
#include <initializer_list>
#include <programs/sqlite/database.hpp>
#include <string>
#include "replica.hpp"

// Valid SQL that could stop every node, make replicas differ, or lose rows.
BOOST_AUTO_TEST_SUITE(sqlite_statements)

using sqlite_test::replica;

namespace {

boost::test_tools::predicate_result says(std::string const& error, char const* part) {
    boost::test_tools::predicate_result result{error.find(part) != std::string::npos};
    result.message() << "the error is \"" << error << '"';
    return result;
}

/// Some cases provoke a defect that other versions lack, or report differently.
bool is_sqlite_3_40() { return sqlite3_libversion_number() / 1000 == 3040; }

/// Applies a command to `original` and to a replica that loads its snapshot, and returns the error.
std::string run_on_both(replica& original, std::uint32_t level,
                        std::initializer_list<std::string> texts) {
    replica loaded{level};
    loaded.load(original.snapshot());
    auto error = original.run(texts);
    BOOST_TEST(loaded.run(texts) == error);
    BOOST_TEST((loaded.snapshot() == original.snapshot()));
    return error;
}

std::string const json_table = "CREATE TABLE t(id INTEGER PRIMARY KEY, owner, tags TEXT)";
std::string const json_index = "CREATE UNIQUE INDEX once ON t(json_array(owner, tags))";
std::string const json_row = "INSERT INTO t VALUES(1, NULL, json_array('red'))";

void create_orders(replica& r, std::string const& action) {
    BOOST_TEST(r.run({"CREATE TABLE users(id INTEGER PRIMARY KEY, name)",
                      "CREATE TABLE orders(user REFERENCES USERS ON DELETE " + action + ")",
                      "INSERT INTO users VALUES(1, 'a')", "INSERT INTO orders VALUES(1), (1)"}) ==
               "");
}
template <class Command>
std::string replace_users(replica& r, std::string const& kept = "true") {
    return r.run<Command>({"CREATE TABLE fresh(id INTEGER PRIMARY KEY, name TEXT NOT NULL)",
                           "INSERT INTO fresh SELECT * FROM users WHERE " + kept,
                           "DROP TABLE users", "ALTER TABLE fresh RENAME TO users"});
}

/// A query in which each level doubles the copies of a text of 500 KB.
std::string nested(int levels) {
    std::string text = "WITH v0(a) AS (SELECT '" + std::string(500'000, 'x') + "' = '')";
    for (int n = 1; n <= levels; ++n) {
        auto const inner = "SELECT * FROM v" + std::to_string(n - 1);
        text += ", v" + std::to_string(n) + " AS (" + inner;
        text += " UNION " + inner + ")";
    }
    return text + " SELECT * FROM v" + std::to_string(levels);
}

std::string repeated(std::string const& text, int times) {
    std::string all;
    for (int n = 0; n < times; ++n) all += text;
    return all;
}

/// Selects the column `a` of the table `t` through so many WITH clauses, which end with `tail`.
std::string chain(int levels, std::string const& tail = "") {
    std::string text = "WITH v0 AS (SELECT a FROM t)";
    for (int n = 1; n <= levels; ++n) {
        text += ", v" + std::to_string(n) + " AS (SELECT a FROM v" + std::to_string(n - 1);
        text += tail + ")";
    }
    return text + " SELECT a FROM v" + std::to_string(levels);
}

/// Selects from `rows` rows, in which `v` is a text of 100 KB.
std::string select_from_texts(std::string const& columns, int rows) {
    return "WITH RECURSIVE n(i, v) AS (SELECT 1, hex(zeroblob(50000)) UNION ALL SELECT i + 1, v "
           "FROM n LIMIT " +
           std::to_string(rows) + ") SELECT " + columns + " FROM n";
}

}  // namespace

BOOST_AUTO_TEST_CASE(an_index_may_depend_only_on_stored_values) {
    replica r;
    BOOST_TEST(r.run({json_table}) == "");
    for (std::string const index :
         {"(json_array(tags))", "(JSON_QUOTE(tags))", "(json_set('{}', '$.a', tags))",
          "(id) WHERE json_object('a', tags) <> ''", "(printf('%s%s', tags, tags))"})
        BOOST_TEST(says(r.run({"CREATE INDEX i ON t" + index}), "an index cannot use"), index);
    BOOST_TEST(r.run({"CREATE INDEX i ON t(json_extract(tags, '$[0]'), lower(owner))", json_row,
                      "CREATE TABLE u(a UNIQUE CHECK(json_array(a) <> ''))", "DELETE FROM t"}) ==
               "");
}

BOOST_AUTO_TEST_CASE(wrong_index_entries_from_level_1_stop_no_node) {
    if (!is_sqlite_3_40()) return;
    for (std::uint32_t const level : {1U, 2U}) {
        replica r{1};
        BOOST_TEST(r.run({json_table, json_index, json_row}) == "");
        r.use_level(level);
        BOOST_TEST(run_on_both(r, level, {"DELETE FROM t WHERE id = 1"}) == "");
        // This undoes the whole transaction, so the repair runs again.
        BOOST_TEST(r.run({"INSERT OR ROLLBACK INTO t(id) VALUES(2), (2)"}) != "");
        BOOST_TEST(says(run_on_both(r, level, {json_row, "DELETE FROM t WHERE id = 1"}),
                        "statements[1]: SQLite fails to keep an index"));
        BOOST_TEST(r.ask("SELECT count(*) FROM t") == "0");
    }
}

BOOST_AUTO_TEST_CASE(an_index_that_cannot_be_rebuilt_can_be_dropped) {
    if (!is_sqlite_3_40()) return;
    replica r{1};
    BOOST_TEST(r.run({json_table, json_index, json_row,
                      "INSERT INTO t VALUES(2, NULL, '[\"red\"]')"}) == "");
    BOOST_TEST(says(r.run({"DELETE FROM t WHERE id = 1"}), "an index of \"t\" cannot be rebuilt"));
    BOOST_TEST(r.run({"DROP INDEX once", "DELETE FROM t WHERE id = 1"}) == "");
    BOOST_TEST(r.ask("SELECT group_concat(id) FROM t") == "'2'");
}

BOOST_AUTO_TEST_CASE(an_update_that_replaces_its_own_parent_keeps_indexes_right) {
    // REPLACE may be written in the table, in a trigger, or in the statement.
    for (auto const& [key, trigger, update] :
         {std::array{"ON CONFLICT REPLACE", "UPDATE", "UPDATE t SET id = 1 WHERE id = 2"},
          std::array{"", "UPDATE OR REPLACE", "INSERT INTO other VALUES(1)"},
          std::array{"", "UPDATE", "UPDATE OR REPLACE t SET id = 1 WHERE id = 2"}})
        for (std::uint32_t const level : {1U, 2U}) {
            replica r{level};
            BOOST_TEST(r.run({std::string{"CREATE TABLE t(id INT PRIMARY KEY "} + key +
                                  ", parent REFERENCES t ON DELETE SET NULL)",
                              "CREATE INDEX i ON t(parent)", "CREATE TABLE other(a)",
                              std::string{"CREATE TRIGGER g AFTER INSERT ON other BEGIN "} +
                                  trigger + " t SET id = 1 WHERE id = 2; END",
                              "INSERT INTO t VALUES(1, NULL), (2, 1)", update}) == "");
            // At level 1 the index stays wrong until SQLite notices.
            auto const* const read = level == 1 ? "rowid = 2" : "parent IS NULL";
            BOOST_TEST(run_on_both(r, level, {std::string{"DELETE FROM t WHERE "} + read}) == "");
        }
}

BOOST_AUTO_TEST_CASE(a_damaged_file_still_stops_its_node) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t AS SELECT 1"}) == "");
    auto const file = r.inspect().files->file();
    r.restart();  // closing moves all pages into the file
    std::fstream{file}.seekp(-4096, std::ios::end) << std::string(4096, 'x');
    BOOST_CHECK_EXCEPTION(r.run({"UPDATE t SET rowid = 2"}), std::exception,
                          [](auto const& e) { return says(e.what(), "data.db is damaged"); });
}

BOOST_AUTO_TEST_CASE(an_index_follows_a_name_that_changes_its_meaning) {
    if (!is_sqlite_3_40()) return;
    for (std::string const change : {"ADD COLUMN oid DEFAULT 10", "RENAME COLUMN a TO oid",
                                     "ADD COLUMN \"false\" DEFAULT 1"}) {
        replica r;
        BOOST_TEST(r.run({"CREATE TABLE t(a, b)", "INSERT INTO t VALUES(10, 1)",
                          "CREATE UNIQUE INDEX i ON t(b) WHERE oid > 5 OR false",
                          "ALTER TABLE t " + change}) == "");
        BOOST_TEST(says(run_on_both(r, 2, {"INSERT INTO t SELECT * FROM t"}), "UNIQUE"), change);
    }
}

BOOST_AUTO_TEST_CASE(a_new_column_has_its_default_as_a_new_row_would) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t(a)", "INSERT INTO t VALUES(1)",
                      "CREATE TRIGGER g AFTER UPDATE ON t BEGIN DELETE FROM t; END"}) == "");
    auto const done = r.machine().apply(
        sql::execute{{{"ALTER TABLE t ADD COLUMN active VARCHAR(5) DEFAULT FALSE"}}});
    BOOST_TEST_REQUIRE(done.error.value_or("") == "");
    BOOST_TEST(done.statements.at(0).changes == 0);
    BOOST_TEST(r.ask("SELECT active FROM t") == "'0'");
    BOOST_TEST(run_on_both(r, 2, {"DELETE FROM t WHERE coalesce(active, 1) = 0"}) == "");
}

BOOST_AUTO_TEST_CASE(a_new_column_must_fit_into_every_row) {
    replica r;
    // The row has exactly 1 MiB, so even a NULL is too much.
    BOOST_TEST(r.run({"CREATE TABLE t(a)", "INSERT INTO t VALUES(zeroblob(1048571))"}) == "");
    BOOST_TEST(says(r.run({"ALTER TABLE t ADD COLUMN b DEFAULT 'text'"}), "too big"));
    BOOST_TEST(says(r.run({"ALTER TABLE t ADD COLUMN c"}), "too big"));
}

BOOST_AUTO_TEST_CASE(a_new_check_does_not_break_snapshots) {
    if (!is_sqlite_3_40()) return;
    std::string const misspelled = "ALTER TABLE t ADD COLUMN price CHECK(\"prize\" > 0)";
    replica r{1};
    BOOST_TEST(r.run({"CREATE TABLE t(a)", misspelled}) == "");
    BOOST_TEST(run_on_both(r, 1, {"INSERT INTO t VALUES(1, -1)"}) == "");
    BOOST_TEST(says(replica{}.run({"CREATE TABLE t(a)", misspelled}), "prize"));
}

BOOST_AUTO_TEST_CASE(a_table_with_an_empty_name_is_checked_and_saved) {
    std::string const table = "CREATE TABLE \"\"(a, b AS (a + 1))";
    BOOST_TEST(says(replica{}.run({table}), "generated columns"));
    replica old{1};
    BOOST_TEST(old.run({table, "INSERT INTO \"\" VALUES(1)"}) == "");
    old.load(old.snapshot());
    BOOST_TEST(old.ask("SELECT b FROM \"\"") == "2");
}

BOOST_AUTO_TEST_CASE(dropping_a_table_changes_no_other_table) {
    for (char const* const action : {"CASCADE", "SET NULL", "SET DEFAULT"}) {
        replica r;
        create_orders(r, action);
        BOOST_TEST(says(replace_users<sql::execute>(r), "use the command migrate"), action);
        BOOST_TEST(r.ask("SELECT count(user) FROM orders") == "2");
        BOOST_TEST(r.run({"DELETE FROM users", "DROP TABLE users"}) == "");
    }
    BOOST_TEST(says(replica{}.run({"PRAGMA foreign_keys = OFF"}), "migrate"));
}

BOOST_AUTO_TEST_CASE(migrate_replaces_a_table_and_checks_the_keys_at_the_end) {
    replica r;
    create_orders(r, "CASCADE");
    BOOST_TEST(says(replace_users<sql::migrate>(r, "false"), "\"orders\" has no parent"));
    BOOST_TEST(replace_users<sql::migrate>(r) == "");
    BOOST_TEST(r.run({"INSERT OR ROLLBACK INTO users VALUES(1, 'b')"}) != "");
    BOOST_TEST(r.ask("SELECT count(user) FROM orders") == "2");
    BOOST_TEST(r.run({"DELETE FROM users"}) == "");
    BOOST_TEST(r.ask("SELECT count(*) FROM orders") == "0");
}

BOOST_AUTO_TEST_CASE(a_command_keeps_the_rules_of_its_level) {
    replica r{1};
    create_orders(r, "CASCADE");
    BOOST_TEST(replace_users<sql::execute>(r) == "");
    BOOST_TEST(r.run({"PRAGMA foreign_keys = OFF"}) == "statements[0]: PRAGMA is not allowed");
    r.use_level(2);
    BOOST_TEST(r.run({"INSERT OR ROLLBACK INTO users VALUES(1, 'b')"}) != "");
    BOOST_TEST(r.ask("SELECT count(*) FROM orders") == "0");
}

BOOST_AUTO_TEST_CASE(a_deferred_key_is_checked_whatever_shares_the_transaction) {
    replica r;
    // Without its index the parent key is unusable, so the DROP leaves orphans behind.
    BOOST_TEST(r.run({"CREATE TABLE p(k)", "CREATE UNIQUE INDEX i ON p(k)",
                      "CREATE TABLE c(k REFERENCES p(k) DEFERRABLE INITIALLY DEFERRED)",
                      "INSERT INTO p VALUES(1)", "INSERT INTO c VALUES(1), (1)", "DROP INDEX i",
                      "DROP TABLE p", "CREATE TABLE p(k UNIQUE)"}) == "");
    r.run({"INSERT INTO c VALUES(1)", "INSERT INTO p VALUES(1)"});  // the result varies by version
    BOOST_TEST(says(run_on_both(r, 2, {"INSERT INTO c VALUES(7)"}), "deferred FOREIGN KEY"));
    r.commit();
}

BOOST_AUTO_TEST_CASE(a_rollback_after_a_failed_alter_table_repeats_earlier_commands) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t(a UNIQUE, b, CHECK(b > 0))"}) == "");
    r.commit();
    BOOST_TEST(r.run({"ALTER TABLE t ADD COLUMN c"}) == "");
    BOOST_TEST(says(r.run({"ALTER TABLE t DROP COLUMN b"}), "no such column"));
    BOOST_TEST(says(r.run({"INSERT OR ROLLBACK INTO t(a) VALUES(1), (1)"}), "UNIQUE"));
    BOOST_TEST(r.ask("SELECT count(c) FROM t") == "0");
}

BOOST_AUTO_TEST_CASE(a_snapshot_keeps_a_semicolon_in_a_comment) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t(a INT) STRICT -- ;;", "CREATE INDEX i ON t(a) -- ;;",
                      "CREATE VIEW v AS SELECT 1 -- ;;"}) == "");
    BOOST_TEST(run_on_both(r, 2, {}) == "");
}

BOOST_AUTO_TEST_CASE(aggregates_have_a_memory_limit) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t AS SELECT 1"}) == "");
    // Each of the aggregates is below the limit.
    auto const text = select_from_texts("json_group_array(v), json_group_object(i, v)", 1500);
    BOOST_TEST(says(r.run({"DELETE FROM t", text}), "256 MiB"));
    BOOST_TEST(r.ask("SELECT count(*) FROM t") == "1");
    BOOST_TEST(says(r.machine().answer({text}).error.value_or(""), "256 MiB"));
    // Memory that was freed does not count.
    BOOST_TEST(r.ask(select_from_texts("sum(length(v || i))", 3000)) == "300010893");
}

BOOST_AUTO_TEST_CASE(many_small_values_count_toward_the_memory_limit) {
    auto const update = [](int values) {
        std::string text = "UPDATE t SET n = n + 1 WHERE 0 < 0";
        for (int i = 0; i < values; ++i)  // SQLite keeps the value of each subquery
            text += " + length((SELECT v FROM t))";
        return text;
    };
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t AS SELECT 1 AS n, hex(zeroblob(500000)) AS v"}) == "");
    BOOST_TEST(says(run_on_both(r, 2, {"UPDATE t SET n = 5", update(300)}), "256 MiB"));
    BOOST_TEST(run_on_both(r, 2, {update(50)}) == "");  // after a trial on a copy
    BOOST_TEST(r.run({"INSERT OR ROLLBACK INTO t(rowid) VALUES(1)"}) != "");  // repeats the others
    BOOST_TEST(r.ask("SELECT n FROM t") == "2");
}

BOOST_AUTO_TEST_CASE(preparing_has_a_memory_limit) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE t AS " + nested(6)}) == "");
    BOOST_TEST(says(r.run({nested(9)}), "256 MiB"));
    BOOST_TEST(r.ask("SELECT a FROM t") == "0");
}

BOOST_AUTO_TEST_CASE(no_statement_expands_a_view_or_trigger_without_a_limit) {
    for (std::string const& object :
         {"VIEW v AS " + nested(9), "TRIGGER v AFTER INSERT ON t BEGIN " + nested(9) + "; END"}) {
        replica r;
        BOOST_TEST(r.run({"CREATE TABLE t(a, b)", "CREATE " + object}) == "");
        BOOST_TEST(says(r.run({"ALTER TABLE t RENAME a TO c"}), "256 MiB"));
        sqlite3_memory_highwater(1);
        BOOST_TEST(r.run({"CREATE TABLE IF NOT EXISTS V(a)"}) == "");
        BOOST_TEST(sqlite3_memory_highwater(0) < 64 << 20);
        auto const kind = object.substr(0, object.find(' '));
        BOOST_TEST(r.run({"DROP " + kind + " v", "CREATE VIEW w AS SELECT a FROM t",
                          "ALTER TABLE t RENAME a TO c", "SELECT c FROM w"}) == "");
    }
}

BOOST_AUTO_TEST_CASE(deeply_nested_sql_gets_a_larger_stack) {
    replica r;
    auto check = [&] {
        BOOST_TEST(r.run({"CREATE TABLE t(a UNIQUE)", "INSERT INTO t VALUES(0)"}) == "");
        BOOST_TEST(r.run({"CREATE TABLE u AS " + chain(500)}) == "");
        BOOST_TEST(r.run({"INSERT OR ROLLBACK INTO t VALUES(0)"}) != "");  // repeats the others
        BOOST_TEST(r.run({"UPDATE t SET a = a + 1", "INSERT INTO u " + chain(3000)}) == "");
        BOOST_TEST(r.ask("SELECT group_concat(a) FROM u") == "'0,1'");
        BOOST_TEST(r.ask(chain(40, repeated(" UNION SELECT 1", 400))) == "1");
    };
    sql::run_on_stack(512U << 10U, check);  // with the usual 8 MiB, a crash takes 30,000 levels
}

BOOST_AUTO_TEST_CASE(collate_does_not_lift_the_limit_on_the_depth_of_an_expression) {
    replica r;
    auto const view = [](int n) {
        return "CREATE VIEW v AS SELECT 1" + repeated(" COLLATE binary", n);
    };
    BOOST_TEST(says(r.run({view(60'000)}), "more than 16 times"));
    BOOST_TEST(r.run({view(2'000), "SELECT * FROM v"}) == "");
}

BOOST_AUTO_TEST_CASE(a_deferred_key_is_checked_after_a_snapshot_and_a_restart) {
    replica r;
    BOOST_TEST(r.run({"CREATE TABLE p(k UNIQUE)"}) == "");
    BOOST_TEST(r.run({"ALTER TABLE p ADD c REFERENCES p(k) DEFERRABLE INITIALLY deferred"}) == "");
    BOOST_TEST(says(run_on_both(r, 2, {"INSERT INTO p VALUES(1, 2)"}), "deferred FOREIGN KEY"));
    r.restart();
    BOOST_TEST(says(r.run({"INSERT INTO p VALUES(1, 2)"}), "deferred FOREIGN KEY"));
}

BOOST_AUTO_TEST_SUITE_END()
