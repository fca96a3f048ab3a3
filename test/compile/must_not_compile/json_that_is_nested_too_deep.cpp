// error: quorate json: the JSON of this type can be nested deeper
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/json.hpp>

template <int Depth>
struct nested {
    nested<Depth - 1> inner;
};
template <>
struct nested<1> {};
static_assert(quorate::check_json<nested<33>>());
