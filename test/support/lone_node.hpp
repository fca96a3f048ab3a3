// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_LONE_NODE_HPP
#define QUORATE_TEST_SUPPORT_LONE_NODE_HPP

#include <boost/asio/thread_pool.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/policies.hpp>
#include <string>

namespace quorate_test {

/// The options of node 1 as the only member of its cluster, with its log below `directory`.
inline quorate::node_options<quorate::default_policies> lone_node_options(
    std::string const& directory, boost::asio::thread_pool& disk) {
    quorate::node_options options;
    options.id = {1};
    options.store.directory = directory + "/node";
    options.nobody_else = true;
    options.disk = disk.get_executor();
    return options;
}

}  // namespace quorate_test

#endif
