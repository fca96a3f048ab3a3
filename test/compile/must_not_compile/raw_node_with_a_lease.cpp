// error: raw_node: leases need a clock
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/leased.hpp>
#include <quorate/raw_node.hpp>

auto const size = sizeof(quorate::raw_node<quorate::leased<quorate::majority>>);
