// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_CLOCK_SUITE_HPP
#define QUORATE_TESTING_CLOCK_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/clock.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/time.hpp>
#include <string>
#include <thread>
#include <utility>
#include <vector>

/// Checks what every clock must do. The result is a list of findings; an empty list is good. There
/// is no test framework inside, so any framework can print the list.
///
///     // A clock whose time passes by itself.
///     auto findings = quorate::testing::clock_suite(my_clock{});
///     // A clock whose time the test moves.
///     auto other = quorate::testing::clock_suite(
///         hand, [&](quorate::duration d) { hand.advance(d); });
///
/// The second argument makes time pass, and what is due happen, but does not run the io_context of
/// the suite. With a clock whose time passes by itself the suite takes a second. What does not
/// happen within two seconds of the clock's time counts as not happening.
///
/// The suite does not check small errors of the clock's rate, or `counts_sleep`.
namespace quorate::inline v1::testing {

/// Makes time pass for a clock whose time passes by itself.
struct time_passes {
    void operator()(duration d) const { std::this_thread::sleep_for(d); }
};

/// One wait: how often its handler ran, and how many copies of the handler exist. A flawed clock
/// may keep a handler longer than its scenario lasts. So the handler owns a share of this, and does
/// nothing more once the scenario is over.
struct clock_wait : boost::intrusive_ref_counter<clock_wait, boost::thread_unsafe_counter> {
    int calls = 0;
    int handlers = 0;
    bool early = false;
    bool inside_call = false;  ///< the handler ran inside async_wait
    bool off_executor = false;
    bool over = false;
};

template <class Clock, class Advance>
class clock_probe {
public:
    using executor = boost::asio::io_context::executor_type;
    using timer = typename Clock::template timer<executor>;

    /// Counts itself, so that a handler which was neither called nor destroyed is noticed.
    template <class Then>
    class handler {
    public:
        handler(clock_probe& p, clock_wait& w, instant at, Then then)
            : probe_{&p}, wait_{&w}, at_{at}, then_{std::move(then)} {
            ++w.handlers;
        }
        handler(handler&& o) noexcept
            : probe_{o.probe_}, wait_{std::move(o.wait_)}, at_{o.at_}, then_{std::move(o.then_)} {}
        handler& operator=(handler&&) = delete;
        ~handler() {
            if (wait_) --wait_->handlers;
        }
        void operator()() {
            ++wait_->calls;
            if (wait_->over) return;
            wait_->early = wait_->early || probe_->now() < at_;
            wait_->inside_call = wait_->inside_call || probe_->inside_;
            wait_->off_executor =
                wait_->off_executor || !probe_->context.get_executor().running_in_this_thread();
            then_();
        }

    private:
        clock_probe* probe_;
        boost::intrusive_ptr<clock_wait> wait_;
        instant at_;
        Then then_;
    };

    clock_probe(Clock& clock, Advance& advance) : clock_{clock}, advance_{advance} {}

    instant now() { return clock_.now(); }
    /// Makes time reach `at`, without running a handler. False if time does not get there.
    bool reach(instant at) {
        for (int tries = 0; now() < at && tries < 1000; ++tries) advance_(at - now());
        return now() >= at;
    }
    template <class Then>
    void wait(timer& t, instant at, clock_wait& w, Then then) {
        inside_ = true;
        t.async_wait(at, handler<Then>{*this, w, at, std::move(then)});
        inside_ = false;
    }
    void wait(timer& t, instant at, clock_wait& w) {
        wait(t, at, w, [] {});
    }
    /// Runs what is ready, several times: a thread or the kernel may have to bring it first.
    void run() {
        for (int i = 0; i < 3; ++i) run_once(duration{0});
    }
    /// Runs until `done()`, for so long at most. Time goes on meanwhile, since no clock promises to
    /// be punctual.
    template <class Condition>
    bool run_until(Condition done) {
        for (int i = 0; i < 2000 && !done(); ++i) run_once(std::chrono::milliseconds{1});
        return done();
    }
    clock_wait& make_wait() { return *waits_.emplace_back(new clock_wait); }
    void end_scenario() {
        for (auto const& w : waits_) w->over = true;
        waits_.clear();
    }

