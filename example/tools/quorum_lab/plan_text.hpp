// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_PLAN_TEXT_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_PLAN_TEXT_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <ostream>
#include <quorate/analysis/advice.hpp>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/leaders.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/membership/detail/site_loss.hpp>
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
            out_ << heading << where_.names_of(where_.all() - p.voters) << "\n\n";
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
        out_ << r.system.text(*this) << "\nsurvives "
             << survived(analysis::tolerance_of(p), analysis::copies_of(p), "\n")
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
        bool const has_witnesses = !p.witnesses().empty();
        if (has_witnesses)
            out_ << "A witness never leads, and speeds up no write, however near it is.\n";
        table t{{"commit", "forward", "latency", "election", "priority"}};
        for (auto const& l : all)
            t.row("led by " + where_.name_of(l.node), {ms(l.commit), ms(l.forward), ms(l.latency),
                                                       ms(l.election), std::to_string(l.priority)});
        t.print(out_);
        out_ << "\nAfter the loss of a node or zone (the cluster stops if no quorum is left):\n";
        std::vector<std::string> heads{"next leader", "commit", "latency", "slowest election"};
        if (has_witnesses) heads.emplace_back("state");
        table losses{heads};
        auto const best = all.front().node;
        add_loss(losses, p, all, where_.name_of(best), analysis::only(best));
        for (auto const zone : analysis::zones_of(where_))
            if (auto const& name = zone_name(zone); !name.empty())
                add_loss(losses, p, all, name, zone);
        losses.print(out_);
        if (has_witnesses)
            out_ << "While exposed, a write goes first to the servers and then to a witness, which "
                    "adds a second\ndisk sync to these times.\n";
    }

    /// What an operator can do after the loss of each zone that has a voter.
    void zone_outcomes(analysis::placement const& p, bool has_sequential_terms) const {
        struct {
            analysis::placement const& system;
            bool commits(quorate::slot_set s) const { return system.commits[s]; }
            bool elects(quorate::slot_set s) const { return system.elects[s]; }
        } const rule{p};
        char const* before = "\n";
        for (auto const zone : analysis::zones_of(where_)) {
            if (zone_name(zone).empty() || (zone & p.voters).empty()) continue;
            auto const loss = quorate::membership::site_loss_of(
                rule, {p.voters, p.voters, p.witnesses()}, zone & p.voters, has_sequential_terms);
            out_ << std::exchange(before, "") << "If zone " << zone_name(zone)
                 << " is lost, the cluster " << to_text(loss) << ".\n";
        }
    }

    /// What a request costs at each node under the best leader.
    void requests(analysis::placement const& p, bool has_capacities) const {
        auto const leader = analysis::leaders_of(p).front();
        out_ << "\nLatency by the node that receives the request, if the leader is "
             << where_.name_of(leader.node) << ":\n";
        table t{{"write", "read by ReadIndex", "read under a lease"}};
        for (std::size_t i = 0; i < where_.nodes.size(); ++i) {
            if (where_.nodes[i].witness) continue;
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
        else if (auto const added = new_witnesses(a); !added.empty())
            out_ << witness_verdict(a, added) << " The new system has " << value(a.value) << ".\n";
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
            out_ << "\n  survives " << survived(step.survives, step.with_witnesses, "\n  ");
            if (!step.with_witnesses)
                out_ << "; a write is on at least " << step.copies
                     << (step.copies == 1 ? " node" : " nodes");
            out_ << '\n';
        }
        if (a.steps.size() > 1 && !has_zones())
            out_ << "No zones were named, so this assumes that nodes fail independently. If some "
                    "may fail together, name their zones.\n";
    }

    /// Compares the witnesses, if there are any, with servers in their place. Each node is down
    /// with the probability `down`.
    void witness_cost(analysis::placement const& p, double down = 0.01) const {
        auto const copies = analysis::copies_of(p);
        if (!copies) return;
        auto const servers = analysis::with_servers_only(p);
        auto const failures = std::to_string(analysis::tolerance_of(p).nodes);
        auto const [least, most] = analysis::availability_of(p, down);
        auto const who = where_.names_of(p.witnesses());
        bool const is_one = p.witnesses().size() == 1;
        out_ << (is_one ? "What the witness costs:\n" : "What the witnesses cost:\n");
        table t{{who + (is_one ? " as a witness" : " as witnesses"),
                 who + (is_one ? " as a server" : " as servers")}};
        t.row("node failures survived", {failures + " while protected", failures});
        t.row("disks that hold a write",
              {std::to_string(copies->while_protected) + ", or " +
                   std::to_string(copies->while_exposed) + " while exposed",
               std::to_string(analysis::smallest_quorum(p.commits))});
        if (!where_.round_trips.empty())
            t.row("mean latency with the best leader",
                  {ms(analysis::leaders_of(p).front().latency),
                   ms(analysis::leaders_of(servers).front().latency)});
        t.row("availability if each node is down " + fixed(100 * down, 2) + " % of the time",
              {fixed(least, 6) + " to " + fixed(most, 6), fixed(most, 6)});
        t.print(out_);
        out_ << "Once the servers cannot commit alone, the cluster is exposed until they have "
                "caught up.\nIf the servers with the newest writes stop meanwhile, it waits for "
                "them. If their disks are\nlost, so are those writes.\n";
        if (has_zones() && analysis::zones_of(where_).size() == 2 &&
            analysis::zones_with_servers(where_) == 2)
            out_ << "To survive the loss of any zone, the cluster needs a witness in a third "
                    "zone.\n";
        out_ << '\n';
    }

private:
    // The witnesses that have no vote in the present system.
    quorate::slot_set new_witnesses(analysis::advice const& a) const {
        auto added = where_.witnesses();
        for (auto const id : a.steps.front().decides.members())
            added = added - analysis::only(where_.position_of(id));
        return added;
    }
    std::string witness_verdict(analysis::advice const& a, quorate::slot_set added) const {
        auto const before = a.steps.front().survives;
        auto const after = a.steps.back().survives;
        auto const who =
            where_.names_of(added) + (added.size() == 1 ? " as a witness" : " as witnesses");
        if (after.nodes > before.nodes || (has_zones() && after.zones > before.zones))
            return "Add " + who + ", so that the cluster survives more failures.";
        return "With " + who +
               ", the system below survives no more failures than the current "
               "one.\nFollow these steps only if every node must vote.";
    }
    std::string number(double value) const { return significant(value, digits_); }
    std::string ms(double time) const { return number(time) + " ms"; }
    std::string names(quorate::slot_set nodes) const { return "{" + where_.names_of(nodes) + "}"; }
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
    // With witnesses, also where a write is, in clauses that each begin with `separator`.
    std::string survived(analysis::tolerance t, std::optional<analysis::write_copies> const& copies,
                         char const* separator) const {
        if (!copies) return survived(t);
        auto const* const when = t == analysis::tolerance{} ? ""
                                 : has_zones()              ? ", while protected"
                                                            : " while protected";
        return survived(t) + when + separator + analysis::disks_text(*copies) +
               analysis::zones_text(separator, *copies);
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
        std::vector cells{where_.names_of(next, " or "), ms(commit), ms(latency), ms(election)};
        if (!p.witnesses().empty())
            cells.emplace_back(left.front().is_exposed ? "exposed" : "protected");
        t.row("without " + name, std::move(cells));
    }

    std::ostream& out_;
    analysis::deployment const& where_;
    int digits_;
};

}  // namespace lab

#endif
