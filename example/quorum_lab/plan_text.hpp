// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_PLAN_TEXT_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_PLAN_TEXT_HPP

#include <algorithm>
#include <cstddef>
#include <ostream>
#include <quorate/analysis/advice.hpp>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/leaders.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>
#include "table.hpp"

namespace lab {

namespace analysis = quorate::analysis;

/// Prints strategies, leaders and advice for people; kv_ctl uses it, too. Refers to the stream and
/// the deployment, which must outlive it.
class plan_printer {
public:
    plan_printer(std::ostream& out, analysis::deployment const& where, int digits = 4)
        : out_{out}, where_{where}, digits_{digits} {}

    /// The name of a node, as `threshold_tree::text` asks for it.
    std::string text(quorate::node_id id) const { return where_.name_of(where_.position_of(id)); }

    void demands(analysis::demands const& asked) const {
        out_ << "minimizes: " << minimized(asked);
        // Under Raft a read takes as long as a write, unless there is a lease.
        if (asked.strategy || where_.leases)
            out_ << ", with " << number(100 * analysis::mean_read_fraction(where_)) << " % reads";
        out_ << "\nmust survive: " << survived(asked.survive) << "\n\n";
    }

    void found(analysis::search_result const& r, analysis::placement const& p) const {
        out_ << r.system.text(*this) << "\nsurvives " << survived(analysis::tolerance_of(p))
             << "\nThe best of " << r.systems << " systems"
             << (r.is_exhaustive ? ", among which is every tree without weights."
                                 : " that were tried.")
             << "\n\n";
    }

    void strategy(analysis::placement const& p, analysis::strategy const& s) const {
        auto const f = analysis::figures_of(p, s);
        out_ << "load: " << number(f.load) << "\ncapacity: " << number(f.capacity)
             << " requests a second\nlatency: " << number(f.latency)
             << " ms\nnetwork: " << number(f.network) << " nodes a request\n\n";
        table picks{{"probability"}};
        for (auto const& c : s.reads) picks.row("read " + names(c.quorum), {number(c.probability)});
        for (auto const& c : s.writes)
            picks.row("write " + names(c.quorum), {number(c.probability)});
        picks.print(out_);
        out_ << '\n';
        table nodes{{"load", "utilization", "requests a second"}};
        for (std::size_t i = 0; i < f.nodes.size(); ++i)
            nodes.row(where_.name_of(i), {number(f.nodes[i].load), number(f.nodes[i].utilization),
                                          number(f.nodes[i].throughput)});
        nodes.print(out_);
    }

    /// Each voter as the leader; then what follows the loss of the best one, and of each zone.
    void leaders(analysis::placement const& p) const {
        auto const all = analysis::leaders_of(p);
        table t{{"commit", "forward", "latency", "election", "priority"}};
        for (auto const& l : all)
            t.row("led by " + where_.name_of(l.node), {ms(l.commit), ms(l.forward), ms(l.latency),
                                                       ms(l.election), std::to_string(l.priority)});
        t.print(out_);
        out_ << '\n';
        table losses{{"next leader", "commit", "latency", "slowest election"}};
        auto const best = all.front().node;
        add_loss(losses, p, where_.name_of(best), analysis::only(best));
        for (auto const zone : analysis::zones_of(where_))
            if (auto const& name = zone_name(zone); !name.empty()) add_loss(losses, p, name, zone);
        losses.print(out_);
    }

    /// What a request costs at each node under the best leader.
    void requests(analysis::placement const& p, bool has_capacities) const {
        auto const leader = analysis::leaders_of(p).front();
        out_ << "\nLed by " << where_.name_of(leader.node) << ":\n";
        table t{{"write", "read by ReadIndex", "read under a lease"}};
        for (std::size_t i = 0; i < where_.nodes.size(); ++i) {
            auto const way = where_.round_trip(i, leader.node);
            t.row("at " + where_.name_of(i),
                  {ms(way + leader.commit), ms(way + leader.commit), ms(way)});
        }
        t.print(out_);
        if (!has_capacities) return;
        out_ << "\ncapacity: "
             << number(analysis::raft_capacity(where_, analysis::only(leader.node)))
             << " requests a second if the leader reads alone, "
             << number(analysis::raft_capacity(where_, where_.all())) << " if followers read too\n";
    }

