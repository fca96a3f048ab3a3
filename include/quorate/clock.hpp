// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLOCK_HPP
#define QUORATE_CLOCK_HPP

#include <concepts>
#include <quorate/detail/optional_members.hpp>
#include <quorate/fwd.hpp>
#include <quorate/time.hpp>
#include <type_traits>

namespace quorate::inline v1 {

/// The contract of a clock: `now()` is monotonic, and `timer<Executor>` waits for an instant of
/// that clock. Copies show the same time, and each may be asked in a thread of its own.
///
/// A timer is made from (clock&, Executor const&). `async_wait(instant, handler)` calls handler()
/// once on that executor, when the instant is reached, and never inside the call. It replaces an
/// earlier wait of this timer. `cancel()` and the destructor drop the wait. A wait that was
/// replaced or dropped never calls its handler, even if the handler was queued already. A pending
/// wait is work of the execution context: otherwise its `run` would return, and nobody would call
/// the handler. All of this is called on the executor only. Nothing here fails.
///
/// `static constexpr bool counts_sleep = true` says that it goes on while the machine sleeps.
/// Leases need that (quorums/leased.hpp), and a clock that runs at the rate of real time. Another
/// clock may have `instant now_with_sleep() const`, by which a node then measures the age of reads.
template <class C>
concept clock = std::copy_constructible<C> && requires(C& c) {
    { c.now() } -> std::same_as<instant>;
};

/// A clock with timers for this executor.
template <class C, class Executor>
concept clock_for = clock<C> && requires(instant at, void (*handler)()) {
    typename C::template timer<Executor>;
    requires std::constructible_from<typename C::template timer<Executor>, C&, Executor const&>;
    requires requires(typename C::template timer<Executor>& t) {
        t.async_wait(at, handler);
        t.cancel();
    };
};

/// Says in our words what a clock policy lacks. `node` calls it, and you may call it under your own
/// type. `Executor` is by default that of `default_policies`.
template <class C, class Executor = typename option_checks::default_executor<C>::type>
consteval bool check_clock() {
    static_assert(clock<C>, "clock: must be copyable and have instant now()");
    static_assert(clock_for<C, Executor>,
                  "clock: needs a member template timer<Executor>, constructible from (clock&, "
                  "executor), with async_wait(instant, handler) and cancel()");
    if constexpr (!requires { typename std::bool_constant<C::counts_sleep>; })
        QUORATE_WARN_IF_DECLARED(C, counts_sleep,
                                 "clock: counts_sleep cannot be used; it must be public static "
                                 "constexpr bool");
    if constexpr (!requires(C const& c) {
                      { c.now_with_sleep() } -> std::convertible_to<instant>;
                  })
        QUORATE_REFUSE_IF_FUNCTION(
            C, now_with_sleep,
            "clock: now_with_sleep cannot be used; it must be public instant "
            "now_with_sleep() const");
    return true;
}

}  // namespace quorate::inline v1

#endif
