// error: node_options::rule: .*use rule_policies
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <quorate/quorums/rule_of.hpp>

void set_rule(quorate::node_options<>& options) {
    options.rule = [](quorate::votes v) { return 2 * v.count() > v.total() && v.zones() >= 2; };
}
