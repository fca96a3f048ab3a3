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
#include <string_view>
#include <utility>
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
        out_ << "the search minimizes: " << minimized(asked);
        // Under Raft a read takes as long as a write, unless there is a lease.
        if (asked.strategy || where_.leases)
            out_ << ", with " << number(100 * analysis::mean_read_fraction(where_)) << " % reads";
        out_ << "\nmust survive: " << survived(asked.survive) << "\n\n";
    }

    /// The nodes that are no voters, if there are any.
    void outsiders(analysis::placement const& p, std::string_view heading) const {
        if (p.voters != where_.all())
            out_ << heading << listed(where_.all() - p.voters, ", ") << "\n\n";
    }

    /// Precondition: every node has a zone.
    void zone_round_trips() const {
        auto const zones = analysis::zones_of(where_);
        std::vector<std::string> heads(zones.size());
        for (std::size_t i = 0; i < zones.size(); ++i) heads[i] = "to " + zone_name(zones[i]);
        table t{heads};
        for (auto const from : zones) {
            std::vector<std::string> cells(zones.size());
            for (std::size_t i = 0; i < zones.size(); ++i) cells[i] = round_trips(from, zones[i]);
            t.row("round trip from " + zone_name(from), std::move(cells));
        }
        t.print(out_);
        out_ << '\n';
    }

    void found(analysis::search_result const& r, analysis::placement const& p) const {
        out_ << r.system.text(*this) << "\nsurvives " << survived(analysis::tolerance_of(p))
             << "\nThis is the best of " << r.systems << " quorum systems"
             << (r.is_exhaustive ? ", including all unweighted nested thresholds."
                                 : " that were tried.")
             << "\n\n";
    }

    void strategy(analysis::placement const& p, analysis::strategy const& s) const {
        auto const f = analysis::figures_of(p, s);
        out_ << "load: " << number(f.load)
             << " seconds of work per request for the busiest node (default capacity: 1 a "
                "second)\ncapacity: "
             << number(f.capacity)
             << " requests a second until the busiest node is saturated\nlatency: "
             << number(f.latency)
             << " ms until a quorum has answered, on average over reads and writes\nnetwork: "
             << number(f.network) << " nodes contacted per request, on average\n\n";
        table picks{{"probability that a client picks this quorum"}};
        for (auto const& c : s.reads) picks.row("read " + names(c.quorum), {number(c.probability)});
        for (auto const& c : s.writes)
            picks.row("write " + names(c.quorum), {number(c.probability)});
        picks.print(out_);
        out_ << '\n';
        table nodes{{"busy seconds per request", "utilization at peak (0 to 1)",
                     "requests a second at peak"}};
        for (std::size_t i = 0; i < f.nodes.size(); ++i)
            nodes.row(where_.name_of(i), {number(f.nodes[i].load), number(f.nodes[i].utilization),
                                          number(f.nodes[i].throughput)});
        nodes.print(out_);
    }

    /// Each voter as the leader; then what follows the loss of the best one, and of each zone.
    void leaders(analysis::placement const& p) const {
        auto const all = analysis::leaders_of(p);
        out_ << "Network times by leader. commit: until a quorum has a write; forward: from a "
                "client's node to\nthe leader and back; latency: the mean of a request; election: "
                "until it leads and commits.\nGive each node the priority shown: the highest one "
                "leads.\n";
        table t{{"commit", "forward", "latency", "election", "priority"}};
        for (auto const& l : all)
            t.row("led by " + where_.name_of(l.node), {ms(l.commit), ms(l.forward), ms(l.latency),
                                                       ms(l.election), std::to_string(l.priority)});
        t.print(out_);
        out_ << "\nAfter the loss of a node or zone (the cluster stops if no quorum is left):\n";
        table losses{{"next leader", "commit", "latency", "slowest election"}};
        auto const best = all.front().node;
        add_loss(losses, p, all, where_.name_of(best), analysis::only(best));
        for (auto const zone : analysis::zones_of(where_))
            if (auto const& name = zone_name(zone); !name.empty())
                add_loss(losses, p, all, name, zone);
        losses.print(out_);
    }

    /// What a request costs at each node under the best leader.
    void requests(analysis::placement const& p, bool has_capacities) const {
        auto const leader = analysis::leaders_of(p).front();
        out_ << "\nLatency by the node that receives the request, if the leader is "
             << where_.name_of(leader.node) << ":\n";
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
             << " requests a second at most if the leader serves all reads, "
             << number(analysis::raft_capacity(where_, where_.all()))
             << " if followers serve reads too\n";
    }

    /// The verdict, and the steps with what each survives.
    void advice(analysis::advice const& a, analysis::demands const& asked) const {
        auto const value = [&](double v) {
            auto const figure =
                asked.strategy ? asked.strategy->minimize : analysis::measure::latency;
            if (figure == analysis::measure::load)
                return "a load (busy seconds of the busiest node per request) of " + number(v);
            return figure == analysis::measure::network ? number(v) + " nodes per request"
                                                        : "a mean latency of " + ms(v);
        };
        if (a.steps.size() == 1)
            out_ << "Keep the quorum system: it has " << value(a.value)
                 << ", and none was found that is clearly better.\n";
        else if (a.steps[1].catches_up)
            out_ << "Change the quorum system, so that every node votes. The new one has "
                 << value(a.value) << ".\n";
        else if (a.value_now)
            out_ << "Change the quorum system: from " << value(*a.value_now) << " to "
                 << value(a.value) << ".\n";
        else
            out_ << "Change the quorum system: it does not meet the requirements. The new one has "
                 << value(a.value) << ".\n";
        for (std::size_t i = 0; i < a.steps.size(); ++i) {
            auto const& step = a.steps[i];
            out_ << (i == 0 ? "now" : "step " + std::to_string(i)) << ": ";
            if (step.jointly) out_ << "joint consensus of the old and the new system";
            else if (step.catches_up) out_ << "the same, while the new voters catch up";
            else out_ << step.decides.text(*this);
            out_ << "\n  survives " << survived(step.survives) << "; a write is on at least "
                 << step.copies << (step.copies == 1 ? " node\n" : " nodes\n");
        }
        if (a.steps.size() > 1 && !has_zones())
            out_ << "No zones were named, so this assumes that nodes fail independently. If some "
                    "may fail together, name their zones.\n";
    }

