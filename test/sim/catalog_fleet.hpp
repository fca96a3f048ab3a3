// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_FLEET_HPP
#define QUORATE_TEST_SIM_CATALOG_FLEET_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/catalog.hpp>
#include <set>
#include <string>
#include <tools/simulate/fleet.hpp>
#include <utility>
#include <vector>
#include "catalog_laws.hpp"

namespace quorate_test::cataloged {

using std::chrono::milliseconds;
using std::chrono::seconds;
using tally = std::map<std::string, std::uint64_t>;

inline constexpr duration stable_after = milliseconds{600};
inline constexpr duration dead_after = seconds{2};

inline slot_set only(std::size_t host) { return slot_set{std::uint64_t{1} << (host - 1)}; }

struct layout {
    std::size_t hosts = 4;
    std::size_t listed = 3;    ///< the first hosts; 0: they adopt a catalog
    std::uint64_t groups = 2;  ///< `first_groups`
    std::string zones{};       ///< a letter for each host; empty: none has a zone
    slot_set witnesses{};
    std::uint32_t replicas = 3;
    std::uint32_t catalog_replicas = 3;
    std::uint32_t moves_max = 32;
    std::uint64_t snapshot_log_bytes = 4096;
    duration disk_most = milliseconds{3};
    duration remove_after{};
    duration dead_after = cataloged::dead_after;

    sim::fleet_options options() const {
        sim::fleet_options o;
        o.cluster.nodes = hosts;
        o.cluster.core.election_timeout = milliseconds{300};
        o.cluster.core.heartbeat_interval = milliseconds{100};
        o.cluster.witnesses = witnesses;
        o.cluster.snapshot_log_bytes = snapshot_log_bytes;
        o.cluster.disk.most = disk_most;
        return o;
    }
};

/// Hosts that each have a catalog, and the oracles that hold at all times (O36, O37, O39). They
/// read the replicas' logs, and never a catalog's records.
class catalog_fleet : public sim::fleet {
public:
    using catalog_type = quorate::catalog<sim::fleet_policies>;

    /// What the test has done to a host.
    struct host_fate {
        host_state state = host_state::active;
        bool is_lost = false;       ///< with its disk
        bool is_full = false;       ///< from its next start on
        bool has_new_disk = false;  ///< and has not joined yet
        bool was_gone = false;      ///< the operator has said so at some time
        std::uint32_t groups_max = 1000;
    };
    /// One number: that of a group, or one that a catalog may take.
    struct watched {
        catalog_fleet* fleet;
        group_id id;
        sim::group_witness* oracle;
        cluster_id uuid{};
        bool may_shrink = false;
        std::optional<decision_rule> before{};  ///< its last change
    };

    catalog_fleet(std::uint64_t seed, layout l)
        : sim::fleet{seed, l.options()}, plan{std::move(l)} {
        for (std::uint64_t i = 0; i < catalogs_max; ++i)
            watch_catalog({hosting::group_number_max - i});
        while (groups().size() < plan.groups) next_group();
        before_open = [this](std::size_t n, host_type& h) {
            at(n).companion = {new catalog_type{h, options_of(n)},
                               [](void* c) { delete static_cast<catalog_type*>(c); }};
        };
        adjust_options = [this](auto& o) {
            o.groups_max = fates[o.id.value].groups_max;
            if (fates[o.id.value].is_full) o.live_bytes_max = 1;
        };
    }

    layout plan;
    std::array<host_fate, sim::nodes_max + 1> fates{};
    std::map<group_id, watched> numbers;
    tally reached;
    std::uint64_t steps = 0;    ///< what the stores of all replicas have opened, staged and synced
    std::uint64_t changes = 0;  ///< configurations that leaders have appended
    std::set<cluster_id> catalogs;  ///< all that were ever created
    std::size_t catalogs_allowed = 1;
    int unanswered_rebuilds = 0;  ///< attempts of the newest request
    std::set<incarnation> lost_stores;
    bool is_paused = false;
    /// If set, it gets the rules before and after each change that a leader begins.
    std::function<void(watched&, decision_rule const&, decision_rule const&)> judge_change;

