// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_RATE_LIMITER_HPP
#define QUORATE_MACHINES_DETAIL_TIME_RATE_LIMITER_HPP

#include <algorithm>
#include <quorate/time.hpp>

namespace quorate::inline v1::timing {

/// Grants turns at a bounded rate, with bursts.
class rate_limiter {
public:
    /// A turn costs `interval`. It is refused while earlier turns have spent more than `burst` in
    /// advance.
    bool take(instant now, duration interval, duration burst) {
        if (now + burst < spent_until_) return false;
        spent_until_ = std::max(spent_until_, now) + interval;
        return true;
    }

private:
    instant spent_until_ = instant::min();
};

}  // namespace quorate::inline v1::timing

#endif
