// error: its key has a since<> field
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <map>
#include <quorate/codec.hpp>

struct key {
    int id;
    quorate::since<2, int> region{};
    friend bool operator<(key const& a, key const& b) { return a.id < b.id; }
};
static_assert(quorate::check_codec<std::map<key, int>>());
