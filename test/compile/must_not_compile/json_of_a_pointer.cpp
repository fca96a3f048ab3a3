// error: quorate codec: the field .*it is a view or pointer
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/json.hpp>

struct order {
    int* price;
};
auto const text = quorate::to_json(order{});
