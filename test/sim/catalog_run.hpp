// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_RUN_HPP
#define QUORATE_TEST_SIM_CATALOG_RUN_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/sim/detail/strike_effects.hpp>
#include <string>
#include <vector>
#include "catalog_checks.hpp"

namespace quorate_test::cataloged {

inline layout draw_layout(std::uint64_t seed) {
    sim::random dice{seed ^ 0xCA7A106U};
    layout l;
    l.hosts = sim::pick(dice, 3U, 4U, 4U, 5U, 5U, 6U);
    l.listed = sim::pick(dice, 0U, 1U, 3U, 3U, l.hosts);
    l.groups = l.listed == 0 ? 0 : sim::pick(dice, 1U, 3U, 6U);
    if (auto const zones = sim::pick(dice, 0U, 2U, 3U, 3U, 4U))
        while (l.zones.size() < l.hosts) l.zones += static_cast<char>('a' + dice.below(zones));
    if (dice.chance(1, 4)) l.witnesses.insert(2);
    if (3 < l.hosts && dice.chance(1, 8)) l.witnesses.insert(3);
    l.replicas = sim::pick(dice, 3U, 3U, 3U, 3U, 3U, 1U, 2U, 5U);
    l.catalog_replicas = sim::pick(dice, 3U, 3U, 5U);
    l.moves_max = sim::pick(dice, 1U, 2U, 32U);
    l.snapshot_log_bytes = sim::pick(dice, 512U, 4096U, 65536U);
    l.disk_most = milliseconds{sim::pick(dice, 1, 3, 30)};
    return l;
}

/// One run from a seed: the hosts found or adopt a catalog under faults, and then meet a series of
/// faults and requests. No disk is lost that a group or the catalog needs.
class catalog_run : public checked_fleet {
public:
    explicit catalog_run(std::uint64_t seed) : catalog_run{seed, draw_layout(seed)} {}

    std::string run() {
        begin();
        for (auto left = 4 + dice.below(14); left != 0 && !failed(); --left) {
            if (dice.chance(1, 2)) make_request();
            else if (dice.chance(1, 2)) passing_fault();
            else lasting_fault();
            wait();
        }
        if (!failed()) end_faults();
        if (await_requests()) restate_intent();
        return finish();
    }

protected:
    catalog_run(std::uint64_t seed, layout const& l) : checked_fleet{seed, l} {
        note(std::to_string(size()) + " hosts, " + std::to_string(plan.listed) +
             " listed, zones '" + plan.zones + "', witness bits " +
             std::to_string(plan.witnesses.bits()) + ", " + std::to_string(plan.replicas) +
             " replicas");
    }

    std::size_t any_host() { return dice.chance(1, 3) ? catalog_leader() : 1 + dice.below(size()); }
    duration any_time() { return dice.between({}, milliseconds{sim::pick(dice, 100, 1000, 4000)}); }
    /// The next fault often comes in the middle of a change.
    void wait() {
        run_for(any_time());
        if (!dice.chance(1, 3)) return;
        run_while(seconds{3}, [this, before = changes] { return changes != before; });
        run_for(dice.between({}, milliseconds{15}));
    }

    void begin() {
        for (std::size_t n = 1; n <= size(); ++n)
            starts_at[n] += (plan.listed != 0 && 3 < n ? 3 : 1) * any_time() / 2;
        if (plan.listed == 0) {
            for (auto left = 1 + dice.below(4); left != 0; --left) create_on(any_quorum());
            await_requests();
            for (auto left = 1 + dice.below(2); left != 0; --left) adopt();
            ++reached["adoptions"];
        }
        for (auto left = dice.below(4); left != 0; --left) {
            wait();
            passing_fault();
        }
        await("a catalog", [this] { return is_idle() && has_catalog(); });
        if (plan.listed == 0) plan.listed = size();
        for (std::uint64_t number = 1; number <= plan.groups; ++number) create(number);
    }
    void end_faults() {
        is_over_ = true;
        calm();
        starts_at = {};
        for (std::size_t n = 1; n <= size(); ++n) {
            auto& f = fates[n];
            if (f.is_lost) set_host(n, host_state::gone);
            if (!f.is_full && f.groups_max == host_fate{}.groups_max) continue;
            f.is_full = false;
            f.groups_max = host_fate{}.groups_max;
            crash(n, sim::crash::process, {});
        }
        pause(false);
        activate_hosts();
        run_for(seconds{4});
        if (poll(seconds{30}, [this] { return is_idle(); })) return;
        // An earlier request for a host may have overtaken this one, and the catalog refuses `gone`
        // for a host that was lost a moment ago.
        for (std::size_t n = 1; n <= size(); ++n)
            if (fates[n].is_lost) set_host(n, host_state::gone);
        activate_hosts();
    }
    /// Creations wait while all servers are being drained.
    void activate_hosts() {
        for (std::size_t n = 1; n <= size(); ++n)
            if (!fates[n].is_lost && n != drained_) set_host(n, host_state::active);
    }
    /// Concurrent requests take effect in any order, and a rebuilt catalog has forgotten some.
    void restate_intent() {
        if (!await("a catalog", [this] { return has_catalog(); })) return;
        run_for(stable_after);
        pause(false);
        for (std::size_t n = 1; n <= size(); ++n)
            set_host(n, fates[n].is_lost ? host_state::gone
                        : n == drained_  ? host_state::draining
                                         : host_state::active);
        for (auto const& [number, w] : wishes) {
            if (w.must_end && !w.has_ended) destroy(number);
            if (w.is_exact) set_replicas(number, w.replicas);
        }
    }