    instant now() { return world().now(); }
    catalog_type& catalog(std::size_t n) {
        return *static_cast<catalog_type*>(at(n).companion.get());
    }
    bool is_joining(std::size_t n) {
        return driver::engine_access::of(*at(n).node)->summary().is_joining;
    }
    std::vector<std::size_t> serving() const {
        std::vector<std::size_t> all;
        for (std::size_t n = 1; n <= size(); ++n)
            if (is_serving(n)) all.push_back(n);
        return all;
    }
    sim::fleet_group& group(std::uint64_t number) { return refresh(groups()[number - 1]); }
    sim::fleet_group& next_group() {
        auto& g = add_group();
        listen(g.id(), g.oracle());
        return g;
    }
    /// The newest catalog has the lowest number.
    watched& newest_catalog() {
        for (auto& [id, w] : numbers)
            if (!w.oracle->has_ledger && w.uuid) return w;
        return numbers.rbegin()->second;
    }
    /// The host that has appended the newest entry of the newest catalog; 1 before there is one.
    std::size_t catalog_leader() const { return catalog_leader_; }

    void note(std::string const& text) {
        story_ +=
            "\n  " + std::to_string(now().time_since_epoch() / milliseconds{1}) + " ms: " + text;
    }
    /// The first violation, with all that has led to it; empty if there is none.
    std::string failure() {
        if (!failed()) return {};
        for (auto const n : serving()) {
            auto const s = catalog(n).status();
            note("host " + std::to_string(n) + " reports: " + s.text);
            for (auto const& t : s.troubles)
                if (s.leader.value == n)
                    note("  group " + std::to_string(t.group.value) + ": " + t.text);
        }
        return oracle().violation() + story_;
    }
    /// The catalog may have a wrong picture of the hosts until a little after this time. It may
    /// also get a new leader, or abandon its orders, and then does not count the earlier moves.
    void disturb(duration lasts = {}) {
        moving_.clear();
        calm_at_ = std::max(calm_at_, now() + lasts + timeouts(6));
    }
    /// Orders from before a request may still be in flight for as long.
    void note_request() { obeys_at_ = now() + timeouts(6); }
    bool is_calm() { return std::max(calm_at_, obeys_at_) <= now(); }

    true_hosts truth(sim::witness const& of) {
        true_hosts all{};
        for (std::size_t n = 1; n <= size(); ++n) {
            bool const runs = is_serving(n);
            all[n] = {plan.zones.empty() ? '\0' : plan.zones[n - 1], is_witness_host(n), runs,
                      runs && fates[n].state == host_state::active,
                      runs ? of.at(n).store() : incarnation{}};
        }
        return all;
    }
    /// Whether the group can go on without the disks of these hosts, and has all its data then.
    bool survives(sim::witness const& of, slot_set lost) {
        auto const stays = [&](member_id m) {
            return !lost.contains(m.id.value - 1) && of.identity(m.id.value) == m;
        };
        bool does = true;
        // A catalog may have named an empty replica in the first entry.
        for (std::size_t n = 1; n <= size(); ++n)
            does = does && !(lost.contains(n - 1) && of.at(n).store() && !of.committed());
        of.for_each_effective_rule([&](decision_rule const& rule) {
            does = does && decides(rule, stays);
            if (decides(rule, [&](member_id m) { return stays(m) && sim::is_server(m); })) return;
            for (auto const m : rule.voters)
                does = does && of.at(m.id.value).staged().last() <= newest_data(of, rule, stays);
        });
        return does;
    }
    /// Ends the process of host n, and gives it that disk.
    void replace_disk(std::size_t n, unmounted_disk& other) {
        disturb();
        fates[n].has_new_disk = other.replicas.empty() && plan.listed != 0;
        swap_disk(n, other);
        for (auto const& each : other.replicas) lost_stores.insert(each.second.store());
        // If a catalog has vanished with its founder, the next one may take the same number.
        if (auto const& w = newest_catalog(); w.uuid && !has_entries(*w.oracle)) {
            auto const old = *w.oracle;
            watch_catalog(w.id);
            for (std::size_t k = 1; k <= size(); ++k) w.oracle->on_other_disk(k, old.at(k));
            ++catalogs_allowed;
        }
    }
    /// Call it regularly.
    void check() {
        for (auto const n : serving()) {
            auto const held = at(n).node->groups();
            for (auto& g : groups())
                if (std::ranges::count(held, g.id()) == 0) g.oracle().on_store(n, {});
            if (fates[n].has_new_disk && !is_joining(n)) check_joined(n);
        }
    }

private:
    static constexpr std::uint64_t catalogs_max = 12;

