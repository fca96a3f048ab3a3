// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/testing/raw_node_suite.hpp>

extern "C" int fsync(int file) { return quorate::testing::simulated_sync(file); }
extern "C" int fdatasync(int file) { return quorate::testing::simulated_sync(file); }
