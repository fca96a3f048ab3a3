// error: has a since<N> field, but command has no marker
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct receipt {
        quorate::since<2, int> count{};
    };
    using command = std::variant<int>;
    receipt apply(int) { return {}; }
};
static_assert(quorate::check_state_machine<machine>());
