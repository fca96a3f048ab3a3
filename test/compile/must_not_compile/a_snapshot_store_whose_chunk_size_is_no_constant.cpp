// error: chunk_bytes must be static constexpr
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/snapshot_stores/memory.hpp>

struct store : quorate::snapshot_stores::memory {
    std::uint32_t chunk_bytes = 512;
};
static_assert(quorate::check_snapshot_store<store>());
