// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_WHILE_LEADING_HPP
#define QUORATE_WHILE_LEADING_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/async_result.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <memory>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node.hpp>
#include <quorate/node/detail/leader_supervisor.hpp>
#include <quorate/node/office.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1 {

/// Runs the coroutine `boost::asio::awaitable<void> work(Node&, office)` during each leadership of
/// a node (doc/applications.md). It may be called before the node starts.
///
/// - A run starts when `async_lead` completes. It gets a terminal cancellation when the node learns
///   that this leadership has ended, or stops. Its pending operation then fails, and so does each
///   later `co_await`; let that exception pass.
/// - The runs of one call never overlap: the next one waits until the canceled one has ended. A
///   run at another node may overlap with it.
/// - If a run returns, the next one starts with the next leadership.
/// - If a run throws while its leadership lasts, the observer gets an events::notice, and the run
///   is restarted after a pause of steady time. The pause doubles from 100 ms to 5 s, and is 100 ms
///   again after a run of 5 s. Any later exception is ignored.
///
/// All runs share one strand of the node's executor, so they must not block. `work` is kept until
/// completion, so a lambda may use its captures. The node must live until then too, or until its
/// execution context no longer runs. A suspended run is destroyed with that context.
///
/// Completes when the node has stopped and the last run has ended. Signature: void(error_code),
/// which is always success. Cancellation: none; stop the node.
template <class Node, class Work, class Token>
auto async_while_leading(Node& node, Work work, Token&& token) {
    constexpr bool fits =
        std::is_invocable_r_v<boost::asio::awaitable<void>, Work&, Node&, office const&>;
    static_assert(fits,
                  "while_leading: the coroutine must be boost::asio::awaitable<void> f(Node&, "
                  "quorate::office); under serve, Node is quorate::serve_options<M>::node_type");
    auto begin = [&node]([[maybe_unused]] driver::operation_ptr<error_code> op,
                         [[maybe_unused]] Work own) {
        if constexpr (fits)
            std::make_shared<service::leader_supervisor<Node, Work>>(node, std::move(own),
                                                                     std::move(op))
                ->await_leadership();
    };
    return boost::asio::async_initiate<Token, void(error_code)>(
        driver::initiate_operation{node.get_executor(), std::move(begin)}, token, std::move(work));
}

/// Returns a function that starts `async_while_leading` with a copy of `work` at the node that it
/// gets. It fits `serve_options::use_node`:
///
///     return quorate::serve<shop>(argc, argv, {.use_node = quorate::while_leading(send_all)});
///
/// `serve` does not wait for a run that goes on after its cancellation. It destroys such a run
/// after the node.
template <class Work>
auto while_leading(Work work) {
    return [work = std::move(work)](auto& node) {
        quorate::async_while_leading(node, work, [](error_code) {});
    };
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
