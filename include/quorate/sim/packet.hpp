// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_PACKET_HPP
#define QUORATE_SIM_PACKET_HPP

#include <quorate/sim/network.hpp>  // what stood here is there

#endif
