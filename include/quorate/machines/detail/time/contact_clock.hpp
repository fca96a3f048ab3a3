// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_CONTACT_CLOCK_HPP
#define QUORATE_MACHINES_DETAIL_TIME_CONTACT_CLOCK_HPP

#include <algorithm>
#include <quorate/time.hpp>

namespace quorate::inline v1::timing {

/// Adds up the time in which a peer was heard. A silence counts as `gap_max` at most.
struct contact_clock {
    duration total{};  ///< up to `heard`
    instant heard{};

    duration read(instant now, duration gap_max) const {
        return total + std::min(now - heard, gap_max);
    }
    void hear(instant now, duration gap_max) { *this = {read(now, gap_max), now}; }
};

}  // namespace quorate::inline v1::timing

#endif
