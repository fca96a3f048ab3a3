// error: every_commit_quorum_must_meet_every_election_quorum
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/rule_of.hpp>

inline constexpr auto rule =
    quorate::rule_of({1, 2, 3, 4}, [](quorate::votes v) { return v.count() >= 2; });
