// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_SEARCH_HPP
#define QUORATE_ANALYSIS_SEARCH_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/all_shapes.hpp>
#include <quorate/analysis/detail/judge.hpp>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/analysis/detail/shape_moves.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <utility>
#include <vector>

/// The best lawful quorum system for a deployment, among trees of thresholds and weights in which
/// every node votes. The search tries the usual systems first: thresholds, the zones as a
/// hierarchy, and grids. Then it anneals: it changes a tree at random, and keeps a change that is
/// not much worse. Where the trees without weights are few enough, it tries all of them as well.
/// That is so for up to six nodes, or nine identical ones. Beyond that, it may miss the best
/// system: with 16 nodes, it tries only about a thousand.
namespace quorate::inline v1::analysis {

struct search_options {
    std::uint64_t seed = 1;
    /// The search ends after so many steps at the latest. A step takes about a nanosecond in an
    /// optimized build. Unlike a bound in seconds, this one gives the same answer in every run of
    /// one build.
    std::uint64_t steps_max = 5'000'000'000;
};

struct search_progress {
    std::uint64_t steps = 0;
    std::uint64_t systems = 0;   ///< how many different systems were tried
    std::optional<double> best;  ///< the least value so far of a system that meets the demands
};

struct search_result {
    threshold_tree system;
    double value = 0;           ///< of what was minimized
    std::uint64_t systems = 0;  ///< how many different systems were tried
    /// Every tree without weights was tried, so none of them is better. Otherwise the system is
    /// the best one that was found.
    bool is_exhaustive = false;
};

/// For a search that nobody watches.
struct unwatched {
    bool operator()(search_progress const&) const { return true; }
};

/// Hierarchies of two levels over these groups of nodes, with each threshold outside and inside.
inline void add_hierarchies(std::vector<slot_set> const& groups, std::vector<slot_set> const& kinds,
                            std::vector<shape>& shapes) {
    auto const largest = std::ranges::max(groups, {}, &slot_set::size).size();
    for (std::uint32_t outer = 1; outer <= groups.size(); ++outer)
        for (int inner = 0; inner <= largest; ++inner) {
            shape s{.threshold = outer};
            for (auto const group : groups) {
                s.parts.push_back(gate_around(group, kinds));
                // 0 stands for a majority of each group, whatever its size.
                s.parts.back().threshold =
                    static_cast<std::uint32_t>(inner == 0 ? group.size() / 2 + 1 : inner);
            }
            normalize(s);
            shapes.push_back(std::move(s));
        }
}

/// Plain thresholds, the zones as a hierarchy, and grids of each height.
inline std::vector<shape> usual_shapes(deployment const& d, std::vector<slot_set> const& kinds) {
    std::vector<shape> shapes;
    add_hierarchies({d.all()}, kinds, shapes);
    add_hierarchies(zones_of(d), kinds, shapes);
    for (std::size_t height = 2; 2 * height <= d.nodes.size(); ++height) {
        std::vector<slot_set> rows(height);
        for (std::size_t node = 0; node < d.nodes.size(); ++node)
            rows[node * height / d.nodes.size()].insert(node);
        add_hierarchies(rows, kinds, shapes);
    }
    return shapes;
}

/// One run of `best_system`.
template <class Watcher>
class searcher {
public:
    searcher(deployment const& d, demands const& asked, bool elections_must_meet,
             search_options const& options, Watcher& watcher)
        : judge_{d, asked, elections_must_meet},
          moves_{options.seed},
          usual_{usual_shapes(d, judge_.kinds())},
          round_length_{20 * d.nodes.size() * d.nodes.size()},
          steps_max_{options.steps_max},
          watcher_{watcher} {}

    /// Nothing if no system that was tried meets the demands.
    std::optional<search_result> run() {
        auto const all = all_shapes(judge_.kinds(), shapes_max);
        best_ = usual_.front();
        try_all(usual_);
        // Where all trees are tried, annealing has only the weights to find.
        std::size_t const patience = all ? 6 : 100;
        for (std::size_t round = 0, in_vain = 0; in_vain < patience && !is_over_; ++round) {
            auto const before = best_score_;
            anneal(round % 2 == 0 ? best_ : random_shape());
            in_vain = best_score_.is_better_than(before) ? 0 : in_vain + 1;
        }
        bool const is_exhaustive = all && try_all(*all);
        if (best_score_.shortfall != 0) return std::nullopt;
        return search_result{judge_.system_of(best_), best_score_.value, judge_.systems(),
                             is_exhaustive};
    }

private:
    // Enough for six different nodes, or for nine equal ones; about 20 MiB.
    static constexpr std::size_t shapes_max = 40'000;
    static constexpr std::uint64_t steps_between_reports = 10'000'000;

