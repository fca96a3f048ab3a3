// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The counter in a program that compiles its nodes in another file (doc/vendoring.md).
#define QUORATE_SEPARATE_COMPILATION
#include "../../../example/counter/counter.cpp"
