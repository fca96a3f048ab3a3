// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_OPERATOR_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_OPERATOR_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <list>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/sim/random.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "fleet.hpp"

namespace quorate::inline v1::sim {

/// A majority of these hosts, without a lease.
inline fleet_quorum majority_among(std::vector<node_id> const& ids) {
    return {flexible{ids, thresholds::majority_of(ids.size())}, duration{}};
}
/// The list for `async_create` or `async_change_membership`, with a preferred leader.
template <class Member>
std::vector<Member> members_of(group_id group, fleet_quorum const& quorum,
                               slot_set witnesses = {}) {
    std::vector<Member> all;
    for (node_id const id : quorum.members()) all.push_back({id, network::address_of(id.value)});
    for (Member& m : all) m.witness = witnesses.contains(m.id.value - 1);
    spread_leader(group, all, quorum);
    return all;
}

/// The program that manages a fleet. It creates, moves and destroys groups, repeats the calls that
/// fail, and restarts hosts, all as the manual says.
class fleet_operator {
public:
    enum class phase : std::uint8_t { creating, living, destroying, destroyed };

    explicit fleet_operator(fleet& f) : fleet_{f} {}

    phase phase_of(fleet_group const& g) const { return tasks_[g.id().value - 1].at; }
    /// Whether a call about this group is in flight at a process that lives.
    bool is_busy(fleet_group const& g) const {
        return std::ranges::any_of(calls_, [&](call const& c) { return c.is_about(g); });
    }
    /// Whether every call has completed, and every group lives or is destroyed.
    bool is_done(fleet_group const& g) const {
        return !is_busy(g) && (phase_of(g) == phase::living || phase_of(g) == phase::destroyed);
    }

    /// Creates a group from these hosts. Each repeats its call until one has succeeded.
    fleet_group& create(fleet_quorum const& quorum, std::vector<node_id> creators) {
        auto& g = fleet_.add_group();
        tasks_.push_back({quorum, std::move(creators)});
        continue_creation(g);
        return g;
    }
    /// Asks the leader once for this membership. Returns false if there is none.
    bool move(fleet_group& g, fleet_quorum const& quorum) {
        auto const n = wake_leader(g);
        if (n == 0) return false;
        g.node(n).async_change_membership(
            {members_of<wanted_member>(g.id(), quorum, witnesses()), quorum},
            begin(g, n, [this](error_code ec) { fleet_.counts().fleet.moved += ec ? 0U : 1U; }));
        return true;
    }
    /// Precondition: the group lives.
    void destroy(fleet_group& g) {
        task_of(g).at = phase::destroying;
        g.oracle().may_lose_voters = true;
        continue_destruction(g);
    }
    /// Precondition: host n is serving.
    void drop(fleet_group& g, std::size_t n) {
        fleet_.at(n).node->async_drop(g.id(), begin(g, n, [](error_code) {}));
    }

    /// Repeats the calls that have failed or were lost in a crash. Ignores groups that a test has
    /// added by itself, which must come after those of `create`.
    void resume() {
        for (std::size_t i = 0; i < tasks_.size(); ++i) {
            auto& g = fleet_.groups()[i];
            if (phase_of(g) == phase::creating) continue_creation(g);
            if (phase_of(g) == phase::destroying) continue_destruction(g);
        }
    }
    /// Whether host n has stopped, or one of its nodes has. Only its disk may have caused that.
    bool needs_restart(std::size_t n) {
        auto& h = fleet_.at(n);
        if (!fleet_.is_serving(n)) return !h.process || !h.stopped.empty();
        for (auto const& t : h.node->status().troubles) {
            auto const node = t.what == trouble::stopped ? h.node->find(t.group) : nullptr;
            auto const why = node ? node->status().failure : failure{};
            // The host itself restarts a node that came second in creating its group.
            if (!why || why.code == errc::wrong_cluster) continue;
            if (!is_from_disk(n, why.code))
                fleet_.groups()[t.group.value - 1].oracle().fail_at(
                    n, "stopped by itself: " + why.text);
            return true;
        }
        return false;
    }
    void restart(std::size_t n) {
        fleet_.end_process(n);
        fleet_.at(n).disk.faults = {};
        fleet_.start(n);
    }

private:
    struct task {
        fleet_quorum first;
        std::vector<node_id> creators;
        phase at = phase::creating;
        bool is_created = false;
        std::size_t wakes = 0;
        std::set<std::size_t> destroyers{};  ///< the hosts that were asked to destroy the group
    };
    struct call {
        group_id group;
        process const* where;
        bool is_about(fleet_group const& g) const { return group == g.id() && !where->dead; }
    };
    template <class F>
    struct completion {
        fleet_operator* self;
        std::list<call>::iterator which;
        F then;

