// error: node: this call lacks its last argument, a completion token
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/awaitable.hpp>
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

boost::asio::awaitable<std::int64_t> call(quorate::node<counter>& node) {
    co_return co_await node.async_propose(1);
}
