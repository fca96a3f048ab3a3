// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_RUN_HPP
#define QUORATE_TEST_SIM_PILOTED_RUN_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/sim/random.hpp>
#include <string>
#include <utility>
#include <vector>
#include "drawn_kinds.hpp"
#include "piloted_claims.hpp"
#include "piloted_cluster.hpp"
#include "piloted_restore.hpp"

namespace quorate_test::piloted {

/// Random sets of which any two meet.
inline std::optional<quorum> draw_family(sim::random& dice, id_range const& ids) {
    std::vector<id_range> family;
    for (auto tries = 4 * ids.size(); tries != 0; --tries) {
        auto const set = draw_some(dice, ids);
        auto const fits = [&](id_range const& other) {
            return std::ranges::find_first_of(set, other) != set.end() &&
                   !std::ranges::includes(set, other) && !std::ranges::includes(other, set);
        };
        if (set.size() <= ids.size() / 2 + 1 && 1 < set.size() && std::ranges::all_of(family, fits))
            family.push_back(set);
    }
    auto const made = quorate::sets::make(family);
    return made ? std::optional{quorum{*made}} : std::nullopt;
}

/// A gate over random nodes and further gates. A node may occur in several of them.
inline std::string draw_gate(sim::random& dice, id_range const& ids, int depth) {
    std::vector<std::string> parts;
    for (node_id const id : draw_some(dice, ids))
        parts.push_back(depth != 0 && dice.chance(1, 3)
                            ? draw_gate(dice, ids, depth - 1)
                            : std::string(1, static_cast<char>('a' + id.value - 1)));
    auto text = concat({parts.size() / 2 + 1, " of (", parts.front()});
    for (std::size_t i = 1; i < parts.size(); ++i) text += ", " + parts[i];
    return text + ")";
}
inline std::optional<quorum> parse_tree(std::string const& text) {
    quorate::threshold_tree tree;
    quorate::letter_names names;
    if (quorate::threshold_tree::parse(text, names, tree)) return std::nullopt;
    return quorum{tree};
}

/// A lawful system in which all these nodes vote.
inline quorum draw_system(sim::random& dice, id_range const& ids) {
    for (;;) {
        auto const kind = dice.below(4);
        auto const q = kind == 0   ? draw_family(dice, ids)
                       : kind == 1 ? parse_tree(draw_gate(dice, ids, 2))
                                   : draw_kind<quorate::sequential_terms>(dice, ids);
        if (q && std::ranges::equal(q->members(), ids) &&
            quorate::broken_laws<quorate::sequential_terms>(*q).empty())
            return *q;
    }
}

/// Puts the voters into two or three regions, of which each quorum needs two (doc/choosing.md).
inline void draw_regions(sim::random& dice, layout& l) {
    auto const voters = l.system.members().size();
    auto const regions = 2 + dice.below(2);
    std::string text;
    std::size_t n = 0;
    for (std::size_t region = 0; region < regions; ++region) {
        auto const most = voters - n - (regions - region - 1);
        auto const size = region + 1 == regions ? most : 1 + dice.below(most);
        bool const needs_one = regions == 2 && region == 1;
        text += concat({region == 0 ? "2 of (" : ", ", needs_one ? 1 : size / 2 + 1, " of ("});
        for (auto const end = n + size; n < end; ++n) {
            text += {static_cast<char>('a' + n), n + 1 == end ? ')' : ','};
            l.zones[n + 1] = zone_name(region);
        }
    }
    l.system = parse_tree(text + ")").value();
    while (n < l.nodes) l.zones[++n] = zone_name(dice.below(regions));
}

inline layout draw_layout(sim::random& dice) {
    auto const voters = sim::pick<std::size_t>(dice, 3U, 3U, 3U, 4U, 5U, 5U, 5U, 6U, 7U);
    auto const others = std::min<std::size_t>(dice.below(5), sim::nodes_max - voters);
    layout l{draw_system(dice, sim::first_ids(voters))};
    l.listed = voters + dice.below(others + 1);
    l.nodes = voters + others;
    auto const style = dice.below(6);
    if (style == 0) draw_regions(dice, l);
    if (style == 1) l.system = quorum{quorate::majority{sim::first_ids(voters)}};
    auto const zones = style == 0 ? 0 : dice.below(zone_count + 1);
    bool const has_priorities = dice.chance(1, 3);
    bool const has_witnesses = dice.chance(1, 3);
    for (std::size_t n = 1; n <= l.nodes; ++n) {
        if (zones != 0 && dice.chance(9, 10)) l.zones[n] = zone_name(dice.below(zones));
        if (voters < n && n <= l.listed && dice.chance(1, 6)) l.learners.insert(n - 1);
        auto more = l.witnesses;
        more.insert(n - 1);
        if (has_witnesses && n != 1 && dice.chance(1, 3) && sim::decides_without(more, l.system))
            l.witnesses = more;
        else if (has_priorities) l.priorities[n] = static_cast<std::uint8_t>(dice.below(3));
    }
    if (dice.chance(1, 4)) l.remove_after = dead_after;
    if (dice.chance(1, 3)) l.snapshot_log_bytes = 2U << 10U;
    if (l.nodes + 2 <= sim::nodes_max && dice.chance(1, 2)) l.extra_hosts = 2;
    l.shared_address_votes = dice.chance(1, 2);
    return l;
}

/// One seed: staggered first starts, random faults that leave the cluster recoverable, and then
/// `piloted_cluster::settle`. A replay of the seed tests one claim of a report.
class piloted_run {
public:
    /// Returns the story of a run that fails; otherwise an empty string.
    static std::string run(std::uint64_t seed, tally& sum) {
        piloted_run first{seed};
        claim_sampler sampler{first.p_, seed};
        first.p_.on_moment = [&] { sampler.read_report(++first.moments_); };
        first.play();
        for (auto const& [what, count] : first.p_.counts) sum[what] += count;
        if (first.c_.failed() || !sampler.drawn()) return first.p_.failure();
        ++sum["experiments on " + sampler.drawn()->claimed.source];
        return piloted_run{seed}.replay(*sampler.drawn());
    }

private:
    struct moment_reached : std::exception {};

