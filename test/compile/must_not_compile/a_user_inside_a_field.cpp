// error: has a nested quorate::user, which clients could forge
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <optional>
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct submit {
        std::optional<quorate::user> by;
    };
    using command = std::variant<submit>;
    void apply(submit const&) {}
};
static_assert(quorate::check_state_machine<machine>());
