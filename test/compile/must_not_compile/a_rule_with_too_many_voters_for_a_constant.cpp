// error: a_constexpr_rule_has_at_most_9_voters
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

inline constexpr auto rule = quorate::rule_of({1, 2, 3, 4, 5, 6, 7, 8, 9, 10},
                                              [](quorate::votes v) { return v.count() > 5; });
