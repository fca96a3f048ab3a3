// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_SUCCESSOR_HPP
#define QUORATE_MEMBERSHIP_DETAIL_SUCCESSOR_HPP

#include <cstdint>
#include <quorate/types.hpp>

/// A restore or a recovery makes a *successor* of a cluster, and its UUID shows that: it keeps the
/// low half, counts the generation in the last 16 bits of the high half, and draws the other 48
/// bits anew (rule: clients-follow-only-successors).
namespace quorate::inline v1::membership {

/// The UUID of a new successor of `old`, with bits from `random`; `random` itself if `old` is none.
constexpr cluster_id successor_of(cluster_id old, cluster_id random) {
    if (!old) return random;
    constexpr std::uint64_t generation = 0xFFFF;
    return {(random.high & ~generation) | ((old.high + 1) & generation), old.low};
}

/// Whether `later` is a successor of `old`, or of one of its successors. Two successors of the same
/// cluster are not successors of each other.
constexpr bool is_successor(cluster_id later, cluster_id old) {
    auto const generations = static_cast<std::uint16_t>(later.high - old.high);
    return later && old && later.low == old.low && generations != 0 && generations < 0x8000;
}

}  // namespace quorate::inline v1::membership

#endif
