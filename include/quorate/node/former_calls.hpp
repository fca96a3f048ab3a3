// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_FORMER_CALLS_HPP
#define QUORATE_NODE_FORMER_CALLS_HPP

#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/deferred.hpp>
#include <quorate/driver/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/start.hpp>
#include <quorate/node/status.hpp>
#include <quorate/node/until.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// The functions of a node by their former names.
template <class Node>
struct former_calls {
    template <class Token, class Self = Node>
    [[deprecated("use async_bootstrap")]]  //
    auto
    async_found(std::vector<first_member> members, typename Self::quorum q, Token&& token) {
        return static_cast<Node&>(*this).async_bootstrap(std::move(members), std::move(q),
                                                         std::forward<Token>(token));
    }

    /// Completes when the node has stopped; if it did so by itself, with the reason as an error and
    /// as one line. Signature: void(error_code, std::string).
    template <class Token>
    [[deprecated(
        "use async_wait(until::stopped, token); node_status::failure has the reason")]] auto
    async_wait_stopped(Token&& token) {
        auto& node = static_cast<Node&>(*this);
        auto wait = node.async_wait(until::stopped, boost::asio::deferred);
        return boost::asio::async_compose<Token, void(error_code, std::string)>(
            wait_stopped_steps<decltype(wait)>{std::move(wait)}, token, node.get_executor());
    }

private:
    /// Runs a deferred `async_wait` and completes with the failure that its status reports.
    template <class Wait>
    struct wait_stopped_steps {
        Wait wait;

        template <class Self>
        void operator()(Self& self) {
            self.reset_cancellation_state(boost::asio::enable_total_cancellation{});
            auto begin = std::move(wait);  // this object moves along with `self`
            std::move(begin)(std::move(self));
        }
        template <class Self>
        void operator()(Self& self, error_code ec, node_status status) {
            self.complete(ec ? ec : driver::as_error_code(status.failure.code),
                          std::move(status.failure.text));
        }
    };
};

}  // namespace quorate::inline v1

#endif
