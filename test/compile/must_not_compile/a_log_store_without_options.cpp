// error: log_store: needs a member type options, and a public constructor that takes it
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/log_store.hpp>
#include <quorate/log_stores/memory.hpp>

struct counted_store : quorate::log_stores::memory {
    explicit counted_store(int& appends);
};
static_assert(quorate::check_log_store<counted_store>());
