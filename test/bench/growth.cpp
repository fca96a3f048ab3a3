// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What ten times the size costs: 32 members beside 3, commands of 1 MiB beside a tenth of that, and
// a log of 10 GiB beside one of 1 GiB. Each line has a figure for one unit of the size, which stays
// as it is if nothing grows faster than the size.
#include <array>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "long_log.hpp"
#include "member_growth.hpp"
#include "nodes.hpp"

namespace {

using namespace quorate_bench;

template <class Policies>
point median_of_three(settings const& how) {
    std::vector<point> runs(3);
    for (point& p : runs) p = processes<Policies>(how).front();
    return median(std::move(runs));
}

constexpr std::array<char const*, 2> stores{"disk", "memory"};

/// Prints a line for each of `stores`, and returns their measurements. The last column is the CPU
/// time of one write, divided by `size`.
std::array<point, 2> measure_cluster(char const* unit, std::size_t size, settings const& how) {
    auto const print = [&](char const* store, point const& p) {
        std::printf("%8zu %-8s %-7s %5u %11.0f %9.0f %9.0f %10.3f\n", size, unit, store, p.width,
                    p.per_second, p.p50, p.p99, p.each.cpu / static_cast<double>(size));
        std::fflush(stdout);
        return p;
    };
    return {print(stores[0], median_of_three<quorate::default_policies>(how)),
            print(stores[1], median_of_three<in_memory>(how))};
}

/// By how much a figure grows at ten times the size.
struct growth_ratio {
    std::string what;
    double times;
    double most;
};

void clusters(settings const& usual) {
    std::printf("%25s %5s %11s %9s %9s %10s\n", "", "W", "per second", "p50 us", "p99 us",
                "CPU us/unit");
    std::vector<growth_ratio> ratios;
    for (std::uint32_t const width : {1U, 256U}) {
        auto const measure = [&](std::size_t members) {
            auto how = usual;
            how.widths = {width};
            how.members = members;
            return measure_cluster("members", members, how);
        };
        auto const small = measure(3);
        auto const large = measure(32);
        for (std::size_t i = 0; i < stores.size(); ++i)
            ratios.push_back({std::string{"members, "} + stores[i] + ", W=" +
                                  std::to_string(width) + ": a write's CPU time for each member",
                              member_growth({3, small[i].each.cpu}, {32, large[i].each.cpu}),
                              member_growth_max});
    }
    auto const measure = [&](std::size_t kib) {
        auto how = usual;
        how.widths = {16};
        how.payload_bytes = kib << 10U;
        return measure_cluster("KiB", kib, how);
    };
    auto const small = measure(102);
    auto const large = measure(1024);
    for (std::size_t i = 0; i < stores.size(); ++i)
        ratios.push_back({std::string{"command size, "} + stores[i] + ", W=16: a write's time",
                          1020.0 / 1024 * small[i].per_second / large[i].per_second,
                          long_log::aim});

    auto const print = [](char const* indent, growth_ratio const& r) {
        std::printf("%sTen times the %s grows %.1f times (at most %.1f)\n", indent, r.what.c_str(),
                    r.times, r.most);
    };
    for (auto const& r : ratios) print("", r);
    std::erase_if(ratios, [](growth_ratio const& r) { return r.times <= r.most; });
    std::printf("Short of its target:\n%s", ratios.empty() ? "  nothing\n" : "");
    for (auto const& r : ratios) print("  ", r);
    std::fflush(stdout);
}

}  // namespace

int main(int argc, char** argv) {
    settings how;
    std::uint64_t log_mib = 10240;
    std::string_view only;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        bool const has_value = i + 1 < argc;
        if (word == "--dir" && has_value) how.directory = argv[++i];
        else if (word == "--only" && has_value) only = argv[++i];
        else if (word == "--mib" && has_value) log_mib = std::strtoull(argv[++i], nullptr, 10);
        else {
            std::printf("growth [--dir WHERE_THE_LOGS_GO] [--only clusters|log] [--mib OF_LOG]\n");
            return word == "--help" ? 0 : 2;
        }
    }
    if (only != "log") clusters(how);
    if (only != "clusters") long_log::run(how, log_mib);
    return 0;
}
