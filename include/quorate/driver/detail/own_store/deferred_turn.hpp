// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_DEFERRED_TURN_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_DEFERRED_TURN_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/time.hpp>

namespace quorate::inline v1::driver {

/// Decides how long a turn of the state machine waits for a deferred `apply`. A running node waits
/// forever. A stopping node gives up, because the thread that would finish the `apply` may be
/// waiting for the stop. Pure.
class deferred_turn {
public:
    enum class action : std::uint8_t { wait, resume, abandon };

    static constexpr char const* overdue_warning =
        "the state machine's apply has not called its turn_done, so this node applies nothing; "
        "check the thread that should call it";

    /// The turn's job has returned before the `apply` has finished. Precondition: not suspended.
    void suspend() {
        assert(!is_suspended_);
        is_suspended_ = true;
    }
    bool is_suspended() const { return is_suspended_; }
    /// When `poll` abandons the turn; instant::max() if never.
    instant deadline() const { return is_suspended_ ? abandons_at_ : instant::max(); }

    /// The node is stopping, so this and all later waits end at `at`. The earliest time counts.
    void limit(instant at) { abandons_at_ = std::min(abandons_at_, at); }
    /// The turn stays suspended only if the result is `wait`. Precondition: `is_suspended()`.
    action poll(bool is_finished, instant now) {
        assert(is_suspended_);
        is_suspended_ = !is_finished && now < abandons_at_;
        if (is_finished) return action::resume;
        return is_suspended_ ? action::wait : action::abandon;
    }

private:
    instant abandons_at_ = instant::max();
    bool is_suspended_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
