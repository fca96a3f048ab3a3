// error: the log lacks the snapshots' file policy
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>

struct cipher : quorate::log_stores::system_files {};
struct policies : quorate::default_policies {
    using snapshot_store = quorate::snapshot_stores::files<cipher>;
};
auto const refusal = quorate::validate(quorate::node_options<policies>{});
