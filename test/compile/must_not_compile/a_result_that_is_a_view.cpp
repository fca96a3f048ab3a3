// error: it is a view or pointer, which would dangle
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>
#include <string_view>

struct machine {
    using command = int;
    std::string_view apply(int) { return {}; }
};
static_assert(quorate::check_state_machine<machine>());
