// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_JUDGE_HPP
#define QUORATE_ANALYSIS_DETAIL_JUDGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/shape.hpp>
#include <quorate/analysis/detail/simplex.hpp>
#include <quorate/analysis/detail/strategy_program.hpp>
#include <quorate/analysis/leaders.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <utility>
#include <vector>

/// Which lawful system a shape stands for, and how good that system is.
///
/// The rule of the shape elects, and its dual commits: every set that meets all election quorums.
/// No lawful commit rule has more quorums, so none has better figures. Where every two election
/// quorums must meet, a set elects if it satisfies both the rule and its dual, and commits if it
/// satisfies either. Of a grid that makes "a row and a node of each row".
namespace quorate::inline v1::analysis {

/// What a system must survive, and what it shall be best at.
struct demands {
    tolerance survive{1, 0};
    /// The goal of the system's best strategy. None: the system shall have the least latency under
    /// Raft with its best leader (`leader_figures::latency`).
    std::optional<strategy_goal> strategy{};
};

struct score {
    static constexpr double unjudged = 1e300;  ///< not infinity, which -ffast-math lacks

    /// 0 if the system meets the demands. Otherwise it is the less, the nearer the system comes.
    /// `unjudged` if the system could not be judged, as one that is too large to solve.
    double shortfall = unjudged;
    double value = 0;            ///< of what is minimized
    std::size_t survived = 0;    ///< failures of any nodes
    std::size_t complexity = 0;  ///< of the text

    /// Of systems with the same value the more tolerant one is better, and then the simpler one.
    bool is_better_than(score const& other) const {
        constexpr double same = 1 - 1e-9;
        if (shortfall != 0 || other.shortfall != 0) return shortfall < same * other.shortfall;
        if (value < same * other.value || other.value < same * value) return value < other.value;
        if (survived != other.survived) return survived > other.survived;
        return complexity < other.complexity;
    }
};

/// Would a swap of these two nodes change nothing that the demands ask about?
inline bool are_interchangeable(deployment const& d, demands const& asked, std::size_t i,
                                std::size_t j) {
    auto const& a = d.nodes[i];
    auto const& b = d.nodes[j];
    if (a.witness != b.witness) return false;
    if (asked.survive.zones != 0 && a.zone != b.zone) return false;
    if (auto const& goal = asked.strategy) {
        bool const by_load = goal->minimize == measure::load || goal->load_max;
        bool const by_latency = goal->minimize == measure::latency || goal->latency_max;
        bool const as_strong =
            a.read_capacity == b.read_capacity && a.write_capacity == b.write_capacity;
        return (!by_load || as_strong) && (!by_latency || a.latency == b.latency);
    }
    for (std::size_t k = 0; k < d.nodes.size(); ++k) {
        auto const swapped = k == i ? j : k == j ? i : k;
        if (d.round_trip(i, k) != d.round_trip(j, swapped) ||
            d.round_trip(k, i) != d.round_trip(swapped, j))
            return false;
    }
    return a.clients == b.clients;
}

/// The nodes of each kind (shape.hpp).
inline std::vector<slot_set> kinds_of(deployment const& d, demands const& asked) {
    std::vector<slot_set> kinds;
    slot_set seen;
    for (std::size_t i = 0; i < d.nodes.size(); ++i) {
        if (seen.contains(i)) continue;
        auto kind = only(i);
        for (auto j = i + 1; j < d.nodes.size(); ++j)
            if (are_interchangeable(d, asked, i, j)) kind.insert(j);
        kinds.push_back(kind);
        seen = seen | kind;
    }
    return kinds;
}

/// Scores systems for one deployment, each system once, and counts the steps that this takes.
class judge {
public:
    /// Precondition: `check` passes for the deployment and for the goal.
    judge(deployment const& d, demands const& asked, bool elections_must_meet)
        : asked_{asked},
          elections_must_meet_{elections_must_meet},
          kinds_{kinds_of(d, asked)},
          candidate_{d, d.all(), {0, [](slot_set) { return false; }}, {0, [](slot_set) {
                                                                           return false;
                                                                       }}} {
        auto const require = [&](std::vector<slot_set> const& parts, std::size_t lost,
                                 slot_set of) {
            for_each_loss(parts, [&](std::size_t count, slot_set down) {
                if (count == std::min(lost, parts.size())) must_work_.push_back(of - down);
            });
        };
        auto const resilience = asked.strategy ? asked.strategy->resilience : 0;
        require(nodes_of(d), std::max(asked.survive.nodes, resilience), d.all());
        require(zones_of(d), asked.survive.zones, d.all());
        // Strategies do not count on witnesses either (rule: data-decides-alone).
        if (!d.witnesses().empty()) require(nodes_of(d), resilience, d.servers());
    }

    std::vector<slot_set> const& kinds() const { return kinds_; }
    /// A step is about one multiplication and addition. One build counts the same in every run;
    /// another compiler or processor may round otherwise, and so count otherwise.
    std::uint64_t steps() const { return steps_; }
    /// How many different systems were scored.
    std::uint64_t systems() const { return systems_; }

