// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_CHOOSING_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_CHOOSING_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <ostream>
#include <quorate/analysis/advice.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <variant>
#include "described_nodes.hpp"
#include "options.hpp"
#include "plan_text.hpp"

/// The commands that choose: a strategy, a leader, a system, and the way there.
namespace lab {

using outcome = std::optional<analysis::error>;  ///< none: the answer was printed

/// The goal of a strategy. Unless the line says otherwise, it is the least load; or the least
/// latency, if latencies are known and capacities are not.
inline analysis::strategy_goal goal_of(options const& o, described_nodes const& nodes) {
    auto goal = o.goal;
    bool const only_latencies = nodes.has_latencies && !nodes.has_capacities;
    if (o.minimize == "latency" || (o.minimize.empty() && only_latencies))
        goal.minimize = analysis::measure::latency;
    if (o.minimize == "network") goal.minimize = analysis::measure::network;
    return goal;
}

inline outcome check_goal(options const& o, described_nodes const& nodes) {
    if (o.minimize == "raft")
        return analysis::bad_input(
            "--minimize raft works only with the commands search and advise; for the latencies of "
            "a given system under Raft, use the command leaders");
    if ((o.minimize == "latency" || o.goal.latency_max) && !nodes.has_latencies)
        return analysis::bad_input(
            "--minimize latency and --latency-max need the latency from a client to each node: add "
            "--latency a=1,b=20,...");
    return std::nullopt;
}

inline outcome check_round_trips(described_nodes const& nodes) {
    if (!nodes.where.round_trips.empty()) return std::nullopt;
    return analysis::bad_input("Raft needs round-trip times: add --latency a:b=1,a:c=80,...");
}

/// With round trips, the latency under Raft is minimized unless the line says otherwise. `survive`
/// is what must be survived unless the line says so.
inline analysis::result<analysis::demands> demands_of(options const& o,
                                                      described_nodes const& nodes,
                                                      analysis::tolerance survive) {
    if (o.survive_zones.value_or(0) != 0 && !nodes.has_zones)
        return analysis::bad_input("--survive-zones needs zones: --zone eu=a,b,c");
    analysis::demands asked{{o.survive.value_or(survive.nodes),
                             o.survive_zones.value_or(nodes.has_zones ? survive.zones : 0)}};
    if (o.minimize != "raft" && (!o.minimize.empty() || nodes.where.round_trips.empty())) {
        if (auto bad = check_goal(o, nodes)) return *bad;
        asked.strategy = goal_of(o, nodes);
        return asked;
    }
    if (auto bad = check_round_trips(nodes)) return *bad;
    if (o.goal.load_max || o.goal.latency_max || o.goal.network_max || o.goal.resilience != 0)
        return analysis::bad_input(
            "--capacity-min, --latency-max, --network-max and --resilience do not apply to Raft: "
            "remove them, or add --minimize load, latency or network");
    return asked;
}

/// Reports a search after each billion steps, and ends it after `--seconds`.
class search_watcher {
public:
    search_watcher(std::ostream& log, options const& o) : log_{&log}, seconds_{o.seconds} {}

    bool operator()(analysis::search_progress const& p) {
        if (auto const billions = p.steps / 1'000'000'000; billions > reported_) {
            reported_ = billions;
            *log_ << "quorum_lab: " << p.systems << " quorum systems tried, "
                  << (p.best
                          ? "lowest value of the --minimize goal so far: " + significant(*p.best, 4)
                          : "none meets the requirements yet")
                  << '\n';
        }
        std::chrono::duration<double> const passed = std::chrono::steady_clock::now() - start_;
        return !seconds_ || passed.count() < *seconds_;
    }

private:
    std::ostream* log_;
    std::optional<double> seconds_;
    std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
    std::uint64_t reported_ = 0;
};

/// One command line at work. Refers to all that it is given.
struct chooser {
    std::ostream& out;
    std::ostream& log;
    options const& o;
    described_nodes const& nodes;

    outcome strategy(analysis::placement const& p) const {
        if (auto bad = check_goal(o, nodes)) return bad;
        auto const best = analysis::best_strategy(p, goal_of(o, nodes));
        if (auto const* bad = std::get_if<analysis::error>(&best)) return *bad;
        printer().strategy(p, std::get<analysis::strategy>(best));
        return std::nullopt;
    }

