// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_GUARD_HPP
#define QUORATE_EXAMPLE_SQLITE_GUARD_HPP

#include <sqlite3.h>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "connection.hpp"
#include "interface.hpp"

namespace sql {

/// A statement of a client has failed, and does so on every node. This is a result.
struct refusal : std::runtime_error {
    using std::runtime_error::runtime_error;
};

/// Runs the statements of one command or query so that every node gets the same outcome. Its limits
/// count steps and bytes, never time. They are a part of the log's meaning: nodes with other limits
/// would come to other states.
class guard {
public:
    static constexpr int steps_max = 10'000'000;  ///< of SQLite's virtual machine
    static constexpr int row_bytes_max = 1 << 20;
    static constexpr int columns_max = 1000;
    static constexpr std::size_t query_bytes_max = 4U << 20U;
    static constexpr std::size_t command_bytes_max = 64U << 10U;  ///< sessions store the results

    enum class access : std::uint8_t { read, write };

    /// Opens a database without the SQL features whose results differ from node to node.
    static connection open(std::string const& path) {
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
    guard(connection const& db, access may)
        : db_{db},
          may_{may},
          bytes_left_{may == access::read ? query_bytes_max : command_bytes_max},
          old_length_{sqlite3_limit(db.handle(), SQLITE_LIMIT_LENGTH, row_bytes_max)},
          old_columns_{sqlite3_limit(db.handle(), SQLITE_LIMIT_COLUMN, columns_max)} {
        active = this;
        sqlite3_set_last_insert_rowid(db.handle(), 0);
        sqlite3_db_config(db.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, 1, nullptr);
        sqlite3_update_hook(db.handle(), on_row, nullptr);
    }
    guard(guard const&) = delete;
    guard& operator=(guard const&) = delete;
    ~guard() {
        unwatch();
        sqlite3_update_hook(db_.handle(), nullptr, nullptr);
        sqlite3_db_config(db_.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, 0, nullptr);
        sqlite3_limit(db_.handle(), SQLITE_LIMIT_LENGTH, old_length_);
        sqlite3_limit(db_.handle(), SQLITE_LIMIT_COLUMN, old_columns_);
        active = nullptr;
    }

    /// Throws `refusal`, after which the caller must undo the changes, or `sqlite_error` if this
    /// node has failed.
    selection run(std::string const& text, std::optional<row> const& parameters) {
        selection found;
        try {
            check_words(text);
            found = collect(text, parameters.value_or(row{}));
            if (!table_.empty()) check_table();
        } catch (sqlite_error const& error) {
            if (!refused_ && !error.is_deterministic()) throw;
            if (!refused_) throw refusal{std::string{error.what()}.substr(0, 1000)};
        }
        // What follows the first objection may differ from node to node, so only that counts.
        if (refused_) throw refusal{refused_};
        return found;
    }
    /// The check that COMMIT makes, which here comes only after several commands.
    void check_deferred_keys() const {
        int violated = 0;
        int unused = 0;
        sqlite3_db_status(db_.handle(), SQLITE_DBSTATUS_DEFERRED_FKS, &violated, &unused, 0);
        if (violated != 0) throw refusal{"a deferred FOREIGN KEY constraint failed"};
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
    selection collect(std::string const& text, row const& parameters) {
        table_.clear();
        is_altering_ = false;
        sqlite3_set_authorizer(db_.handle(), on_action, nullptr);
        cursor c{db_.handle(), text};
        if (sqlite3_stmt_isexplain(c.handle()) != 0 && may_ == access::write)
            throw refusal{"EXPLAIN differs from node to node; use a query"};
        if (sqlite3_stmt_readonly(c.handle()) == 0 && may_ == access::read)
            throw refusal{"a query cannot write; use a command"};
        c.bind(parameters);
        // Preparing may have read the schema, on some nodes only, so counting starts here.
        sqlite3_progress_handler(db_.handle(), steps_per_call, on_steps, nullptr);
        selection found;
        for (int at = 0; at < c.width(); ++at) found.columns.push_back(c.name(at));
        while (c.next()) {
            auto& values = found.rows.emplace_back();
            for (int at = 0; at < c.width(); ++at) charge(values.emplace_back(c.column(at)));
        }
        unwatch();
        return found;
    }
    void unwatch() const {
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
    void check_table() const {
        auto const any = [&](char const* text) { return !db_.run(text, {table_}).empty(); };
        if (any("SELECT 1 FROM pragma_table_xinfo(?) WHERE hidden"))
            object("generated columns are not supported; use a view");
        // SQLite tells equal names apart by numbers, which may be random.
        if (any("SELECT 1 FROM pragma_table_xinfo(?) WHERE name GLOB '*:[0-9]*'"))
            object("give each column a name of its own");
        if (is_altering_ && any("SELECT 1 FROM sqlite_schema, pragma_quick_check(name) WHERE type "
                                "= 'table' AND name = ? AND quick_check <> 'ok'"))
            object("existing rows violate the table's new definition");
    }

    // SQLite calls the following functions.

    static void object(char const* why) {
        if (active && !active->refused_) active->refused_ = why;
    }
    static int on_action(void*, int action, char const* first, char const* second,
                         char const* database, char const*) noexcept {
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
                return deny("PRAGMA is not allowed");
            case SQLITE_INSERT:  // CREATE inserts into the schema
                return database != std::string_view{"main"} ? deny("TEMP is not allowed")
                                                            : SQLITE_OK;
            case SQLITE_CREATE_TABLE: active->table_ = first; return SQLITE_OK;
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
    std::size_t bytes_left_;
    int old_length_;
    int old_columns_;
    int steps_left_ = steps_max;
    char const* refused_ = nullptr;
    std::string table_;  // that the statement creates or alters
    bool is_altering_ = false;
};

}  // namespace sql

#endif
