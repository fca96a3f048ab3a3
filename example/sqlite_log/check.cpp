// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// check DIRECTORY: checks sqlite_db in that empty directory (doc/own_policies.md).
#include <iostream>
#include <quorate/testing/database_suite.hpp>
#include "sqlite_db.hpp"

int main(int argc, char** argv) {
    if (argc != 2) return 2;
    auto const findings = quorate::testing::database_suite([] { return sqlite_db{}; }, argv[1]);
    std::cout << (findings.empty() ? "no problems found" : findings.front()) << '\n';
    return findings.empty() ? 0 : 1;
}
