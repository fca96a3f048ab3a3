// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_STORE_PROCESS_HPP
#define QUORATE_TEST_SIM_STORE_PROCESS_HPP

#include <cstdint>
#include <optional>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/world.hpp>
#include <support/seeds.hpp>

/// For random runs of a store over the simulated disk, without a cluster.
namespace test {

/// Which seeds to run: QUORATE_SEED alone, or QUORATE_SEEDS of them.
struct seed_range {
    std::uint64_t first = 1;
    std::uint64_t count = 0;
};
inline seed_range seeds_to_run(std::uint64_t by_default) {
    auto const only = from_environment("QUORATE_SEED", 0);
    if (only != 0) return {only, 1};
    return {1, from_environment("QUORATE_SEEDS", by_default)};
}

/// Ends the process of a store at once, and perhaps the power goes, too.
template <class Store>
void crash(quorate::sim::world& world, quorate::sim::process& process, std::optional<Store>& store,
           quorate::sim::disk& disk) {
    process.dead = true;
    world.kill(process);
    store.reset();
    disk.process_ended();
    disk.faults = {};
    if (world.dice().chance(1, 2)) disk.lose_power(world.dice());
}

}  // namespace test

#endif