    explicit piloted_run(std::uint64_t seed) : dice_{seed}, p_{seed, draw_layout(dice_)} {}

    void play() {
        p_.note(concat({p_.servers.listed, " of ", p_.servers.nodes, " servers are listed"}));
        bootstrap();
        if (dice_.chance(1, 6)) wipe_all_in_turn();
        for (auto faults = 4 + dice_.below(12); faults != 0; --faults) {
            strike();
            pass(up_to(milliseconds{1200}));
            if (dice_.chance(1, 14) && p_.leader() != 0) restored_.take_backup(p_.leader());
        }
        agenda_.clear();
        ambush_ = nullptr;
        if (!c_.failed() && dice_.chance(1, 2)) long_outage();
        if (!c_.failed()) p_.settle();
        if (!c_.failed() && restored_.has_backup()) restore();
    }
    std::string replay(experiment const& e) {
        p_.on_moment = [&] {
            if (++moments_ == e.moment) throw moment_reached{};
        };
        try {
            play();
        } catch (moment_reached const&) {
            p_.note("the experiment begins");
        }
        if (c_.world().trace() != e.trace) return "the replay differs from the run";
        test_claim(p_, e.claimed);
        return p_.failure();
    }

    duration up_to(duration most) { return dice_.between(duration{}, most); }
    /// Below the time of detection, about `stable_after`, or up to twice `dead_after`.
    duration outage() {
        return up_to(sim::pick(dice_, election_timeout, 2 * stable_after, 2 * dead_after));
    }
    std::size_t any_node() { return 1 + dice_.below(p_.servers.nodes); }
    void after(duration d, std::function<void()> f) { agenda_.emplace(p_.now() + d, std::move(f)); }
    void start_after(duration d, std::size_t n) {
        after(d, [this, n] {
            p_.start(n);
            have_started_.insert(n - 1);
        });
    }
    void tell(char const* fault, std::size_t n) {
        p_.note(concat({fault, ": ", n}));
        ++p_.counts[fault];
    }
    /// Lets time pass, and does what is due.
    void pass(duration d) {
        for (auto const end = p_.now() + d; p_.now() < end && !c_.failed();) {
            auto const next = agenda_.empty() ? end : std::min(end, agenda_.begin()->first);
            auto const entries = p_.entries();
            if (p_.run_until(next - p_.now(), [&] { return ambush_ && p_.entries() != entries; }))
                after(up_to(milliseconds{8}), std::exchange(ambush_, nullptr));
            p_.update_views();  // a server may answer only briefly before the next fault
            while (!c_.failed() && !agenda_.empty() && agenda_.begin()->first <= p_.now())
                agenda_.extract(agenda_.begin()).mapped()();
        }
    }
    template <class Done>
    bool pass_until(duration limit, Done done) {
        for (auto const end = p_.now() + limit; p_.now() < end && !c_.failed() && !done();)
            pass(milliseconds{50});
        return done();
    }

