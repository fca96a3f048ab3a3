// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_MARGINS_HPP
#define QUORATE_TEST_SIM_CATALOG_MARGINS_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <set>
#include <string>
#include <vector>
#include "catalog_experiment.hpp"
#include "catalog_run.hpp"

namespace quorate_test::cataloged {

/// Adds the oracles for what groups survive (O37, O38, O40).
class margin_fleet : public catalog_run {
public:
    std::uint64_t experiments = 0;
    /// The experiment with this number happens in this process, and ends the run; 0: none does.
    std::uint64_t replayed = 0;
    std::optional<damage> last_damage;  ///< of the last experiment
    bool is_refuted = false;            ///< the last experiment has failed the run

protected:
    /// How many single hosts, and how many single zones, a group cannot lose.
    struct needs {
        std::size_t hosts = 0;
        std::size_t zones = 0;
    };

    margin_fleet(std::uint64_t seed, layout const& l) : catalog_run{seed, l} {
        judge_change = [this](watched& w, auto const& before, auto const& after) {
            check_zones(w, before, after);
        };
    }

    /// During an experiment, no further fault may happen.
    bool is_experiment = false;
    /// Until then, the catalog may take that host for dead.
    std::array<instant, sim::nodes_max + 1> suspect_until{};

    /// O40: destroys each host and zone that may fail by the status at host `reader`.
    ///
    /// No status knows a fault at once. A claim is false if it stays, and each experiment refutes
    /// it, for eight election timeouts: three until a host is silent or a group is exposed,
    /// three until the reader misses the catalog's leader, and one each for a poll and the status.
    /// Those two may also cross a link with this `delay`.
    void check_claims(std::size_t reader, duration delay) {
        auto open = claims_at(reader);
        reached["claims tested"] += open.size();
        for (auto const end = now() + timeouts(8) + 2 * delay; !open.empty() && !failed();) {
            auto const stopped_anyway = try_loss({}).stopped;
            std::erase_if(open, [&](auto const& claim) {
                auto const [hosts, keeps_writing] = claim.second;
                auto const found = keeps_writing ? try_loss(hosts, stopped_anyway)
                                                 : damage{{}, last_copies_on(*this, hosts)};
                if (!found.groups().empty() && end <= now()) refute(reader, claim.first, found);
                return found.groups().empty();
            });
            if (open.empty()) return;
            run_for(dice.between(timeouts(1), timeouts(2)));
            reached["claims withdrawn in time"] +=
                std::erase_if(open, [still = claims_at(reader)](auto const& claim) {
                    return !still.contains(claim.first);
                });
        }
    }

    /// By experiment; for the catalog, and then for each group.
    std::vector<needs> measure_needs() {
        std::vector<needs> all(groups().size() + 1);
        std::map<std::uint64_t, slot_set> harmed;
        auto const count = [&](slot_set victims, std::size_t needs::*sum) {
            auto const [entry, is_new] = harmed.try_emplace(victims.bits());
            if (is_new) entry->second = try_loss(victims).groups();
            // With a small commit quorum, a leader that happens to remain would hide the need.
            for (auto& g : groups())
                if (!survives(g.oracle(), victims)) entry->second.insert(g.id().value);
            for (std::size_t slot = 0; slot < all.size(); ++slot)
                if (entry->second.contains(slot)) ++(all[slot].*sum);
        };
        for (std::size_t n = 1; n <= size(); ++n) count(only(n), &needs::hosts);
        for (char const zone : std::set(plan.zones.begin(), plan.zones.end()))
            count(hosts_in(zone), &needs::zones);
        return all;
    }
    /// O38. A group that was created since then is compared with group 1.
    void check_needs(std::vector<needs> const& before) {
        auto const after = measure_needs();
        for (std::size_t slot = 0; slot < after.size(); ++slot) {
            auto const& old = before[slot < before.size() ? slot : 1];
            if (old.hosts < after[slot].hosts || old.zones < after[slot].zones)
                oracle().fail(
                    codecs::concat({"O38: after all faults, ", slot_name(slot), " needs ",
                                    after[slot].hosts, " hosts and ", after[slot].zones,
                                    " zones, instead of ", old.hosts, " and ", old.zones}));
        }
    }

    /// O37: writes at host n, and looks at the disks when the write is acknowledged.
    void write_and_count_copies(sim::fleet_group& g, std::size_t n) {
        bool is_spread = !plan.zones.empty() && g.oracle().committed_configuration();
        g.oracle().for_each_effective_rule([&](decision_rule const& rule) {
            is_spread = is_spread && !has_lone_zone(rule, plan.witnesses);
        });
        if (is_spread) spread_.insert(g.id());
        g.write(
            n, 0,
            [this, &g, was_spread = spread_.contains(g.id()), lost = disks_lost_](error_code ec) {
                if (ec || !was_spread || lost != disks_lost_ || !spread_.contains(g.id())) return;
                ++reached["writes found in two zones"];
                auto const holders = holders_of_last_write(g);
                for (char const zone : plan.zones)
                    if ((holders - hosts_in(zone)).empty())
                        g.oracle().fail("O37: only one zone has an acknowledged write");
            });
    }
    /// Call it when a disk is lost, which may have the second copy of a write in flight.
    void forget_copies() {
        spread_.clear();
        ++disks_lost_;
    }

