// error: subject: the simulator cannot make a value .* run_seeds<S>\(first, count, system\)
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/quorums/sets.hpp>
#include <quorate/sim/detail/next_system.hpp>

auto const first = quorate::sim::first_system<quorate::sets>({{1}, {2}, {3}});
