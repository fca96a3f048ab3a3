// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows where the microseconds of a write go in three processes, beside those of the skeleton. With
// more writes in flight, it follows writes at all places of their batches. Each figure is a median,
// first of a round's traced writes, and then of the rounds.
#include <sys/mman.h>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <string_view>
#include <utility>
#include <vector>
#include "measure.hpp"
#include "nodes.hpp"
#include "skeleton.hpp"
#include "slow_syncs.hpp"
#include "trace.hpp"

namespace bench_timeline {

using namespace quorate_bench;

constexpr char const* usage =
    "bench_timeline [--rounds N] [--seconds PER_POINT] [--dir ON_THE_DISK_TO_MEASURE]\n"
    "               [--widths IN_FLIGHT,...] [--sync-delay MICROSECONDS]\n";

constexpr std::array<char const*, trace::step_count> step_names{
    "The leader starts to send",  "The leader starts its write", "The leader's write is durable",
    "A follower has received it", "It starts its write",         "Its write is durable",
    "It starts to acknowledge",   "The leader has read that",    "The caller has the result"};

/// The rounds of one program at one width.
class rounds {
public:
    void add(point const& p) {
        points_.push_back(p);
        timelines_.push_back(std::exchange(trace::shared->medians, {}));
    }
    point figures() const { return median(points_); }
    double time_of(std::size_t step) const { return trace::median_of(timelines_)[step]; }

private:
    std::vector<point> points_;
    std::vector<trace::timeline> timelines_;
};

void measure(settings const& how, int count) {
    auto const width = how.widths.front();
    skeleton::load const load{width, quorate::entry_header_size + how.payload_bytes, how.per_point,
                              how.directory};
    rounds ours;
    rounds floor;
    for (int i = 0; i < count; ++i) {
        ours.add(processes<quorate::default_policies>(how).front());
        floor.add(in_fresh_process([&] { return skeleton::run(load); }));
    }
    auto const row = [](char const* name, double a, double b) {
        std::printf("  %-32s %9.0f %9.0f\n", name, a, b);
    };
    std::printf("%5u in flight, microseconds       %9s %9s\n", width, "quorate", "skeleton");
    for (std::size_t s = 0; s < trace::step_count; ++s)
        row(step_names[s], ours.time_of(s), floor.time_of(s));
    auto const a = ours.figures();
    auto const b = floor.figures();
    row("p50 of all writes", a.p50, b.p50);
    row("p99 of all writes", a.p99, b.p99);
    row("Writes per second", a.per_second, b.per_second);
    std::printf(
        "  A write of quorate takes %.2f us of CPU, %.2f system calls, %.2f thread switches and "
        "%.3f syncs.\n\n",
        a.each.cpu, a.each.calls, a.each.switches, a.each.syncs);
    std::fflush(stdout);
}

}  // namespace bench_timeline

int main(int argc, char** argv) {
    using namespace bench_timeline;
    settings how{.widths = {1, 64, 1024}, .per_point = std::chrono::seconds{1}};
    int count = 7;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        if (word == "--help" || i + 1 == argc)
            return std::fputs(usage, stdout), word == "--help" ? 0 : 2;
        if (word == "--rounds") count = std::max(1, std::atoi(argv[++i]));
        else if (word == "--dir") how.directory = argv[++i];
        else if (word == "--widths") how.widths = parse_counts(word, argv[++i]);
        else if (word == "--seconds") how.per_point = parse_seconds(word, argv[++i]);
        else if (word == "--sync-delay") slow_syncs::set_delay(word, argv[++i]);
        else return std::fputs(usage, stdout), 2;
    }
    void* const memory = ::mmap(nullptr, sizeof(trace::shared_state), PROT_READ | PROT_WRITE,
                                MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    check(memory != MAP_FAILED, "no memory to share");
    trace::shared = ::new (memory) trace::shared_state;
    for (auto const width : std::exchange(how.widths, {})) {
        how.widths = {width};
        measure(how, count);
    }
}
