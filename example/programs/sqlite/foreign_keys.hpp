// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_FOREIGN_KEYS_HPP
#define QUORATE_EXAMPLE_SQLITE_FOREIGN_KEYS_HPP

#include <sqlite3.h>
#include <algorithm>
#include <optional>
#include <string>
#include <vector>
#include "connection.hpp"
#include "interface.hpp"

/// The checks of foreign keys that SQLite leaves to COMMIT or to its user.
namespace sql {

/// Creates the table that `check_deferred_keys` needs. It is in memory, and in no snapshot.
inline void create_orphan_table(connection const& db) {
    db.run("ATTACH ':memory:' AS quorate_scratch");
    db.run(
        "CREATE TABLE quorate_scratch.quorate_orphans(id INTEGER PRIMARY KEY, "
        "parent REFERENCES quorate_orphans DEFERRABLE INITIALLY DEFERRED)");
}

/// Does what COMMIT would do, which here comes only after several commands: it checks SQLite's
/// count of violations, and resets it. Precondition: foreign keys are enforced.
inline void check_deferred_keys(connection const& db) {
    auto const has_violations = [&] {
        int violated = 0;
        int unused = 0;
        sqlite3_db_status(db.handle(), SQLITE_DBSTATUS_DEFERRED_FKS, &violated, &unused, 0);
        return violated != 0;
    };
    if (has_violations()) throw refusal{"a deferred FOREIGN KEY constraint failed"};
    // The count is negative if the command gave a parent to rows that had long been without one.
    // That would hide a violation by the next command, but only on nodes that apply both in one
    // transaction. So orphans raise the count to 1, and deleting them lowers it no further than 0.
    do db.run("INSERT INTO quorate_orphans(parent) VALUES(0)");
    while (!has_violations());
    db.run("DELETE FROM quorate_orphans");
}

/// Tells whether a database needs `check_deferred_keys`, which costs as much as a small command.
class deferred_keys {
public:
    /// Call it before the statements of each command run.
    void note(connection const& db, std::vector<statement> const& statements) {
        if (!may_exist_)
            may_exist_ = !db.run("SELECT 1 FROM sqlite_schema WHERE sql LIKE '%deferred%'").empty();
        may_exist_ = *may_exist_ || std::ranges::any_of(statements, [](statement const& s) {
            return sqlite3_strlike("%deferred%", s.sql.c_str(), 0) == 0;
        });
    }
    /// It may be true without such a key, and so differ between nodes. The check then has no
    /// effect.
    bool may_exist() const { return may_exist_.value_or(true); }

private:
    std::optional<bool> may_exist_;  // unknown until the first command
};

/// Checks every row, after statements that ran without foreign keys.
inline void check_all_keys(connection const& db) {
    auto const found = db.run(
        "SELECT t.name, v.parent FROM sqlite_schema AS t CROSS JOIN "
        "pragma_foreign_key_check(t.name) AS v WHERE t.type = 'table' ORDER BY t.rowid LIMIT 1");
    if (found.empty()) return;
    throw refusal{"a FOREIGN KEY constraint failed: a row of " + identifier(text_of(found[0][0])) +
                  " has no parent in " + identifier(text_of(found[0][1]))};
}

/// The tables whose rows change when a row of `parent` is deleted.
inline std::vector<std::string> tables_with_delete_action(connection const& db,
                                                          std::string const& parent) {
    std::vector<std::string> names;
    for (auto const& found : db.run(
             "SELECT t.name FROM sqlite_schema AS t CROSS JOIN pragma_foreign_key_list(t.name) AS "
             "k WHERE t.type = 'table' AND k.\"table\" = ? COLLATE NOCASE AND k.on_delete NOT IN "
             "('NO ACTION', 'RESTRICT') ORDER BY t.rowid",
             {parent}))
        names.push_back(text_of(found[0]));
    return names;
}

/// DROP TABLE first deletes the table's rows, which runs the ON DELETE actions of other tables. A
/// user who drops a table to replace it does not expect that.
inline void check_drop(connection const& db, std::string const& table) {
    auto const has_rows = [&](std::string const& name) {
        return !db.run("SELECT 1 FROM " + identifier(name) + " LIMIT 1").empty();
    };
    if (!has_rows(table)) return;
    for (auto const& child : tables_with_delete_action(db, table))
        if (child != table && has_rows(child))
            throw refusal{"DROP TABLE would run the ON DELETE action of " + identifier(child) +
                          "; to replace " + identifier(table) +
                          ", use the command migrate; to run the action, DELETE the rows first"};
}

}  // namespace sql

#endif