    boost::asio::io_context context;

private:
    void run_once(duration d) {
        advance_(d);
        context.restart();
        context.run_for(std::chrono::milliseconds{1});
    }

    Clock& clock_;
    Advance& advance_;
    std::vector<boost::intrusive_ptr<clock_wait>> waits_;  // of this scenario
    bool inside_ = false;
};

template <class Clock, class Advance>
class clock_scenarios : public finding_list {
    using probe = clock_probe<Clock, Advance>;
    using timer = typename probe::timer;
    static constexpr duration step = std::chrono::milliseconds{5};

public:
    clock_scenarios(Clock clock, Advance advance)
        : clock_{std::move(clock)}, advance_{std::move(advance)} {}

    void all() {
        {
            probe p{clock_, advance_};
            time(p);
            if (!findings.empty()) return;  // the others would wait for times that never come
            for (auto scenario :
                 {&clock_scenarios::firing, &clock_scenarios::order, &clock_scenarios::endings,
                  &clock_scenarios::queued, &clock_scenarios::periodic, &clock_scenarios::distant,
                  &clock_scenarios::on_strand}) {
                (this->*scenario)(p);
                p.end_scenario();
            }
        }
        abandoned();
    }

private:
    void time(probe& p) {
        Clock copy = clock_;
        for (int i = 0; i < 1000; ++i) {
            auto const before = clock_.now();
            auto const between = copy.now();
            auto const after = clock_.now();
            expect(before <= between && between <= after,
                   "now: must never go back, also when read from a copy of the clock");
        }
        auto const at = p.now() + step;
        expect(p.reach(at), "now: must advance when time passes");
        expect(copy.now() >= at,
               "now: must never go back, also when read from a copy of the clock");
        expect(keeps_pace([&] { return clock_.now(); }),
               "now: must advance as fast as time passes; check its unit");
        if constexpr (requires(Clock const& c) { instant{c.now_with_sleep()}; })
            expect(keeps_pace([&] { return instant{clock_.now_with_sleep()}; }),
                   "now_with_sleep: must advance as fast as time passes; check its unit");
    }
    /// One good measurement suffices, because a busy host may oversleep.
    template <class Read>
    bool keeps_pace(Read read) {
        for (int steps = 10; steps <= 640; steps *= 2) {
            auto const before = read();
            advance_(steps * step);
            auto const passed = read() - before;
            if (steps * step * 3 / 4 <= passed && passed <= steps * step * 3 / 2) return true;
        }
        return false;
    }

    /// A node moves its timer to an earlier deadline whenever it gets more urgent work.
    void distant(probe& p) {
        timer t{clock_, p.context.get_executor()};
        auto& late = p.make_wait();
        auto& soon = p.make_wait();
        p.wait(t, p.now() + std::chrono::milliseconds{1LL << 32U} + step, late);
        p.reach(p.now() + 2 * step);
        p.run();
        expect(late.calls == 0, "async_wait: a deadline in 50 days must not overflow");
        p.wait(t, p.now() + step, soon);
        expect(p.run_until([&] { return soon.calls != 0; }),
               "async_wait: must be able to move the timer to an earlier deadline");
    }

    void on_strand(probe& p) {
        using strand = boost::asio::strand<typename probe::executor>;
        if constexpr (clock_for<Clock, strand>) {
            strand const own{p.context.get_executor()};
            typename Clock::template timer<strand> t{clock_, own};
            boost::intrusive_ptr<clock_wait> const w{&p.make_wait()};
            t.async_wait(p.now() + step, [w, &own] {
                ++w->calls;
                w->off_executor = w->over || !own.running_in_this_thread();
            });
            expect(p.run_until([&] { return w->calls != 0; }) && !w->off_executor,
                   "async_wait: if the executor is a strand, the handler must run on that strand");
        }
    }

