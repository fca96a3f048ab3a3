// error: needs void save\(writer&\) const and void load\(reader&\); only an aggregate
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>

struct machine {
    using command = int;
    int apply(command delta) { return value += delta; }
    void save(quorate::writer& out) const { out(value); }
    int value = 0;
};
static_assert(quorate::check_state_machine<machine>());
