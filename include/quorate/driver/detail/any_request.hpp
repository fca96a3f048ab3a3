// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_ANY_REQUEST_HPP
#define QUORATE_DRIVER_DETAIL_ANY_REQUEST_HPP

#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <type_traits>
#include <variant>

namespace quorate::inline v1::driver {

/// To add an operation to `node`, use `async_take_snapshot` as a model:
///
/// 1. Add a request struct to calls/requests.hpp, and to this list.
/// 2. Declare its `ask` in calls/engine.hpp and define it in engine.hpp, both with
///    QUORATE_OF_ENGINE.
/// 3. Write the public function in node.hpp. Document its completion signature, errors and
///    cancellation.
/// 4. Handle the request with an `on` overload in `admin_calls`, `snapshots` or `conductor`, or
///    with a `replica::on_request`.
/// 5. If the call waits, keep it in a `waiting_calls`. End it on cancellation, in
///    `conductor::end_operations` and `replica::drop`, and at its `replica::deadline`, if any.
/// 6. Test it in test/library/node, also with cancellation, a stopped node and a destroyed context.
template <class Quorum, class... More>
using usual_request =
    std::variant<requests::start<Quorum>, requests::transfer, requests::change<Quorum>,
                 requests::report<Quorum>, requests::snapshot, requests::lend, requests::changes,
                 requests::stop, requests::wait, requests::announce, requests::warn, requests::tick,
                 requests::cancel, requests::abandon, More...>;
/// What callers ask of a node as a whole, in the order in which they ask.
template <class Quorum>
using any_request =
    std::conditional_t<quorums::lease_holder<Quorum>, usual_request<Quorum, requests::sole_office>,
                       usual_request<Quorum>>;

}  // namespace quorate::inline v1::driver

#endif
