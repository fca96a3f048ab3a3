// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <atomic>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/packaged_task.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <future>
#include <memory>
#include <quorate/node/retry.hpp>
#include <quorate/threaded_node.hpp>
#include <string_view>
#include <support/lone_node.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_threaded)

namespace {

namespace asio = boost::asio;
using quorate::error_code;
using real_nodes::counter;
using threaded = quorate::threaded_node<counter>;

template <class T>
T result_of(std::future<T> future) {
    BOOST_REQUIRE(future.wait_for(std::chrono::seconds{60}) == std::future_status::ready);
    return future.get();
}

template <class Call>
error_code error_of(Call const& call) try {
    call();
    return {};
} catch (boost::system::system_error const& e) {
    return e.code();
}

void start(threaded& node) {
    result_of(node.async_bootstrap({{{1}, "127.0.0.1:0"}}, asio::use_future));
    result_of(node.async_lead(asio::use_future));
}

/// Replaces `set_value_at_thread_exit`, whose synchronization is invisible to TSan.
struct exit_signal {
    explicit exit_signal(std::promise<void> promise) : promise_{std::move(promise)} {}
    exit_signal(exit_signal const&) = delete;
    exit_signal& operator=(exit_signal const&) = delete;
    ~exit_signal() { promise_.set_value(); }

private:
    std::promise<void> promise_;
};

struct counting_node : threaded {
    using threaded::threaded;

    template <class Handler>
    void async_propose(command const& c, Handler handler) {
        ++proposals;
        threaded::async_propose(c, std::move(handler));
    }

