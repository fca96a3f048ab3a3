// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <exception>
#include <optional>
#include <quorate/backups/take.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/until.hpp>
#include "node_cluster.hpp"
#if __has_include(<boost/asio/cancel_after.hpp>)
#include <boost/asio/cancel_after.hpp>
#endif

/// A token that begins nothing. The call returns the executor of its initiation, which is what
/// `asio::cancel_after` asks for, so this is tested with a Boost that lacks that token, too.
struct ask_executor {};

template <class Signature>
struct boost::asio::async_result<ask_executor, Signature> {
    template <class Initiation, class... Args>
    static typename Initiation::executor_type initiate(Initiation const& begin, Args&&...) {
        return begin.get_executor();
    }
};

BOOST_AUTO_TEST_SUITE(node_deadlines)

using namespace quorate_test;
namespace asio = boost::asio;

namespace {

/// Hands `then` one function for each call, which makes that call with `token()`.
template <class Node, class MakeToken, class Then>
void call_everything(Node& node, MakeToken token, Then then) {
    auto const query = [](counter const& m) { return m.value; };
    then([&] { return node.async_bootstrap({{{1}, "node-1"}}, token()); });
    then([&] { return node.async_join(token()); });
    then([&] { return node.async_open(token()); });
    then([&] { return node.async_propose(1, token()); });
    then([&] { return node.async_read(query, token()); });
    then([&] { return node.async_read(query, quorate::at_least{node.seen()}, token()); });
    then([&] { return node.async_read(query, quorate::within{1s}, token()); });
    then([&] { return node.async_changes(node.seen(), token()); });
    then([&] { return node.async_change_membership({}, token()); });
    then([&] { return node.async_membership(token()); });
    then([&] { return node.async_transfer_leadership({1}, token()); });
    then([&] { return node.async_take_snapshot(token()); });
    then([&] { return node.async_wait(quorate::until::stopped, token()); });
    then([&] { return node.async_lead(token()); });
    then([&] { return quorate::async_propose_until(node, 1, 1s, token()); });
    then([&] { return quorate::backups::async_take(node, token()); });
    then([&] { return node.async_stop(token()); });
}

/// The index of what ended first: 0 for the write, 1 for the timer.
template <class Node>
asio::awaitable<std::size_t> write_with_deadline(Node& node) {
    auto const executor = node.get_executor();
    using namespace asio::experimental::awaitable_operators;
    using timer = asio::steady_timer;
    auto const tuple = asio::as_tuple(asio::use_awaitable);
    auto r = co_await (node.async_propose(5, tuple) || timer{executor, 200ms}.async_wait(tuple));
    co_return r.index();
}

/// Runs the context, while the nodes' clock stands still, until `done()`.
template <class Done>
void wait_in_real_time(cluster& c, Done done) {
    c.context.restart();
    while (!done()) BOOST_REQUIRE(c.context.run_one_for(20s) != 0U);
}

}  // namespace

BOOST_AUTO_TEST_CASE(every_call_has_an_executor_for_the_timer_of_a_token) {
    cluster c{1};
    c.make(1);
    call_everything(
        c[1], [] { return ask_executor{}; },
        [&](auto call) { BOOST_TEST((call() == c[1].get_executor())); });
}

BOOST_AUTO_TEST_CASE(a_timer_beside_a_call_is_its_deadline) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const leader = c.leader();
    c.isolate(leader);
    std::optional<std::size_t> index;
    asio::co_spawn(c.context, write_with_deadline(c[leader]),
                   [&](std::exception_ptr const& thrown, std::size_t i) {
                       BOOST_TEST(!thrown);
                       index = i;
                   });
    wait_in_real_time(c, [&] { return index.has_value(); });
    BOOST_TEST(*index == 1U);
}

#if __has_include(<boost/asio/cancel_after.hpp>)
BOOST_AUTO_TEST_CASE(cancel_after_ends_every_call) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const leader = c.leader();
    c.isolate(leader);
    int calls = 0;
    int ended = 0;
    auto const handler = [&](error_code, auto&&...) { ++ended; };
    call_everything(
        c[leader], [&] { return asio::cancel_after(5ms, handler); },
        [&](auto call) {
            call();
            // The last call is the stop, which cannot be cancelled and needs the nodes' clock.
            if (++calls == 18) BOOST_REQUIRE(c.until([&] { return ended == calls; }));
            wait_in_real_time(c, [&] { return ended == calls; });
        });
}
#endif

BOOST_AUTO_TEST_SUITE_END()
