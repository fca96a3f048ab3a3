// error: quorate json: two alternatives of this variant have the same name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/json.hpp>
#include <variant>

template <class T>
struct put {
    T value;
};
static_assert(quorate::check_json<std::variant<put<int>, put<bool>>>());
