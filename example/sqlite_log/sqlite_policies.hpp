// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_LOG_SQLITE_POLICIES_HPP
#define QUORATE_EXAMPLE_SQLITE_LOG_SQLITE_POLICIES_HPP

#include <quorate.hpp>
#include <quorate/log_stores/on_database.hpp>
#include "sqlite_db.hpp"

struct sqlite_policies : quorate::default_policies {
    using log_store = quorate::log_stores::on_database<sqlite_db>;
};

#endif
