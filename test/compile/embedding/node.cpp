// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A node writes, saves a snapshot, and finds its state again after a restart.
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <quorate.hpp>
#include <string>

#ifdef BOOST_NO_EXCEPTIONS  // Boost leaves these two to the program
void boost::throw_exception(std::exception const& e) {
    std::puts(e.what());
    std::abort();
}
void boost::throw_exception(std::exception const& e, boost::source_location const&) {
    boost::throw_exception(e);
}
#endif

namespace {

struct journal {
    using command = std::string;
    using result = std::string;
    result apply(command const& more) { return text += more; }
    void save(quorate::writer& out) const { quorate::encode(out, text); }
    void load(quorate::reader& in) { quorate::decode(in, text); }
    std::string text;
};

void must_succeed(quorate::error_code const& ec) {
    if (!ec) return;
    std::puts(quorate::message_of(ec).c_str());
    std::fflush(stdout);
    std::abort();
}

/// Starts a node, appends the text, and returns the state.
std::string append(char const* directory, std::string const& text) {
    boost::asio::io_context context{1};
    quorate::node_options options;
    options.id = {1};
    options.store.directory = directory;
    options.nobody_else = true;
    options.leader_wait = quorate::duration::max();
    quorate::node<journal> node{context.get_executor(), options};
    std::string state;
    auto const saved = [&](quorate::error_code ec, quorate::snapshot_report const&) {
        must_succeed(ec);
        node.async_stop(&must_succeed);
    };
    auto const written = [&](quorate::error_code ec, std::string const& result) {
        must_succeed(ec);
        state = result;
        node.async_take_snapshot(saved);
    };
    node.async_bootstrap({{{1}, "127.0.0.1:0"}},
                         [&](quorate::error_code ec, quorate::start_report const&) {
                             must_succeed(ec);
                             node.async_propose(text, written);
                         });
    context.run();
    return state;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 2) return 2;
    append(argv[1], "\xFF first");
    return append(argv[1], " second") == "\xFF first second" ? 0 : 1;
}
