// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_OPERATED_CLUSTERS_HPP
#define QUORATE_TEST_SIM_OPERATED_CLUSTERS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/sim/cluster.hpp>
#include <stdexcept>
#include <string>
#include <support/routine.hpp>
#include <tools/simulate/fleet.hpp>
#include <tools/simulate/fleet_operator.hpp>
#include <vector>

namespace quorate_test {

/// Nodes, of which the first three are the members.
struct routine_nodes : quorate::sim::cluster {
    using basic_cluster::basic_cluster;

    static quorum_type majority_of(std::vector<quorate::node_id> const& ids) {
        return quorum_type{ids};
    }
    void create() { start_all(); }
    bool runs(std::size_t n) const { return alive(n) && stopped(n).empty(); }
    node_type* find(std::size_t n) { return runs(n) ? &node(n) : nullptr; }
    quorate::sim::witness& group_oracle() { return oracle(); }
    void slow_down(std::size_t n, quorate::duration each) {
        run_of(n).cost_per_command = each;
        set_machine_latency(n, {each, each});
    }
    void write_at(std::size_t n, std::size_t size, auto told) {
        auto c = quorate::sim::registers_workload::command(world().dice(), clients().next_number(),
                                                           size);
        write_command(n, std::move(c), [told](quorate::error_code ec, auto const&) { told(ec); });
    }
};

/// The same with one group on hosts.
struct routine_hosts : quorate::sim::fleet {
    routine_hosts(std::uint64_t seed, quorate::sim::cluster_options const& o)
        : basic_fleet{seed, {.cluster = o, .small_state_bytes_max = seed % 2 * 65536}} {}

    static quorate::sim::fleet_quorum majority_of(std::vector<quorate::node_id> const& ids) {
        return quorate::sim::majority_among(ids);
    }
    void create() {
        auto const id = add_group().id();
        auto const quorum = majority_of(quorate::sim::first_ids(3));
        start_all();
        at(1).node->async_create(id, quorate::sim::members_of<quorate::first_member>(id, quorum),
                                 quorum, [](quorate::error_code) {});
    }
    bool runs(std::size_t n) { return at(n).alive() && at(n).started && at(n).stopped.empty(); }
    auto find(std::size_t n) { return runs(n) ? at(n).node->find(groups()[0].id()) : nullptr; }
    quorate::sim::witness& group_oracle() { return groups()[0].oracle(); }
    void slow_down(std::size_t n, quorate::duration each) {
        at(n).process->cost_per_command = each;
        at(n).machine_latency = {each, each};
    }
    void write_at(std::size_t n, std::size_t size, auto told) {
        refresh(groups()[0]).write(n, size, told);
    }
};

/// Either of them, as `routine` operates it.
template <class Nodes>
class operated {
public:
    static constexpr quorate::duration timeout = std::chrono::milliseconds{300};

    explicit operated(std::uint64_t seed) : dice_{seed}, c_{seed, draw_options(dice_)} {}

    void begin() {
        c_.create();
        c_.run_for(10 * timeout);
    }
    quorate::sim::random& dice() { return dice_; }
    std::size_t size() const { return c_.size(); }
    quorate::instant now() { return c_.world().now(); }
    void run_for(quorate::duration time, auto const& look) {
        auto const end = now() + time;
        c_.run_while(time, [&] { return look(), false; });
        if (c_.failed()) throw std::runtime_error{c_.oracle().violation()};
        c_.world().skip_to(end);
    }

    std::vector<routine_laws::node> nodes() {
        std::vector<routine_laws::node> all(size());
        for (std::size_t n = 1; n <= size(); ++n) {
            auto const node = c_.find(n);
            auto const s = node ? node->status() : quorate::node_status{};
            auto& seen = seen_[n - 1];
            if (auto const who = c_.group_oracle().identity(n); who.store) seen.who = who;
            committed_ = std::max(committed_, s.commit);
            if (node && seen.slow_until <= s.applied) c_.slow_down(n, {});
            // A host drops a replica that says it is removed.
            all[n - 1] = {.runs = c_.runs(n),
                          .leads_in = s.is_leader() ? s.term.value : 0,
                          .says_removed = s.removed || (c_.runs(n) && !node),
                          .replays = s.applied < seen.slow_until,
                          .last_write = seen.last_write};
        }
        for (std::size_t n = 1; n <= size(); ++n)
            if (auto const* const c = c_.group_oracle().configuration_at(n)) {
                all[n - 1].members = slots_of(c->now.members);
                all[n - 1].voters = slots_of(c->now.voters);
            }
        return all;
    }
    std::string describe() {
        std::string text;
        for (std::size_t n = 1; n <= size(); ++n)
            if (auto const node = c_.find(n))
                text +=
                    "\n  node " + std::to_string(n) + ": " + quorate::sim::describe(node->status());
        return text;
    }

