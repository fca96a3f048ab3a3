// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What ten times the size costs: 32 members beside 3, commands of 1 MiB beside a tenth of that, and
// a log of 10 GiB beside one of 1 GiB. Each line has a figure for one unit of the size, which stays
// as it is if nothing grows faster than the size.
#include <cstdint>
#include <cstdio>
#include <cstdlib>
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

/// `unit`: by how much the processor's time for one write is divided in the last column.
void print_cluster(char const* what, std::size_t size, settings const& how, double unit) {
    auto const print = [&](char const* store, point const& p) {
        std::printf("%8zu %-8s %-7s %5u %11.0f %9.0f %9.0f %10.3f\n", size, what, store, p.width,
                    p.per_second, p.p50, p.p99, p.each.cpu / unit);
        std::fflush(stdout);
    };
    print("disk", median_of_three<quorate::default_policies>(how));
    print("memory", median_of_three<in_memory>(how));
}

void clusters(settings const& usual) {
    std::printf("%25s %5s %11s %9s %9s %10s\n", "", "W", "per second", "p50 us", "p99 us",
                "CPU us/unit");
    for (std::uint32_t const width : {1U, 256U})
        for (std::size_t const members : {3U, 32U}) {
            auto how = usual;
            how.widths = {width};
            how.members = members;
            print_cluster("members", members, how, static_cast<double>(members));
        }
    for (std::size_t const kib : {102U, 1024U}) {
        auto how = usual;
        how.widths = {16};
        how.payload_bytes = kib << 10U;
        print_cluster("KiB", kib, how, static_cast<double>(kib));
    }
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
