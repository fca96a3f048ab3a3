// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The service of defaults.py.
#include <quorate/serve.hpp>
#include "store.hpp"

int main(int argc, char** argv) {
    return quorate::serve<quorate_bench::defaults::store>(argc, argv);
}
