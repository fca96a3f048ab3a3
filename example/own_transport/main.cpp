// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// main ID: one of three nodes that communicate over Unix sockets (doc/own_policies.md).
#include <sys/stat.h>
#include <unistd.h>
#include <boost/asio/local/stream_protocol.hpp>
#include <iostream>
#include <quorate/parse_members.hpp>
#include <quorate/threaded_node.hpp>
#include "unix_policies.hpp"

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

int main(int argc, char** argv) {
    quorate::node_options<unix_policies> options;
    options.id = {argc == 2 ? std::stoul(argv[1]) : 0};
    options.store.directory = "data" + std::to_string(options.id.value);
    options.transport.advertise = "socket:" + std::to_string(options.id.value);
    options.leader_wait = std::chrono::minutes{1};  // the others may start later
    quorate::threaded_node<counter, unix_policies> node{options};
    node.start(quorate::parse_members("1=socket:1, 2=socket:2, 3=socket:3"));
    node.async_propose(1, [](quorate::error_code error, int count) {
        std::cout << (error ? quorate::message_of(error) : std::to_string(count)) << std::endl;
    });

    boost::asio::io_context context;
    umask(0077);                                  // only this user may connect
    unlink(options.transport.advertise.c_str());  // an earlier run has left the file
    boost::asio::local::stream_protocol::acceptor peers{context, options.transport.advertise};
    while (!options.transport.inbox.adopt_connection(peers.accept().release())) continue;
    return 1;  // the node has stopped
}
