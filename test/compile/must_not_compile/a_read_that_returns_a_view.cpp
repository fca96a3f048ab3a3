// error: the query returns a view
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <optional>
#include <quorate.hpp>
#include <string>
#include <string_view>

struct notice {
    using command = std::string;
    void apply(std::string const& next) { text = next; }
    std::string text;
};

void use(quorate::node<notice>& node) {
    node.async_read([](notice const& n) { return std::optional<std::string_view>{n.text}; },
                    boost::asio::detached);
}
