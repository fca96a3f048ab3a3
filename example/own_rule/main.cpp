// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// main ID: one of four nodes, with the quorum rule of rule.cpp (doc/own_policies.md).
#include <iostream>
#include <quorate/parse_members.hpp>
#include <quorate/rule_policies.hpp>
#include <quorate/threaded_node.hpp>

bool is_quorum(quorate::votes v);

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

int main(int argc, char** argv) {
    quorate::node_options<quorate::rule_policies> options;
    options.id = {argc == 2 ? std::stoul(argv[1]) : 0};
    options.store.directory = "data" + std::to_string(options.id.value);
    options.rule = {is_quorum};
    quorate::threaded_node<counter, quorate::rule_policies> node{options};
    node.start(quorate::parse_members(
        "1=127.0.0.1:7101, 2=127.0.0.1:7102, 3=127.0.0.1:7103, 4=127.0.0.1:7104"));
    node.async_wait(quorate::until::serving, boost::asio::use_future).get();
    std::cout << node.propose(1) << std::endl;
    node.async_wait(quorate::until::stopped, boost::asio::use_future).get();
}
