// error: snapshot_store: needs member types draft and source
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/snapshot_store.hpp>

struct store {
    struct source {};
};
static_assert(quorate::check_snapshot_store<store>());
