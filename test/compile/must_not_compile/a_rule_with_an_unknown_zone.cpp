// error: the_rule_asks_about_a_zone_that_has_no_voter
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

inline constexpr auto rule =
    quorate::rule_of({{1, "east"}}, [](quorate::votes v) { return v.in_zone("eest") == 1; });