    void bootstrap() {
        for (std::size_t n = 1; n <= p_.servers.nodes; ++n)
            start_after(up_to(seconds{n <= p_.servers.listed ? 1 : 4}), n);
        if (dice_.chance(1, 3)) ambush_ = [this] { crash(1); };
        for (auto faults = dice_.below(4); faults != 0; --faults) {
            pass(up_to(milliseconds{800}));
            if (!p_.has_cluster()) ++p_.counts["faults before the first commit"];
            strike();
        }
        if (!pass_until(seconds{30}, [this] { return p_.has_cluster(); }))
            c_.oracle().fail("O33: no cluster is bootstrapped");
    }
    void wipe_all_in_turn() {
        for (std::size_t n = 1; n <= p_.servers.nodes; ++n)
            if (pass_until(seconds{3}, [&] { return p_.can_lose(n); })) wipe(n);
    }

    /// One fault that outlasts `dead_after`, in a cluster that has recovered from all others.
    void long_outage() {
        p_.recover();
        if (c_.failed()) return;
        auto const e = p_.configuration_at(p_.leader()).current;
        auto const voters = e.quorum.members();
        std::uint64_t const n =
            dice_.chance(1, 3) ? p_.leader() : voters[dice_.below(voters.size())].value;
        for (auto const each : {n, voters.front().value, voters.back().value})
            if (dice_.chance(1, 2) && is_replaceable(each, e)) return crash_loop(each);
        if (dice_.chance(1, 3)) {
            tell("disk filled", n);
            p_.fill_disk(n, dice_.chance(1, 2));
        } else if (dice_.chance(1, 3)) {
            auto followers = id_range{voters.begin(), voters.end()};
            std::erase(followers, node_id{p_.leader()});
            refuse_for(3 * dead_after, followers.front().value, followers.back().value);
        } else {
            for (auto const& m : e.members) {
                if (site_of(e, m.who) != site_of(e, e.find(node_id{n})->who)) continue;
                tell("down with its zone", m.who.id.value);
                crash_now(m.who.id.value);
            }
        }
        pass(3 * dead_after);
    }
    bool is_replaceable(std::size_t n, electorate const& e) {
        auto others = p_.running();
        auto const rule = rule_of(e);
        auto const runs = [&](member_id m) { return contains(others, m); };
        if (!std::ranges::all_of(rule.voters, runs)) return false;
        std::erase(others, c_.oracle().identity(n));
        return sim::decides(rule, runs) &&
               better_seating{e, others, p_.servers.listed}.can_replace_dead_voter();
    }
    /// The voter never runs for `stable_after`, so it must lose its seat.
    void crash_loop(std::size_t n) {
        tell("crash loops", n);
        auto const down = milliseconds{10} + up_to(stable_after);
        auto const up = up_to(stable_after - report_age);
        for (auto const end = p_.now() + 6 * dead_after; p_.now() < end && !c_.failed();) {
            c_.crash_now(n, sim::crash::process);
            pass(down);
            p_.start(n);
            pass(up);
            if (!contains(c_.oracle().committed_configuration()->now.voters,
                          c_.oracle().identity(n)))
                return;
        }
        p_.fail(concat({"O33: node ", n, " keeps crashing, and is not replaced"}));
    }