    catalog_options options_of(std::size_t n) const {
        catalog_options o{.zone = plan.zones.empty() ? "" : plan.zones.substr(n - 1, 1),
                          .replicas = plan.replicas,
                          .catalog_replicas = plan.catalog_replicas,
                          .stable_after = stable_after,
                          .dead_after = plan.dead_after,
                          .remove_after = plan.remove_after,
                          .moves_max = plan.moves_max};
        for (std::size_t k = 1; k <= plan.listed; ++k)
            o.hosts.push_back({{k}, sim::network::address_of(k), 0, is_witness_host(k)});
        if (plan.groups != 0) o.first_groups = group_set::of({1, plan.groups});
        return o;
    }
    bool has_entries(sim::witness const& of) const {
        for (std::size_t n = 1; n <= size(); ++n)
            if (!of.at(n).staged().log.empty()) return true;
        return false;
    }
    void watch_catalog(group_id id) {
        auto& made = watch(id);
        made.has_ledger = false;
        listen(id, made);
    }
    void listen(group_id id, sim::group_witness& to) {
        to.may_be_seeded = true;
        to.listen(
            [](void* context, sim::witness::event const& e) {
                auto& w = *static_cast<watched*>(context);
                if (e.what < sim::witness::event::kind::sent) {
                    ++w.fleet->steps;
                    w.fleet->stores_.insert(w.oracle->at(e.node).store());
                }
                if (e.what == sim::witness::event::kind::staged) w.fleet->on_staged(w, e.node);
            },
            &(numbers[id] = {this, id, &to}));
    }
    static std::string name_of(watched const& w) {
        return w.oracle->has_ledger ? "group " + std::to_string(w.id.value) : "the catalog";
    }

