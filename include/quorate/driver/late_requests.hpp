// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_LATE_REQUESTS_HPP
#define QUORATE_DRIVER_LATE_REQUESTS_HPP

#include <quorate/codecs/match.hpp>
#include <quorate/driver/calls/operation.hpp>
#include <quorate/driver/calls/requests.hpp>
#include <quorate/driver/waiters/status_waiters.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/status.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// Completes the operation with an error and default values.
template <class... Values>
void complete_with_error(operation_ptr<error_code, Values...>& op, error_code const& why) {
    complete(op, why, Values{}...);
}

/// Completes a request for a node that has stopped and was destroyed, so that it has no strand any
/// more. The outcome is the same as at any stopped node. May be called from any thread.
template <class AnyRequest>
void complete_late_request(AnyRequest& request, node_status const& last) {
    codecs::match(request, [&last]<class Request>(Request& r) {
        if constexpr (std::is_same_v<Request, requests::wait>) {
            status_waiters waiters;
            waiters.add(std::move(r));
            waiters.look(last);
        } else if constexpr (requires { r.op; }) {
            complete_with_error(r.op, not_running(last.failure));
        }
    });
}

}  // namespace quorate::inline v1::driver

#endif
