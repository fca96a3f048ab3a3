// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/use_future.hpp>
#include <iostream>
#include <quorate.hpp>
#include <quorate/rule_policies.hpp>
#include <quorate/threaded_node.hpp>

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

constexpr bool elects(quorate::votes v) { return 2 * v.count() > v.total(); }
constexpr bool commits(quorate::votes v) {
    return elects(v) && v.in_zone("east") >= 1 && v.in_zone("west") >= 1;
}

using boost::asio::use_future;
std::vector<quorate::first_member> const members{
    {.id = {1}, .address = "127.0.0.1:7101", .zone = "east"},
    {.id = {2}, .address = "127.0.0.1:7102", .zone = "east"},
    {.id = {3}, .address = "127.0.0.1:7103", .zone = "west"}};

int main(int argc, char** argv) {
    quorate::node_options<quorate::rule_policies> options;
    options.id = {argc == 2 ? std::stoul(argv[1]) : 0};
    options.store.directory = "data" + std::to_string(options.id.value);
    options.rule = {commits, elects};
    quorate::threaded_node<counter, quorate::rule_policies> node{options};
    node.async_start(members, use_future).get();
    node.async_wait(quorate::until::serving, use_future).get();
    std::cout << node.async_propose(1, use_future).get() << std::endl;
    node.async_wait(quorate::until::stopped, use_future).get();
}
