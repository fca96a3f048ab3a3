// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_MINIMAL_QUORUMS_HPP
#define QUORATE_ANALYSIS_MINIMAL_QUORUMS_HPP

#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/intersection.hpp>
#include <ranges>
#include <vector>

namespace quorate::inline v1 {

/// The minimal quorums, which are those of which no smaller set is a quorum, ascending by mask.
/// They determine an upward closed rule. Nothing for more than 16 members, as there may be too many
/// such quorums. A constant expression with more than 12 members does not compile.
template <quorum_rule Q, class Sets = std::vector<slot_set>>
constexpr std::optional<Sets> minimal_quorums(Q const& q, question which) {
    if (!quorums::is_enumerable(std::ranges::size(q.members()))) return std::nullopt;
    Sets all;  // a parameter: with _GLIBCXX_DEBUG, Clang refuses a vector in a constexpr function
    quorums::table_of(q, which).for_each_minimal([&](slot_set s) { all.push_back(s); });
    return all;
}

}  // namespace quorate::inline v1

#endif
