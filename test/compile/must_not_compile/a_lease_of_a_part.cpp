// error: a lease applies to a whole quorum system
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>

quorate::joint<quorate::leased<quorate::majority>, quorate::majority> both;
