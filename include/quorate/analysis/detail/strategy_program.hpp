// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_STRATEGY_PROGRAM_HPP
#define QUORATE_ANALYSIS_DETAIL_STRATEGY_PROGRAM_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/simplex.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <string>
#include <utility>
#include <vector>

/// The best strategy as a linear program (Whittaker et al., "Read-Write Quorum Systems Made
/// Practical", 2021). Its variables are the probability of each read quorum, the probability of
/// each write quorum, and the load of the busiest node at each read fraction.
namespace quorate::inline v1::analysis {

/// The figures of a strategy that can be minimized or limited (`strategy_figures`).
enum class measure : std::uint8_t { load, latency, network };

/// What a strategy shall be best at, and what it must keep. A limit is from 0 to 1e15.
struct strategy_goal {
    measure minimize = measure::load;
    std::optional<double> load_max{};  ///< 1 over the requests a second that must be served
    std::optional<double> latency_max{};
    std::optional<double> network_max{};
    /// Each set that the strategy picks is still a quorum without any so many of its nodes.
    std::size_t resilience = 0;
};

inline std::optional<error> check(strategy_goal const& goal) {
    for (auto const& limit : {goal.load_max, goal.latency_max, goal.network_max})
        if (limit && !is_within(*limit, 0, 1e15))
            return bad_input(
                "a load (work per node), latency or network limit (nodes per request) must be from "
                "0 to 1e15");
    return std::nullopt;
}

/// When each node answers a client.
inline answer_times client_times(deployment const& d) {
    std::vector<double> times(d.nodes.size());
    std::ranges::transform(d.nodes, times.begin(), &node_profile::latency);
    return answer_times{std::move(times)};
}

/// The sets that decide without any `resilience` of their nodes.
inline quorums::truth_table resilient(quorums::truth_table rule, std::size_t resilience) {
    for (std::size_t i = 0; i < std::min(resilience, rule.members()); ++i)
        rule = quorums::truth_table{rule.members(), [&](slot_set s) {
                                        for (auto rest = s.bits(); rest != 0; rest &= rest - 1)
                                            if (!rule[s - slot_set{rest & ~(rest - 1)}])
                                                return false;
                                        return !s.empty();
                                    }};
    return rule;
}

/// The resilient sets among which a best strategy lies: those that lose their resilience or answer
/// later if any node is left out. The minimal resilient sets alone would not do, since a further
/// node may complete a faster quorum inside the set.
inline std::vector<slot_set> useful_quorums(quorums::truth_table const& rule,
                                            std::size_t resilience, answer_times const& times) {
    std::vector<slot_set> useful;
    if (resilience == 0) {
        rule.for_each_minimal([&](slot_set s) { useful.push_back(s); });
        return useful;
    }
    auto const enough = resilient(rule, resilience);
    enough.for_each([&](slot_set s) {
        auto const latency = times.until(rule, s);
        for (std::size_t node = 0; node < rule.members(); ++node) {
            auto const less = s - only(node);
            if (less != s && enough[less] && times.until(rule, less) <= latency) return;
        }
        useful.push_back(s);
    });
    return useful;
}

/// A witness serves no client, so no strategy picks a set with one (rule: witness-serves-nothing).
inline std::vector<slot_set> of_servers(std::vector<slot_set> sets, deployment const& d) {
    auto const witnesses = d.witnesses();
    std::erase_if(sets, [&](slot_set s) { return !(s & witnesses).empty(); });
    return sets;
}

/// Writes the linear program for one system and one goal. Loads and latencies are scaled to lie
/// near 1, where the solver tells numbers from noise. Refers to the placement, which must outlive
/// it.
class strategy_program {
public:
    /// No tableau has more cells: with the program that takes 192 MiB at most.
    static constexpr std::size_t cells_max = std::size_t{1} << 23U;

    strategy_program(placement const& p, strategy_goal const& goal)
        : p_{p},
          goal_{goal},
          times_{client_times(p.where)},
          reads_{of_servers(useful_quorums(p.elects, goal.resilience, times_), p.where)},
          writes_{of_servers(useful_quorums(p.commits, goal.resilience, times_), p.where)},
          mixes_{mixes_of(p.where)},
          read_fraction_{mean_read_fraction(p.where)} {
        for (auto const& node : p.where.nodes) {
            if (node.witness) continue;
            capacity_unit_ = std::max({capacity_unit_, node.read_capacity, node.write_capacity});
            latency_unit_ = std::max(latency_unit_, node.latency);
        }
    }