private:
    std::string number(double value) const { return significant(value, digits_); }
    std::string ms(double time) const { return number(time) + " ms"; }
    std::string listed(quorate::slot_set nodes, char const* separator) const {
        std::string out;
        for (std::size_t i = 0; i < where_.nodes.size(); ++i)
            if (nodes.contains(i)) out += (out.empty() ? "" : separator) + where_.name_of(i);
        return out;
    }
    std::string names(quorate::slot_set nodes) const { return "{" + listed(nodes, ", ") + "}"; }
    // "80 ms", or "80 to 95 ms" if the nodes differ.
    std::string round_trips(quorate::slot_set from, quorate::slot_set to) const {
        std::vector<double> times;
        for (std::size_t i = 0; i < where_.nodes.size(); ++i)
            for (std::size_t j = 0; j < where_.nodes.size(); ++j)
                if (i != j && from.contains(i) && to.contains(j))
                    times.push_back(where_.round_trip(i, j));
        if (times.empty()) return "-";
        auto const [least, most] = std::ranges::minmax(times);
        return least == most ? ms(most) : number(least) + " to " + ms(most);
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
        if (!asked.strategy) return "the mean request latency under Raft";
        switch (asked.strategy->minimize) {
            case analysis::measure::load:
                return "the work of the busiest node, if clients spread requests over the quorums";
            case analysis::measure::latency:
                return "the mean request latency, if clients pick the fastest quorums";
            case analysis::measure::network: break;
        }
        return "the mean number of nodes that a client contacts per request";
    }
    // `advised` are the leaders while all nodes run: their priorities hold after a loss, too.
    void add_loss(table& t, analysis::placement const& p,
                  std::vector<analysis::leader_figures> const& advised, std::string const& name,
                  quorate::slot_set down) const {
        auto const left = analysis::leaders_of(p, down);
        if (left.empty()) return t.row("without " + name, {"STOPS"});
        // A leader that lives stays. Otherwise whoever times out first wins the election, and then
        // hands over by priority: any node of the highest one may lead, so the worst figures count.
        auto const first =
            std::ranges::find_if(advised, [&](auto const& l) { return !down.contains(l.node); });
        auto next = analysis::only(first->node);
        for (auto const& l : advised)
            if (first != advised.begin() && l.priority == first->priority && !down.contains(l.node))
                next.insert(l.node);
        double commit = 0;
        double latency = 0;
        double election = 0;
        for (auto const& l : left) {
            election = std::max(election, l.election);
            if (!next.contains(l.node)) continue;
            commit = std::max(commit, l.commit);
            latency = std::max(latency, l.latency);
        }
        t.row("without " + name, {listed(next, " or "), ms(commit), ms(latency), ms(election)});
    }

    std::ostream& out_;
    analysis::deployment const& where_;
    int digits_;
};

}  // namespace lab

#endif
