// error: needs a default constructor or M fresh\(\) const
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <quorate.hpp>

// It has no settings to lose, but it cannot be copied either.
struct sink {
    using command = int;
    explicit sink(char const*) {}
    sink(sink&&) noexcept {}
    sink& operator=(sink&&) noexcept { return *this; }
    void apply(command) {}
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
};
void make(boost::asio::io_context& context) {
    quorate::node<sink> const node{context.get_executor(), {}, sink{"first"}};
}
