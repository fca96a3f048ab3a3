// error: quorate json: a json_name must not be empty
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/json.hpp>

struct order {
    static constexpr char const* json_name = "new order";
};
static_assert(quorate::check_json<order>());
