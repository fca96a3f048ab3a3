// error: since<> is an alternative or element
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/codec.hpp>
#include <variant>

struct order {
    std::variant<bool, quorate::since<2, int>> amount;
};
static_assert(quorate::check_codec<order>());