    /// The cluster is lost. Its backup is restored on one, some or all listed servers, which start
    /// under faults. Then some are restored once more.
    void restore() {
        p_.on_moment = [this] { restored_.observe(); };
        p_.servers.remove_after = {};
        auto const able = nodes_in(slot_set::first(p_.servers.listed) - p_.servers.witnesses);
        auto const any_able = [&] { return able[dice_.below(able.size())]; };
        auto const one = dice_.chance(1, 2) ? 1 : any_able();
        auto const halves = dice_.below(3);
        ++p_.counts[std::array{"restores on one server", "restores on some servers",
                               "restores on all servers"}[halves]];
        for (auto const n : nodes_in(p_.neighbors)) p_.start(n);
        p_.gone = {};
        bool const has_waited = dice_.chance(1, 2) && restore_beside(one, any_able());
        // The rest of a second cluster keeps calling the address that it loses here.
        p_.neighbors = {};
        for (auto const n : nodes_in(p_.own())) {
            if (n == one && has_waited) continue;
            c_.wipe_for_other_cluster(n);
            if (n == one || (contains(able, n) && dice_.below(2) < halves)) restored_.restore(n);
            start_after(outage(), n);
        }
        for (auto faults = dice_.below(4); faults != 0; --faults) {
            pass(up_to(dead_after));
            auto const fault = sim::pick(dice_, &piloted_run::crash, &piloted_run::partition,
                                         &piloted_run::fill_disk);
            (this->*fault)(any_node());
        }
        await_whole_cluster();
        for (auto again = dice_.below(3); again != 0 && !c_.failed(); --again)
            restore_again(dice_.chance(1, 3) ? 1 : any_able());
    }
    /// Node n must wait while a listed server has the old cluster, a second one, or another backup.
    /// Returns whether n was restored.
    bool restore_beside(std::size_t n, std::size_t other) {
        if (p_.neighbors.contains(n - 1)) return false;
        if (auto const shared = nodes_in(p_.neighbors & slot_set::first(p_.servers.listed));
            !shared.empty())
            other = shared.front();
        else if (other == n) return false;
        else if (!c_.oracle().configuration_at(other) || dice_.chance(1, 2))
            restored_.restore(other, 1);
        tell("restores beside other data", other);
        restored_.restore(n);
        p_.start(other);
        p_.start(n);
        pass(dead_after);
        if (restored_.has_served()) p_.fail("O41: a restored server serves beside other data");
        return true;
    }
    void restore_again(std::size_t n) {
        if (!restored_.may_lose(n)) return;
        tell("second restores", n);
        restored_.restore(n);
        if (dice_.chance(1, 2)) partition(n);
        start_after(up_to(stable_after), n);
        pass(detection);
        await_whole_cluster();
    }
    void await_whole_cluster() {
        if (!pass_until(seconds{40},
                        [this] { return agenda_.empty() && restored_.shortcoming().empty(); }))
            p_.fail("O41: after a restore, " + restored_.shortcoming());
    }

