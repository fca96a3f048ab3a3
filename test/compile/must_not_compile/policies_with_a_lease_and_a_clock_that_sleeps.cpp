// error: policies: leased<Q> needs a clock that keeps running while the computer is suspended
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/node/check_policies.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>

struct policies : quorate::default_policies {
    using quorum = quorate::leased<quorate::majority>;
};
static_assert(quorate::check_policies<policies>());
