// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_ANALYSIS_HPP
#define QUORATE_QUORUMS_ANALYSIS_HPP

#include <quorate/analysis/analyze.hpp>
#include <quorate/quorums/availability.hpp>
#include <quorate/quorums/load.hpp>

/// The former place of analysis/analyze.hpp, with the names that it had here.
namespace quorate::inline v1::quorums {
using analysis::analyze_table;
using analysis::analyze_tree;
using analysis::count_deciding;
using analysis::failures_survived;
using analysis::largest_minimal;
using analysis::stronger;
using analysis::works_table;
}  // namespace quorate::inline v1::quorums

#endif