    void firing(probe& p) {
        timer t{clock_, p.context.get_executor()};
        auto& later = p.make_wait();
        auto& past = p.make_wait();
        auto const at = p.now() + 2 * step;
        p.wait(t, at, later);
        p.run();
        expect(later.calls != 0 || !p.context.stopped(),
               "async_wait: a pending wait must count as work of the execution context");
        p.reach(at - step);
        p.run();
        p.reach(at);
        expect(later.calls == 0 || !later.early,
               "async_wait: the handler must not be called before its deadline");
        expect(p.run_until([&] { return later.calls != 0; }),
               "async_wait: the handler must be called when its deadline is reached");
        check(later, 1);
        p.wait(t, p.now() - 2 * step, past);
        expect(p.run_until([&] { return past.calls != 0; }),
               "async_wait: a deadline in the past must expire at once");
        p.run();
        check(past, 1);
    }

    void order(probe& p) {
        constexpr std::array<std::size_t, 4> armed{2, 0, 3, 1};
        std::array<std::optional<timer>, 4> timers;
        std::array<clock_wait*, 4> waits{};
        for (auto& w : waits) w = &p.make_wait();
        auto const start = p.now();
        auto const at = [&](std::size_t i) { return start + static_cast<int>(i + 1) * step; };
        for (auto i : armed)
            p.wait(timers[i].emplace(clock_, p.context.get_executor()), at(i), *waits[i]);
        for (std::size_t i = 0; i < 4; ++i) {
            p.reach(at(i));
            expect(p.run_until([&] { return waits[i]->calls != 0; }),
                   "several timers: each handler must be called at its deadline");
            for (std::size_t k = 0; k < 4; ++k)
                expect(waits[k]->calls == 0 || p.now() >= at(k),
                       "several timers: no handler may be called before its deadline");
        }
        for (auto const* w : waits) check(*w, 1);
    }

    /// Checks that a wait which was ended stays silent. `end(timer, fresh)` ends it: once before
    /// its time, and once when its handler is due and perhaps queued.
    template <class End>
    void silence(probe& p, char const* what, End end) {
        for (bool due : {false, true}) {
            std::optional<timer> t;
            t.emplace(clock_, p.context.get_executor());
            auto& stale = p.make_wait();
            auto& fresh = p.make_wait();
            auto const at = p.now() + step;
            p.wait(*t, at, stale);
            if (due) p.reach(at);
            else p.run();
            auto const before = stale.calls;  // on a busy machine its time may have come already
            bool const again = end(t, at, fresh);
            p.reach(at + step);
            p.run();
            expect(stale.calls == before, what);
            expect(stale.handlers == 0,
                   "async_wait: once a wait has fired or been cancelled, its handler must be "
                   "destroyed exactly once");
            if (again) {
                expect(p.run_until([&] { return fresh.calls != 0; }),
                       "async_wait: a second wait on the same timer must have its handler called");
                check(fresh, 1);
            }
        }
    }
    void endings(probe& p) {
        silence(p, "cancel: a cancelled wait's handler must never run",
                [](auto& t, instant, clock_wait&) {
                    t->cancel();
                    return false;
                });
        silence(p, "a destroyed timer's handler must never run", [](auto& t, instant, clock_wait&) {
            t.reset();
            return false;
        });
        silence(p, "async_wait: must cancel the timer's earlier wait",
                [&](auto& t, instant at, clock_wait& fresh) {
                    p.wait(*t, at + step, fresh);
                    return true;
                });
        silence(p, "async_wait: must cancel the timer's earlier wait",
                [&](auto& t, instant at, clock_wait& fresh) {
                    p.wait(*t, at - step, fresh);
                    return true;
                });
        silence(p, "cancel: a cancelled wait's handler must never run",
                [&](auto& t, instant at, clock_wait& fresh) {
                    t->cancel();
                    t->cancel();
                    p.wait(*t, at, fresh);
                    return true;
                });
    }

