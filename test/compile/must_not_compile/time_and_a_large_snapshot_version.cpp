// error: with quorate::with_time, snapshot_version must be below 2\^29
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time>;
    static constexpr std::uint32_t snapshot_version = 1U << 29U;
    void apply(int);
};
quorate::adapted<machine> adapted;
