// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_STRATEGY_HPP
#define QUORATE_ANALYSIS_STRATEGY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/simplex.hpp>
#include <quorate/analysis/detail/strategy_program.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <span>
#include <utility>
#include <vector>

/// A strategy says how often each quorum is picked by a client that asks one quorum and no other
/// node: an election quorum for a read, a commit quorum for a write. Its figures are what a quorum
/// system allows at best. A Raft leader sends to all nodes instead; leaders.hpp has its figures.
/// A strategy picks no witness.
namespace quorate::inline v1::analysis {

struct choice {
    slot_set quorum;
    double probability = 0;
};

/// In each list the probabilities sum up to 1.
struct strategy {
    std::vector<choice> reads;
    std::vector<choice> writes;
};

struct node_figures {
    double load = 0;         ///< the seconds for which an average request keeps this node busy
    double utilization = 0;  ///< how busy it is while the busiest node is full: from 0 to 1
    double throughput = 0;   ///< the requests a second that it serves meanwhile
};

/// Each figure is the mean over the read fractions of the deployment.
struct strategy_figures {
    /// That of the busiest node. Where all capacities are 1, it is the share of the requests that
    /// reach this node.
    double load = 0;
    /// The requests a second that fill the busiest node. With one read fraction it is 1 / load.
    double capacity = 0;
    double latency = 0;  ///< milliseconds until the answers of the nodes that were asked decide
    double network = 0;  ///< how many nodes a request is sent to
    std::vector<node_figures> nodes;

    double of(measure m) const {
        return m == measure::load ? load : m == measure::latency ? latency : network;
    }
};

/// How likely a list of choices picks a quorum with this node.
inline double probability_of(std::size_t node, std::span<choice const> choices) {
    double sum = 0;
    for (auto const& c : choices) sum += c.quorum.contains(node) ? c.probability : 0;
    return sum;
}

/// Precondition: a function of this header made the strategy, for the same system and nodes. The
/// read fractions, capacities and latencies may be others than it was made for.
inline strategy_figures figures_of(placement const& p, strategy const& s) {
    auto const& nodes = p.where.nodes;
    strategy_figures figures;
    figures.nodes.resize(nodes.size());
    for (auto const& [fraction, weight] : mixes_of(p.where)) {
        std::vector<double> loads(nodes.size());
        std::vector<double> shares(nodes.size());
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            auto const reads = fraction * probability_of(i, s.reads);
            auto const writes = (1 - fraction) * probability_of(i, s.writes);
            loads[i] = reads / nodes[i].read_capacity + writes / nodes[i].write_capacity;
            shares[i] = reads + writes;
        }
        auto const busiest = std::ranges::max(loads);
        figures.load += weight * busiest;
        figures.capacity += weight / busiest;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            figures.nodes[i].load += weight * loads[i];
            figures.nodes[i].utilization += weight * loads[i] / busiest;
            figures.nodes[i].throughput += weight * shares[i] / busiest;
        }
    }
    auto const times = client_times(p.where);
    auto const add = [&](auto const& choices, quorums::truth_table const& rule, double share) {
        for (choice const& c : choices) {
            figures.latency += share * c.probability * times.until(rule, c.quorum);
            figures.network += share * c.probability * c.quorum.size();
        }
    };
    add(s.reads, p.elects, mean_read_fraction(p.where));
    add(s.writes, p.commits, 1 - mean_read_fraction(p.where));
    return figures;
}

/// A strategy of your own. The probabilities may be any weights from 0 to 1e12; they are scaled to
/// sum up to 1. Error: `bad_input` for a set that is no quorum or has a witness, or for a list
/// without weight.
inline result<strategy> make_strategy(placement const& p, strategy weights) {
    for (auto const* choices : {&weights.reads, &weights.writes})
        for (auto const& c : *choices)
            if (!(c.quorum & p.where.witnesses()).empty())
                return bad_input("a witness serves no client: leave it out of a strategy's sets");
    auto const scale = [&](std::vector<choice>& choices, quorums::truth_table const& rule) {
        double sum = 0;
        for (auto const& [quorum, weight] : choices) {
            if (!(quorum - p.where.all()).empty() || !rule[quorum] || !is_within(weight, 0, 1e12))
                return false;
            sum += weight;
        }
        if (sum == 0) return false;
        for (auto& c : choices) c.probability /= sum;
        return true;
    };
    if (!scale(weights.reads, p.elects))
        return bad_input(
            "each set in a strategy's reads must be an election quorum, with a weight from 0 to "
            "1e12, and not all weights may be 0");
    if (!scale(weights.writes, p.commits))
        return bad_input(
            "each set in a strategy's writes must be a commit quorum, with a weight from 0 to "
            "1e12, and not all weights may be 0");
    return weights;
}

/// The strategy that picks all minimal quorums of servers equally often.
inline strategy uniform_strategy(placement const& p) {
    auto const evenly = [&](quorums::truth_table const& rule) {
        std::vector<choice> choices;
        rule.for_each_minimal([&](slot_set quorum) {
            if ((quorum & p.witnesses()).empty()) choices.push_back({quorum, 0});
        });
        for (auto& c : choices) c.probability = 1 / static_cast<double>(choices.size());
        return choices;
    };
    return {evenly(p.elects), evenly(p.commits)};
}

/// The strategy that is optimal for the goal. Of several optimal ones it is one with the least
/// load, then latency, then network. It takes microseconds for nine nodes, and up to seconds for
/// 16. Errors: `bad_input` for a limit out of bounds; `unreachable` if no strategy keeps the limits
/// or is so resilient; `too_large` for very many quorums at many read fractions, and for an answer
/// that rounding has spoilt.
inline result<strategy> best_strategy(placement const& p, strategy_goal const& goal = {}) {
    if (auto bad = check(goal)) return *std::move(bad);
    strategy_program const program{p, goal};
    if (auto bad = program.obstacle()) return *std::move(bad);
    std::vector measures{goal.minimize};
    for (auto const m : {measure::load, measure::latency, measure::network})
        if (m != goal.minimize) measures.push_back(m);
    auto const found = solve(program.minimizing(measures));
    if (found.is == solution::kind::infeasible)
        return error{fault::unreachable,
                     "no strategy (way to spread requests over the quorums) meets the limits on "
                     "throughput, latency and nodes per request: loosen one of them"};
    if (found.is != solution::kind::optimal)
        return error{fault::too_large,
                     "rounding errors make the result unreliable: loosen a limit, or use input "
                     "values that differ less"};
    auto probability = found.variables.begin();
    auto const picked = [&](std::vector<slot_set> const& quorums) {
        std::vector<choice> choices;
        for (auto const quorum : quorums)
            if (auto const x = *probability++; x > 1e-15) choices.push_back({quorum, x});
        return choices;
    };
    return make_strategy(p, {picked(program.reads()), picked(program.writes())});
}

/// Draws a quorum from the reads or the writes of a strategy. `random` is a seed at first, and is
/// advanced; the same seed gives the same quorums everywhere. Precondition: there is a choice.
inline slot_set pick(std::span<choice const> choices, std::uint64_t& random) {
    auto rest = static_cast<double>(codecs::splitmix64(random) >> 11U) * 0x1p-53;
    for (auto const& c : choices) {
        rest -= c.probability;
        if (rest < 0) return c.quorum;
    }
    return choices.back().quorum;
}

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
