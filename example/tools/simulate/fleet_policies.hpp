// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_POLICIES_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_POLICIES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/hosting/detail/hosted_policies.hpp>
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/policies.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// The quorum system of all groups of a fleet. Its values are majorities and other thresholds, each
/// with or without a lease, so one engine runs them all.
using fleet_quorum = leased<flexible>;
using fleet_entries = entries_of<fleet_quorum, sequential_terms>;

/// The witness of one group of a fleet, whose replicas come and go (O22).
class group_witness : public witness {
public:
    using witness::witness;

    /// Whether the program has asked to destroy the group, or to drop a member.
    bool may_lose_voters = false;
    /// Whether a catalog may write the first entry into the log of a replica that is stopped.
    bool may_be_seeded = false;
    /// Stores whose seats a change has vacated. It gives the seat back if it fails, although the
    /// store may have been dropped by then.
    std::set<incarnation> vacated;

    std::size_t dropped() const { return dropped_.size(); }
    /// Whether the only member has dropped its replica.
    bool is_destroyed() const { return is_destroyed_; }
    /// The durable log of that host has this store for the group; none if it has no replica.
    void on_store(std::size_t node, incarnation store) {
        if (dropped_.contains(store))
            return fail_at(node, "O22: a replica that this host dropped has reappeared in its log");
        auto const before = identity(node);
        if (!before.store || before.store == store) return;
        if (!may_lose_voters && !vacated.contains(before.store) && is_needed(before))
            return fail_at(node, "O22: this host dropped its replica, which is still a voter");
        auto const* const last = configuration_at(node);
        if (last && !last->goal && last->now.members == std::vector{before}) is_destroyed_ = true;
        dropped_.insert(before.store);
        on_wipe(node);
    }
    /// The durable log of that host has this image. No node has staged a first entry that a catalog
    /// has written, so the shadow gets it here.
    void on_image(std::size_t node, hosting::group_image const& image) {
        on_store(node, image.store);
        auto const& known = at(node).staged();
        if (!may_be_seeded || !at(node).store() || !known.log.empty() ||
            image.log.last() != log_index{1})
            return;
        using kind = shadow::operation::kind;
        auto const found = image.log.contents();
        if (!known.cluster) on_stage(node, {.what = kind::bind, .cluster = found.identity.cluster});
        if (known.ballot != found.ballot) on_stage(node, {kind::ballot, found.ballot});
        entry_runs runs;
        image.log.load({1}, 1, UINT32_MAX, runs);
        for_each_entry(runs.front(), [&](entry_view const& e) {
            auto const number =
                configurations().number_of(e.payload, &fleet_entries::configuration_of);
            stamp const first{e.header.term, e.header.crc, 0, number, e.header.encoded_size()};
            on_stage(node, {.what = kind::append, .entries = {first}});
        });
    }

private:
    /// Whether it votes in every configuration that decides or may decide.
    bool is_needed(member_id who) const {
        std::size_t rules = 0;
        std::size_t votes = 0;
        for_each_effective_rule([&](decision_rule const& rule) {
            ++rules;
            if (std::ranges::count(rule.voters, who) != 0) ++votes;
        });
        return rules != 0 && votes == rules;
    }

    std::set<incarnation> dropped_;
    bool is_destroyed_ = false;
};

/// The observer of a simulated host. It connects each replica with the witness of its group.
struct fleet_observer : observer {
    std::map<group_id, group_witness>* oracles = nullptr;
    process* owner = nullptr;

    fleet_observer for_group(group_id group) const {
        return {{&oracles->at(group).snapshots}, oracles, owner};
    }
    void on_replica_batch(bool is_routine) const {
        ++owner->replica_batches;
        if (!is_routine) ++owner->upkeep_batches;
    }

    /// Puts the store of each replica under observation; see hosting::observed_by.
    template <class Store>
    struct store_hook {
        using type = observed_store<Store, fleet_entries>;

        static typename type::options options(fleet_observer& by, group_id group,
                                              typename Store::options inner) {
            auto& oracle = by.oracles->at(group);
            if (!by.owner->dead) oracle.on_image(by.owner->node, *inner.image);
            return {std::move(inner), &oracle, by.owner};
        }
        static auto& log_of(auto const& o) { return *o.inner.log; }
    };
};

/// The parts of a host in the simulated world.
struct fleet_policies : policies_of<fleet_quorum, sequential_terms, log_stores::wal<files>> {
    using log_store = log_stores::wal<sim::files>;
    using observer = fleet_observer;
};

}  // namespace quorate::inline v1::sim

#endif
