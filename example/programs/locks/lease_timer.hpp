// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LOCKS_LEASE_TIMER_HPP
#define QUORATE_EXAMPLE_LOCKS_LEASE_TIMER_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/time.hpp>
#include "locks.hpp"

/// Decides until when a client may believe that it holds a lock. It reads no clock; the caller's
/// clock must go on while its computer is suspended.
class lease_timer {
public:
    /// Takes the result of an `acquire` or `renew` whose first attempt was sent at `sent`. Its
    /// token may come from a query that was sent after that result, because a claim stays first
    /// until it ends. A query never extends the lease.
    void on_result(locks::claim const& claim, quorate::instant sent) {
        quorate::duration const lease = std::chrono::milliseconds{claim.lease_ms};
        renew_at_ = std::max(renew_at_, sent + lease / 3);
        if (claim.token == 0) return;
        token_ = std::max(token_, claim.token);  // answers may arrive out of order
        held_until_ = std::max(held_until_, sent + lease - lease / 10);  // a tenth is for drift
    }

    bool is_held(quorate::instant now) const { return now < held_until_; }
    quorate::instant held_until() const { return held_until_; }
    quorate::instant renew_at() const { return renew_at_; }
    /// 0 until the lock was held.
    std::uint64_t token() const { return token_; }

private:
    quorate::instant held_until_ = quorate::instant::min();
    quorate::instant renew_at_ = quorate::instant::min();
    std::uint64_t token_ = 0;
};

#endif
