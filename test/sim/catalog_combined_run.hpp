// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_COMBINED_RUN_HPP
#define QUORATE_TEST_SIM_CATALOG_COMBINED_RUN_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/detail/concat.hpp>
#include <string>
#include <utility>
#include <vector>
#include "catalog_margins.hpp"

namespace quorate_test::cataloged {

inline layout draw_small_layout(std::uint64_t seed) {
    sim::random dice{seed ^ 0xC0B1EDU};
    layout l;
    l.hosts = sim::pick(dice, 3U, 3U, 4U, 4U, 5U, 6U);
    l.listed = sim::pick(dice, 1U, 3U, l.hosts);
    l.groups = sim::pick(dice, 1U, 2U);
    if (auto const zones = sim::pick(dice, 0U, 2U, 3U, 3U))
        for (std::size_t i = 0; i < l.hosts; ++i)
            l.zones += static_cast<char>('a' + (dice.chance(1, 4) ? dice.below(zones) : i % zones));
    if (dice.chance(1, 2)) l.witnesses.insert(2);
    if (3 < l.hosts && dice.chance(1, 6)) l.witnesses.insert(3);
    l.replicas = sim::pick(dice, 3U, 3U, 3U, 3U, 4U, 5U);
    l.catalog_replicas = sim::pick(dice, 3U, 3U, 5U);
    l.moves_max = sim::pick(dice, 1U, 32U);
    l.snapshot_log_bytes = sim::pick(dice, 1024U, 65536U);
    // With the longer time, a false claim does not end early through a repair.
    l.dead_after = seconds{sim::pick(dice, 2, 2, 7)};
    return l;
}

/// One run from a seed, in which lasting faults overlap under load. All of them end, and the
/// operator asks for no other placement, so the fleet must become as safe as it was.
class combined_run : public margin_fleet {
public:
    explicit combined_run(std::uint64_t seed) : margin_fleet{seed, draw_small_layout(seed)} {
        has_clients = false;
        adjust_options = [this, usual = adjust_options](auto& o) {
            usual(o);
            if (o.id.value == stray_) o.observer.oracles = &stray_oracles_;
        };
    }
    ~combined_run() { end_process(1); }  // it may refer to `stray_oracles_`

    std::string run() {
        if (dice.chance(1, 4)) start_as_restored();
        if (!settle()) return failure();
        for (auto left = dice.below(3); left != 0; --left) create_on(any_thresholds());
        if (!settle()) return failure();
        take_backup();
        run_for(2 * stable_after);
        auto const before = measure_needs();
        keep_up();
        for (auto left = 2 + dice.below(5); left != 0 && !failed(); --left) {
            next_event();
            for (int look = 0; look < 2; ++look) {
                run_for(dice.between({}, seconds{2}));
                check_claims(any_host(), delay_);
            }
        }
        if (failed()) return failure();
        cure_all();
        is_loaded_ = false;
        if (auto text = finish(); !text.empty()) return text;
        check_needs(before);
        return failure();
    }

private:
    enum class ailment : std::uint8_t { none, down, cut_off, slow_in, slow_out, crashing, full };

    /// Like `restore_host`, it leaves each group on one server, and the hosts without a catalog.
    void start_as_restored() {
        ++reached["starts with single copies"];
        auto const listed = std::exchange(plan.listed, 0);
        start_all();
        for (auto& g : groups()) {
            auto const n = std::min<std::size_t>(g.id().value, listed);
            auto const alone = sim::majority_among({{n}});
            at(n).node->async_create(g.id(), sim::members_of<first_member>(g.id(), alone), alone,
                                     [](error_code) {});
        }
        check_service();
        plan.listed = listed;
        for (auto const n : serving()) crash(n, sim::crash::process, any_time() / 4);
    }
    sim::fleet_quorum any_thresholds() {
        auto const drawn = any_quorum();
        std::vector<node_id> const ids(drawn.members().begin(), drawn.members().end());
        auto const all = static_cast<std::uint32_t>(ids.size());
        auto const commit = static_cast<std::uint32_t>(1 + dice.below(all));
        thresholds const needed{commit, std::max(all + 1 - commit, all / 2 + 1)};
        sim::fleet_quorum const q{flexible{ids, needed}, duration{}};
        if (dice.chance(1, 2) || !sim::decides_without(plan.witnesses, q)) return drawn;
        note(codecs::concat({"the next group commits with ", commit, " of ", all}));
        return q;
    }

