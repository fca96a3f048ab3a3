// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_GUARD_HPP
#define QUORATE_EXAMPLE_SQLITE_GUARD_HPP

#include <sqlite3.h>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "connection.hpp"
#include "dump.hpp"
#include "foreign_keys.hpp"
#include "interface.hpp"
#include "memory_limit.hpp"
#include "rebuild.hpp"
#include "replace_repair.hpp"
#include "stack_limit.hpp"

namespace sql {

/// Runs the statements of one command or query so that every node gets the same outcome. Its limits
/// count steps and bytes, never time. They are a part of the log's meaning: nodes with other limits
/// would come to other states. So a new rule for commands needs a new level (doc/upgrading.md).
class guard {
public:
    static constexpr int steps_max = 10'000'000;  ///< of SQLite's virtual machine
    static constexpr int row_bytes_max = 1 << 20;
    static constexpr int columns_max = 1000;
    static constexpr std::size_t query_bytes_max = 4U << 20U;
    static constexpr std::size_t command_bytes_max = 64U << 10U;  ///< sessions store the results
    static constexpr int memory_bytes_max = 256 << 20;
    /// New clusters begin at this level. It adds `migrate`, the memory limit of commands, the
    /// rewriting of tables and indexes, and the rules for indexes, `collate`, ALTER TABLE and DROP
    /// TABLE. At level 1, each command keeps its former outcome, so old logs replay unchanged, and
    /// a cluster that has stopped with "database disk image is malformed" starts again. To leave
    /// level 1:
    /// - Upgrade every node, and run `quoratectl upgrade`.
    /// - Drop the indexes that level 2 would reject. Its rules do not examine existing objects.
    /// - Run REINDEX. For each table that got a column at level 1, also run `ALTER TABLE t RENAME
    ///   COLUMN c TO c` with any of its columns, which rewrites its rows.
    static constexpr std::uint32_t newest_level = 2;

    enum class access : std::uint8_t { read, write, migrate };
    /// The limit on a running statement. Its memory depends a little on the layout of the pages and
    /// on the cache, which differ between nodes. So only a new copy of the database, which is the
    /// same on every node, can decide about a command that might come near the limit.
    enum class budget : std::uint8_t {
        small,  ///< an eighth of the limit; see `needs_trial`
        whole,  ///< for queries, and for a trial on a copy
        none,   ///< for a command that is known to fit
    };

