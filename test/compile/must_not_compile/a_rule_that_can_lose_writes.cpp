// error: every_commit_quorum_must_meet_every_election_quorum
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The README shows this file and the message. Only the last line is wrong.
#include <quorate/quorums/rule_of.hpp>

constexpr bool elects(quorate::votes v) { return 2 * v.count() > v.total(); }
constexpr bool commits(quorate::votes v) {
    return elects(v) && v.in_zone("east") >= 1 && v.in_zone("west") >= 1;
}

constexpr auto rule = quorate::rule_of({{1, "east"}, {2, "east"}, {3, "west"}}, commits, elects);

constexpr bool node_1_alone(quorate::votes v) { return v.has(1); }
constexpr auto bad = quorate::rule_of({1, 2, 3}, node_1_alone, elects);
