// error: node_options: these options are for other policies .* quorate::node_options<my_pol
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <quorate.hpp>
#include <support/counter.hpp>

struct policies : quorate::default_policies {};

void run(boost::asio::io_context& io) {
    quorate::node_options options;
    quorate::node<quorate_test::counter, policies> node{io.get_executor(), options};
}
