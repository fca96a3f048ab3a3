// error: the snapshots lack the log's file policy
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>

struct cipher : quorate::log_stores::system_files {};
struct policies : quorate::default_policies {
    using log_store = quorate::log_stores::wal<cipher>;
};
auto const refusal = quorate::validate(quorate::node_options<policies>{});
