// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLUSTER_TIME_HPP
#define QUORATE_CLUSTER_TIME_HPP

#include <chrono>
#include <quorate/time.hpp>

namespace quorate::inline v1::timing {

/// Tags the times of a cluster's replicated clock. It has no now(): `apply` gets `context::now`.
struct cluster_tag {
    static constexpr char const* name = "cluster_time";
};

}  // namespace quorate::inline v1::timing

namespace quorate::inline v1 {

/// A time on a cluster's replicated clock, in nanoseconds since its first stamp (doc/time.md). It
/// never decreases, and never advances faster than real time. It stops during outages, so it is not
/// calendar time. Times of two clusters or groups cannot be compared.
using cluster_time = std::chrono::time_point<timing::cluster_tag, duration>;

}  // namespace quorate::inline v1

#endif
