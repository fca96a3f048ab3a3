// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_REBUILD_HPP
#define QUORATE_EXAMPLE_SQLITE_REBUILD_HPP

#include <sqlite3.h>
#include <string>
#include "connection.hpp"

/// A node that loads a snapshot creates every table, row and index entry again. These functions do
/// the same without a snapshot, so that a failure is a command's error and all nodes stay equal.
namespace sql {

inline void rebuild_indexes(connection const& db, std::string const& table) try {
    db.run("REINDEX main." + identifier(table));
} catch (sqlite_error const& error) {
    if (!error.is_deterministic()) throw;
    throw refusal{"an index of " + identifier(table) + " cannot be rebuilt (" + error.what() +
                  "); change the command, or drop that index"};
}

/// ALTER TABLE accepts some definitions that CREATE TABLE rejects, such as a CHECK that names an
/// unknown column in double quotes.
inline void check_definition(connection const& db, std::string const& table) {
    connection const empty{":memory:"};
    scoped_option const no_quoted_strings{empty, SQLITE_DBCONFIG_DQS_DDL, false};
    for (auto const& object : db.run("SELECT sql FROM sqlite_schema WHERE tbl_name = ? AND type IN "
                                     "('table', 'index') AND sql NOT NULL ORDER BY rowid",
                                     {table}))
        empty.run(text_of(object[0]));
}

/// ALTER TABLE leaves rows without their new column, whose default may have another type once it is
/// stored, or may not fit. It also leaves indexes alone, although a name in them, such as `oid`,
/// may now mean something else.
inline void rebuild_table(connection const& db, std::string const& table) try {
    auto const last = db.run("SELECT name FROM pragma_table_info(?) ORDER BY cid DESC", {table});
    if (last.empty()) return;  // the table was renamed
    scoped_option const no_triggers{db, SQLITE_DBCONFIG_ENABLE_TRIGGER, false};
    scoped_option const no_foreign_keys{db, SQLITE_DBCONFIG_ENABLE_FKEY, false};
    auto const column = identifier(text_of(last[0][0]));
    rebuild_indexes(db, table);
    db.run("UPDATE OR ABORT " + identifier(table) + " SET " + column + " = " + column);
} catch (sqlite_error const& error) {
    if (!error.is_deterministic()) throw;
    throw refusal{std::string{"existing rows violate the table's new definition: "} + error.what()};
}

}  // namespace sql

#endif
