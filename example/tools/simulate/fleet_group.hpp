// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_GROUP_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_GROUP_HPP

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <quorate/host.hpp>
#include <quorate/sim/detail/client_calls.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/subject.hpp>
#include <utility>
#include <vector>
#include "fleet_policies.hpp"

namespace quorate::inline v1::sim {

template <class Subject>
using basic_fleet_host = quorate::host<ledger<typename Subject::machine>, fleet_policies>;

/// One group of a fleet, as its clients see it. It offers what `services` needs of a cluster. The
/// replica of host n is node n.
template <class Subject>
class basic_fleet_group {
public:
    using node_type = typename basic_fleet_host<Subject>::node_type;
    using node_pointer = decltype(std::declval<basic_fleet_host<Subject>>().find({}));
    using history_type = client_calls<typename Subject::machine, typename Subject::workload>;

    basic_fleet_group(group_id id, sim::world& w, group_witness& oracle, cluster_options const& o)
        : id_{id}, world_{w}, oracle_{oracle}, options_{o}, seats_(o.nodes + 1) {}

    group_id id() const { return id_; }
    sim::world& world() { return world_; }
    group_witness& oracle() { return oracle_; }
    history_type& clients() { return clients_; }
    cluster_options const& options() const { return options_; }
    std::size_t size() const { return options_.nodes; }

    /// Host n has this node for the group now; null if it has none.
    void see(std::size_t n, node_pointer found, sim::clock const& clock) {
        auto& s = seats_[n];
        s.is_current = found != nullptr;
        if (!found || found == s.node) return;
        s.node = std::move(found);
        s.clock = clock;
        s.run = &runs_.emplace_back(process{.node = static_cast<std::uint32_t>(n), .context = {}});
    }
    void on_process_ended(std::size_t n) {
        seats_[n] = {};
        for (auto& run : runs_) run.dead = run.dead || run.node == n;
    }

    /// Whether host n had a node when `see` was last called. The functions below require that.
    bool started(std::size_t n) const { return seats_[n].is_current; }
    node_type& node(std::size_t n) { return *seats_[n].node; }
    /// Stands for that node in the history. It dies only with the host's process, because a node
    /// that stops must complete its calls.
    process const& run_of(std::size_t n) const { return *seats_[n].run; }
    sim::clock const& clock_of(std::size_t n) const { return *seats_[n].clock; }
    node_status status(std::size_t n) const { return seats_[n].node->status(); }

    /// Calls `told(error_code)` afterwards, unless the process dies first.
    template <class Told>
    std::uint64_t write(std::size_t n, std::size_t size, Told told) {
        return clients_.write(
            node(n), run_of(n),
            Subject::workload::command(world_.dice(), clients_.next_number(), size),
            [told = std::move(told)](error_code ec, auto const&) { told(ec); });
    }
    std::uint64_t read(std::size_t n) { return clients_.read(node(n), run_of(n)); }
    template <class Condition>
    std::uint64_t read(std::size_t n, Condition const& c, std::uint64_t floor) {
        return clients_.read(node(n), run_of(n), c, floor);
    }
    std::uint64_t known_at(instant when) const { return clients_.known_at(when); }

    /// The hosts that have a node.
    std::vector<std::size_t> replicas() const {
        std::vector<std::size_t> all;
        for (std::size_t n = 1; n <= size(); ++n)
            if (started(n)) all.push_back(n);
        return all;
    }
    /// The host whose node leads in the newest term; 0 if there is none.
    std::size_t leader() const {
        std::size_t best = 0;
        term newest;
        for (auto const n : replicas())
            if (auto const s = status(n); s.is_leader() && newest <= s.term) {
                best = n;
                newest = s.term;
            }
        return best;
    }

private:
    struct seat {
        node_pointer node;  ///< the newest one, even if the host has let go of it
        process const* run = nullptr;
        std::optional<sim::clock> clock;
        bool is_current = false;
    };

    group_id id_;
    sim::world& world_;
    group_witness& oracle_;
    cluster_options const& options_;
    history_type clients_{world_, oracle_};
    std::vector<seat> seats_;  ///< by host; 0 is no host
    std::deque<process> runs_;
};

using fleet_host = basic_fleet_host<default_subject>;
using fleet_group = basic_fleet_group<default_subject>;

}  // namespace quorate::inline v1::sim

#endif
