// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_AVAILABILITY_HPP
#define QUORATE_QUORUMS_AVAILABILITY_HPP

#include <quorate/analysis/availability.hpp>

/// The former place of analysis/availability.hpp, with the name that it had here.
namespace quorate::inline v1::quorums {
using analysis::availability;
}  // namespace quorate::inline v1::quorums

#endif
