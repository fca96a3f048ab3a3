// error: state_machine: needs a public apply for the command shown here
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <variant>

struct machine {
    struct add {};
    struct take {};
    using command = std::variant<add, take>;
    void apply(add const&) {}
};
static_assert(quorate::check_state_machine<machine>());