    /// Two waits are due. The handler of one ends the other, whose handler may be queued already.
    void queued(probe& p) {
        for (bool destroy : {false, true}) {
            std::array<std::optional<timer>, 2> timers;
            std::array<clock_wait*, 2> waits{&p.make_wait(), &p.make_wait()};
            auto const at = p.now() + step;
            for (std::size_t i = 0; i < 2; ++i) {
                timers[i].emplace(clock_, p.context.get_executor());
                p.wait(*timers[i], at, *waits[i], [&, i] {
                    if (destroy) timers[1 - i].reset();
                    else timers[1 - i]->cancel();
                });
            }
            p.reach(at);
            expect(p.run_until([&] { return waits[0]->calls + waits[1]->calls != 0; }),
                   "several timers: each handler must be called at its deadline");
            p.run();
            expect(waits[0]->calls + waits[1]->calls == 1,
                   destroy ? "a destroyed timer's handler must never run"
                           : "cancel: a cancelled wait's handler must never run");
            expect(waits[0]->handlers + waits[1]->handlers == 0,
                   "async_wait: once a wait has fired or been cancelled, its handler must be "
                   "destroyed exactly once");
        }
    }

    /// A timer is set again from its own handler, as a node's timer is.
    void periodic(probe& p) {
        timer t{clock_, p.context.get_executor()};
        auto& first = p.make_wait();
        auto& second = p.make_wait();
        auto const at = p.now() + step;
        p.wait(t, at, first, [&] { p.wait(t, at + step, second); });
        p.reach(at);
        expect(p.run_until([&] { return first.calls != 0; }),
               "async_wait: the handler must be called when its deadline is reached");
        p.reach(at + step);
        expect(p.run_until([&] { return second.calls != 0; }),
               "async_wait: a handler must be able to set its timer again");
        check(first, 1);
        check(second, 1);
    }

    /// The context is not run any more. The handlers are destroyed uncalled, with the timer or with
    /// the context.
    void abandoned() {
        boost::intrusive_ptr<clock_wait> due;
        boost::intrusive_ptr<clock_wait> late;
        {
            probe p{clock_, advance_};
            due = &p.make_wait();
            late = &p.make_wait();
            timer a{clock_, p.context.get_executor()};
            timer b{clock_, p.context.get_executor()};
            p.wait(a, p.now(), *due);
            p.wait(b, p.now() + std::chrono::hours{24}, *late);
            p.reach(p.now() + step);
        }
        expect(due->calls + late->calls == 0, "a destroyed timer's handler must never run");
        expect(due->handlers + late->handlers == 0,
               "async_wait: once a wait has fired or been cancelled, its handler must be destroyed "
               "exactly once");
    }

    void check(clock_wait const& w, int calls) {
        expect(w.calls <= calls, "async_wait: the handler must be called only once");
        expect(!w.early, "async_wait: the handler must not be called before its deadline");
        expect(!w.inside_call,
               "async_wait: the handler must be posted, not called inside async_wait");
        expect(!w.off_executor, "async_wait: the handler must be called on the executor");
        expect(w.handlers == 0,
               "async_wait: once a wait has fired or been cancelled, its handler must be destroyed "
               "exactly once");
    }

    Clock clock_;
    Advance advance_;
};

template <class Clock, class Advance = time_passes>
std::vector<std::string> clock_suite(Clock clock, Advance advance = {}) {
    static_assert(check_clock<Clock, boost::asio::io_context::executor_type>());
    clock_scenarios<Clock, Advance> run{std::move(clock), std::move(advance)};
    run.all();
    return run.findings;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