    /// The state keeps the filler, so a snapshot has 24 chunks.
    void write(std::size_t n) {
        c_.write_at(n, 12000, [this, n, began = now()](quorate::error_code ec) {
            if (!ec) seen_[n - 1].last_write = began;
        });
    }
    void crash(std::size_t n) { c_.crash_now(n, quorate::sim::crash::process); }
    void stop(std::size_t n) { c_.stop(n); }
    void start(std::size_t n, auto time_per_entry) {
        auto const base = quorate::log_index{c_.group_oracle().at(n).durable().base};
        c_.start(n);
        seen_[n - 1].slow_until = committed_;
        c_.slow_down(n, time_per_entry(committed_ - std::min(base, committed_)));
    }
    void set_fetch_fault(std::size_t n, fetch_fault f) {
        auto& chunks = c_.net().chunks_to(n);
        chunks = {};
        if (f == fetch_fault::fails_at_once) chunks.lost_from = 0;
        if (f == fetch_fault::fails_later) chunks.lost_from = 2;
        if (f == fetch_fault::slow || f == fetch_fault::slow_twice) chunks.bytes_per_ms = 3;
    }
    void transfer(std::size_t n, std::size_t to) {
        c_.find(n)->async_transfer_leadership({to}, [](quorate::error_code) {});
    }

    std::vector<quorate::wanted_member> draw_members() {
        std::vector<quorate::wanted_member> all;
        while (all.empty())
            for (std::size_t n = 1; n <= size(); ++n)
                if (dice_.chance(2, 3))
                    all.push_back({.id = {n},
                                   .address = quorate::sim::network::address_of(n),
                                   .priority = dice_.chance(1, 6)});
        return all;
    }
    void change(std::size_t n, std::vector<quorate::wanted_member> const& members) {
        std::vector<quorate::node_id> ids;
        ids.reserve(members.size());
        for (auto const& m : members) ids.push_back(m.id);
        result_.reset();
        c_.find(n)->async_change_membership({members, Nodes::majority_of(ids)},
                                            [this](quorate::error_code ec, auto const&) {
                                                result_ = static_cast<quorate::errc>(ec.value());
                                            });
    }
    std::optional<quorate::errc> change_result() const { return result_; }

private:
    struct history {
        quorate::member_id who;  ///< the newest store, also if a host has dropped it
        quorate::log_index slow_until;
        quorate::instant last_write;
    };

    static quorate::sim::cluster_options draw_options(quorate::sim::random& dice) {
        quorate::sim::cluster_options o{.nodes = 4 + dice.below(2), .members = 3};
        o.machine = quorate::sim::latency{};
        o.core.election_timeout = timeout;
        o.core.heartbeat_interval = timeout / 5;
        o.core.message_entries_max = quorate::sim::pick(dice, 2U, 8192U);
        o.snapshot_log_bytes = quorate::sim::pick(dice, 50'000U, 500'000U, 64U << 20U);
        return o;
    }
    quorate::slot_set slots_of(std::vector<quorate::member_id> const& members) const {
        quorate::slot_set slots;
        for (auto const who : members)
            if (seen_[who.id.value - 1].who == who) slots.insert(who.id.value - 1);
        return slots;
    }

    quorate::sim::random dice_;
    std::optional<quorate::errc> result_;
    std::vector<history> seen_{quorate::sim::nodes_max};
    quorate::log_index committed_;
    Nodes c_;  // last, because its handlers use the others
};

}  // namespace quorate_test

#endif
