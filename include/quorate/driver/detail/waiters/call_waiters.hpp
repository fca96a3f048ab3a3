// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_CALL_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_CALL_WAITERS_HPP

#include <cstdint>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/start.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// The pending operations about the node as a whole: start and stop. Used on the node's strand.
class call_waiters {
public:
    void begin_start(start_operation op) { start_ = std::move(op); }
    bool is_starting() const { return static_cast<bool>(start_); }
    void end_start(errc why, start_report report) {
        if (!start_) return;
        auto const ec = as_error_code(why, report.text);
        complete(start_, ec, std::move(report));
    }

    /// The node's handle was destroyed: no further call can come.
    void abandon() { abandoned_ = true; }
    bool is_abandoned() const { return abandoned_; }

    /// False if another call waits for the end already.
    bool begin_stop(plain_operation& op) {
        if (stop_) return false;
        stop_ = std::move(op);
        return true;
    }
    /// The node has stopped. `why` is a failure if it was not told to. A start ends no sooner:
    /// who tries again at once would find the store locked.
    void end_all(failure const& why) {
        if (why) end_start(why.code, {start_kind::opened, why.text});
        else end_start(errc::not_running, {start_kind::opened, "the node was stopped"});
        if (stop_) complete(stop_, error_code{});
    }

    /// The execution context is gone: destroys all handlers uncalled. They are moved out of this
    /// object first, because the destruction of a handler may run code that comes back here.
    void drop() { auto const dropped = std::exchange(*this, {}); }

private:
    start_operation start_;
    plain_operation stop_;
    bool abandoned_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
