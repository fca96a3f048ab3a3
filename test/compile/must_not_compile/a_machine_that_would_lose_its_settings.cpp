// error: would lack the settings of the one that is passed
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <quorate.hpp>
#include <vector>

struct till {
    using command = unsigned;
    void apply(unsigned article) { sum += prices.at(article); }
    void save(quorate::writer& out) const { out(sum); }
    void load(quorate::reader& in) { in(sum); }
    std::vector<int> prices;
    int sum = 0;
};

void use(boost::asio::io_context& context) {
    quorate::node<till> const node{context.get_executor(), {}, till{{5, 7}}};
}
