// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_STATUS_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_STATUS_WAITERS_HPP

#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/driver/detail/waiters/waiting_calls.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/status.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// The callers that wait until the status says something.
class status_waiters : public waiting_calls<requests::wait, node_status, 1024> {
public:
    void add(requests::wait w) {
        awaits_commits_ = awaits_commits_ || w.until.depends_on_writes;
        waiting_calls::add(std::move(w));
    }
    /// Whether a condition may depend on the commit index.
    bool awaits_commits() const { return awaits_commits_; }
    /// Completes all whose condition holds. A node that has stopped changes no more, so all others
    /// end with not_running then.
    void look(node_status const& now) {
        remove_if([&](requests::wait& w) {
            bool const holds = w.until.holds(now, w.until.number);
            if (!holds && now.state != run_state::stopped) return false;
            complete(w.op, holds ? error_code{} : not_running(now.failure), node_status{now});
            return true;
        });
        awaits_commits_ = false;
        for (auto const& w : all()) awaits_commits_ = awaits_commits_ || w.until.depends_on_writes;
    }

private:
    bool awaits_commits_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
