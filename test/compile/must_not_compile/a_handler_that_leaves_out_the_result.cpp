// error: node: this handler or token does not match the call's completion signature, which
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

void add(quorate::node<counter>& node) {
    node.async_propose(1, [](quorate::error_code) {});
}
