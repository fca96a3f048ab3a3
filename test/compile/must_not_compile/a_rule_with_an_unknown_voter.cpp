// error: the_rule_asks_about_a_node_that_is_not_among_its_voters
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

inline constexpr auto rule =
    quorate::rule_of({1, 2, 3}, [](quorate::votes v) { return v.among(1, 2, 4) >= 2; });
