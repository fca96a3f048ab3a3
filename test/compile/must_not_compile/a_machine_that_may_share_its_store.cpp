// error: it has its own load, and a pointer
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <quorate.hpp>

struct bank {
    using command = int;
    void apply(int amount) const { *balance += amount; }
    void save(quorate::writer& out) const { out(*balance); }
    void load(quorate::reader& in) const { in(*balance); }
    int* balance;
};

void use(boost::asio::io_context& context, int& balance) {
    quorate::node<bank> const node{context.get_executor(), {}, bank{&balance}};
}
