// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Checks what one write takes of three nodes, while no other write is in flight. These are counts
// and not times, so CI can check them on a busy machine and without optimization. A switch that a
// thread does not ask for depends on the machine's load, and is not counted.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <vector>
#include "measure.hpp"
#include "nodes.hpp"

namespace bench_write_budget {

// A write takes up to 37 and 10. On a slow disk, heartbeats add to that. Two more calls for each
// sync would exceed the budget.
constexpr double calls_max = 40;
constexpr double default_waits_max = 12;
constexpr double inline_waits_max = 7.5;

inline int run(bool inline_writes, double waits_max) {
    using namespace quorate_bench;
    auto rounds = processes<quorate::default_policies>({.widths = std::vector<std::uint32_t>(15, 1),
                                                        .per_point = std::chrono::milliseconds{200},
                                                        .inline_writes = inline_writes});
    auto const typical = median(rounds).each;
    // After a sync of 10 ms, a node uses the page cache, which has other counts.
    std::erase_if(rounds, [](point const& p) { return p.each.direct_syncs < 0.9 * p.each.syncs; });
    if (rounds.empty()) {
        std::printf("skipped: a write took %.1f syncs, and only %.1f were direct writes\n",
                    typical.syncs, typical.direct_syncs);
        return 77;
    }
    auto const each = median(rounds).each;
    std::printf(
        "One %swrite takes %.1f system calls (budget: %.0f), and a thread waits %.1f times "
        "(budget: %.1f).\n",
        inline_writes ? "inline " : "", each.calls, calls_max, each.waits, waits_max);
    return each.calls <= calls_max && each.waits <= waits_max ? 0 : 1;
}

}  // namespace bench_write_budget

int main() {
    using namespace bench_write_budget;
    int const status = run(false, default_waits_max);
    return status != 0 ? status : run(true, inline_waits_max);
}
