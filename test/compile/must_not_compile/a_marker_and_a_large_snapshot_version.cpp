// error: snapshot_version must be below 2
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::release<2>>;
    static constexpr std::uint32_t snapshot_version = 20260101;
    void apply(int) {}
};
static_assert(quorate::check_state_machine<machine>());
