// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_LOST_LOGS_HPP
#define QUORATE_SIM_LOST_LOGS_HPP

#include <quorate/sim/oracles.hpp>  // what stood here is there

#endif
