// error: policies: the executor passed to this node .* or declare your executor's type: struct my_
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/thread_pool.hpp>
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

quorate::node<counter>* make(boost::asio::thread_pool& pool,
                             quorate::node_options<quorate::default_policies> options) {
    return new quorate::node<counter>{pool.get_executor(), options};
}
