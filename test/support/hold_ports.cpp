// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Prints free ports for the servers of example/demo, and reserves them until its input ends.
// `kv_client ports` does the same, but the demo's first write would wait longer for its build.
// The demo of 0.4, which test/released/programs runs, needs all 28.
#include <cstdio>
#include <programs/kv_client/free_ports.hpp>

int main() {
    kv_client::free_ports const ports{28};
    for (auto const port : ports) std::printf("%d\n", port);
    if (std::fflush(stdout) != 0) return 1;
    while (std::getchar() != EOF) {
    }
}
