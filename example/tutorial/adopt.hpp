// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_TUTORIAL_ADOPT_HPP
#define QUORATE_EXAMPLE_TUTORIAL_ADOPT_HPP

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>
#include <quorate/node.hpp>
#include <quorate/quorums/threshold_tree.hpp>

/// Makes `rule` the cluster's quorum system. Call it on the leader. If the cluster has that system
/// already, nothing is written.
boost::asio::awaitable<void> adopt(auto& node, quorate::threshold_tree const& rule) {
    using boost::asio::use_awaitable;
    auto const now = co_await node.async_membership(use_awaitable);
    auto wanted = now.wanted();
    wanted.quorum = rule;
    auto const [error, report] =
        co_await node.async_change_membership(wanted, boost::asio::as_tuple(use_awaitable));
    std::cout << (error ? "not adopted: " : "rule in effect: ") << report.text << std::endl;
}

#endif
