// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <iostream>
#include <vector>
#include "policies.hpp"

struct echo {
    using command = int;
    using result = int;
    static int apply(int number) { return number; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
};

int main() {
    using boost::system::error_code;
    boost::asio::io_context context{1};
    quorate::node_options<my::policies> options;
    options.id = {1};
    options.store.directory = "own_data";
    options.nobody_else = true;
    options.leader_wait = std::chrono::seconds{60};
    quorate::node<echo, my::policies> node{context.get_executor(), options};

    auto const applied = [&](error_code ec, int number) {
        if (!ec) std::cout << "own policies: " << number << std::endl;
        node.async_stop([](error_code) {});
    };
    std::vector<quorate::first_member> const members{{{1}, "127.0.0.1:0"}};
    node.async_bootstrap(members, quorate::sets::of({{1}}),
                         [&](error_code, auto const&) { node.async_propose(7, applied); });
    context.run();
}
