// error: quorum: this value is not of the quorum system type that the policies name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

void start(quorate::node<quorate_test::counter>& node) {
    node.async_bootstrap({{{1}, "127.0.0.1:0"}}, quorate::tie_break::of(1),
                         [](quorate::error_code, quorate::start_report) {});
}