    score try_one(shape const& s) {
        auto const found = judge_.score_of(s);
        if (found.is_better_than(best_score_)) {
            best_ = s;
            best_score_ = found;
        }
        is_over_ = judge_.steps() >= steps_max_;
        if (judge_.steps() < next_report_) return found;
        next_report_ = judge_.steps() + steps_between_reports;
        search_progress progress{judge_.steps(), judge_.systems(), std::nullopt};
        if (best_score_.shortfall == 0) progress.best = best_score_.value;
        is_over_ = !watcher_(std::as_const(progress)) || is_over_;
        return found;
    }
    // False if the search was over first.
    bool try_all(std::vector<shape> const& shapes) {
        for (auto const& s : shapes) {
            if (is_over_) return false;
            try_one(s);
        }
        return true;
    }
    shape random_shape() {
        auto s = usual_[moves_.below(usual_.size())];
        for (auto left = moves_.below(20); left != 0; --left) moves_.change(s);
        return s;
    }
    // A change may make the system worse by a random share, whose bound falls to 0 in the round.
    // No change leads from a system that meets the demands to one that does not; several moves at
    // once get over such gaps.
    void anneal(shape current) {
        auto now = try_one(current);
        auto const heat = 0.02 * (1 + moves_.below(10));
        for (auto left = round_length_; left != 0 && !is_over_; --left) {
            auto next = current;
            do moves_.change(next);
            while (moves_.below(5) < 2);
            if (compare(next, current) == 0) continue;
            auto const then = try_one(next);
            auto const cooled = static_cast<double>(left) / static_cast<double>(round_length_);
            auto const slack = 1 + 1e-9 + heat * cooled * moves_.below(1000) / 1000;
            if (now.shortfall != 0 ? then.shortfall > slack * now.shortfall
                                   : then.shortfall != 0 || then.value > slack * now.value)
                continue;
            current = std::move(next);
            now = then;
        }
    }

    judge judge_;
    shape_moves moves_;
    std::vector<shape> usual_;
    std::size_t round_length_;
    std::uint64_t steps_max_;
    Watcher& watcher_;
    shape best_;
    score best_score_;
    std::uint64_t next_report_ = 0;
    bool is_over_ = false;
};

/// What the servers lack for the demands, if there are witnesses. Some server must be left after
/// each loss, and a strategy asks only servers.
inline std::optional<error> check_servers(deployment const& d, demands const& asked) {
    if (d.witnesses().empty()) return std::nullopt;
    auto const servers = static_cast<std::size_t>(d.servers().size());
    auto const unreachable = [](std::string const& text) {
        return error{fault::unreachable, "a witness stores no data, so " + text};
    };
    if (servers == 1) return unreachable("it is of no use to a single server: add a second server");
    auto const resilience = asked.strategy ? asked.strategy->resilience : 0;
    if (auto const needed = std::max(asked.survive.nodes, 2 * resilience) + 1; servers < needed)
        return unreachable("these requirements need " + std::to_string(needed) +
                           " servers: ask for fewer failures, or add servers");
    if (zones_with_servers(d) <= asked.survive.zones)
        return unreachable("these requirements need servers in " +
                           std::to_string(asked.survive.zones + 1) +
                           " zones: ask for fewer zone failures, or move servers");
    return std::nullopt;
}

/// What is wrong with the demands, if anything is. To survive the loss of f parts takes 2f + 1 of
/// them: otherwise the parts that are left may lie apart from a commit quorum.
inline std::optional<error> check(deployment const& d, demands const& asked) {
    if (auto bad = check(d)) return bad;
    if (auto bad = asked.strategy ? check(*asked.strategy) : std::nullopt) return bad;
    auto const too_few = [](std::size_t count, std::size_t lost, std::string const& parts) {
        return error{fault::unreachable, "no quorum system of " + std::to_string(count) + " " +
                                             parts + " survives the loss of " +
                                             std::to_string(lost) + ": ask for at most " +
                                             std::to_string((count - 1) / 2) + ", or add " + parts};
    };
    auto const lost =
        std::max(asked.survive.nodes, asked.strategy ? asked.strategy->resilience : 0);
    if (lost > (d.nodes.size() - 1) / 2) return too_few(d.nodes.size(), lost, "nodes");
    auto const zones = zones_of(d).size();
    if (asked.survive.zones > (zones - 1) / 2) return too_few(zones, asked.survive.zones, "zones");
    return check_servers(d, asked);
}

/// Searches for the best system that is lawful with `Terms`. In one build, the same arguments give
/// the same answer. `watcher(search_progress const&)` is called on the calling thread, about a
/// hundred times a second; if it returns false, the search ends with the best system so far. That
/// is how a caller bounds the time by its own clock. Errors: those of `place`; `bad_input` for a
/// limit out of bounds; `unreachable` if no system that was tried meets the demands. With
/// witnesses, the servers of the system decide alone.
template <term_policy Terms = sequential_terms, class Watcher = unwatched>
result<search_result> best_system(deployment const& d, demands const& asked,
                                  search_options const& options = {}, Watcher watcher = {}) {
    if (auto bad = check(d, asked)) return *std::move(bad);
    auto const found =
        searcher<Watcher>{d, asked, Terms::elections_must_meet, options, watcher}.run();
    if (found) return *found;
    return error{fault::unreachable,
                 "no quorum system was found that meets the limits and survives that many "
                 "failures: relax the requirements, or search longer"};
}

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
