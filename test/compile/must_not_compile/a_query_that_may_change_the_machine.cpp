// error: async_read: the query must take the state machine as Machine const&; to change the
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

void reset(quorate::node<counter>& node) {
    node.async_read([](counter& machine) { return machine.value = 0; },
                    [](quorate::error_code, std::int64_t) {});
}
