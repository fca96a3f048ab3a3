// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a quorum rule costs. Durable nodes share one thread and talk over TCP. Runs with the default
// policies and runs with a rule alternate, and each figure is a ratio of two neighbors. The rate
// per second of the thread's CPU time leaves out the waits for the disk and for other programs.
#include <unistd.h>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <quorate.hpp>
#include <quorate/rule_policies.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "cluster_writes.hpp"
#include "measure.hpp"

namespace quorate_bench::rules {

namespace fs = std::filesystem;

bool more_than_half(quorate::votes v) { return 2 * v.count() > v.total(); }
bool majority_in_both_sites(quorate::votes v) {
    return more_than_half(v) && v.among(1, 2, 3) > 0 && v.among(4, 5) > 0;
}

struct byte_counter {
    using command = std::string;
    void apply(command const& c) { bytes += c.size(); }
    std::uint64_t bytes = 0;
};

template <class Policies>
run_time measure(typename Policies::quorum const& system, fs::path const& home,
                 std::uint32_t in_flight, std::uint32_t writes) {
    auto const make_machine = [](quorate::node_id) { return byte_counter{}; };
    return time_writes<Policies>(system, make_machine, home,
                                 {in_flight, writes, std::string(16, 'x')});
}

void print(std::vector<double> ratios, char const* unit) {
    std::ranges::sort(ratios);
    auto const count = ratios.size();
    std::printf("  %.3f of the writes per %s, with quartiles %.3f and %.3f\n", ratios[count / 2],
                unit, ratios[count / 4], ratios[3 * count / 4]);
    static_cast<void>(std::fflush(stdout));
}

void run(int argc, char** argv) {
    bool const has_dir = argc == 3 && std::string_view{argv[1]} == "--dir";
    check(argc == 1 || has_dir, "usage: bench_rule [--dir DIRECTORY]");
    auto const home = (has_dir ? fs::path{argv[2]} : fs::temp_directory_path()) /
                      ("quorate-rule-" + std::to_string(::getpid()));
    auto const majority = quorate::majority::of(1, 2, 3, 4, 5);
    auto const rule = quorate::rule_of(majority.members(), majority_in_both_sites, more_than_half);
    for (std::uint32_t const in_flight : {1U, 64U, 1024U}) {
        auto const writes = (in_flight == 1024 ? 200 : 500) * in_flight;
        auto const with_majority = [&] {
            return measure<quorate::default_policies>(majority, home, in_flight, writes);
        };
        std::vector<double> by_wall;
        std::vector<double> by_cpu;
        for (std::size_t pair = 0; pair != 31; ++pair) {
            auto base = pair % 2 == 0 ? with_majority() : run_time{};
            auto const with_rule = measure<quorate::rule_policies>(rule, home, in_flight, writes);
            if (pair % 2 != 0) base = with_majority();
            by_wall.push_back(base.wall / with_rule.wall);
            by_cpu.push_back(base.cpu / with_rule.cpu);
        }
        std::printf("%u in flight:\n", in_flight);
        print(by_wall, "second");
        print(by_cpu, "CPU second");
    }
}

}  // namespace quorate_bench::rules

int main(int argc, char** argv) { quorate_bench::rules::run(argc, argv); }
