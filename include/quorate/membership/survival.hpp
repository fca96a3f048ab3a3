// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_SURVIVAL_HPP
#define QUORATE_MEMBERSHIP_SURVIVAL_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/configuration_text.hpp>
#include <quorate/membership/laws.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/finding.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <vector>

/// What each step of a plan survives: for an operator, to look before changing.
namespace quorate::inline v1::membership {

/// Nodes that fail together: a rack, a data centre.
struct zone {
    std::string name;
    std::vector<node_id> nodes;
};

/// The voters of a configuration, and which sets of them decide: in both halves, if it is joint.
/// Slots are places in `voters()`. Refers to the configuration, which must outlive it.
template <class Quorum>
class deciders {
public:
    explicit deciders(configuration<Quorum> const& c)
        : first_{c.current},
          second_{c.joint ? *c.target : c.current},
          ground_{first_, second_, first_.stores(), second_.stores()} {
        for (member_id who : ground_.nodes().nodes()) ids_.push_back(who.id);
    }

    node_list const& voters() const { return ground_.nodes(); }
    std::vector<node_id> const& members() const { return ids_; }
    bool commits(slot_set s) const { return decides_in_both(question::commits, s); }
    bool elects(slot_set s) const { return decides_in_both(question::elects, s); }

private:
    bool decides_in_both(question which, slot_set s) const {
        return quorums::decides(first_, which, ground_.in_first()(s)) &&
               quorums::decides(second_, which, ground_.in_second()(s));
    }

    held_seats<Quorum> first_;
    held_seats<Quorum> second_;
    quorums::ground<held_seats<Quorum>, held_seats<Quorum>> ground_;
    std::vector<node_id> ids_;
};

/// The rule of `deciders` in the worst case of a cluster that leans on the witnesses `leaned_on`.
/// They vote for no server that lacks their newest entry, so an election also needs a data voter of
/// every commit quorum (rule: witness-keeps-positions). Refers to `rule`, which must outlive it.
template <class Quorum>
struct leaning_rule {
    deciders<Quorum> const& rule;
    slot_set leaned_on;

    std::vector<node_id> const& members() const { return rule.members(); }
    bool commits(slot_set s) const { return rule.commits(s); }
    bool elects(slot_set s) const {
        return rule.elects(s) &&
               (leaned_on.empty() || !rule.commits((rule.voters().all() - s) | leaned_on));
    }
};

/// What a configuration survives. With witnesses, the figures hold while the cluster is protected.
/// If it is always exposed, they are those of the worst case.
struct survival {
    node_list voters;                         ///< the slots of `what` are places in this list
    std::optional<system_analysis> what;      ///< none for more than 16 voters
    std::vector<std::string> zones_lost;      ///< if one of these is down, the cluster stops
    std::vector<std::string> zones_survived;  ///< if one of these is down, it goes on
    std::optional<analysis::write_copies> copies{};  ///< only if a voter is a witness
};

/// Analyses a configuration, and tries the loss of each zone, one at a time.
template <class Quorum>
survival survival_of(configuration<Quorum> const& c, std::span<zone const> zones = {}) {
    deciders const voters{c};
    survival out{voters.voters(), std::nullopt, {}, {}};
    auto const count = out.voters.size();
    slot_set witnesses;
    for (std::size_t slot = 0; slot < count; ++slot)
        if (is_witness(out.voters.nodes()[slot].store)) witnesses.insert(slot);
    std::vector<analysis::zone_slots> places;
    for (zone const& z : zones) {
        auto const is_in = [&](node_id id) {
            return std::ranges::find(z.nodes, id) != z.nodes.end();
        };
        places.push_back({z.name, slots_where(voters, is_in)});
    }
    auto const commits = [&](slot_set s) { return voters.commits(s); };
    if (!witnesses.empty()) out.copies = analysis::copies_of(commits, count, witnesses, places);
    bool const leans = out.copies && out.copies->is_always_exposed;
    leaning_rule<Quorum> const rule{voters, leans ? witnesses : slot_set{}};
    if (quorums::is_enumerable(count)) out.what = analyze(rule);
    for (auto const& [name, down] : places)
        (survives(rule, down) ? out.zones_survived : out.zones_lost).push_back(name);
    return out;
}

/// One line for people.
inline std::string to_text(survival const& s) {
    using analysis::failures_text;
    bool const leans = s.copies && s.copies->is_always_exposed;
    bool const needs_protection = s.copies && !leans;
    std::string out = leans ? "exposed, because the servers cannot commit without a witness; " : "";
    if (s.what) {
        auto const& works = s.what->works;
        auto const writes = s.what->commits.failures_survived;
        auto const elections = s.what->elects.failures_survived;
        out += "survives " + failures_text(works.failures_survived);
        if (needs_protection && works.failures_survived != 0) out += " while protected";
        if (writes != elections)
            out += " (writing: " + failures_text(writes) +
                   ", electing: " + failures_text(elections) + ")";
        if (s.copies) out += "; " + analysis::disks_text(*s.copies);
        if (!works.indispensable.empty())
            out +=
                (leans ? "; can stop without any one of " : "; cannot work without any one of ") +
                to_text(s.voters, works.indispensable);
        if (auto const& dead = s.what->dead_partitions; dead && !dead->empty()) {
            auto const side = dead->front();
            bool const is_one = dead->size() == 1;
            out += "; " + std::to_string(dead->size()) +
                   (is_one ? " network partition " : " network partitions ") +
                   (leans    ? "can stop"
                    : is_one ? "stops"
                             : "stop") +
                   " it, such as " + to_text(s.voters, side) + " | " +
                   to_text(s.voters, s.voters.all() - side);
        }
    } else {
        out += "too many voters to compute which failures it survives";
    }
    out += analysis::names_text(needs_protection ? "; while protected, " : "; ",
                                "any one of these zones may fail", s.zones_survived);
    out += analysis::names_text("; ", "zones that MUST NOT fail", s.zones_lost);
    return s.copies ? out + analysis::zones_text("; ", *s.copies) : out;
}

/// Adds the nodes that have a zone to `zones`, unless they are in that zone already.
inline void add_zones(std::vector<zone>& zones, std::vector<placement> const& placements) {
    for (placement const& p : placements) add_to_zone(zones, p.zone, p.id);
}

/// For people: the configuration as it is and after each step of the plan, with what each survives.
/// Without `zones`, it uses those that each configuration has stored.
template <class Quorum>
std::string describe(plan<Quorum> const& p, configuration<Quorum> const& now,
                     std::span<zone const> zones = {}) {
    auto const line = [&](std::string const& when, configuration<Quorum> const& c) {
        std::vector<zone> stored;
        add_zones(stored, c.current.placements);
        if (c.target) add_zones(stored, c.target->placements);
        auto const survived = survival_of(c, zones.empty() ? std::span<zone const>{stored} : zones);
        return when + ": " + to_text(c) + "\n  " + to_text(survived) + "\n";
    };
    auto out = line("now", now);
    for (std::size_t i = 0; i < p.steps.size(); ++i)
        out += line("step " + std::to_string(i + 1) + " of " + std::to_string(p.steps.size()),
                    p.steps[i]);
    return p.steps.empty() ? out + "there is nothing to change\n" : out;
}

}  // namespace quorate::inline v1::membership

#endif
