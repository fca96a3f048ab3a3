// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The engine of simulated nodes that decide by a majority. Tests and examples share it.

#include <quorate/driver/engine.hpp>
#include <quorate/sim/detail/policies.hpp>
#include <quorate/sim/subject.hpp>

template class quorate::driver::engine<quorate::sim::policies<quorate::sim::default_subject>>;
