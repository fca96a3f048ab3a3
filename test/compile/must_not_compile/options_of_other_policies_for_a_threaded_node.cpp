// error: node_options: these options are for other policies .* quorate::node_options<my_pol
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <quorate/threaded_node.hpp>
#include <support/counter.hpp>

struct policies : quorate::default_policies {};

void run() {
    quorate::node_options options;
    quorate::threaded_node<quorate_test::counter, policies> node{options};
}
