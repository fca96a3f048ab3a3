// error: policies: the executor passed to this node .*; pass an io_context's get_executor\(\), or
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

quorate::node<counter>* make(boost::asio::io_context& context,
                             quorate::node_options<quorate::default_policies> options) {
    return new quorate::node<counter>{context, options};
}
