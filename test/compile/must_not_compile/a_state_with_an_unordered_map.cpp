// error: use std::map or std::set instead
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <unordered_map>

struct machine {
    using command = int;
    void apply(int key) { ++counts[key]; }
    std::unordered_map<int, int> counts;
};
static_assert(quorate::check_state_machine<machine>());
