// error: quorum: this value is not of the quorum system type that the policies name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

void change(quorate::node<quorate_test::counter>& node) {
    node.async_change_membership(quorate::wanted_membership<quorate::weighted>{},
                                 [](quorate::error_code, quorate::change_report) {});
}
