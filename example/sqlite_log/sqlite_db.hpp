// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_LOG_SQLITE_DB_HPP
#define QUORATE_EXAMPLE_SQLITE_LOG_SQLITE_DB_HPP

#include <memory>
#include <quorate/log_stores/database.hpp>

struct sqlite3;

class sqlite_db {
public:
    void open(std::string const& directory, bool may_create);
    void write(quorate::database_batch const& batch);
    void scan(std::string_view from, quorate::row_visitor visit);

private:
    std::unique_ptr<sqlite3, int (*)(sqlite3*)> db_{nullptr, nullptr};
};

#endif