    // ---- requests

    /// Its first member is a server.
    sim::fleet_quorum any_quorum() {
        std::vector<node_id> ids;
        for (std::size_t n = 1; n <= size(); ++n)
            if (!fates[n].is_lost && dice.chance(3, 4)) ids.push_back({n});
        if (ids.empty() || is_witness_host(ids.front().value)) return any_quorum();
        auto const all = static_cast<std::uint32_t>(ids.size());
        auto const needed =
            3 < all && dice.chance(1, 2) ? thresholds{2, all - 1} : thresholds::majority_of(all);
        sim::fleet_quorum const q{flexible{ids, needed}, milliseconds{sim::pick(dice, 0, 150)}};
        return sim::decides_without(plan.witnesses, q) ? q : any_quorum();
    }
    void make_request() {
        auto const number = 1 + dice.below(groups().size());
        switch (dice.below(10)) {
            case 0:
            case 1: return create_some();
            case 2: return create_on(any_quorum());
            case 3:
            case 4:
                // After a rebuild, a repeated creation could rightly use the number again.
                if (wishes[number].has_ended && !rebuilds_) return create(number);
                if (is_idle() || !rebuilds_) destroy(number);
                return;
            case 5:
                // Until the catalog has noticed a loss, it may keep the voter that is lost.
                if (!lost_stores.empty() && !is_calm()) return;
                return set_replicas(number, static_cast<std::uint32_t>(1 + dice.below(5)));
            case 6:
                if (drained_ != 0) set_host(drained_, host_state::active);
                drained_ = any_host();
                return set_host(drained_, host_state::draining);
            case 7: return is_idle() ? pause(!is_paused) : void();
            default: return take_backup();
        }
    }
    void create_some() {
        auto const replicas = sim::pick(dice, 0U, 0U, 0U, 1U, 5U);
        for (auto left = 1 + dice.below(3); left != 0; --left) {
            create(groups().size() + 1, replicas);
            if (dice.chance(1, 3)) create(groups().size(), replicas);
        }
    }

    // ---- faults

