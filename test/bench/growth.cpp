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

/// Prints a line for each of `stores`, and returns their rates. The last column is the CPU time of
/// one write, divided by `size`.
std::array<double, 2> measure_cluster(char const* unit, std::size_t size, settings const& how) {
    auto const print = [&](char const* store, point const& p) {
        std::printf("%8zu %-8s %-7s %5u %11.0f %9.0f %9.0f %10.3f\n", size, unit, store, p.width,
                    p.per_second, p.p50, p.p99, p.each.cpu / static_cast<double>(size));
        std::fflush(stdout);
        return p.per_second;
    };
    return {print(stores[0], median_of_three<quorate::default_policies>(how)),
            print(stores[1], median_of_three<in_memory>(how))};
}

/// How many times as long a write takes at ten times the size.
struct growth_ratio {
    std::string what;
    double times;
};

void clusters(settings const& usual) {
    std::printf("%25s %5s %11s %9s %9s %10s\n", "", "W", "per second", "p50 us", "p99 us",
                "CPU us/unit");
    std::vector<growth_ratio> ratios;
    auto const compare = [&](std::string const& what, char const* unit, std::size_t small,
                             std::size_t large, std::uint32_t width, auto resize) {
        auto how = usual;
        how.widths = {width};
        resize(how, small);
        auto const small_rates = measure_cluster(unit, small, how);
        resize(how, large);
        auto const large_rates = measure_cluster(unit, large, how);
        double const to_ten = 10 * static_cast<double>(small) / static_cast<double>(large);
        for (std::size_t i = 0; i < stores.size(); ++i)
            ratios.push_back({what + ", " + stores[i] + ", W=" + std::to_string(width),
                              to_ten * small_rates[i] / large_rates[i]});
    };
    for (std::uint32_t const width : {1U, 256U})
        compare("members", "members", 3, 32, width,
                [](settings& how, std::size_t members) { how.members = members; });
    compare("command size", "KiB", 102, 1024, 16,
            [](settings& how, std::size_t kib) { how.payload_bytes = kib << 10U; });

    auto const print = [](char const* indent, growth_ratio const& r) {
        std::printf("%sTen times the %s: a write takes %.1f times as long (aim: at most %.0f)\n",
                    indent, r.what.c_str(), r.times, long_log::aim);
    };
    std::printf(
        "The ratios are those of the rates, scaled to a factor of ten (by 30/32 for the members).\n"
        "All members share this machine's CPUs and disk.\n");
    for (auto const& r : ratios) print("", r);
    std::erase_if(ratios, [](growth_ratio const& r) { return r.times <= long_log::aim; });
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