    void strike() {
        if (c_.failed()) return;
        auto const leader = p_.leader();
        auto const n = leader != 0 && dice_.chance(1, 5) ? leader : any_node();
        switch (dice_.below(24)) {
            case 0:
            case 1: return crash(n);
            case 2:
            case 3:
            case 4: return wipe(n);
            case 5:
            case 6: return fail_mount(n);
            case 7:
            case 8: return kill_for_good(n);
            case 9: return flap(n);
            case 10: tell("process paused", n); return pause(n);
            case 11: tell("disk stalled", n); return p_.stall_disk(n, outage());
            case 12: return partition(n);
            case 13: return break_link(n);
            case 14: return move_to_other_zone(n);
            case 15: return pause_autopilot();
            case 16: return change_membership(n);
            case 17:
            case 18: return fill_disk(n);
            case 19:
            case 20: {
                auto const d = up_to(2 * dead_after);
                return refuse_for(d, n, any_node());
            }
            default: ambush_ = [this] { disturb_change(); };
        }
    }
    void crash_now(std::size_t n) {
        c_.crash_now(n, sim::pick(dice_, sim::crash::process, sim::crash::power));
    }
    void crash(std::size_t n) {
        tell("crashed", n);
        crash_now(n);
        start_after(outage(), n);
    }
    void pause(std::size_t n) {
        if (c_.alive(n) && c_.run_of(n).paused_until <= p_.now()) c_.pause(n, outage());
    }
    /// While a listed server has never run, no store can have become a member.
    bool can_lose(std::size_t n) {
        return !p_.gone.contains(n - 1) &&
               (p_.can_lose(n) || !(slot_set::first(p_.servers.listed) - have_started_).empty());
    }
    void wipe(std::size_t n) {
        if (!can_lose(n)) return;
        tell(n == 1 ? "founder wiped" : "wiped", n);
        crash_now(n);
        c_.wipe(n);
        start_after(outage(), n);
    }
    void fail_mount(std::size_t n) {
        auto const swap = [this, n, other = std::make_shared<cluster::unmounted_disk>()] {
            if (!can_lose(n)) return false;
            tell("disk swapped", n);
            crash_now(n);
            c_.swap_disk(n, *other);
            start_after(up_to(election_timeout), n);
            return true;
        };
        if (swap()) after(up_to(2 * dead_after), swap);
    }
    void kill_for_good(std::size_t n) {
        if (p_.gone.contains(n - 1) || !p_.can_lose(n)) return;
        tell("gone for good", n);
        crash_now(n);
        p_.gone.insert(n - 1);
        if (p_.servers.extra_hosts == 0 || !p_.neighbors.empty()) return;
        tell("address given to a second cluster", n);
        p_.give_to_neighbor(n);
        for (auto const each : nodes_in(p_.neighbors)) start_after(outage(), each);
    }
    void fill_disk(std::size_t n) {
        tell("disk filled", n);
        p_.fill_disk(n, dice_.chance(1, 2));
        after(4 * up_to(dead_after), [this, n] {
            tell("disk freed", n);
            p_.free_disk(n);
        });
    }
    void flap(std::size_t n) {
        tell("flapping", n);
        auto const period = election_timeout + up_to(stable_after);
        for (duration at{}; at < 2 * dead_after; at += period) {
            after(at, [this, n] { crash_now(n); });
            start_after(at + up_to(period), n);
        }
    }
    void cut_for(duration d, std::size_t a, std::size_t b) {
        p_.cut(a, b);
        after(d, [this, a, b] { p_.heal(a, b); });
    }
    /// Separates node n, and perhaps some others, from the rest.
    void partition(std::size_t n) {
        slot_set side;
        bool const is_alone = dice_.chance(1, 2);
        for (std::size_t i = 1; i <= p_.servers.nodes; ++i) {
            if (i != n && (is_alone || dice_.chance(2, 3))) continue;
            side.insert(i);
            tell("cut off", i);
        }
        auto const d = outage();
        for (std::size_t a = 1; a <= p_.servers.nodes; ++a)
            for (std::size_t b = 1; b <= p_.servers.nodes; ++b)
                if (side.contains(a) && !side.contains(b)) cut_for(d, a, b);
    }
    void break_link(std::size_t n) {
        auto const other = any_node();
        if (other == n) return;
        auto const d = outage();
        p_.note(concat({"the link from ", n, " to ", other, " fails for ", d / milliseconds{1}}));
        if (dice_.chance(1, 2)) cut_for(d, n, other);
        else p_.stall_link(n, other, d);
    }
    void refuse_for(duration d, std::size_t a, std::size_t b) {
        if (a == b) return;
        p_.note(concat({a, " and ", b, " refuse each other for ", d / milliseconds{1}}));
        p_.refuse(a, b, d);
    }
    void move_to_other_zone(std::size_t n) {
        p_.servers.zones[n] = zone_name(dice_.below(zone_count));
        crash(n);
    }
    /// Strikes the leader, or a server that the newest configuration gives a new place.
    void disturb_change() {
        auto n = p_.leader();
        if (n == 0) return;
        ++p_.counts["changes disturbed"];
        if (auto const now = p_.configuration_at(n); now.target && dice_.chance(1, 2))
            for (auto const& m : now.target->members)
                if (now.target->is_voter(m.who) && !now.current.is_voter(m.who)) n = m.who.id.value;
        switch (dice_.below(4)) {
            case 0: return crash(n);
            case 1: return partition(n);
            case 2: return wipe(n);
            default: return kill_for_good(n);
        }
    }
    void pause_autopilot() {
        p_.set_paused(true);
        after(up_to(2 * dead_after), [this] { p_.set_paused(false); });
    }
    /// Makes the spare n a learner, or draws a new system that the intact servers can run.
    void change_membership(std::size_t n) {
        p_.operate([&](electorate& e) {
            for (auto& place : e.placements)
                if (place.id == node_id{n} && std::exchange(place.spare, false)) return true;
            id_range ids;
            for (auto const& m : e.members)
                if (p_.is_intact(m.who) && ids.size() < 7 && dice_.chance(3, 4))
                    ids.push_back(m.who.id);
            if (ids.size() < 3) return false;
            e.quorum = draw_system(dice_, ids);
            auto const rule = rule_of(e);
            return sim::decides(rule, sim::is_server) &&
                   !unlisted_are_quorum(rule, p_.servers.listed);
        });
    }

    using cluster = piloted_cluster::cluster;

    sim::random dice_;
    piloted_cluster p_;
    cluster& c_ = p_.c;
    restored_cluster restored_{p_};
    std::multimap<instant, std::function<void()>> agenda_;
    std::function<void()> ambush_;  ///< follows the next configuration entry
    slot_set have_started_;
    std::uint64_t moments_ = 0;
};

}  // namespace quorate_test::piloted

#endif
