// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MODEL_OUTAGE_HPP
#define QUORATE_TEST_MODEL_OUTAGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <protocol/laws/changes.hpp>
#include <protocol/model/world.hpp>
#include <quorate/quorum_system.hpp>
#include <string>
#include <vector>

/// Which nodes a cluster can do without. The liveness checks leave these nodes down.
namespace model {

/// The last fault of a history. All messages in flight are lost.
struct outage {
    bool cuts_power = false;   ///< all nodes crash, and lose what is not on their disks
    quorate::slot_set down{};  ///< these nodes stay down; node n has slot n - 1

    bool is_down(quorate::node_id id) const { return down.contains(id.value - 1); }
};

/// Whether the remaining nodes can commit and elect by `c`, and by whatever must follow it.
template <class IsUp>
bool can_go_on(configuration const& c, bool cuts_power, IsUp is_up) {
    auto const decides = [&](electorate const& e) {
        auto const up = quorate::slots_where(e.quorum, [&](quorate::node_id id) {
            auto const* m = e.find(id);
            return m && is_up(m->who);
        });
        return quorate::commits(e.quorum, up) && quorate::elects(e.quorum, up);
    };
    if (!decides(c.current)) return false;
    if (!c.target || decides(*c.target)) return true;
    // A new leader abandons the change if it never hears from one of the new voters.
    return cuts_power && !c.joint && std::ranges::any_of(c.target->members, [&](auto const& m) {
               return c.target->is_voter(m.who) && !c.current.is_voter(m.who) && !is_up(m.who);
           });
}

/// Whether a remaining witness has a newer log than all remaining data voters. The cluster may then
/// wait for a node that is down. A law of the judge forbids that while the cluster is protected.
template <class Nodes>
bool is_witness_ahead(outage const& o, Nodes const& all) {
    quorate::log_id of_witnesses;
    quorate::log_id of_data_voters;
    for (auto const* n : all) {
        auto const& disk = o.cuts_power ? n->durable : n->written;
        auto const* const newest = disk.at(laws::newest_configuration(disk.log));
        if (o.is_down(n->self.id) || !newest) continue;
        if (quorate::is_witness(n->self.store))
            of_witnesses = std::max(of_witnesses, disk.last_id());
        else if (newest->configuration->is_voter(n->self) && !disk.is_half_installed())
            of_data_voters = std::max(of_data_voters, disk.last_id());
    }
    return of_data_voters < of_witnesses;
}

/// Whether the cluster must recover from this outage. The remaining nodes must be a quorum of the
/// newest committed configuration, and of each later one by which one of them may be elected.
template <class Terms>
bool is_tolerated(outage const& o, judge<Terms> const& law,
                  typename judge<Terms>::nodes const& all) {
    auto const& committed = law.committed.entries;
    if (committed.empty()) return false;  // perhaps only one node knows of the cluster
    if (is_witness_ahead(o, all)) return false;
    auto const is_up = [&](quorate::member_id who) {
        return !o.is_down(who.id) &&
               std::ranges::any_of(all, [&](auto const* n) { return n->self == who; });
    };
    auto const allows = [&](std::vector<model_entry> const& log) {
        auto const& newest = log[laws::newest_configuration(log).value - 1];
        return can_go_on(*newest.configuration, o.cuts_power, is_up);
    };
    return allows(committed) && std::ranges::all_of(all, [&](auto const* n) {
               auto const& disk = o.cuts_power ? n->durable : n->written;
               auto const* last = disk.at({committed.size()});
               bool const may_win = !o.is_down(n->self.id) && last && *last == committed.back();
               return !may_win || allows(disk.log);
           });
}

/// All sets of some, but not all, of so many nodes.
inline std::vector<quorate::slot_set> proper_subsets(std::size_t nodes) {
    std::vector<quorate::slot_set> sets;
    for (std::uint64_t bits = 1; bits < quorate::slot_set::first(nodes).bits(); ++bits)
        sets.emplace_back(bits);
    return sets;
}

/// Carries out the outage, and starts all nodes that do not stay down. Appends the equivalent
/// commands of a script to `commands`.
template <class Terms>
void suffer(core_world<Terms>& w, outage const& o, std::vector<std::string>& commands) {
    for (auto& [id, n] : w.nodes) {
        if (!n.core || !(o.cuts_power || o.is_down(id))) continue;
        commands.push_back("crash " + text(id));
        w.crash(n, 0);
    }
    if (!w.transit.empty()) commands.emplace_back("drop all");
    w.transit.clear();
    for (auto& [id, n] : w.nodes) {
        if (n.core || o.is_down(id)) continue;
        commands.push_back("restart " + text(id));
        w.restart(n);
    }
}

}  // namespace model

#endif
