// error: snapshot_store: needs the functions begin, receive, finish -> .* and abandon
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/snapshot_stores/memory.hpp>
#include <utility>

struct store : quorate::snapshot_stores::memory {
    void finish(draft&) {}  // does not say which snapshot it has become
};
static_assert(quorate::check_snapshot_store<store>());