    outcome leaders(quorate::threshold_tree const& system, analysis::placement const& p) const {
        if (auto bad = check_round_trips(nodes)) return bad;
        printer().outsiders(p, "Not in the quorum system, and so without a vote: ");
        raft_premises();
        printer().leaders(p);
        zone_outcomes(system);
        printer().requests(p, nodes.has_capacities);
        return std::nullopt;
    }

    /// Unless the line says otherwise, a system must survive the loss of one node, and of one zone,
    /// where there are three or more.
    outcome search() const {
        auto const& d = nodes.where;
        auto const read = demands_of(
            o, nodes, {d.nodes.size() > 2 ? 1U : 0U, analysis::zones_of(d).size() > 2 ? 1U : 0U});
        if (auto const* bad = std::get_if<analysis::error>(&read)) return *bad;
        auto const& asked = std::get<analysis::demands>(read);
        search_watcher const watcher{log, o};
        auto const searched =
            o.distinct
                ? analysis::best_system<quorate::distinct_terms>(d, asked, o.search, watcher)
                : analysis::best_system<quorate::sequential_terms>(d, asked, o.search, watcher);
        if (auto const* bad = std::get_if<analysis::error>(&searched)) return *bad;
        auto const& found = std::get<analysis::search_result>(searched);
        auto const p = placed(found.system);
        printer().demands(asked);
        printer().found(found, p);
        if (!asked.strategy) return leaders(found.system, p);
        not_for_raft();
        return strategy(p);
    }

    /// Unless the line says otherwise, the new system must survive what the present one does.
    outcome advise(quorate::threshold_tree const& now, analysis::placement const& present) const {
        auto const& d = nodes.where;
        auto const read = demands_of(o, nodes, analysis::tolerance_to_ask(present));
        if (auto const* bad = std::get_if<analysis::error>(&read)) return *bad;
        auto const& asked = std::get<analysis::demands>(read);
        search_watcher const watcher{log, o};
        auto const advised =
            o.distinct
                ? analysis::advise<quorate::distinct_terms>(now, d, asked, o.search, watcher)
                : analysis::advise<quorate::sequential_terms>(now, d, asked, o.search, watcher);
        if (auto const* bad = std::get_if<analysis::error>(&advised)) return *bad;
        auto const& a = std::get<analysis::advice>(advised);
        printer().demands(asked);
        printer().outsiders(present, "New nodes, which are not in the current system: ");
        if (asked.strategy) not_for_raft();
        else raft_premises();
        printer().advice(a, asked);
        out << '\n';
        auto const p = placed(a.system);
        printer().witness_cost(p, o.down);
        if (auto bad = asked.strategy ? strategy(p) : std::nullopt) return bad;
        if (d.round_trips.empty()) return std::nullopt;
        if (asked.strategy) {
            out << '\n';
            raft_premises();
        }
        printer().leaders(p);
        zone_outcomes(a.system);
        return std::nullopt;
    }

    /// A system that is unsafe with sequential terms can only run with distinct ones.
    void zone_outcomes(quorate::threshold_tree const& system) const {
        printer().zone_outcomes(
            placed(system),
            !o.distinct && quorate::broken_laws<quorate::sequential_terms>(system).empty());
    }

    /// What the figures of Raft rest on, so that a slip in the line shows.
    void raft_premises() const {
        if (nodes.has_zones) printer().zone_round_trips();
        if (auto const& pairs = nodes.pairs_left_to_all; !pairs.empty()) {
            out << "No round trip is given for " << pairs.front();
            for (std::size_t i = 1; i < pairs.size(); ++i) out << ", " << pairs[i];
            out << ". The value of all:all is used.\n\n";
        }
        if (o.has_reads && !o.lease)
            out << "--reads does not affect the latency under Raft: without --lease a read takes "
                   "as long as a write.\n\n";
    }
    void not_for_raft() const {
        out << "These figures assume that a client contacts only one quorum. They do not apply to "
               "Raft,\nwhose leader contacts all nodes. For Raft,\n"
            << (nodes.where.round_trips.empty() ? "give round trips between nodes or zones, such "
                                                  "as --latency a:b=1,a:c=80,...\n\n"
                                                : "use --minimize raft.\n\n");
    }

    plan_printer printer() const { return {out, nodes.where, o.digits}; }
    /// Precondition: the members of the system are among the nodes, and its servers decide alone.
    analysis::placement placed(quorate::threshold_tree const& system) const {
        return std::get<analysis::placement>(analysis::place(system, nodes.where));
    }
};

}  // namespace lab

#endif
