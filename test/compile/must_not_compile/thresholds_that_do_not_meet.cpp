// error: the_commit_and_elect_thresholds_together_must_exceed_the_total
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// doc/quorums.md shows a part of this file. Only the last line is wrong.
#include <quorate/node/policies.hpp>
#include <quorate/quorums/flexible.hpp>

struct policies : quorate::default_policies {
    using quorum = quorate::flexible;
};
inline constexpr auto fast = quorate::flexible::of({.commit = 2, .elect = 3}, 1, 2, 3, 4);
inline constexpr auto halves = quorate::flexible::of({.commit = 2, .elect = 2}, 1, 2, 3, 4);