    /// Precondition: the system is placed on the deployment of this judge.
    score score_of(placement const& p) {
        ++systems_;
        steps_ += 4 * must_work_.size() + 300 * p.where.nodes.size();
        auto const fatal = std::ranges::count_if(must_work_, [&](auto up) { return !p.works(up); });
        // A missed limit falls short by at most 2, so to survive comes first.
        if (fatal != 0) return {.shortfall = 2 + static_cast<double>(fatal)};
        if (!asked_.strategy) return {.shortfall = 0, .value = leaders_of(p).front().latency};
        auto const& goal = *asked_.strategy;
        strategy_program const program{p, goal};
        if (program.obstacle()) return {};
        auto const found = solve(program.minimizing({goal.minimize}));
        steps_ += found.steps + (goal.resilience * 40 << p.where.nodes.size());
        if (found.is == solution::kind::infeasible) return {.shortfall = found.value};
        if (found.is != solution::kind::optimal) return {};
        return {.shortfall = 0,
                .value = std::max(found.value, 0.0) * program.unit_of(goal.minimize)};
    }

    score score_of(shape const& s) {
        auto const tree = gates_of(s, kinds_);
        steps_ += 6000;
        if (!tree) return {};
        steps_ += (10 + 6 * tree->gates().size()) << candidate_.where.nodes.size();
        bool const is_joined = set_candidate(*tree);
        if (is_joined && tree->depth() == gate_tree::depth_max) return {};
        // The election quorums determine the system, whichever shape has led to them.
        std::uint64_t fingerprint = 0;
        slot_set needed;
        candidate_.elects.for_each_minimal([&](slot_set quorum) {
            auto state = fingerprint ^ quorum.bits();
            fingerprint = codecs::splitmix64(state);
            needed = needed | quorum;
        });
        if (needed != candidate_.voters) return {};  // the vote of some node would never count
        if (known_.size() == known_max) known_.clear();
        auto const [at, is_new] = known_.try_emplace(fingerprint);
        if (is_new) {
            at->second = score_of(candidate_);
            at->second.survived =
                std::min(smallest_quorum(candidate_.commits), smallest_quorum(candidate_.elects)) -
                1;
        }
        auto found = at->second;
        found.complexity = is_joined ? 2 * complexity_of(s) + 1 : complexity_of(s);
        return found;
    }

    /// The system of a shape. Precondition: the shortfall of its score is not `unjudged`.
    threshold_tree system_of(shape const& s) {
        auto elect = *gates_of(s, kinds_);
        if (set_candidate(elect)) elect = both(elect, elect.dual());
        else if (table_of(elect) != candidate_.elects) elect = elect.dual();
        node_order const order{candidate_.where};
        auto const members = *id_list::make(order.ids);
        elect = elect.moved({order, [&](node_id id) { return *members.slot_of(id); }});
        // Weights may say one rule in two ways, and then the text need not have both.
        auto const commit = candidate_.commits == candidate_.elects ? elect : elect.dual();
        threshold_tree system;
        threshold_tree::make({members, commit, elect}, system);
        return system;
    }

private:
    // So many scores are remembered, in about 40 MiB.
    static constexpr std::size_t known_max = 500'000;

    // The ids of the nodes, in the order of the deployment.
    struct node_order {
        explicit node_order(deployment const& d) : ids(d.nodes.size()) {
            std::ranges::transform(d.nodes, ids.begin(), &node_profile::id);
        }
        std::vector<node_id> const& members() const { return ids; }
        std::vector<node_id> ids;
    };

    quorums::truth_table table_of(gate_tree const& tree) const {
        return {candidate_.where.nodes.size(), [&](slot_set s) { return tree.decides(s); }};
    }
    quorums::truth_table dual_of(quorums::truth_table const& rule) const {
        return {rule.members(), [&](slot_set s) { return !rule[candidate_.voters - s]; }};
    }
    gate_tree both(gate_tree const& a, gate_tree const& b) const {
        node_order const order{candidate_.where};
        quorums::slot_map const same{order,
                                     [&](node_id id) { return candidate_.where.position_of(id); }};
        gate_tree tree;
        tree.open(2);
        tree.append(a, same);
        tree.append(b, same);
        tree.close();
        return tree;
    }
    // Makes the system of this rule the candidate. True if its elections need the rule and the
    // dual joined, as neither implies the other.
    bool set_candidate(gate_tree const& tree) {
        auto& elects = candidate_.elects;
        auto& commits = candidate_.commits;
        elects = table_of(tree);
        commits = dual_of(elects);
        if (!elections_must_meet_ || !elects.beyond(commits)) return false;
        bool const is_joined = commits.beyond(elects).has_value();
        elects = {elects.members(), [&](slot_set s) { return elects[s] && commits[s]; }};
        commits = dual_of(elects);
        return is_joined;
    }

    demands asked_;
    bool elections_must_meet_;
    std::vector<slot_set> kinds_;
    placement candidate_;
    std::vector<slot_set> must_work_;       // what is left after each loss that must be survived
    std::map<std::uint64_t, score> known_;  // by the fingerprint of the election quorums
    std::uint64_t steps_ = 0;
    std::uint64_t systems_ = 0;
};

}  // namespace quorate::inline v1::analysis

#endif
