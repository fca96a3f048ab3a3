// error: or quorate::with_time; a marker must be an alternative of command itself
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <optional>
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, std::optional<quorate::with_time>>;
    void apply(int);
    void apply(std::optional<quorate::with_time>);
};
static_assert(quorate::check_state_machine<machine>());
