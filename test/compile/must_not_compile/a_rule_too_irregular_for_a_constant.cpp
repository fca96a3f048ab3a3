// error: this_rule_is_too_irregular_for_constexpr_so_declare_it_const_instead
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

constexpr bool weighed_by_id(quorate::votes v) {
    int sum = 0;
    for (int id = 1; id <= 9; ++id) sum += v.has(id) ? id : 0;
    return sum > 22;
}
inline constexpr auto rule = quorate::rule_of({1, 2, 3, 4, 5, 6, 7, 8, 9}, weighed_by_id);
