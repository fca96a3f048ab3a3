// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_MEMBER_GROWTH_HPP
#define QUORATE_TEST_BENCH_MEMBER_GROWTH_HPP

#include <cstddef>

namespace quorate_bench {

/// The CPU time of one write in all members of a cluster together.
struct cluster_cost {
    std::size_t members;
    double cpu;
};

/// How many times as much CPU time each member of the large cluster needs. Rates would not show
/// that, because all members share the CPUs of one machine.
constexpr double member_growth(cluster_cost small, cluster_cost large) {
    return (large.cpu / static_cast<double>(large.members)) /
           (small.cpu / static_cast<double>(small.members));
}

/// From 3 to 32 members, 1.2 to 2.5 was measured. Quadratic work would give 10.7.
inline constexpr double member_growth_max = 3.5;

}  // namespace quorate_bench

#endif
