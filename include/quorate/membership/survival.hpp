// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_SURVIVAL_HPP
#define QUORATE_MEMBERSHIP_SURVIVAL_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/deciders.hpp>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/finding.hpp>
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

/// What a configuration survives. With witnesses, the figures hold while the cluster is protected.
/// If it is always exposed, they are those of the worst case.
struct survival {
    node_list voters;                         ///< the slots of `what` are places in this list
    std::optional<system_analysis> what;      ///< none for more than 16 voters
    std::vector<std::string> zones_lost;      ///< if one of these is down, the cluster stops
    std::vector<std::string> zones_survived;  ///< if one of these is down, it goes on
    std::optional<analysis::write_copies> copies{};  ///< only if a voter is a witness
    std::optional<copy_count> zones_with_copy{};     ///< only if every data voter has a zone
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
    auto const all = out.voters.all();
    voter_facts const facts{all, all, witnesses};
    // An exposed cluster elects no leader without a server that has the newest entry.
    struct {
        deciders<Quorum> const& rule;
        voter_facts const& facts;
        bool exposed;
        std::vector<node_id> const& members() const { return rule.members(); }
        bool commits(slot_set up) const { return rule.commits(up); }
        bool elects(slot_set up) const {
            return rule.elects(up) &&
                   !(exposed && effect_of_loss(rule, facts, facts.any() - up).loses_writes);
        }
    } const analyzed{voters, facts, is_exposed(voters, facts)};
    if (quorums::is_enumerable(count)) out.what = analyze(analyzed);
    std::vector<slot_set> units;
    auto unplaced = all - witnesses;
    for (auto const& [name, lost] : places) {
        bool const stops = effect_of_loss(voters, facts, lost).stops_writes;
        (stops ? out.zones_lost : out.zones_survived).push_back(name);
        units.push_back(lost);
        unplaced = unplaced - lost;
    }
    if (unplaced.empty()) out.zones_with_copy = count_copies(voters, all, witnesses, units);
    return out;
}

/// Such as "a write is in at least 2 zones, or in 1 while exposed".
inline std::string zone_copies_text(copy_count const& zones) {
    auto text = zones.while_protected == 1
                    ? std::string{"a write can be in only one zone"}
                    : "a write is in at least " + std::to_string(zones.while_protected) + " zones";
    if (zones.while_exposed == zones.while_protected) return text;
    return text + ", or in " + std::to_string(zones.while_exposed) + " while exposed";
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
        auto const& copies = survived.zones_with_copy;
        return when + ": " + to_text(c) + "\n  " + to_text(survived) + "\n" +
               (copies ? "  " + zone_copies_text(*copies) + "\n" : "");
    };
    auto out = line("now", now);
    for (std::size_t i = 0; i < p.steps.size(); ++i)
        out += line("step " + std::to_string(i + 1) + " of " + std::to_string(p.steps.size()),
                    p.steps[i]);
    return p.steps.empty() ? out + "there is nothing to change\n" : out;
}

}  // namespace quorate::inline v1::membership

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
