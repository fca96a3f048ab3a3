// error: state_machine: freeze must be const, take no parameters, and return a movable value
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/state_machine.hpp>

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command delta) { return value += delta; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
    counter freeze() { return *this; }
    std::int64_t value = 0;
};
static_assert(quorate::check_state_machine<counter>());
