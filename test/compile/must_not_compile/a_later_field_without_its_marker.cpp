// error: has a since<N> field, but command has no marker
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct add {
        quorate::since<3, int> count{};
    };
    using command = std::variant<add, quorate::release<2>>;
    void apply(add const&) {}
};
static_assert(quorate::check_state_machine<machine>());
