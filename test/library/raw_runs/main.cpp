// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// raw_runs: runs raw nodes under faults, for QUORATE_SEEDS seeds from QUORATE_FIRST_SEED on.
// raw_runs FIRST COUNT: prints the traces of these seeds (spec/trace.hpp).
//
// Odd seeds use sequential terms, and even ones distinct terms.

#include <array>
#include <cstdint>
#include <deque>
#include <exception>
#include <iostream>
#include <map>
#include <string>
#include <string_view>
#include <support/seeds.hpp>
#include "operated_site.hpp"
#include "site.hpp"

namespace raw_runs {

/// Each must occur in one of 25 runs, because runs in which little happens would pass too.
constexpr std::array situations{"change",
                                "exception in a callback",
                                "failing fetch",
                                "fetched snapshot",
                                "full queue",
                                "input in a callback",
                                "joint configuration",
                                "learner",
                                "load",
                                "lost load",
                                "lost records",
                                "message for another cluster",
                                "message for another node",
                                "message for another store",
                                "message from a namesake",
                                "pause",
                                "read at a follower",
                                "recovery",
                                "refused bootstrap",
                                "removed node",
                                "repeated change",
                                "replacement",
                                "replaying leader",
                                "rival bootstraps",
                                "slow fetch",
                                "snapshot newer than its offer",
                                "start with a durable state",
                                "start with gaps",
                                "transfer",
                                "truncation",
                                "unknown outcome",
                                "wiped disk"};

template <class Terms>
void run_sites(world& w, std::deque<site<Terms>>& sites) {
    auto const size = 3 + w.dice.below(4);
    auto& first = sites.emplace_back(w, "first", size);
    if (w.one_in(4)) {
        bool const is_namesake = w.one_in(2);
        auto& second = sites.emplace_back(w, is_namesake ? "first" : "second", size);
        first.neighbor = &second;
        second.neighbor = &first;
        first.may_mix = second.may_mix = is_namesake && w.one_in(2);
    }
    for (int step = 0; step < 700; ++step) {
        for (auto& s : sites) s.disturb();
        w.run_for(w.dice.between(0ms, 25ms));
    }
    w.has_faults = false;
    for (auto& s : sites) {
        for (auto const since = w.now; !s.recover(since); w.run_for(100ms))
            require(w.now < since + 60s, "the cluster does not recover after the faults");
        if (operated_site<Terms> operated{w, s}; &s == &first && !s.is_waived)
            quorate_test::routine{operated, w.dice, w.reached}.run();
        s.stop();
    }
    for (auto const& [id, log] : w.clusters) {
        w.check_history(log);
        w.reach("truncation", log.truncations != 0);
    }
}

/// Returns what went wrong, or an empty text.
template <class Terms>
std::string run_with(world& w) {
    std::deque<site<Terms>> sites;
    try {
        run_sites(w, sites);
        return {};
    } catch (std::exception const& e) {
        std::string text = e.what();
        for (auto const& s : sites) text += s.describe();
        return text;
    }
}
std::string run(world& w) {
    return w.seed % 2 != 0 ? run_with<sequential_terms>(w) : run_with<distinct_terms>(w);
}

bool print_traces(std::uint64_t seed) {
    world w{seed};
    auto const problem = run(w);
    for (auto& [id, log] : w.clusters)
        if (log.out.entries() != 0 && !log.out.end(problem)) return false;
    return true;
}

int run_seeds(std::uint64_t first, std::uint64_t count) {
    std::map<std::string_view, std::uint64_t> reached;
    std::uint64_t failures = 0;
    for (auto seed = first; seed < first + count; ++seed) {
        world w{seed};
        auto problem = run(w);
        // The second run has other UUIDs.
        if (world again{seed};
            seed % 15 == 0 && (run(again) != problem || again.digest != w.digest))
            problem = "the seed does not replay";
        for (auto const situation : w.reached) ++reached[situation];
        if (problem.empty()) continue;
        ++failures;
        std::cout << "QUORATE_FIRST_SEED=" << seed << " QUORATE_SEEDS=1: " << problem << std::endl;
    }
    std::cout << count - failures << " of " << count << " seeds pass\n";
    for (auto const waiver : {lost_quorum, lost_founder, joined_namesake})
        std::cout << reached[waiver] << " with the " << waiver << '\n';
    if (100 <= count)
        for (std::string_view const situation : situations) {
            bool const is_rare = reached[situation] * (situation == "recovery" ? 2 : 25) < count;
            std::cout << reached[situation] << " with " << situation
                      << (is_rare ? ": too rare\n" : "\n");
            if (is_rare) ++failures;
        }
    return failures == 0 ? 0 : 1;
}

}  // namespace raw_runs

int main(int argc, char** argv) {
    if (argc > 1) return spec::for_each_seed({argv + 1, argv + argc}, raw_runs::print_traces);
    return raw_runs::run_seeds(test::from_environment("QUORATE_FIRST_SEED", 1),
                               test::from_environment("QUORATE_SEEDS", test::stories(100)));
}
