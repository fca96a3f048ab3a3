// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_FAILING_RUN_HPP
#define QUORATE_TEST_SIM_FAILING_RUN_HPP

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <quorate/sim/campaign.hpp>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>

namespace test {

/// QUORATE_RUN: the run that a failure printed, of so many nodes, or of as many as its seed says.
inline std::optional<quorate::sim::replay> replay_from_environment(
    std::size_t nodes = 0, quorate::sim::planner draws = quorate::sim::plan::draw) {
    char const* const text = std::getenv("QUORATE_RUN");
    if (!text || !*text) return std::nullopt;
    auto r = quorate::sim::parse_replay(text, nodes, draws);
    if (!r) throw std::runtime_error{"QUORATE_RUN=" + std::string{text} + ": no run has this name"};
    return r;
}

/// QUORATE_SHRINK=0: a failing run stays as it was met.
inline quorate::sim::campaign new_campaign() {
    quorate::sim::campaign c;
    if (from_environment("QUORATE_SHRINK", 1) == 0) c.shrink_runs = 0;
    return c;
}

/// Runs the seeds of the environment with witnesses, one in `share` of them; none if QUORATE_RUN is
/// set, which the suite's test without witnesses replays.
template <class Run>
quorate::sim::campaign runs_with_witnesses(std::uint64_t share, Run&& run) {
    auto c = new_campaign();
    c.with_witnesses = true;
    if (char const* const only = std::getenv("QUORATE_RUN"); only && *only) return c;
    c.go(from_environment("QUORATE_FIRST_SEED", 1),
         1 + from_environment("QUORATE_SEEDS", seeds_by_default) / share, run,
         [](quorate::sim::campaign const&) {});
    return c;
}

/// "seed 17: ...", and how to see it again, with that quorum system; nothing if all oracles are
/// content.
inline std::string told(quorate::sim::campaign const& c, std::string const& suite,
                        std::size_t nodes = 0, std::string const& system = {}) {
    if (!c.failed) return {};
    return "seed " + std::to_string(c.failed->found.seed) + ": " + describe(*c.failed, nodes) +
           "\nreplay with: " + (system.empty() ? "" : "QUORATE_SYSTEM='" + system + "' ") +
           "QUORATE_RUN='" + to_string(c.failed->least) + "' simulation --run_test=" + suite;
}

}  // namespace test

#endif
