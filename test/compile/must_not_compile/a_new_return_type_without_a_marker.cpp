// error: only a new command after a quorate::release<N> marker may return another type
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct add {};
    struct count {};
    using command = std::variant<add, count>;
    using result = bool;
    bool apply(add) { return true; }
    int apply(count) { return 0; }
};
static_assert(quorate::check_state_machine<machine>());
