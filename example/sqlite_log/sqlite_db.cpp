// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include "sqlite_db.hpp"
#include <sqlite3.h>
#include <stdexcept>
#include <system_error>

static int check(sqlite3* db, int code) {
    if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) return code;
    if (code == SQLITE_FULL) throw std::system_error{ENOSPC, std::generic_category(), "SQLite"};
    throw std::runtime_error{std::string{"SQLite: "} + sqlite3_errmsg(db)};
}
static void execute(sqlite3* db, char const* sql) {
    check(db, sqlite3_exec(db, sql, nullptr, nullptr, nullptr));
}
static auto prepare(sqlite3* db, char const* sql) {
    sqlite3_stmt* s = nullptr;
    check(db, sqlite3_prepare_v2(db, sql, -1, &s, nullptr));
    return std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>{s, sqlite3_finalize};
}
static int run(sqlite3* db, sqlite3_stmt* s, auto... blobs) {
    int n = 0;
    sqlite3_reset(s);
    (check(db, sqlite3_bind_blob64(s, ++n, blobs.data(), blobs.size(), SQLITE_STATIC)), ...);
    return check(db, sqlite3_step(s));
}
static std::string_view column(sqlite3_stmt* s, int i) {
    auto const* const bytes = static_cast<char const*>(sqlite3_column_blob(s, i));
    return {bytes, bytes ? static_cast<std::size_t>(sqlite3_column_bytes(s, i)) : 0};
}

void sqlite_db::open(std::string const& directory, bool may_create) {
    sqlite3* db = nullptr;
    int const flags = SQLITE_OPEN_READWRITE | (may_create ? SQLITE_OPEN_CREATE : 0);
    int const code = sqlite3_open_v2((directory + "/log.db").c_str(), &db, flags, nullptr);
    db_ = {db, sqlite3_close};
    check(db, code);
    execute(db, "pragma locking_mode = exclusive");
    execute(db, "pragma synchronous = full; pragma fullfsync = on");  // each commit is durable
    execute(db, "pragma auto_vacuum = full");                         // erased rows free the disk
    execute(db, "pragma journal_mode = wal; create table if not exists log(k blob primary key, v)");
}

void sqlite_db::write(quorate::database_batch const& batch) {
    auto const erase = prepare(db_.get(), "delete from log where ? <= k and k < ?");
    auto const put = prepare(db_.get(), "replace into log values(?, ?)");
    execute(db_.get(), "begin");
    for (auto const& [from, to] : batch.erases) run(db_.get(), erase.get(), from, to);
    for (auto const& [key, value] : batch.puts) run(db_.get(), put.get(), key, value);
    execute(db_.get(), "commit");
}

void sqlite_db::scan(std::string_view from, quorate::row_visitor visit) {
    auto const rows = prepare(db_.get(), "select k, v from log where ? <= k order by k");
    int code = run(db_.get(), rows.get(), from);
    while (code == SQLITE_ROW && visit(column(rows.get(), 0), column(rows.get(), 1)))
        code = check(db_.get(), sqlite3_step(rows.get()));
}
