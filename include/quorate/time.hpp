// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TIME_HPP
#define QUORATE_TIME_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>

namespace quorate::inline v1::clocks {

/// Tags the instants of a node's monotonic clock. The clock policy says which clock that is. There
/// is no now() here on purpose: time comes into the protocol as a value, so a test decides what
/// time it is.
struct instant_tag {};

}  // namespace quorate::inline v1::clocks

namespace quorate::inline v1 {

/// A span of time. Every std::chrono duration that is no finer converts to it.
using duration = std::chrono::nanoseconds;

/// A moment on a node's clock. Instants of two nodes cannot be compared.
using instant = std::chrono::time_point<clocks::instant_tag, duration>;

}  // namespace quorate::inline v1

namespace quorate::inline v1::clocks {

/// The longest timeout. A longer one, such as `duration::max()`, is shortened to this where it
/// enters the library. So a time plus a hundred timeouts cannot overflow.
inline constexpr duration timeout_max = std::chrono::hours{24 * 365};

/// A timeout of any unit, limited to `timeout_max` in both directions. The comparison comes before
/// the conversion, which would overflow for `std::chrono::seconds::max()`.
template <class Rep, class Period>
constexpr duration capped(std::chrono::duration<Rep, Period> timeout) {
    std::chrono::duration<double> const roughly = timeout;
    if (roughly >= timeout_max) return timeout_max;
    if (roughly <= -timeout_max) return -timeout_max;
    return timeout;
}

/// `at + span`, or the first or last instant if the sum is out of range.
constexpr instant saturating_add(instant at, duration span) {
    if (span > duration{} && at > instant::max() - span) return instant::max();
    if (span < duration{} && at < instant::min() - span) return instant::min();
    return at + span;
}

}  // namespace quorate::inline v1::clocks

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
