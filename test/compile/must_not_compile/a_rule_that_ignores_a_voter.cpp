// error: a_voter_never_matters_to_the_rule_so_make_it_a_learner
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

inline constexpr auto rule = quorate::rule_of({1, 2, 3}, [](quorate::votes v) { return v.has(1); });
