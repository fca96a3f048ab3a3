// error: policies: the type is declared but not defined; include its header
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/node.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

struct policies;  // as fwd.hpp declares default_policies

bool leads(quorate::node<counter, policies> const& node) {
    return node.status().role == quorate::role::leader;
}
