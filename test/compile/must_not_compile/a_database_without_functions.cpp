// only error: on_database: the database needs a public open\(
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/log_stores/on_database.hpp>

struct db {};
using store = quorate::log_stores::on_database<db>;
static_assert(quorate::check_log_store<store>());
void use() {
    store s{{}};
    s.open({});
    s.sync();
    s.close();
}
