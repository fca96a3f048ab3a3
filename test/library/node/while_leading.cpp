// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The leader's coroutine at an embedded node. test/servers/serve/outbox.py runs it under serve.
#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/while_leading.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_while_leading)

using namespace quorate_test;
using boost::asio::awaitable;
using boost::asio::use_awaitable;
using quorate::office;

namespace {

using coroutine = std::function<awaitable<void>()>;

awaitable<void> wait_for_ever() {
    boost::asio::steady_timer never{co_await boost::asio::this_coro::executor,
                                    std::chrono::steady_clock::time_point::max()};
    co_await never.async_wait(use_awaitable);
}

/// What the runs write to. It outlives the cluster, whose context destroys them.
struct run_records {
    std::vector<office> offices;  ///< of each run
    std::vector<std::string> lines;
    outcome_of_call<void> stopped;
    std::shared_ptr<int> held_by_runs = std::make_shared<int>();

    long active_runs() const { return held_by_runs.use_count() - 1; }
};

/// Node 1 runs the coroutine from before its start, and is the leader.
struct led_cluster : cluster {
    led_cluster(run_records& r, coroutine body, std::uint64_t size = 3) : cluster{size} {
        auto first = options(1, *this);
        first.observer.lines = &r.lines;
        make(1, std::move(first));
        for (std::uint64_t id = 2; id <= size; ++id) make(id);
        run_while_leading(r, std::move(body));
        BOOST_REQUIRE(bootstrap());
        elect(1);
    }
    void run_while_leading(run_records& r, coroutine body) {
        auto const recorded = [&r, body = std::move(body)](auto&, office o) -> awaitable<void> {
            auto const held = r.held_by_runs;  // NOLINT(performance-*): the copy is counted
            r.offices.push_back(o);
            co_await body();
        };
        quorate::async_while_leading((*this)[1], recorded, r.stopped.handler());
    }
    void elect(std::uint64_t id) {
        (*this)[leader()].async_transfer_leadership({id}, [](error_code) {});
        BOOST_REQUIRE(until([&] { return leader() == id && all_know_leader(); }));
        settle();
    }
    /// The pauses between runs take real time.
    void await_runs(run_records const& r, std::size_t count) {
        while (r.offices.size() < count) BOOST_REQUIRE(context.run_one_for(30s) != 0);
        settle();
    }
    void stop_first() {
        outcome_of_call<void> ended;
        (*this)[1].async_stop(ended.handler());
        BOOST_REQUIRE(until([&] { return ended.calls != 0; }));
    }
};

std::ptrdiff_t count_lines(run_records const& r, std::string const& part) {
    return std::ranges::count_if(
        r.lines, [&](std::string const& line) { return line.find(part) != std::string::npos; });
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_run_lasts_as_long_as_its_leadership) {
    run_records r;
    led_cluster c{r, wait_for_ever};
    BOOST_TEST_REQUIRE(r.offices.size() == 1U);
    BOOST_TEST((r.active_runs() == 1 && c[1].holds(r.offices[0])));
    c.isolate(1);
    BOOST_TEST(c.until([&] { return r.active_runs() == 0; }));
    c.reconnect(1);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    c.elect(1);
    BOOST_TEST_REQUIRE(r.offices.size() == 2U);
    BOOST_TEST((r.active_runs() == 1 && c[1].holds(r.offices[1]) && r.stopped.calls == 0));
    c.stop_first();
    BOOST_TEST((r.active_runs() == 0 && r.stopped.calls == 1 && !r.stopped.ec));
    BOOST_TEST(count_lines(r, "while_leading") == 0);
}

BOOST_AUTO_TEST_CASE(the_next_run_and_the_completion_wait_for_a_canceled_run) {
    run_records r;
    boost::asio::steady_timer* cleanup = nullptr;
    auto const clean_up_slowly = [&]() -> awaitable<void> {
        boost::asio::steady_timer never{co_await boost::asio::this_coro::executor,
                                        std::chrono::steady_clock::time_point::max()};
        error_code ignored;
        co_await never.async_wait(boost::asio::redirect_error(use_awaitable, ignored));
        co_await boost::asio::this_coro::reset_cancellation_state();
        cleanup = &never;
        co_await never.async_wait(use_awaitable);
    };
    led_cluster c{r, clean_up_slowly};
    auto const end_cleanup = [&] {
        BOOST_REQUIRE(cleanup != nullptr);
        std::exchange(cleanup, nullptr)->cancel();
        c.settle();
    };
    for (std::uint64_t const id : {2U, 1U, 2U, 1U}) c.elect(id);
    BOOST_TEST(r.offices.size() == 1U);
    end_cleanup();
    BOOST_TEST((r.offices.size() == 2 && r.active_runs() == 1 && c[1].holds(r.offices.back())));
    c.stop_first();
    BOOST_TEST(r.stopped.calls == 0);
    end_cleanup();
    BOOST_TEST(r.stopped.calls == 1);
}

BOOST_AUTO_TEST_CASE(a_run_that_returns_is_repeated_only_in_the_next_leadership) {
    run_records r;
    led_cluster c{r, []() -> awaitable<void> { co_return; }};
    c.elect(2);
    BOOST_TEST(r.offices.size() == 1U);
    c.elect(1);
    BOOST_TEST(r.offices.size() == 2U);
    BOOST_TEST(count_lines(r, "while_leading") == 0);
}

BOOST_AUTO_TEST_CASE(a_run_that_throws_is_reported_and_restarted_after_growing_pauses) {
    run_records r;
    auto const fail = []() -> awaitable<void> {
        throw std::runtime_error{"no route"};
        co_return;
    };
    auto const began = std::chrono::steady_clock::now();
    led_cluster c{r, fail};
    c.await_runs(r, 3);
    BOOST_CHECK(100ms + 200ms <= std::chrono::steady_clock::now() - began);
    BOOST_CHECK(r.offices.front() == r.offices.back());
    BOOST_TEST(count_lines(r, "will be restarted: no route") == std::ssize(r.offices));
    c.elect(2);  // during a pause
    c.elect(1);
    BOOST_TEST(c[1].holds(r.offices.back()));
    c.stop_first();
    BOOST_TEST(r.stopped.calls == 1);
}

BOOST_AUTO_TEST_CASE(a_node_with_too_many_waiters_delays_the_run) {
    run_records r;
    run_records second;
    led_cluster c{r, wait_for_ever};
    auto const add_waiter = [&] {
        c[1].async_wait(quorate::until::applied(next(c[1].status().last_index)),
                        [](error_code, quorate::node_status const&) {});
    };
    for (int i = 0; i < 1022; ++i) add_waiter();
    c.run_while_leading(second, wait_for_ever);
    add_waiter();  // it takes the last place, before the wait for the end of the leadership
    c.settle();
    BOOST_TEST((second.offices.size() == 1 && second.active_runs() == 0));
    while (count_lines(r, "while_leading cannot wait") < 2)
        BOOST_REQUIRE(c.context.run_one_for(30s) != 0);
    c[1].async_propose(1, [](error_code, std::int64_t) {});
    c.await_runs(second, 2);
    BOOST_TEST((second.active_runs() == 1 && second.stopped.calls == 0));
}

BOOST_AUTO_TEST_CASE(the_last_node_of_a_cluster_ends_its_run_when_it_stops) {
    run_records r;
    led_cluster c{r, wait_for_ever, 1};
    c.stop_first();
    BOOST_TEST((r.offices.size() == 1 && r.active_runs() == 0 && r.stopped.calls == 1));
}

BOOST_AUTO_TEST_CASE(a_suspended_run_is_destroyed_with_the_context) {
    run_records r;
    {
        led_cluster const c{r, wait_for_ever};
        BOOST_TEST(r.active_runs() == 1);
    }
    BOOST_TEST((r.active_runs() == 0 && r.stopped.calls == 0));
}

BOOST_AUTO_TEST_SUITE_END()