    /// The verdict, and the steps with what each survives.
    void advice(analysis::advice const& a, analysis::demands const& asked) const {
        auto const value = [&](double v) {
            bool const is_time =
                !asked.strategy || asked.strategy->minimize == analysis::measure::latency;
            return is_time ? ms(v) : number(v);
        };
        if (a.steps.size() == 1)
            out_ << "Keep the system: it has " << value(a.value)
                 << ", and none was found that is clearly better.\n";
        else if (a.steps[1].catches_up)
            out_ << "Change the system, so that every node votes. The new one has "
                 << value(a.value) << ".\n";
        else if (a.value_now)
            out_ << "Change the system: from " << value(*a.value_now) << " to " << value(a.value)
                 << ".\n";
        else
            out_ << "Change the system: it misses the demands. The new one has " << value(a.value)
                 << ".\n";
        for (std::size_t i = 0; i < a.steps.size(); ++i) {
            auto const& step = a.steps[i];
            out_ << (i == 0 ? "now" : "step " + std::to_string(i)) << ": ";
            if (step.jointly) out_ << "both systems decide jointly";
            else if (step.catches_up) out_ << "the same, while the new voters catch up";
            else out_ << step.decides.text(*this);
            out_ << "\n  survives " << survived(step.survives) << "; a write is on at least "
                 << step.copies << (step.copies == 1 ? " node\n" : " nodes\n");
        }
        if (asked.strategy)
            out_ << "A Raft leader asks all nodes and follows no strategy; for Raft, use "
                    "--minimize raft.\n";
        if (a.steps.size() > 1 && !has_zones())
            out_ << "No zones were named. If nodes may fail together, name them and ask again.\n";
    }

private:
    std::string number(double value) const { return significant(value, digits_); }
    std::string ms(double time) const { return number(time) + " ms"; }
    std::string names(quorate::slot_set nodes) const {
        std::string out;
        for (std::size_t i = 0; i < where_.nodes.size(); ++i)
            if (nodes.contains(i)) out += (out.empty() ? "" : ", ") + where_.name_of(i);
        return "{" + out + "}";
    }
    std::string const& zone_name(quorate::slot_set zone) const {
        std::size_t first = 0;
        while (!zone.contains(first)) ++first;
        return where_.nodes[first].zone;
    }
    bool has_zones() const {
        return std::ranges::any_of(where_.nodes, [](auto const& n) { return !n.zone.empty(); });
    }
    std::string survived(analysis::tolerance t) const {
        auto const any = [](std::size_t count, std::string const& part) {
            if (count == 0) return "no " + part;
            return "any " + std::to_string(count) + " " + part + (count == 1 ? "" : "s");
        };
        return "the loss of " + any(t.nodes, "node") +
               (has_zones() ? ", and of " + any(t.zones, "zone") : "");
    }
    static char const* minimized(analysis::demands const& asked) {
        if (!asked.strategy) return "the latency under Raft";
        switch (asked.strategy->minimize) {
            case analysis::measure::load: return "the load of the best strategy";
            case analysis::measure::latency: return "the latency of the best strategy";
            case analysis::measure::network: break;
        }
        return "the network load of the best strategy";
    }
    void add_loss(table& t, analysis::placement const& p, std::string const& name,
                  quorate::slot_set down) const {
        auto const left = analysis::leaders_of(p, down);
        if (left.empty()) return t.row("without " + name, {"STOPS"});
        // Whoever times out first wins the election, and then hands over by priority.
        auto const slowest = std::ranges::max(left, {}, &analysis::leader_figures::election);
        auto const& next = left.front();
        t.row("without " + name,
              {where_.name_of(next.node), ms(next.commit), ms(next.latency), ms(slowest.election)});
    }

    std::ostream& out_;
    analysis::deployment const& where_;
    int digits_;
};

}  // namespace lab

#endif