    int proposals = 0;
};

struct fixture {
    wal_test::temporary_directory directory;
    asio::thread_pool disk{2};
    threaded::options options = quorate_test::lone_node_options(directory.path(), disk);
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_that_was_never_started_is_destroyed, fixture) {
    threaded const node{options, [] { return counter{}; }};
    BOOST_CHECK(node.status().state == quorate::run_state::idle);
}

BOOST_FIXTURE_TEST_CASE(handlers_run_on_their_executor_or_else_on_the_nodes_thread, fixture) {
    constexpr int writes = 200;
    std::atomic<int> in_pool{0};
    std::promise<bool> on_node_thread;
    asio::thread_pool application{2};
    {
        threaded node{options, counter{.value = 1000}};
        start(node);
        auto const pool = application.get_executor();
        for (int i = 0; i < writes; ++i)
            node.async_propose(1, asio::bind_executor(pool, [&, pool](error_code ec, std::int64_t) {
                                   if (!ec && pool.running_in_this_thread()) ++in_pool;
                               }));
        node.async_propose(1, [&, own = node.get_executor()](error_code ec, std::int64_t value) {
            on_node_thread.set_value(!ec && value == 1001 + writes && own.running_in_this_thread());
        });
        BOOST_TEST(result_of(on_node_thread.get_future()));
    }
    application.join();
    BOOST_TEST(in_pool == writes);
}

BOOST_FIXTURE_TEST_CASE(blocking_calls_return_their_results_on_any_thread, fixture) {
    constexpr int writes = 200;
    threaded node{options};
    BOOST_CHECK(node.start({{{1}, "127.0.0.1:0"}}).kind != quorate::start_kind::opened);
    std::atomic<std::int64_t> sum_of_results{0};
    std::atomic<int> stale_reads{0};
    asio::thread_pool workers{4};
    for (int i = 0; i < writes; ++i)
        asio::post(workers, [&] {
            auto const written = node.propose(1);
            sum_of_results += written;
            if (node.read([&](counter const& c) { return c.value < written; })) ++stale_reads;
        });
    workers.join();
    BOOST_TEST(sum_of_results == writes * (writes + 1) / 2);
    BOOST_TEST(stale_reads == 0);
}

BOOST_FIXTURE_TEST_CASE(blocking_calls_throw_the_error_of_the_operation, fixture) {
    using quorate::errc;
    threaded node{options};
    BOOST_TEST((error_of([&] { node.propose(1); }) == errc::not_running));
    BOOST_TEST((error_of([&] { node.read([](counter const&) {}); }) == errc::not_running));
    start(node);
    BOOST_TEST((error_of([&] { node.start({{{1}, "127.0.0.1:0"}}); }) == errc::already_running));
    BOOST_CHECK_EXCEPTION(
        node.start({{{1}, "127.0.0.1:0"}}), boost::system::system_error, [](auto const& e) {
            return std::string_view{e.what()}.starts_with("a node can be started");
        });
}

BOOST_FIXTURE_TEST_CASE(a_blocking_call_on_the_nodes_thread_is_refused_and_does_nothing, fixture) {
    threaded node{options};
    start(node);
    auto const errors = [&] {
        return std::array{error_of([&] {
                              node.start({{{1}, "127.0.0.1:0"}});
                          }),
                          error_of([&] { node.propose(1); }),
                          error_of([&] { node.read([](counter const&) {}); })};
    };
    for (auto const& ec : result_of(asio::post(node.get_executor(), std::packaged_task{errors}))) {
        BOOST_TEST((ec == boost::system::errc::resource_deadlock_would_occur));
        BOOST_CHECK(quorate::outcome_of(ec) == quorate::outcome::rejected);
    }
    BOOST_TEST(node.propose(0) == 0);
}

BOOST_FIXTURE_TEST_CASE(the_destructor_completes_all_calls_and_closes_the_log, fixture) {
    constexpr int writes = 200;
    int completed = 0;  // not atomic, because the destructor waits for the thread
    int applied = 0;
    {
        threaded node{options};
        start(node);
        for (int i = 0; i < writes; ++i)
            node.async_propose(1, [&](error_code ec, std::int64_t) {
                ++completed;
                if (!ec) ++applied;
            });
    }
    BOOST_TEST(completed == writes);
    threaded again{options};
    start(again);
    BOOST_TEST(applied <= result_of(again.async_propose(0, asio::use_future)));
}

BOOST_FIXTURE_TEST_CASE(the_destructor_waits_for_a_stop_that_is_in_progress, fixture) {
    bool has_stopped = false;
    {
        threaded node{options};
        start(node);
        node.async_stop([&](error_code ec) { has_stopped = !ec; });
    }
    BOOST_TEST(has_stopped);
}

BOOST_FIXTURE_TEST_CASE(a_handler_on_the_nodes_thread_may_destroy_it, fixture) {
    auto node = std::make_unique<threaded>(options);
    start(*node);
    auto const executor = node->get_executor();
    std::promise<void> thread_ended;
    auto ended = thread_ended.get_future();
    std::promise<void> posted;
    asio::post(executor, [node = std::move(node), thread_ended = std::move(thread_ended),
                          may_begin = posted.get_future()]() mutable {
        may_begin.wait();  // `post` must return before its context is destroyed
        node.reset();
        thread_local exit_signal at_exit{std::move(thread_ended)};
    });
    posted.set_value();
    result_of(std::move(ended));
    threaded again{options};
    start(again);
}

// The operation holds work and a timer of the node's context while it calls this handler.
BOOST_FIXTURE_TEST_CASE(the_handler_of_a_retried_write_may_destroy_it, fixture) {
    options.proposals_max = 1;
    asio::thread_pool application{1};
    auto node = std::make_unique<threaded>(options);
    start(*node);
    std::promise<void> submitted;
    std::promise<error_code> written;
    auto const destroy = [&](error_code ec, std::int64_t) {
        submitted.get_future().wait();
        node.reset();
        written.set_value(ec);
    };
    asio::post(node->get_executor(), [&] {
        node->async_propose(1, [](error_code, std::int64_t) {});  // the next one finds no room
        quorate::async_propose_until(*node, 1, std::chrono::seconds{60},
                                     asio::bind_executor(application, destroy));
    });
    submitted.set_value();
    BOOST_TEST(!result_of(written.get_future()));
    application.join();
}

BOOST_FIXTURE_TEST_CASE(a_retried_write_uses_the_function_of_a_derived_class, fixture) {
    counting_node node{options};
    start(node);
    result_of(quorate::async_propose_until(node, 1, std::chrono::seconds{60}, asio::use_future));
    BOOST_TEST(node.proposals != 0);
}

BOOST_FIXTURE_TEST_CASE(the_thread_stays_for_a_deferred_call_and_then_ends, fixture) {
    auto node = std::make_unique<threaded>(options);
    std::promise<void> thread_ended;
    auto ended = thread_ended.get_future();
    asio::post(node->get_executor(), [thread_ended = std::move(thread_ended)]() mutable {
        thread_local exit_signal at_exit{std::move(thread_ended)};
    });
    {
        auto write = node->async_propose(1, asio::deferred);
        node.reset();
        BOOST_REQUIRE(ended.wait_for(std::chrono::seconds{0}) == std::future_status::timeout);
        std::promise<error_code> written;
        auto outcome = written.get_future();
        std::move(write)([written = std::move(written)](error_code ec, std::int64_t) mutable {
            written.set_value(ec);
        });
        auto const ec = result_of(std::move(outcome));
        BOOST_TEST((ec == quorate::errc::not_running));
    }
    result_of(std::move(ended));
}

BOOST_AUTO_TEST_SUITE_END()
