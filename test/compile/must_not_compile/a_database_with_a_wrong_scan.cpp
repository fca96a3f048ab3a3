// only error: on_database: the database needs a public scan\(
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/log_stores/on_database.hpp>

struct db {
    void open(std::string const& directory, bool may_create);
    void write(quorate::database_batch const& batch);
    void scan(std::string const& from, quorate::row_visitor visit);
};
using store = quorate::log_stores::on_database<db>;
static_assert(quorate::check_log_store<store>());
void use() {
    store s{{}};
    s.open({});
    s.sync();
    s.close();
}
