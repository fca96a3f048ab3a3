// error: command begins with a marker
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    using command = std::variant<quorate::release<2>, int>;
    void apply(int) {}
};
static_assert(quorate::check_state_machine<machine>());
