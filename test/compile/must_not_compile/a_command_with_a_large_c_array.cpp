// error: quorate codec: .*more than 100 fields.*nested structs, and use std::array
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/codec.hpp>

struct order {
    int count;
    char note[1000];
};
static_assert(quorate::check_codec<order>());
