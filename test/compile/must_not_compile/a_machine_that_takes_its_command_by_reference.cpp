// error: state_machine: apply takes its command as T&
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <string>

struct last_word {
    using command = std::string;
    using result = void;
    void apply(std::string& word) { value = word; }
    void save(quorate::writer& out) const { quorate::encode(out, value); }
    void load(quorate::reader& in) { quorate::decode(in, value); }
    std::string value;
};

quorate::node<last_word>* make(boost::asio::io_context& context,
                               quorate::node_options<quorate::default_policies> options) {
    return new quorate::node<last_word>{context.get_executor(), options};
}