        void operator()(error_code ec, change_report const& = {}) {
            self->fleet_.world().fold(which->group.value + static_cast<std::uint64_t>(ec.value()));
            self->calls_.erase(which);
            then(ec);
        }
    };

    /// Whether host n's disk explains the error. A node that can read none of its snapshots
    /// reports store_corrupt, and changes nothing.
    bool is_from_disk(std::size_t n, error_code why) {
        auto const& h = fleet_.at(n);
        return h.may_stop_with(why) ||
               (why == errc::store_corrupt && h.disk.told.reads != h.told_before.reads);
    }
    slot_set witnesses() const { return fleet_.options().cluster.witnesses; }
    task& task_of(fleet_group const& g) { return tasks_[g.id().value - 1]; }
    template <class F>
    completion<F> begin(fleet_group const& g, std::size_t n, F then) {
        return {this, calls_.insert(calls_.end(), {g.id(), fleet_.at(n).process}), std::move(then)};
    }
    /// A group may hold its election only once it is called.
    std::size_t wake_leader(fleet_group& g) {
        auto const n = fleet_.refresh(g).leader();
        auto const all = g.replicas();
        if (n == 0 && !all.empty()) g.read(all[task_of(g).wakes++ % all.size()]);
        return n;
    }

    void continue_creation(fleet_group& g) {
        auto& t = task_of(g);
        if (t.is_created && !is_busy(g)) {
            t.at = phase::living;
            ++fleet_.counts().fleet.created;
        }
        for (auto const [n] : t.creators) {
            auto const is_here = [&, at = n](call const& c) {
                return c.is_about(g) && c.where->node == at;
            };
            if (t.is_created || !fleet_.is_serving(n) || std::ranges::any_of(calls_, is_here))
                continue;
            fleet_.at(n).node->async_create(
                g.id(), members_of<first_member>(g.id(), t.first, witnesses()), t.first,
                begin(g, n, [this, &g, &t, at = n](error_code ec) {
                    t.is_created = t.is_created || !ec;
                    bool const is_late = ec == errc::wrong_cluster && t.creators.size() != 1;
                    if (ec && ec != errc::not_running && !is_late && !is_from_disk(at, ec))
                        g.oracle().fail_at(
                            at, "O22: async_create fails without a fault that explains it: " +
                                    std::string{message_of(ec)});
                }));
        }
    }
    void continue_destruction(fleet_group& g) {
        if (is_busy(g)) return;
        if (g.oracle().is_destroyed()) {
            task_of(g).at = phase::destroyed;
            ++fleet_.counts().fleet.destroyed;
            return;
        }
        auto const n = wake_leader(g);
        auto& asked = task_of(g).destroyers;
        // A host finishes an interrupted destruction by itself, and only its disk shows that.
        for (auto const host : asked)
            if (n == 0 && fleet_.is_serving(host) && !g.started(host)) fleet_.inspect(host);
        if (n == 0) return;
        asked.insert(n);
        fleet_.at(n).node->async_destroy(
            g.id(), majority_among({{n}}), begin(g, n, [this, &g, n](error_code ec) {
                if (ec) return;
                fleet_.inspect(n);
                if (!g.oracle().is_destroyed())
                    g.oracle().fail_at(n,
                                       "O22: async_destroy succeeded, but the replica would return "
                                       "after a power loss");
            }));
    }

    fleet& fleet_;
    std::deque<task> tasks_;  ///< by group
    std::list<call> calls_;   ///< that have not completed
};

}  // namespace quorate::inline v1::sim

#endif
