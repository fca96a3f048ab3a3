// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_WAKE_TIME_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_WAKE_TIME_HPP

#include <algorithm>
#include <quorate/time.hpp>

namespace quorate::inline v1::service {

/// The present time for one round of decisions. It remembers the earliest future time that any of
/// them has asked about, so that one timer serves all of them and none can be forgotten.
class wake_time {
public:
    explicit wake_time(instant now) : now_{now} {}

    instant now() const { return now_; }
    bool has_come(instant at) {
        if (at <= now_) return true;
        next_ = std::min(next_, at);
        return false;
    }
    /// When to decide again; `instant::max()` if no decision depends on time.
    instant next() const { return next_; }

private:
    instant now_;
    instant next_ = instant::max();
};

}  // namespace quorate::inline v1::service

#endif
