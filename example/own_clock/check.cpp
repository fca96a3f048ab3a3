// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <iostream>
#include <quorate/testing/clock_suite.hpp>
#include "raw_clock.hpp"

int main() {
    auto const findings = quorate::testing::clock_suite(raw_clock{});
    std::cout << (findings.empty() ? "no problems found" : findings.front()) << '\n';
    return findings.empty() ? 0 : 1;
}
