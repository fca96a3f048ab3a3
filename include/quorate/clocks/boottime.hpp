// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLOCKS_BOOTTIME_HPP
#define QUORATE_CLOCKS_BOOTTIME_HPP

#include <quorate/clock.hpp>
#include <quorate/clocks/steady.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::clocks {

/// A clock that keeps running while the host is suspended, as leases require (quorums/leased.hpp).
/// It uses CLOCK_BOOTTIME on Linux, and the steady clock on macOS and Windows. It has no state, so
/// all copies are the same.
///
/// Its timers are those of `steady`, which stop while the host is suspended. So a wait that spans a
/// suspension ends late, by the time that was left of it.
struct boottime {
#if defined(__linux__) || defined(__APPLE__) || defined(_WIN32)
    static constexpr bool counts_sleep = true;
#else
    static constexpr bool counts_sleep = false;  ///< not known, so a lease does not compile
#endif

    instant now() const { return steady{}.now_with_sleep(); }

    template <class Executor>
    class timer {
    public:
        timer(boottime&, Executor const& executor) : timer_{clock_, executor} {}
        template <class Handler>
        void async_wait(instant at, Handler handler) {
            auto const now = boottime{}.now();
            auto const left = at > now ? at - now : duration{};
            timer_.async_wait(saturating_add(clock_.now(), left), std::move(handler));
        }
        void cancel() { timer_.cancel(); }

    private:
        steady clock_;
        steady::timer<Executor> timer_;
    };
};

}  // namespace quorate::inline v1::clocks

#endif
