// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What comparing results costs. Three durable nodes share one thread and talk over TCP. Their
// `apply` does next to nothing, which is the worst case. Runs with and without the comparison
// alternate, and each figure is a ratio of two neighbors.
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <quorate.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "cluster_writes.hpp"
#include "measure.hpp"

namespace {

namespace fs = std::filesystem;
using namespace quorate_bench;

template <bool Compares>
struct byte_counter {
    static constexpr bool loads_in_place = true;
    static constexpr bool compares_results = Compares;
    using command = std::string;

    std::string apply(command const& c) const {
        *store += c.size();
        return "ok";
    }
    void save(quorate::writer& out) const { out(*store); }
    void load(quorate::reader& in) const { in(*store); }

    std::uint64_t* store;
};

template <bool Compares>
double writes_per_second(fs::path const& home, std::uint32_t in_flight, std::uint32_t writes) {
    std::array<std::uint64_t, 3> stores{};
    auto const make_machine = [&](quorate::node_id id) {
        return byte_counter<Compares>{&stores.at(id.value - 1)};
    };
    auto const took =
        time_writes<quorate::default_policies>(quorate::majority::of(1, 2, 3), make_machine, home,
                                               {in_flight, writes, std::string(256, 'x')});
    return writes / took.wall;
}

}  // namespace

int main(int argc, char** argv) {
    bool const has_dir = argc == 3 && std::string_view{argv[1]} == "--dir";
    check(argc == 1 || has_dir, "usage: bench_compared_results [--dir DIRECTORY]");
    auto const home = (has_dir ? fs::path{argv[2]} : fs::temp_directory_path()) /
                      ("quorate-compared-" + std::to_string(::getpid()));
    constexpr std::size_t pairs = 21;
    for (std::uint32_t const in_flight : {1U, 64U, 1024U}) {
        // A node takes page faults until it has the checksums of a million entries.
        auto const writes = in_flight == 1024 ? 1'500'000U : 400 * in_flight;
        std::vector<double> ratios;
        for (std::size_t i = 0; i != pairs; ++i) {
            auto const without = [&] { return writes_per_second<false>(home, in_flight, writes); };
            double const before = i % 2 == 0 ? without() : 0;
            double const with = writes_per_second<true>(home, in_flight, writes);
            ratios.push_back(with / (i % 2 == 0 ? before : without()));
        }
        std::ranges::sort(ratios);
        std::printf("%4u in flight: %.2f of the write rate, with quartiles %.2f and %.2f\n",
                    in_flight, ratios[pairs / 2], ratios[pairs / 4], ratios[3 * pairs / 4]);
        static_cast<void>(std::fflush(stdout));
    }
}
