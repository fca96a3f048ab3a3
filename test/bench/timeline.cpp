// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows where the microseconds of a write go in three processes, beside those of the skeleton. The
// third column is for a remote client, or with --groups for three hosts. With more writes in
// flight, it follows writes at all places of their batches. Each figure is a median, first of a
// round's traced writes, and then of the rounds.
#include <sys/mman.h>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <new>
#include <string_view>
#include <utility>
#include <vector>
#include "measure.hpp"
#include "nodes.hpp"
#include "skeleton.hpp"
#include "slow_syncs.hpp"
#include "trace.hpp"
#include "traced_clusters.hpp"

namespace bench_timeline {

using namespace quorate_bench;

constexpr char const* usage =
    "bench_timeline [--rounds N] [--seconds PER_POINT] [--dir ON_THE_DISK_TO_MEASURE]\n"
    "               [--widths IN_FLIGHT,...] [--sync-delay MICROSECONDS] [--groups N]\n";

constexpr std::array<char const*, trace::step_count> step_names{
    "The client starts to send",   "The leader has received it",    "The leader starts to send",
    "The leader starts its write", "The leader's write is durable", "A follower has received it",
    "It starts its write",         "Its write is durable",          "It starts to acknowledge",
    "The leader has read that",    "The caller has the result"};

/// A column of the table: the rounds of one program at one width.
struct column {
    char const* name;
    std::function<point()> run;
    std::vector<point> points{};
    std::vector<trace::timeline> timelines{};
};

/// Prints a row. A figure of 0 does not apply to its column.
template <class Figure>
void print_row(char const* name, std::vector<column> const& columns, int decimals, Figure figure) {
    std::printf("  %-32s", name);
    for (auto const& c : columns)
        if (double const value = figure(c); value != 0) std::printf(" %9.*f", decimals, value);
        else std::printf(" %9s", "-");
    std::printf("\n");
}

void print(std::uint32_t width, std::vector<column> const& columns) {
    std::printf("%5u in flight, microseconds     ", width);
    for (auto const& c : columns) std::printf(" %9s", c.name);
    std::printf("\n");
    for (std::size_t s = 0; s < trace::step_count; ++s)
        print_row(step_names[s], columns, 0,
                  [s](column const& c) { return trace::median_of(c.timelines)[s]; });
    for (auto const& [name, figure] : {std::pair{"p50 of all writes", &point::p50},
                                       {"p99 of all writes", &point::p99},
                                       {"Writes per second", &point::per_second}})
        print_row(name, columns, 0, [f = figure](column const& c) { return median(c.points).*f; });
    for (auto const& [name, figure] : {std::pair{"CPU time per write", &costs::cpu},
                                       {"System calls per write", &costs::calls},
                                       {"Thread switches per write", &costs::switches},
                                       {"Syncs per write", &costs::syncs}})
        print_row(name, columns, 3,
                  [f = figure](column const& c) { return median(c.points).each.*f; });
    std::printf("\n");
    std::fflush(stdout);
}

void measure(settings const& how, std::uint32_t groups, int rounds) {
    auto const width = how.widths.front();
    skeleton::load const load{width, quorate::entry_header_size + how.payload_bytes, how.per_point,
                              how.directory};
    std::vector<column> columns{
        {"skeleton", [&] { return in_fresh_process([&] { return skeleton::run(load); }); }},
        {"quorate", [&] { return processes<quorate::default_policies>(how).front(); }}};
    if (groups != 0) columns.push_back({"groups", [&] { return group_writes(how, groups); }});
    else columns.push_back({"remote", [&] { return remote_writes(how); }});
    for (int i = 0; i < rounds; ++i)
        for (auto& c : columns) {
            c.points.push_back(c.run());
            c.timelines.push_back(std::exchange(trace::shared->medians, {}));
        }
    print(width, columns);
}

}  // namespace bench_timeline

int main(int argc, char** argv) {
    using namespace bench_timeline;
    settings how{.widths = {1, 64, 1024}, .per_point = std::chrono::seconds{1}};
    int count = 7;
    std::uint32_t groups = 0;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        if (word == "--help" || i + 1 == argc)
            return std::fputs(usage, stdout), word == "--help" ? 0 : 2;
        if (word == "--rounds") count = std::max(1, std::atoi(argv[++i]));
        else if (word == "--dir") how.directory = argv[++i];
        else if (word == "--widths") how.widths = parse_counts(word, argv[++i]);
        else if (word == "--groups") groups = parse_counts(word, argv[++i]).front();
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
        measure(how, groups, count);
    }
}
