// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_SNAPSHOT_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_SNAPSHOT_WAITERS_HPP

#include <cstdint>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/driver/detail/waiters/waiting_calls.hpp>
#include <quorate/errc.hpp>
#include <quorate/node/status.hpp>
#include <string_view>

namespace quorate::inline v1::driver {

struct snapshot_waiter {
    snapshot_operation op;
    std::uint64_t id = 0;
    bool has_begun = false;  ///< its snapshot is the one that is being made
};

/// The callers that wait for a snapshot: one that begins after their call. Used on the node's
/// strand.
class snapshot_waiters : public waiting_calls<snapshot_waiter, snapshot_report, 1024> {
public:
    /// A snapshot begins: it is the one for all who have asked so far.
    void on_begun() {
        for (auto& w : all()) w.has_begun = true;
    }
    /// It is made, or has failed.
    void on_ended(errc why, snapshot_report const& report, std::string_view text = {}) {
        remove_if([&](snapshot_waiter& w) {
            if (w.has_begun) complete(w.op, as_error_code(why, text), report);
            return w.has_begun;
        });
    }
};

}  // namespace quorate::inline v1::driver

#endif