    slot_set hosts_in(char zone) const {
        slot_set all;
        for (std::size_t slot = 0; slot < plan.zones.size(); ++slot)
            if (plan.zones[slot] == zone) all.insert(slot);
        return all;
    }

private:
    struct promise {
        slot_set hosts;
        bool keeps_writing = false;  ///< otherwise it says only that no write is lost
    };

    static std::string slot_name(std::size_t slot) {
        return slot == 0 ? "the catalog" : codecs::concat({"group ", slot});
    }

    /// What `quoratectl autopilot` would show as harmless losses.
    std::map<std::string, promise> claims_at(std::size_t reader) {
        std::map<std::string, promise> all;
        auto const s = is_serving(reader) ? catalog(reader).status() : catalog_status{};
        if (!s.is_complete) return all;
        auto const add = [&](std::string const& who, auto const& row, slot_set hosts) {
            if (row.needed_by == 0) all[who + " may fail"] = {hosts, true};
            else if (*row.sole_copies == 0) all[who + " has no sole copy"] = {hosts, false};
        };
        for (auto const& h : s.hosts)
            if (h.health <= host_health::starting)
                add(codecs::concat({"host ", h.id.value}), h, only(h.id.value));
        for (auto const& z : s.zones) add("zone " + z.name, z, hosts_in(z.name.front()));
        return all;
    }
    damage try_loss(slot_set victims, slot_set ignored = {}) {
        if (failed()) return {};
        auto const experiment = [&] {
            is_experiment = true;
            note("the experiment begins");
            auto const found = destroy_hosts(*this, victims, ignored);
            return failed() ? std::nullopt : std::optional{found};
        };
        last_damage = ++experiments == replayed ? experiment() : in_child_process(experiment);
        is_refuted = !last_damage;
        if (is_experiment) {
            note_replicas();
            oracle().fail("the replay of the experiment:");
        }
        if (!last_damage) oracle().fail("O40: an experiment crashes, or violates another oracle");
        return last_damage.value_or(damage{});
    }
    void refute(std::size_t reader, std::string const& claim, damage const& found) {
        std::size_t slot = 0;
        while (!found.groups().contains(slot)) ++slot;
        if (failed()) return;
        bool is_exposed = false;
        if (auto const n = slot == 0 ? 0 : group(slot).leader())
            is_exposed = static_cast<bool>(group(slot).status(n).exposed);
        is_refuted = last_damage == found;
        note_replicas();
        oracle().fail(
            codecs::concat({"O40: host ", reader, " reports that ", claim, ", but without it ",
                            is_exposed ? "the exposed " : "", slot_name(slot),
                            found.lost.contains(slot) ? " loses a write" : " takes no write"}));
    }
    void note_replicas() {
        for (auto& g : groups())
            for (auto const n : refresh(g).replicas())
                note(codecs::concat(
                    {"group ", g.id().value, " at host ", n, ": ", sim::describe(g.status(n))}));
    }

    /// Whether the servers of one zone commit, together with these witnesses.
    bool has_lone_zone(decision_rule const& rule, slot_set helpers) const {
        return std::ranges::any_of(plan.zones, [&](char zone) {
            auto const hosts = (hosts_in(zone) - plan.witnesses) | helpers;
            return rule.commits([&](member_id m) { return hosts.contains(m.id.value - 1); });
        });
    }
    /// O37. A majority still replaces a dead voter, and takes a witness, which may expose it.
    void check_zones(watched& w, decision_rule const& before, decision_rule const& after) {
        auto const weakens = [&](slot_set helpers) {
            return !has_lone_zone(before, helpers) && has_lone_zone(after, helpers);
        };
        if (!weakens({}) && !weakens(plan.witnesses)) return;
        bool const replaces_dead = std::ranges::any_of(before.voters, [&](member_id m) {
            auto const n = m.id.value;
            return !has_host(after, n) &&
                   (fates[n].is_lost || now() < suspect_until[n] || w.oracle->identity(n) != m);
        });
        bool const adds_witness = !std::ranges::all_of(after.voters, [&](member_id m) {
            return sim::is_server(m) || has_host(before, m.id.value);
        });
        // The catalog's size is the operator's choice, and a vacant seat belongs to a lost disk.
        bool const may_grow =
            before.voters.size() < after.voters.size() &&
            (!w.oracle->has_ledger || !w.oracle->vacated.empty() || (adds_witness && !weakens({})));
        if (!may_grow && !(replaces_dead && is_majority(before)))
            w.oracle->fail("O37: the change from" + text_of(before) + " to" + text_of(after) +
                           " lets one zone have the only copies of a write");
        if (replaces_dead) ++reached["dead voters replaced in a shared zone"];
        spread_.erase(w.id);
    }

    std::set<group_id> spread_;  ///< each of their writes must be in two zones
    std::uint64_t disks_lost_ = 0;
};

}  // namespace quorate_test::cataloged

#endif
