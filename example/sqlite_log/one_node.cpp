// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A node whose log is in SQLite counts how often it was started (doc/own_policies.md).
#include <iostream>
#include <quorate/threaded_node.hpp>
#include "sqlite_policies.hpp"

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

int main() {
    quorate::node_options<sqlite_policies> options;
    options.id = {1};
    options.store.directory = "data";
    quorate::threaded_node<counter, sqlite_policies> node{options};
    node.start({{{1}, "127.0.0.1:0"}});
    node.async_wait(quorate::until::serving, boost::asio::use_future).get();
    std::cout << "run " << node.propose(1) << '\n';
}