    void on_staged(watched& w, std::size_t n) {
        auto const& s = w.oracle->at(n).staged();
        if (s.cluster && s.cluster != w.uuid) on_uuid(w, s.cluster);
        if (s.log.empty() || s.ballot != ballot{s.log.back().term, w.oracle->identity(n)}) return;
        if (&w == &newest_catalog()) catalog_leader_ = n;
        if (s.log.back().configuration == 0 || !judged_.emplace(s.cluster, s.last()).second) return;
        auto const& all = w.oracle->configurations();
        auto const& next = all[s.log.back().configuration];
        note(name_of(w) + " at host " + std::to_string(n) + ":" + text_of(next.now) +
             (next.goal ? " ->" + text_of(*next.goal) : ""));
        ++changes;
        if (!next.goal) moving_.erase(w.id);
        if (s.configurations.size() < 2) return;
        auto const& last = all[s.log[s.configurations.rbegin()[1] - 1].configuration];
        if (!last.goal) on_change(w, last.now, next);
    }
    void on_uuid(watched& w, cluster_id uuid) {
        if (w.uuid && w.oracle->committed()) w.oracle->fail("O36: has a second UUID");
        w.uuid = uuid;
        if (w.oracle->has_ledger) return;
        catalogs.insert(uuid);
        // A rebuild continues after its host's crash. A forced retry then replaces its result.
        w.oracle->may_lose_voters |= 1 < unanswered_rebuilds;
        if (catalogs_allowed < catalogs.size()) oracle().fail("O36: a second catalog is created");
    }
    void on_change(watched& w, decision_rule const& before, sim::known_configuration const& next) {
        auto const& after = next.goal ? *next.goal : next.now;
        bool const makes_way = makes_way_for_witness(before, after, [this](member_id m) {
            return fates[m.id.value].was_gone || !stores_.contains(m.store);
        });
        std::string why = makes_way ? "" : judge_shape(before, after, w.may_shrink);
        ++reached[before == after                              ? "leaders moved"
                  : before.voters.size() < after.voters.size() ? "groups grown"
                  : after.voters.size() < before.voters.size() ? "groups shrunk"
                                                               : "replicas replaced"];
        w.before = before;
        if (judge_change) judge_change(w, before, after);
        for (auto const m : before.voters)
            if (next.goal && std::ranges::count(next.now.members, m) == 0)
                w.oracle->vacated.insert(m.store);
        // A full host has room again as soon as its last replica has left.
        if (now() < calm_at_ || std::ranges::any_of(fates, &host_fate::is_full)) {
            moving_.clear();
        } else if (why.empty() && !w.oracle->may_lose_voters) {
            ++reached["changes judged by the true state"];
            auto all = truth(*w.oracle);
            for (auto& h : all) h.is_active = is_calm() ? h.is_active : h.runs;
            why = is_paused && is_calm() ? "begins during a pause" : judge_move(before, after, all);
            if (!why.empty() && has_dropped_voter(w, before, after)) why.clear();
            if (!is_calm()) moving_.clear();
            if (next.goal && w.oracle->has_ledger) moving_.insert(w.id);
            if (plan.moves_max < moving_.size()) why = "exceeds moves_max";
        }
        if (!why.empty())
            w.oracle->fail("O37: the change from" + text_of(before) + " to" + text_of(after) + " " +
                           why);
    }
    /// Whether a voter that leaves was dropped while its seat was vacant. The oracle learns of a
    /// drop only from the disk.
    bool has_dropped_voter(watched& w, decision_rule const& before, decision_rule const& after) {
        return !is_paused && std::ranges::any_of(before.voters, [&](member_id m) {
            if (has_host(after, m.id.value) || w.oracle->identity(m.id.value) != m) return false;
            inspect(m.id.value);
            return w.oracle->identity(m.id.value) != m;
        });
    }
    /// A group may still count on the old disk only if its quorum is down, or was declared gone.
    void check_joined(std::size_t n) {
        fates[n].has_new_disk = false;
        ++reached["new disks joined"];
        for (auto const& [id, w] : numbers) {
            auto const* const c = w.oracle->committed_configuration();
            if (!c || w.oracle->may_lose_voters) continue;
            auto all = truth(*w.oracle);
            for (std::size_t k = 1; k <= size(); ++k)
                if (fates[k].was_gone) all[k].store = {};
            auto const is_old = [&](member_id m) {
                return m.id.value == n && lost_stores.contains(m.store);
            };
            if (std::ranges::any_of((c->goal ? *w.before : c->now).voters, is_old) &&
                failures_to_stop(c->now, all) != 0)
                w.oracle->fail_at(n, "O39: has joined, but the group still counts on its old disk");
        }
    }

    std::string story_;
    instant calm_at_{};
    instant obeys_at_{};
    std::size_t catalog_leader_ = 1;
    std::set<std::pair<cluster_id, log_id>> judged_;
    std::set<group_id> moving_;
    std::set<incarnation> stores_;  ///< of all replicas that have ever existed
};

}  // namespace quorate_test::cataloged

#endif