    void passing_fault() {
        auto const n = any_host();
        auto const lasts = any_time();
        auto const kind = sim::pick(dice, sim::crash::process, sim::crash::power);
        auto const lot = dice.below(10);
        if (lot < 3) return crash(n, kind, lasts);
        if (lot == 3) {
            for (auto const each : serving()) crash(each, kind, any_time() / 4);
            return;
        }
        using enum sim::fault;
        auto const what =
            lot < 6 ? sim::pick(dice, pause, hang_disk)
                    : sim::pick(dice, isolate, mute, deafen, halve, scatter, stall, reject_link);
        disturb(3 * lasts);
        if (lot == 9) return garble(lasts);
        auto const other = any_host();
        auto const& s = strikes_.emplace_back(
            sim::strike{now().time_since_epoch(), what, n, other, lasts, dice()});
        note(to_string(s));
        if (is_network_fault(what)) hit_network(s, world(), net(), size(), is_over_);
        else if (what == hang_disk) at(n).disk_latency.hangs_until = now() + lasts;
        else if (at(n).process) at(n).process->paused_until = now() + lasts;
    }
    void garble(duration lasts) {
        note("messages are lost, repeated and reordered");
        disturb(3 * lasts + seconds{1});
        net().faults = {.loss = 80, .duplicate = 100, .straggle = 100, .straggle_most = seconds{1}};
        world().after(3 * lasts, nullptr, [this] { net().faults = {}; });
    }
    void lasting_fault() {
        auto const n = any_host();
        if (fates[n].is_lost) return;
        if (rebuilds_ && dice.chance(1, 2)) return replace_catalog();
        switch (dice.below(6)) {
            case 0:
                ++reached["long absences"];
                crash(n, sim::crash::power, seconds{5} + 3 * any_time());
                return dice.chance(1, 2) ? set_host(n, host_state::gone) : void();
            case 1:
                ++reached["full hosts"];
                fates[n].is_full = dice.chance(1, 2);
                fates[n].groups_max = 2;
                note(fates[n].is_full ? "full of data:" : "full of groups:");
                return crash(n, sim::crash::process, {});
            case 2:
                // A creation may have named it, and a new host needs a listed one.
                if (!is_idle() || !can_lose_disk(n) || plan.listed == 1 || has_lost_host_ ||
                    static_cast<int>(size()) - plan.witnesses.size() < 3)
                    return;
                ++reached["hosts lost for good"];
                has_lost_host_ = true;
                return lose(n);
            default:
                return change_disk(
                    old_disks_.empty() || dice.chance(1, 2) ? n : old_disks_.begin()->first);
        }
    }
    bool can_lose_disk(std::size_t n) {
        for (std::size_t k = 1; k <= size(); ++k) inspect(k);
        // If all listed hosts are empty and cut off, nothing tells them of their catalog.
        bool is_remembered = false;
        for (std::size_t k = 1; k <= plan.listed; ++k)
            is_remembered |= k != n && is_serving(k) && catalog(k).status().uuid;
        return is_remembered && survives(*newest_catalog().oracle, only(n)) &&
               std::ranges::all_of(groups(), [&](auto& g) {
                   auto const& w = wishes[g.id().value];
                   bool const may_shrink = w.is_exact && (!is_idle() || w.replicas < 3);
                   return w.must_end || (survives(g.oracle(), only(n)) &&
                                         !(may_shrink && g.oracle().at(n).store()));
               });
    }
    void change_disk(std::size_t n) {
        if (fates[n].is_lost || !can_lose_disk(n)) return;
        starts_at[n] = now() + any_time();
        if (auto old = old_disks_.extract(n)) {
            ++reached["old disks returned"];
            note("host " + std::to_string(n) + " gets its old disk back");
            replace_disk(n, old.mapped());
        } else {
            ++reached["disks wiped"];
            old_disks_[n] = wipe(n);
        }
    }
    /// By force, in the middle of the old catalog's work, or after most of its hosts have gone.
    /// Those return later, although the manual forbids it.
    void replace_catalog() {
        slot_set gone;
        auto const* const old = newest_catalog().oracle->committed_configuration();
        if (4 < catalogs.size() || !old) return;
        if (is_idle() && serving().size() + has_lost_host_ == size() && has_catalog() &&
            dice.chance(4, 5))
            for (auto const m : old->now.voters)
                if (gone.size() < (std::ssize(old->now.voters) + 1) / 2)
                    gone.insert(m.id.value - 1);
        bool has_server = false;
        for (std::size_t n = 1; n <= size(); ++n)
            has_server |= !gone.contains(n - 1) && !is_witness_host(n) && !fates[n].is_lost;
        if (!has_server) gone = {};
        for (std::size_t n = 1; n <= size(); ++n)
            if (gone.contains(n - 1)) crash(n, sim::crash::power, std::chrono::hours{1});
        ++reached[gone.empty() ? "forced rebuilds" : "rebuilds without some hosts"];
        auto const before = catalogs.size();
        rebuild(gone, backups[dice.below(backups.size())], true);
        wait();
        if (gone.empty()) passing_fault();
        await("a new catalog", [&] { return before < catalogs.size() && has_catalog(); });
        is_paused = false;
        for (auto& f : fates) f.state = host_state::active;
        for (std::size_t n = 1; n <= size(); ++n)
            if (gone.contains(n - 1)) starts_at[n] = now() + 2 * any_time();
        // Until they have switched, they would serve requests with the old catalog.
        await("the gone hosts",
              [&] { return serving().size() + has_lost_host_ == size() && has_catalog(); });
    }

private:
    bool const rebuilds_ = dice.chance(1, 3);
    bool is_over_ = false;
    bool has_lost_host_ = false;
    std::size_t drained_ = 0;
    std::deque<sim::strike> strikes_;
    std::map<std::size_t, unmounted_disk> old_disks_;
};

}  // namespace quorate_test::cataloged

#endif
