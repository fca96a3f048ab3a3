// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_OWN_CLOCK_RAW_CLOCK_HPP
#define QUORATE_EXAMPLE_OWN_CLOCK_RAW_CLOCK_HPP

#include <algorithm>
#include <quorate.hpp>
#include <quorate/clocks/steady.hpp>

struct raw_clock {
    using steady = quorate::clocks::steady;

    quorate::instant now() const;
    quorate::instant now_with_sleep() const { return steady{}.now_with_sleep(); }

    template <class Executor>
    class timer {
    public:
        timer(raw_clock&, Executor const& executor) : timer_{steady_, executor} {}
        template <class Handler>
        void async_wait(quorate::instant at, Handler handler) {
            auto const now = raw_clock{}.now();
            auto const left = std::clamp(at, now, now + std::chrono::hours{1}) - now;
            timer_.async_wait(steady_.now() + left, [this, at, h = std::move(handler)]() mutable {
                if (raw_clock{}.now() < at) async_wait(at, std::move(h));  // never fire early
                else h();
            });
        }
        void cancel() { timer_.cancel(); }

    private:
        steady steady_;
        steady::timer<Executor> timer_;
    };
};

struct raw_clock_policies : quorate::default_policies {
    using clock = raw_clock;
};

#endif
