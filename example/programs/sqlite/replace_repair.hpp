// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_REPLACE_REPAIR_HPP
#define QUORATE_EXAMPLE_SQLITE_REPLACE_REPAIR_HPP

#include <sqlite3.h>
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include "connection.hpp"
#include "foreign_keys.hpp"
#include "rebuild.hpp"

namespace sql {

/// Works around a defect of SQLite. An UPDATE that resolves a conflict by REPLACE deletes another
/// row. If an ON DELETE action of that row changes the row that is being updated, the table's
/// indexes get wrong entries, without an error. Nodes that load a snapshot would have other ones.
///
/// SQLite does not report such a deletion, so this class rebuilds the indexes whenever a statement
/// can have made one.
class replace_repair {
public:
    // The authorizer calls these two while a statement is prepared.
    void add_update(char const* table, char const* column) { updates_[table].insert(column); }
    void add_trigger(char const* name) { triggers_.insert(name); }

    /// Call it after the statement `text` has changed rows through triggers or foreign keys.
    void run(connection const& db, std::string const& text) const {
        if (updates_.empty() || !may_replace(db, text)) return;
        for (auto const& update : updates_) {
            auto const& table = update.first;
            auto const is_key = [&](auto const& column) { return may_conflict(db, table, column); };
            if (std::ranges::any_of(update.second, is_key) &&
                !tables_with_delete_action(db, table).empty())
                rebuild_indexes(db, table);
        }
    }

private:
    bool may_replace(connection const& db, std::string const& text) const {
        if (sqlite3_strlike("%replace%", text.c_str(), 0) == 0) return true;
        return std::ranges::any_of(
            db.run("SELECT name FROM sqlite_schema WHERE sql LIKE '%replace%'"), [&](row const& r) {
                return updates_.contains(text_of(r[0])) || triggers_.contains(text_of(r[0]));
            });
    }
    static bool may_conflict(connection const& db, std::string const& table,
                             std::string const& column) {
        char const* const keys =
            "SELECT 1 FROM pragma_table_info(?1) WHERE pk AND name = ?2 UNION ALL "
            "SELECT 1 FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c "
            "WHERE i.\"unique\" AND (i.partial OR c.name IS NULL OR c.name = ?2)";
        return column == "ROWID" || !db.run(keys, {table, column}).empty();
    }

    std::map<std::string, std::set<std::string>> updates_;  // the columns of each table
    std::set<std::string> triggers_;
};

}  // namespace sql

#endif
