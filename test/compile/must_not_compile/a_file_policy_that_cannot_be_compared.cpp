// error: give the file policy F itself a bool operator==
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <string>

struct comparable : quorate::log_stores::system_files {
    bool operator==(comparable const&) const { return true; }
};
struct cipher : comparable {
    std::string key;
};
struct policies : quorate::default_policies {
    using log_store = quorate::log_stores::wal<cipher>;
    using snapshot_store = quorate::snapshot_stores::files<cipher>;
};
auto const refusal = quorate::validate(quorate::node_options<policies>{});
