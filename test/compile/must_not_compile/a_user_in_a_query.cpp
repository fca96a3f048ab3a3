// error: which only a command may have
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/service/detail/machine/interface.hpp>

struct machine {
    struct mine {
        quorate::user by;
    };
    using command = int;
    using query = mine;
    void apply(int);
    int answer(mine const&) const;
};
static_assert(quorate::service::check_interface<machine>());
