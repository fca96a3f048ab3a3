// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <quorate.hpp>

// quorate::compiled has it (doc/vendoring.md). The program links only if it has all of it.
extern template class quorate::driver::engine<quorate::default_policies>;

char const* other_message();
bool version_agrees();

namespace {

struct adder {
    using command = int;
    using result = int;
    int apply(int by) { return sum += by; }
    void save(quorate::writer& out) const { quorate::encode(out, sum); }
    void load(quorate::reader& in) { quorate::decode(in, sum); }
    int sum = 0;
};

/// Runs a node that was never started: a write is refused, and the node ends.
bool refuses_a_write() {
    boost::asio::io_context context{1};
    quorate::error_code got;
    {
        quorate::node<adder> node{context.get_executor(), {}};
        node.async_propose(1, [&](quorate::error_code ec, int) { got = ec; });
        node.async_read([](adder const& a) { return a.sum; }, [](quorate::error_code, int) {});
        node.async_stop([](quorate::error_code) {});
    }
    context.run();
    return got == quorate::errc::not_running;
}

}  // namespace

/// The category is one object, whichever file asks for it.
int main() {
    char const* const name = quorate::make_error_code(quorate::errc::no_leader).category().name();
    return other_message() == name && version_agrees() && refuses_a_write() ? 0 : 1;
}
