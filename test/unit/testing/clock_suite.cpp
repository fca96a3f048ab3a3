// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/clocks/boottime.hpp>
#include <quorate/clocks/manual.hpp>
#include <quorate/clocks/steady.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/testing/clock_suite.hpp>
#include <string>
#include <utility>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_clock_suite)

using namespace quorate;
using quorate::testing::clock_suite;

namespace {

enum class wrong {
    nothing,
    goes_back,
    copies_stand_still,
    calls_inside,  // a wait that is due already
    early,
    off_executor,
    cancels_nothing,
    replaces_nothing,
    outlives_its_timer,
    queued_ones_run,   // a handler that is posted cannot be taken back
    forgets_the_past,  // an instant in the past never comes
    keeps_handlers,    // of waits that were cancelled
    calls_twice,
    is_no_work,  // the context does not wait for it
    runs_slowly,
    runs_fast,
    sleep_time_stands,
    overflows,
    only_postpones,
    leaves_the_strand,
};

/// A clock moved by hand, with one thing wrong at a time.
class flawed {
    struct wait {
        instant at;
        std::uint64_t timer;
        std::function<void()> post;  // puts it on the executor
    };
    struct world {
        wrong what;
        instant now{std::chrono::hours{1}};
        std::uint64_t timers = 0;
        std::uint64_t asked = 0;
        std::vector<wait> waits{};
        std::vector<wait> kept{};
    };

public:
    explicit flawed(wrong what) : world_{std::make_shared<world>(world{.what = what})} {}
    flawed(flawed const& o) : world_{o.world_} {
        if (world_->what == wrong::copies_stand_still) world_ = std::make_shared<world>(*o.world_);
    }
    flawed& operator=(flawed const&) = delete;

    instant now() {
        if (world_->what == wrong::goes_back && ++world_->asked % 50 == 0)
            return world_->now - duration{1};
        return world_->now;
    }
    instant now_with_sleep() const {
        return world_->what == wrong::sleep_time_stands ? instant{} : world_->now;
    }
    void advance(duration by) {
        if (world_->what == wrong::runs_slowly) by -= by / 2;
        if (world_->what == wrong::runs_fast) by *= 2;
        world_->now += by;
        fire();
    }

    template <class Executor>
    class timer {
    public:
        timer(flawed& c, Executor const& e)
            : world_{c.world_}, executor_{e}, id_{++world_->timers} {}
        timer(timer const&) = delete;
        timer& operator=(timer const&) = delete;
        ~timer() {
            if (world_->what != wrong::outlives_its_timer) cancel();
        }
        template <class Handler>
        void async_wait(instant at, Handler h) {
            auto const what = world_->what;
            if (what == wrong::overflows)
                at = world_->now + (at - world_->now) % std::chrono::milliseconds{1LL << 32U};
            for (auto const& w : world_->waits)
                if (what == wrong::only_postpones && w.timer == id_) at = std::max(at, w.at);
            if (what != wrong::replaces_nothing) cancel();
            auto const handler = std::make_shared<Handler>(std::move(h));
            if (what == wrong::calls_inside && at <= world_->now) return (*handler)();
            if (what == wrong::forgets_the_past && at < world_->now) return;
            auto const ask = number_;
            auto const number = *ask;
            auto work = boost::asio::make_work_guard(executor_);
            // The waits of these flaws may outlive the context.
            if (wrong::nothing < what && what <= wrong::is_no_work) work.reset();
            world_->waits.push_back({at, id_, [=, e = executor_, w = std::move(work)] {
                                         if (what == wrong::off_executor) return (*handler)();
                                         if constexpr (requires { e.get_inner_executor(); })
                                             if (what == wrong::leaves_the_strand)
                                                 return boost::asio::post(e.get_inner_executor(),
                                                                          [=] { (*handler)(); });
                                         boost::asio::post(e, [=] {
                                             if (what == wrong::queued_ones_run || *ask == number)
                                                 (*handler)();
                                             if (what == wrong::calls_twice) (*handler)();
                                         });
                                     }});
            flawed c{world_};
            c.fire();
        }
        void cancel() {
            if (world_->what == wrong::cancels_nothing) return;
            if (world_->what != wrong::replaces_nothing) ++*number_;
            std::erase_if(world_->waits, [&](wait const& w) {
                if (w.timer == id_ && world_->what == wrong::keeps_handlers)
                    world_->kept.push_back(w);
                return w.timer == id_;
            });
        }

