// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <quorate/quorums/votes.hpp>

bool is_quorum(quorate::votes v) {
    int const extra = v.has(1) ? 1 : 0;  // node 1 counts twice
    return 2 * (v.count() + extra) > v.total() + 1;
}
