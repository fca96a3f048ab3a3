// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// member_file FILE ID: runs one node of the cluster whose members FILE lists, one on each line:
//
//     1=127.0.0.1:7101
//     2=127.0.0.1:7102
//     3=127.0.0.1:7103
//
// It adds 1 to the counter, and runs until the end of its standard input.
#include <boost/asio/use_future.hpp>
#include <exception>
#include <fstream>
#include <iostream>
#include <limits>
#include <quorate.hpp>
#include <quorate/parse_members.hpp>
#include <quorate/threaded_node.hpp>
#include <sstream>
#include <stdexcept>
#include <string>

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

int main(int argc, char** argv) try {
    using boost::asio::use_future;
    if (argc != 3) throw std::invalid_argument{"usage: member_file FILE ID"};
    std::ifstream const file{argv[1], std::ios::binary};
    if (!file) throw std::invalid_argument{std::string{"cannot read "} + argv[1]};
    std::ostringstream text;
    text << file.rdbuf();
    auto const members = quorate::parse_members(text.str());

    quorate::node_options options;
    options.id = {std::stoul(argv[2])};
    options.store.directory = "data" + std::to_string(options.id.value);
    quorate::threaded_node<counter> node{options};
    node.async_start(members, use_future).get();
    node.async_wait(quorate::until::serving, use_future).get();
    std::cout << node.async_propose(1, use_future).get() << std::endl;
    std::cin.ignore(std::numeric_limits<std::streamsize>::max());
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