    /// The quorums of the first variables, and those of the variables behind them.
    std::vector<slot_set> const& reads() const { return reads_; }
    std::vector<slot_set> const& writes() const { return writes_; }

    /// Why there is no program, if there is none.
    std::optional<error> obstacle() const {
        if (reads_.empty() || writes_.empty())
            return error{fault::unreachable,
                         std::string{"no set of "} +
                             (p_.witnesses().empty() ? "nodes" : "servers") + " remains a " +
                             (reads_.empty() ? "read" : "write") + " quorum after losing any " +
                             std::to_string(goal_.resilience) +
                             " of them: ask for less resilience (failures that "
                             "each contacted set must tolerate)"};
        auto const rows = mixes_.size() * p_.where.nodes.size() + 5;
        if (rows * (variables() + rows) > cells_max)
            return error{fault::too_large,
                         std::to_string(reads_.size() + writes_.size()) + " quorums at " +
                             std::to_string(mixes_.size()) +
                             " read fractions are too many: give fewer fractions"};
        return std::nullopt;
    }

    /// Minimizes these measures, the first one above all. Precondition: there is no obstacle.
    linear_program minimizing(std::vector<measure> const& measures) const {
        linear_program program;
        for (auto const m : measures) program.costs.push_back(costs_of(m));
        auto& all = program.constraints;
        all.push_back(distribution(0, reads_.size()));
        all.push_back(distribution(reads_.size(), writes_.size()));
        if (goal_.load_max || std::ranges::count(measures, measure::load) != 0)
            for (std::size_t mix = 0; mix < mixes_.size(); ++mix)
                for (std::size_t node = 0; node < p_.where.nodes.size(); ++node)
                    all.push_back(load_of(node, mix));
        auto const limit = [&](measure m, std::optional<double> const& most) {
            if (most) all.push_back({costs_of(m), *most / unit_of(m)});
        };
        limit(measure::load, goal_.load_max);
        limit(measure::latency, goal_.latency_max);
        limit(measure::network, goal_.network_max);
        return program;
    }

    /// What a value of 1 in the program means.
    double unit_of(measure m) const {
        return m == measure::load ? 1 / capacity_unit_ : m == measure::latency ? latency_unit_ : 1;
    }

private:
    std::size_t variables() const { return reads_.size() + writes_.size() + mixes_.size(); }

    // The probabilities of `count` quorums sum up to 1.
    constraint distribution(std::size_t first, std::size_t count) const {
        constraint c{std::vector<double>(variables()), 1, true};
        std::fill_n(c.factors.data() + first, count, 1.0);
        return c;
    }
    // The load of this node is at most the load of the busiest node.
    constraint load_of(std::size_t node, std::size_t mix) const {
        auto const& profile = p_.where.nodes[node];
        auto const read = mixes_[mix].fraction * capacity_unit_ / profile.read_capacity;
        auto const write = (1 - mixes_[mix].fraction) * capacity_unit_ / profile.write_capacity;
        constraint c{std::vector<double>(variables()), 0, false};
        auto* factor = c.factors.data();
        for (auto const quorum : reads_) *factor++ = quorum.contains(node) ? read : 0;
        for (auto const quorum : writes_) *factor++ = quorum.contains(node) ? write : 0;
        factor[mix] = -1;
        return c;
    }
    std::vector<double> costs_of(measure m) const {
        auto const cost = [&](quorums::truth_table const& rule, slot_set quorum) -> double {
            if (m == measure::latency) return times_.until(rule, quorum) / latency_unit_;
            return m == measure::network ? quorum.size() : 0;
        };
        std::vector<double> costs;
        costs.reserve(variables());
        for (auto const q : reads_) costs.push_back(read_fraction_ * cost(p_.elects, q));
        for (auto const q : writes_) costs.push_back((1 - read_fraction_) * cost(p_.commits, q));
        for (auto const& mix : mixes_) costs.push_back(m == measure::load ? mix.weight : 0);
        return costs;
    }

    placement const& p_;
    strategy_goal goal_;
    answer_times times_;
    std::vector<slot_set> reads_;
    std::vector<slot_set> writes_;
    std::vector<read_mix> mixes_;
    double read_fraction_;
    double capacity_unit_ = 0;    // the largest capacity
    double latency_unit_ = 1e-9;  // the largest latency, but never 0
};

}  // namespace quorate::inline v1::analysis

#endif
