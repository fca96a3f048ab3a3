// error: a marker must be an alternative of command itself
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct command {
        std::variant<int, quorate::release<2>> what;
    };
    void apply(command const&) {}
};
static_assert(quorate::check_state_machine<machine>());
