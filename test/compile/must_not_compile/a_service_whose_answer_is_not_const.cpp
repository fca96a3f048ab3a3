// error: each type of `query` needs a member
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/service/detail/machine/interface.hpp>

struct shelf {
    using command = int;
    using result = void;
    using query = int;
    int answer(int);
};
constexpr bool is_usable = quorate::service::check_interface<shelf>();