    void next_event() {
        using enum ailment;
        auto const n = any_host();
        for (std::size_t k = 1; k <= size(); ++k)
            if (dice.chance(1, 3)) cure(k);
        switch (dice.below(14)) {
            case 0: return create(groups().size() + 1);
            case 1: return restore_catalog();
            case 2: return lose_disk(n);
            case 3: return found_second_catalog();
            case 4:
                for (std::size_t k = 1; k <= plan.zones.size(); ++k)
                    if (plan.zones[k - 1] == plan.zones[n - 1]) afflict(k, down);
                return;
            case 5: is_loaded_ = !is_loaded_; [[fallthrough]];
            default:
                return afflict(
                    n, sim::pick(dice, down, cut_off, slow_in, slow_in, slow_out, crashing, full));
        }
    }

    // ---- lasting faults

    void afflict(std::size_t n, ailment what) {
        using enum ailment;
        constexpr std::array names{
            "", "down", "cut off", "slow to receive", "slow to send", "in a crash loop", "full"};
        auto const* const text = names[static_cast<std::size_t>(what)];
        cure(n);
        note(codecs::concat({"host ", n, " is ", text}));
        ++reached[codecs::concat({"hosts ", text})];
        disturb();
        ailments_[n] = what;
        fates[n].is_full = what == full;
        if (what == full) crash(n, sim::crash::process, {});
        if (what == cut_off) change_links(n, &sim::network::cut);
        if (what == down)
            crash(n, sim::pick(dice, sim::crash::process, sim::crash::power),
                  std::chrono::hours{1});
    }
    void cure(std::size_t n) {
        auto const was = std::exchange(ailments_[n], ailment::none);
        if (was == ailment::none) return;
        note(codecs::concat({"the fault of host ", n, " ends"}));
        if (std::exchange(fates[n].is_full, false)) crash(n, sim::crash::process, {});
        if (was == ailment::cut_off) change_links(n, &sim::network::heal);
        starts_at[n] = {};
    }
    /// A crash loop ends last, so that nothing else keeps its replicas from being replaced.
    void cure_all() {
        auto const last = static_cast<std::size_t>(std::ranges::find(ailments_, ailment::crashing) -
                                                   ailments_.begin());
        for (std::size_t n = 1; n <= size(); ++n)
            if (n != last) cure(n);
        if (size() < last) return;
        if (has_replaceable_vote(last)) ++reached["crash loops awaited"];
        if (!poll(3 * plan.dead_after + seconds{20}, [&] { return !has_replaceable_vote(last); }))
            oracle().fail(codecs::concat({"O38: host ", last, " keeps crashing, and still votes"}));
        cure(last);
    }
    /// Whether a majority works without host n, and another host of its role is free.
    bool has_replaceable_vote(std::size_t n) {
        auto const can_replace = [&](sim::witness const& of) {
            auto const* const c = of.committed_configuration();
            if (!c || !has_host(c->now, n) || !is_majority(c->now) || !survives(of, only(n)))
                return false;
            return std::ranges::any_of(sim::first_ids(size()), [&](node_id id) {
                return is_witness_host(id.value) == is_witness_host(n) &&
                       !has_host(c->now, id.value);
            });
        };
        auto const& own = *newest_catalog().oracle;
        return survives(own, only(n)) &&
               (can_replace(own) ||
                std::ranges::any_of(groups(), [&](auto& g) { return can_replace(g.oracle()); }));
    }
    void change_links(std::size_t n, void (sim::network::*change)(std::size_t, std::size_t)) {
        for (std::size_t k = 1; k <= size(); ++k) {
            (net().*change)(n, k);
            (net().*change)(k, n);
        }
    }
    /// Continues the faults and the load.
    void keep_up() {
        if (is_experiment) {
            suspect_until.fill(instant::max());
            return disturb(std::chrono::hours{1});
        }
        for (std::size_t n = 1; n <= size(); ++n)
            if (ailments_[n] != ailment::none || !is_serving(n)) continue_fault(n);
        for (auto& g : groups()) {
            if (!is_loaded_ || stray_ != 0 || dice.chance(1, 2)) continue;
            if (auto const n = refresh(g).leader()) write_and_count_copies(g, n);
        }
        world().after(milliseconds{50}, nullptr, [this] { keep_up(); });
    }
    void continue_fault(std::size_t n) {
        disturb(delay_);
        suspect_until[n] = now() + timeouts(10);
        for (std::size_t k = 1; k <= size(); ++k) {
            if (ailments_[n] == ailment::slow_in) net().stall(k, n, now() + delay_);
            if (ailments_[n] == ailment::slow_out) net().stall(n, k, now() + delay_);
        }
        if (ailments_[n] != ailment::crashing) return;
        if (!at(n).process)
            crashes_at_[n] = now() + dice.between({}, stable_after - milliseconds{100});
        else if (crashes_at_[n] <= now())
            crash(n, sim::crash::process, dice.between(milliseconds{100}, seconds{1}));
    }