    private:
        std::shared_ptr<world> world_;
        Executor executor_;
        std::uint64_t id_;
        std::shared_ptr<std::uint64_t> number_ = std::make_shared<std::uint64_t>(0);
    };

private:
    explicit flawed(std::shared_ptr<world> w) : world_{std::move(w)} {}
    void fire() {
        auto const shown =
            world_->now +
            (world_->what == wrong::early ? std::chrono::milliseconds{6} : duration{0});
        auto waits = std::exchange(world_->waits, {});
        for (auto& w : waits) {
            if (w.at <= shown) w.post();
            else world_->waits.push_back(std::move(w));
        }
    }
    std::shared_ptr<world> world_;
};

std::vector<std::string> findings(wrong what) {
    flawed clock{what};
    return clock_suite(clock, [&](duration d) { clock.advance(d); });
}
bool finds(wrong what, char const* expected) {
    auto const all = findings(what);
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    return std::ranges::find(all, expected) != all.end();
}

}  // namespace

BOOST_AUTO_TEST_CASE(our_own_clocks_pass) {
    for (auto const& finding : clock_suite(clocks::steady{})) BOOST_ERROR("steady: " << finding);
    for (auto const& finding : clock_suite(clocks::boottime{}))
        BOOST_ERROR("boottime: " << finding);
    clocks::manual hand;
    auto const by_hand = [&](duration d) { hand.advance(d); };
    for (auto const& finding : clock_suite(hand, by_hand)) BOOST_ERROR("manual: " << finding);
    for (std::int32_t drift : {0, 100, -100}) {
        sim::world world{1};
        sim::clock clock{world, world.spawn(1), std::chrono::seconds{5}, drift};
        auto const advance = [&](duration d) {
            auto const until = world.now() + d;
            while (world.next() <= until) world.step();
            world.skip_to(until);
        };
        for (auto const& finding : clock_suite(clock, advance))
            BOOST_ERROR("simulated: " << finding);
    }
}

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(findings(wrong::nothing).empty());
    BOOST_TEST(finds(wrong::goes_back,
                     "now: must never go back, also when read from a copy of the clock"));
    BOOST_TEST(finds(wrong::copies_stand_still,
                     "now: must never go back, also when read from a copy of the clock"));
    BOOST_TEST(finds(wrong::calls_inside,
                     "async_wait: the handler must be posted, not called inside async_wait"));
    BOOST_TEST(
        finds(wrong::early, "async_wait: the handler must not be called before its deadline"));
    BOOST_TEST(
        finds(wrong::off_executor, "async_wait: the handler must be called on the executor"));
    BOOST_TEST(finds(wrong::cancels_nothing, "cancel: a cancelled wait's handler must never run"));
    BOOST_TEST(finds(wrong::replaces_nothing, "async_wait: must cancel the timer's earlier wait"));
    BOOST_TEST(finds(wrong::outlives_its_timer, "a destroyed timer's handler must never run"));
    BOOST_TEST(finds(wrong::queued_ones_run, "cancel: a cancelled wait's handler must never run"));
    BOOST_TEST(
        finds(wrong::forgets_the_past, "async_wait: a deadline in the past must expire at once"));
    BOOST_TEST(finds(wrong::keeps_handlers,
                     "async_wait: once a wait has fired or been cancelled, its handler must be "
                     "destroyed exactly once"));
    BOOST_TEST(finds(wrong::calls_twice, "async_wait: the handler must be called only once"));
    BOOST_TEST(finds(wrong::is_no_work,
                     "async_wait: a pending wait must count as work of the execution context"));
    quorate_test::expect_finding(findings(wrong::runs_slowly), "now: must advance as fast");
    quorate_test::expect_finding(findings(wrong::runs_fast), "now: must advance as fast");
    quorate_test::expect_finding(findings(wrong::sleep_time_stands), "now_with_sleep:");
    quorate_test::expect_finding(findings(wrong::overflows), "must not overflow");
    quorate_test::expect_finding(findings(wrong::only_postpones), "an earlier deadline");
    quorate_test::expect_finding(findings(wrong::leaves_the_strand), "on that strand");
}

BOOST_AUTO_TEST_SUITE_END()
