// error: give it M fresh\(\) const, or pass a factory
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <string>

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    explicit counter(std::int64_t first) : value{first} {}
    result apply(command delta) { return value += delta; }
    void save(quorate::writer& out) const { out.u64(static_cast<std::uint64_t>(value)); }
    void load(quorate::reader& in) { value = static_cast<std::int64_t>(in.u64()); }
    std::int64_t value;
    std::string label;
};
void make(boost::asio::io_context& context) {
    quorate::node<counter> const node{context.get_executor(), {}, counter{1}};
}
