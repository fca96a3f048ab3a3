// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_MINIMAL_QUORUMS_HPP
#define QUORATE_QUORUMS_MINIMAL_QUORUMS_HPP

// The former place of this header.
#include <quorate/analysis/minimal_quorums.hpp>

#endif