    /// Opens a database without the SQL features whose results differ from node to node.
    static connection open(std::string const& path) {
        memory_limit::install();
        connection db{path, vfs_without_clock()};
        char const* modules[] = {"json_each", "json_tree", nullptr};
        sqlite3_drop_modules(db.handle(), modules);
        // Replacing a function, unlike the authorizer, also covers DEFAULT clauses.
        for (auto const& f : db.run("SELECT name, narg FROM pragma_function_list WHERE type = 's' "
                                    "AND flags & ? = 0 AND name <> 'last_insert_rowid'",
                                    {std::int64_t{SQLITE_DETERMINISTIC}}))
            forbid(db, std::get<std::string>(*f[0]), std::get<std::int64_t>(*f[1]));
        sqlite3_db_config(db.handle(), SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr);
        sqlite3_db_config(db.handle(), SQLITE_DBCONFIG_DQS_DDL, 0, nullptr);
        sqlite3_db_config(db.handle(), SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
        return db;
    }

    /// `db` comes from `open`. The guard applies to it, on this thread, until it is destroyed.
    guard(connection const& db, access may, std::uint32_t level = newest_level,
          budget memory = budget::whole)
        : db_{db},
          may_{may},
          budget_{memory},
          level_{level},
          bytes_left_{may == access::read ? query_bytes_max : command_bytes_max},
          old_length_{sqlite3_limit(db.handle(), SQLITE_LIMIT_LENGTH, row_bytes_max)},
          old_columns_{sqlite3_limit(db.handle(), SQLITE_LIMIT_COLUMN, columns_max)} {
        active = this;
        sqlite3_set_last_insert_rowid(db.handle(), 0);
        sqlite3_db_config(db.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, may == access::migrate ? 0 : 1,
                          nullptr);
        sqlite3_update_hook(db.handle(), on_row, nullptr);
    }
    guard(guard const&) = delete;
    guard& operator=(guard const&) = delete;
    ~guard() {
        unwatch();
        // `prepare` relies on the cache holding nothing that was costly to compute.
        // And rolling back a failed command may leave its changes of the schema in the cache.
        if (had_large_statement_ || has_unfinished_schema_change_) db_.clear_schema_cache();
        sqlite3_update_hook(db_.handle(), nullptr, nullptr);
        sqlite3_db_config(db_.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, 0, nullptr);
        sqlite3_limit(db_.handle(), SQLITE_LIMIT_LENGTH, old_length_);
        sqlite3_limit(db_.handle(), SQLITE_LIMIT_COLUMN, old_columns_);
        active = nullptr;
    }

    /// Throws `refusal`, after which the caller must undo the changes, or `sqlite_error` if this
    /// node has failed or SQLite reports corruption. Either may have ended the transaction.
    selection run(std::string const& text, std::optional<row> const& parameters) {
        selection found;
        try {
            check_words(text);
            if (level_ >= 2) check_collations(text);
            found = collect(text, parameters.value_or(row{}));
            // Level 1 does not check a table whose name is empty.
            if (table_ && (level_ >= 2 || !table_->empty())) check_table(*table_);
            // SQLite's own count omits the changes by triggers and foreign keys.
            bool const has_side_effects = changes_ > sqlite3_changes64(db_.handle());
            if (level_ >= 2 && has_side_effects && !refused_) replace_repair_.run(db_, text);
        } catch (sqlite_error const& error) {
            unwatch();
            // SQLite allows no further write in a transaction that has met corruption.
            if (error.code == SQLITE_CORRUPT && db_.in_transaction()) db_.run("ROLLBACK");
            if (!refused_ && !error.is_deterministic()) throw;
            if (!refused_) throw refusal{std::string{error.what()}.substr(0, 1000)};
        }
        // What follows the first objection may differ from node to node, so only that counts.
        if (refused_) throw refusal{refused_};
        return found;
    }
    /// Whether a statement has exceeded `budget::small`. Its refusal then means nothing.
    bool needs_trial() const {
        return needs_trial_ || (has_small_limit_ && memory_ && memory_->is_exceeded());
    }
    /// The rows that the last statement has inserted, updated or deleted.
    std::int64_t changes() const { return changes_; }
    /// Ends a command, and checks its foreign keys. Throws as `run` does.
    void finish(deferred_keys const& deferred) try {
        if (may_ == access::migrate) check_all_keys(db_);
        else if (deferred.may_exist()) check_deferred_keys(db_);
        has_unfinished_schema_change_ = false;
    } catch (sqlite_error const& error) {
        if (!error.is_deterministic()) throw;
        throw refusal{error.what()};
    }

private:
    static constexpr int steps_per_call = 1000;

    /// The authorizer misses some uses of a table, as in REFERENCES, but no use can avoid its name.
    void check_words(std::string const& text) const {
        auto const refuse = [&](std::string const& word, char const* why) {
            std::string pattern = "%";
            for (char const c : word) pattern += {'\\', c};
            if (sqlite3_strlike((pattern + "%").c_str(), text.c_str(), '\\') == 0)
                throw refusal{"the SQL contains '" + word + "': " + why};
        };
        refuse("quorate_", "such names are reserved; pass such text as a parameter");
        if (may_ == access::read) return;
        refuse("sqlite_", "SQLite's own tables differ from node to node; use a query");
        refuse("pragma_", "PRAGMA is not allowed");
        refuse("_rowid_", "snapshots need this name; write rowid");
        // An exhausted sequence is reported with the code of a full disk.
        refuse("autoincrement", "it is not supported; INTEGER PRIMARY KEY assigns ids, too");
    }
    /// Each COLLATE restarts SQLite's count of an expression's depth, which is limited to 1,000.
    /// The parser builds such a tree without recursion, so `stack_limit` would notice it too late.
    static void check_collations(std::string const& text) {
        if (text.size() <= 32U << 10U) return;
        int count = 0;
        for (char const* at = text.c_str(); *at != '\0'; ++at)
            if (sqlite3_strnicmp(at, "collate", 7) == 0) ++count;
        if (count > 16)
            throw refusal{
                "the SQL has more than 32 KiB and contains 'collate' more than 16 times; split it, "
                "or pass such text as a parameter"};
    }
    selection collect(std::string const& text, row const& parameters) {
        table_ = dropped_table_ = std::nullopt;
        is_altering_ = is_indexing_ = false;
        replace_repair_ = {};
        cursor c = prepare(text);
        if (sqlite3_stmt_isexplain(c.handle()) != 0 && may_ != access::read)
            throw refusal{"EXPLAIN differs from node to node; use a query"};
        if (sqlite3_stmt_readonly(c.handle()) == 0 && may_ == access::read)
            throw refusal{"a query cannot write; use a command"};
        c.bind(parameters);
        if (level_ >= 2 && may_ == access::write && dropped_table_) {
            unwatch();
            check_drop(db_, *dropped_table_);
            sqlite3_set_authorizer(db_.handle(), on_action, nullptr);
        }
        if (level_ >= 2 && is_altering_) check_alter_memory(text);
        if (budget_ == budget::none) end_memory_limit();
        else limit_memory(budget_);
        auto const changes_before = sqlite3_total_changes64(db_.handle());
        // Preparing may have read the schema, on some nodes only, so counting starts here.
        sqlite3_progress_handler(db_.handle(), steps_per_call, on_steps, nullptr);
        selection found;
        for (int at = 0; at < c.width(); ++at) found.columns.push_back(c.name(at));
        while (c.next()) {
            auto& values = found.rows.emplace_back();
            for (int at = 0; at < c.width(); ++at) charge(values.emplace_back(c.column(at)));
        }
        changes_ = sqlite3_total_changes64(db_.handle()) - changes_before;
        unwatch();
        return found;
    }
    /// Nested views and WITH clauses can take any amount of memory to prepare. The amount also
    /// depends a little on what this node has cached about the schema. So a statement that might
    /// come near the limit is prepared again, with a cache that is the same on every node.
    cursor prepare(std::string const& text) {
        sqlite3_set_authorizer(db_.handle(), on_action, nullptr);
        if (level_ < 2) return {db_.handle(), text};
        if (auto small = prepare_small(text)) return std::move(*small);
        had_large_statement_ = true;
        unwatch();
        db_.clear_schema_cache();
        db_.run("SELECT 1 FROM sqlite_schema, sqlite_temp_schema, temp.json_each, temp.json_tree");
        sqlite3_set_authorizer(db_.handle(), on_action, nullptr);
        limit_memory(budget::whole);
        return {db_.handle(), text};
    }
    std::optional<cursor> prepare_small(std::string const& text) const {
        memory_limit const limit{memory_bytes_max / 4};
        try {
            cursor c{db_.handle(), text};
            if (!limit.is_exceeded()) return c;
        } catch (sqlite_error const&) {
            if (!limit.is_exceeded()) throw;
        }
        return std::nullopt;
    }
    /// A running ALTER TABLE expands every view and trigger. It first runs on a copy of the schema,
    /// where each block is the same on every node, and which costs less than a trial with all rows.
    void check_alter_memory(std::string const& text) {
        unwatch();
        if (!db_.run("SELECT 1 FROM sqlite_schema WHERE type IN ('view', 'trigger')").empty()) {
            connection const copy = copy_schema(db_);
            limit_memory(budget::whole);
            try {
                copy.run(text);
            } catch (sqlite_error const& error) {  // the statement itself reports its own errors
                if (!error.is_deterministic()) throw;
            }
            end_memory_limit();
            if (refused_) throw refusal{refused_};
        }
        sqlite3_set_authorizer(db_.handle(), on_action, nullptr);
    }
    void limit_memory(budget size) {
        end_memory_limit();
        has_small_limit_ = size == budget::small;
        if (level_ >= 2) memory_.emplace(memory_bytes_max / (has_small_limit_ ? 8 : 1));
    }
    void end_memory_limit() {
        needs_trial_ = needs_trial();
        if (memory_ && memory_->is_exceeded()) object("it needs more than 256 MiB of memory");
        memory_.reset();
    }
    void unwatch() {
        end_memory_limit();
        sqlite3_set_authorizer(db_.handle(), nullptr, nullptr);
        sqlite3_progress_handler(db_.handle(), 0, nullptr, nullptr);
    }
    void charge(value const& v) {
        std::size_t bytes = 16;
        if (auto const* s = v ? std::get_if<std::string>(&*v) : nullptr) bytes += s->size();
        if (auto const* b = v ? std::get_if<blob>(&*v) : nullptr) bytes += b->size();
        if (bytes_left_ < bytes) throw refusal{refused_ ? refused_ : "the result is too large"};
        bytes_left_ -= bytes;
    }
    /// A snapshot inserts every row again (dump.hpp), which must not fail.
    void check_table(std::string const& table) const {
        auto const any = [&](char const* text) { return !db_.run(text, {table}).empty(); };
        // IF NOT EXISTS may name a view, which the next query would expand without a limit.
        if (level_ >= 2 &&
            any("SELECT 1 FROM sqlite_schema WHERE type = 'view' AND name = ? COLLATE NOCASE"))
            return;
        if (any("SELECT 1 FROM pragma_table_xinfo(?) WHERE hidden"))
            object("generated columns are not supported; use a view");
        // SQLite tells equal names apart by numbers, which may be random.
        if (any("SELECT 1 FROM pragma_table_xinfo(?) WHERE name GLOB '*:[0-9]*'"))
            object("give each column a name of its own");
        if (is_altering_ && level_ >= 2 && !refused_) {
            check_definition(db_, table);
            rebuild_table(db_, table);
        }
        if (is_altering_ && any("SELECT 1 FROM sqlite_schema, pragma_quick_check(name) WHERE type "
                                "= 'table' AND name = ? AND quick_check <> 'ok'"))
            object("existing rows violate the table's new definition");
    }
    /// An index needs a function whose result depends on the stored values alone. Functions that
    /// build JSON also see whether an argument came from another JSON function, which is lost when
    /// the row is stored. `printf` returns NULL above a length limit that snapshots do not have.
    static bool is_indexable(std::string_view function) {
        constexpr std::string_view json_readers[] = {
            "json",         "jsonb",         "json_array_length", "json_error_position",
            "json_extract", "jsonb_extract", "json_patch",        "json_remove",
            "json_type",    "json_valid"};
        if (function.starts_with("json")) return std::ranges::count(json_readers, function) != 0;
        return function != "subtype" && function != "printf" && function != "format";
    }
    static bool may_change_schema(int action) {
        constexpr int row_actions[] = {SQLITE_SELECT,   SQLITE_READ,   SQLITE_INSERT,
                                       SQLITE_UPDATE,   SQLITE_DELETE, SQLITE_FUNCTION,
                                       SQLITE_RECURSIVE};
        return std::ranges::count(row_actions, action) == 0;
    }

    // SQLite calls the following functions.

    static void object(char const* why) {
        if (active && !active->refused_) active->refused_ = why;
    }
    static int on_action(void*, int action, char const* first, char const* second,
                         char const* database, char const* trigger) noexcept {
        if (!stack_limit::has_room()) return SQLITE_DENY;
        if (trigger) active->replace_repair_.add_trigger(trigger);
        if (may_change_schema(action) && active->may_ != access::read)
            active->has_unfinished_schema_change_ = true;
        auto const deny = [](char const* why) { return object(why), SQLITE_DENY; };
        switch (action) {
            case SQLITE_ATTACH:
            case SQLITE_DETACH: return deny("ATTACH and DETACH are not allowed");
            case SQLITE_TRANSACTION:
            case SQLITE_SAVEPOINT:
                return deny("transaction control is not allowed; a command is one");
            case SQLITE_ANALYZE: return deny("ANALYZE is not allowed");
            case SQLITE_CREATE_VTABLE: return deny("virtual tables are not allowed");
            case SQLITE_PRAGMA:
                if (active->is_altering_ && first == std::string_view{"quick_check"})
                    return SQLITE_OK;
                if (active->level_ >= 2 && sqlite3_stricmp(first, "foreign_keys") == 0)
                    return deny("PRAGMA is not allowed; the command migrate suspends foreign keys");
                return deny("PRAGMA is not allowed");
            case SQLITE_INSERT:  // CREATE inserts into the schema
                return database != std::string_view{"main"} ? deny("TEMP is not allowed")
                                                            : SQLITE_OK;
            case SQLITE_UPDATE: active->replace_repair_.add_update(first, second); return SQLITE_OK;
            case SQLITE_CREATE_TABLE: active->table_ = first; return SQLITE_OK;
            case SQLITE_DROP_TABLE: active->dropped_table_ = first; return SQLITE_OK;
            // CREATE TABLE also creates indexes, for its constraints.
            case SQLITE_CREATE_INDEX: active->is_indexing_ = !active->table_; return SQLITE_OK;
            case SQLITE_FUNCTION:
                if (active->level_ < 2 || !active->is_indexing_ || is_indexable(second))
                    return SQLITE_OK;
                return deny(
                    "an index cannot use printf, format, subtype or a function that builds "
                    "JSON; store the value in a column, and index that");
            case SQLITE_ALTER_TABLE:
                active->table_ = second;
                active->is_altering_ = true;
                return SQLITE_OK;
            default: return SQLITE_OK;
        }
    }
    static int on_steps(void*) {
        active->steps_left_ -= steps_per_call;
        if (active->steps_left_ < 0) object("it takes too many steps");
        return active->refused_ ? 1 : 0;
    }
    static void on_row(void*, int, char const*, char const*, sqlite3_int64 rowid) {
        if (rowid == std::numeric_limits<sqlite3_int64>::max())
            object("the largest rowid is not allowed, because random ones would follow it");
    }
    static void forbid(connection const& db, std::string const& name, std::int64_t arguments) {
        auto const fail = [](sqlite3_context* call, int, sqlite3_value**) {
            sqlite3_result_error(call, static_cast<char const*>(sqlite3_user_data(call)), -1);
        };
        char* const text = sqlite3_mprintf("%s() is not deterministic", name.c_str());
        int const code = text ? sqlite3_create_function_v2(db.handle(), name.c_str(),
                                                           static_cast<int>(arguments),
                                                           SQLITE_UTF8 | SQLITE_INNOCUOUS, text,
                                                           fail, nullptr, nullptr, sqlite3_free)
                              : SQLITE_NOMEM;
        if (code != SQLITE_OK) throw sqlite_error{code, "cannot replace " + name + "()"};
    }
    /// The date functions are deterministic unless they ask the VFS for the time.
    static char const* vfs_without_clock() {
        static sqlite3_vfs vfs = *sqlite3_vfs_find(nullptr);
        static char const* const name = [] {
            vfs.zName = "without-clock";
            vfs.xCurrentTimeInt64 = [](sqlite3_vfs*, sqlite3_int64*) {
                object("the current time is not deterministic; pass it as a parameter");
                return SQLITE_ERROR;
            };
            sqlite3_vfs_register(&vfs, 0);
            return vfs.zName;
        }();
        return name;
    }

    static inline thread_local guard* active = nullptr;  // a VFS gets no pointer of its caller

    connection const& db_;
    access may_;
    budget budget_;
    std::uint32_t level_;
    std::size_t bytes_left_;
    int old_length_;
    int old_columns_;
    int steps_left_ = steps_max;
    char const* refused_ = nullptr;
    std::optional<memory_limit> memory_;
    bool has_small_limit_ = false;
    bool needs_trial_ = false;
    bool had_large_statement_ = false;
    bool has_unfinished_schema_change_ = false;

    // These describe the current statement.
    std::optional<std::string> table_;  // that it creates or alters
    std::optional<std::string> dropped_table_;
    bool is_altering_ = false;
    bool is_indexing_ = false;
    std::int64_t changes_ = 0;
    replace_repair replace_repair_;
};

}  // namespace sql

#endif
