// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_SEARCH_HPP
#define QUORATE_QUORUMS_SEARCH_HPP

// What a node does not need stands in analysis/.
#include <quorate/analysis/search.hpp>

#endif
