// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_CONNECTION_HPP
#define QUORATE_EXAMPLE_SQLITE_CONNECTION_HPP

#include <sqlite3.h>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "interface.hpp"
#include "stack_limit.hpp"

/// SQLite's C interface with destructors and exceptions.
namespace sql {

struct sqlite_error : std::runtime_error {
    sqlite_error(int result_code, std::string const& text)
        : std::runtime_error{text}, code{result_code} {}

    /// True if the statement and the data are the cause, so that every node gets this error. Any
    /// other code, such as SQLITE_IOERR, SQLITE_FULL or SQLITE_NOMEM, is a failure of this node.
    /// SQLITE_CORRUPT can be either; `database::apply` finds out.
    bool is_deterministic() const {
        return code == SQLITE_ERROR || code == SQLITE_CONSTRAINT || code == SQLITE_MISMATCH ||
               code == SQLITE_TOOBIG;
    }

    int code;
};

/// A statement of a client has failed, and does so on every node. This is a result.
struct refusal : std::runtime_error {
    using std::runtime_error::runtime_error;
};

/// Precondition: the value is a text.
inline std::string const& text_of(value const& v) { return std::get<std::string>(v.value()); }

/// A name as an SQL identifier.
inline std::string identifier(std::string const& name) {
    std::string text = "\"";
    for (char const c : name) text.append(c == '"' ? 2 : 1, c);
    return text + '"';
}

/// A prepared statement. It must not outlive its connection.
class cursor {
public:
    /// Throws unless `text` is exactly one statement.
    cursor(sqlite3* db, std::string const& text) : db_{db} {
        char const* rest = text.c_str();
        handle_ = prepare(rest);
        if (!handle_ || prepare(rest) || rest != text.c_str() + text.size())
            throw sqlite_error{SQLITE_ERROR, "expected exactly one SQL statement"};
    }
    sqlite3_stmt* handle() const { return handle_.get(); }

    /// Prepares the next run, with copies of these values.
    void bind(row const& parameters) {
        sqlite3_reset(handle());
        auto const expected = sqlite3_bind_parameter_count(handle());
        if (std::cmp_not_equal(parameters.size(), expected))
            throw sqlite_error{SQLITE_ERROR, "expected " + std::to_string(expected) +
                                                 " parameters, got " +
                                                 std::to_string(parameters.size())};
        for (int at = 0; auto const& v : parameters) check(bind(++at, v));
    }
    /// Runs until the next row, or returns false at the end.
    bool next() {
        int const code = sqlite3_step(handle());
        check(code == SQLITE_ROW || code == SQLITE_DONE ? SQLITE_OK : code);
        return code == SQLITE_ROW;
    }
    int width() const { return sqlite3_column_count(handle()); }
    std::string name(int at) const { return not_null(sqlite3_column_name(handle(), at)); }
    value column(int at) const {
        int const type = sqlite3_column_type(handle(), at);
        if (type == SQLITE_NULL) return {};
        if (type == SQLITE_INTEGER) return std::int64_t{sqlite3_column_int64(handle(), at)};
        if (type == SQLITE_FLOAT) return sqlite3_column_double(handle(), at);
        auto const* const data = static_cast<std::byte const*>(sqlite3_column_blob(handle(), at));
        if (!data && sqlite3_errcode(db_) == SQLITE_NOMEM) check(SQLITE_NOMEM);
        auto const* const end = data + sqlite3_column_bytes(handle(), at);
        if (type == SQLITE_BLOB) return blob(data, end);
        return std::string(reinterpret_cast<char const*>(data), reinterpret_cast<char const*>(end));
    }
    row columns() const {
        row all;
        for (int at = 0; at < width(); ++at) all.push_back(column(at));
        return all;
    }

private:
    using owner = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>;

    void check(int code) const {
        stack_limit::check();  // whatever SQLite has made of the interruption
        if (code == SQLITE_OK) return;
        sqlite_error error{code, sqlite3_errmsg(db_)};
        if (error.is_deterministic()) throw error;
        // A text such as "disk I/O error" does not say which operation failed.
        throw sqlite_error{code, error.what() + std::string{" (SQLite's extended result code "} +
                                     std::to_string(sqlite3_extended_errcode(db_)) + ")"};
    }
    static char const* not_null(char const* text) {
        return text ? text : throw sqlite_error{SQLITE_NOMEM, "out of memory"};
    }
    owner prepare(char const*& text) const {
        sqlite3_stmt* made = nullptr;
        int const code = sqlite3_prepare_v2(db_, text, -1, &made, &text);
        owner prepared{made, sqlite3_finalize};
        check(code);
        return prepared;
    }
    int bind(int at, value const& v) {
        if (!v) return sqlite3_bind_null(handle(), at);
        if (auto const* n = std::get_if<std::int64_t>(&*v))
            return sqlite3_bind_int64(handle(), at, *n);
        if (auto const* x = std::get_if<double>(&*v)) return sqlite3_bind_double(handle(), at, *x);
        if (auto const* s = std::get_if<std::string>(&*v))
            return sqlite3_bind_text64(handle(), at, s->data(), s->size(), SQLITE_TRANSIENT,
                                       SQLITE_UTF8);
        auto const& bytes = std::get<blob>(*v);
        if (bytes.empty()) return sqlite3_bind_zeroblob(handle(), at, 0);  // no pointer means NULL
        return sqlite3_bind_blob64(handle(), at, bytes.data(), bytes.size(), SQLITE_TRANSIENT);
    }

    sqlite3* db_;
    owner handle_{nullptr, sqlite3_finalize};
};

/// An open database. Destroying it rolls back an open transaction.
class connection {
public:
    explicit connection(std::string const& path, char const* vfs = nullptr) {
        sqlite3* db = nullptr;
        int const code =
            sqlite3_open_v2(path.c_str(), &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs);
        handle_.reset(db);
        if (code != SQLITE_OK) throw sqlite_error{code, path + ": " + sqlite3_errmsg(db)};
        sqlite3_busy_timeout(db, 60'000);  // a snapshot's reader takes brief locks
    }
    sqlite3* handle() const { return handle_.get(); }
    bool in_transaction() const { return sqlite3_get_autocommit(handle()) == 0; }
    /// Makes SQLite read the schema again, and forget what it has derived from it.
    void clear_schema_cache() const noexcept {
        sqlite3_exec(handle(), "PRAGMA writable_schema = RESET", nullptr, nullptr, nullptr);
    }

    /// Runs a statement of this program. Statements of clients go through `guard`.
    std::vector<row> run(std::string const& text, row const& parameters = {}) const {
        cursor c{handle(), text};
        c.bind(parameters);
        std::vector<row> rows;
        while (c.next()) rows.push_back(c.columns());
        return rows;
    }

private:
    std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close};
};

/// Sets a flag of `sqlite3_db_config` while it exists.
class scoped_option {
public:
    scoped_option(connection const& db, int option, bool is_on) : db_{db}, option_{option} {
        sqlite3_db_config(db.handle(), option, -1, &old_value_);
        sqlite3_db_config(db.handle(), option, is_on ? 1 : 0, nullptr);
    }
    scoped_option(scoped_option const&) = delete;
    scoped_option& operator=(scoped_option const&) = delete;
    ~scoped_option() { sqlite3_db_config(db_.handle(), option_, old_value_, nullptr); }

private:
    connection const& db_;
    int option_;
    int old_value_ = 0;
};

}  // namespace sql

#endif