    // ---- lost disks and other catalogs

    void lose_disk(std::size_t n) {
        if (!is_idle() || !can_lose_disk(n)) return;
        ++reached["disks wiped"];
        forget_copies();
        wipe(n);
    }
    /// A survey needs all hosts, but they may be slow or full.
    void restore_catalog() {
        using enum ailment;
        for (std::size_t n = 1; n <= size(); ++n)
            if (ailments_[n] == down || ailments_[n] == cut_off || ailments_[n] == crashing)
                cure(n);
        if (!poll(seconds{5}, [this] { return is_idle() && has_catalog(); })) return;
        ++reached["catalogs restored"];
        auto const before = catalogs.size();
        auto const is_done = [&] { return before < catalogs.size() && has_catalog() && is_idle(); };
        rebuild({}, backups.back(), true);
        if (!poll(seconds{5}, is_done)) cure_all();
        await("the restored catalog", is_done);
    }
    /// O36: the only listed host starts alone with an empty disk, and later meets the others.
    void found_second_catalog() {
        if (plan.listed != 1) return;
        afflict(1, ailment::cut_off);
        note("host 1 starts without its disk");
        unmounted_disk own;
        forget_copies();
        swap_disk(1, own);
        stray_ = 1;
        for (auto const& [id, w] : numbers)
            stray_oracles_.insert_or_assign(id, sim::group_witness{size()})
                .first->second.has_ledger = w.oracle->has_ledger;
        auto const serves = [this] {
            return std::ranges::any_of(groups(), [this](auto& g) {
                return refresh(g).started(1) && g.status(1).is_leader();
            });
        };
        if (poll(seconds{5}, serves)) {
            ++reached["second catalogs"];
            for (std::size_t n = 1; n <= size(); ++n) cure(n);
            disturb(seconds{10});
            if (!poll(seconds{10}, [&] { return !serves(); }))
                oracle().fail("O36: host 1 still serves the empty groups of a second catalog");
        }
        note("host 1 gets its disk back");
        swap_disk(1, own);
        stray_ = 0;
    }

    duration const delay_ = milliseconds{sim::pick(dice, 150, 400, 550, 700)};  ///< of slow links
    bool is_loaded_ = true;
    std::array<ailment, sim::nodes_max + 1> ailments_{};
    std::array<instant, sim::nodes_max + 1> crashes_at_{};
    std::size_t stray_ = 0;  ///< the host of a second catalog; 0: there is none
    /// The fleet's own oracles cannot tell two groups of one number apart.
    std::map<group_id, sim::group_witness> stray_oracles_;
};

}  // namespace quorate_test::cataloged

#endif
