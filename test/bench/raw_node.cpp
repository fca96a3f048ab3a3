// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
//
// Three raw nodes for test/bench/raw_node.py, which describes the work and the output.
#include <cstdint>
#include <ctime>
#include <exception>
#include <iostream>
#include <stdexcept>
#include <string>
#include <support/raw_lockstep.hpp>

namespace {

double commits_per_cpu_second(raw_lockstep::cluster& c, std::uint64_t width, double seconds) {
    auto const began = std::clock();
    auto const before = c.proposed;
    for (;;) {
        for (std::uint64_t n = 0; n < raw_lockstep::compaction_entries; n += width) {
            c.propose(width);
            c.flush();
            if (c.servers[0].completions + width != c.proposed)
                throw std::runtime_error{"a turn did not commit its commands"};
        }
        auto const used = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
        if (seconds <= used) return static_cast<double>(c.proposed - before) / used;
    }
}

}  // namespace

int main(int argc, char** argv) try {
    if (argc != 3) throw std::invalid_argument{"usage: bench_raw_node IN_FLIGHT SECONDS"};
    auto const width = std::stoull(argv[1]);
    auto const seconds = std::stod(argv[2]);
    raw_lockstep::cluster c;
    commits_per_cpu_second(c, width, seconds / 2);
    auto const rate = commits_per_cpu_second(c, width, seconds);
    std::cout << rate << ' ' << c.proposed;
    c.propose(1);
    c.flush();
    for (auto const& s : c.servers) std::cout << ' ' << s.sum;
    std::cout << '\n';
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
