// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_FALLBACK_RUN_HPP
#define QUORATE_TEST_SIM_FALLBACK_RUN_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/sim/campaign.hpp>
#include <quorate/sim/detail/simulation.hpp>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <vector>
#include "failing_run.hpp"

/// Random runs in which operators split the cluster, and order fallbacks on both sides.
namespace fallback_runs {

namespace sim = quorate::sim;
using quorate::duration;
using quorate::member_id;
using quorate::node_id;
using quorate::slot_set;
using std::chrono::milliseconds;

inline constexpr std::size_t first_members = 5;
/// How often each situation has occurred.
using tally = std::map<std::string, std::uint64_t>;

/// A majority of `ids` elects, and `commit` of them commit.
inline quorate::threshold_tree counting(std::vector<node_id> const& ids, std::size_t commit) {
    std::string list;
    for (node_id const id : ids) list += (list.empty() ? " of (" : ",") + std::to_string(id.value);
    return quorate::threshold_tree::of("commit " + std::to_string(commit) + list + ") elect " +
                                       std::to_string(ids.size() / 2 + 1) + list + ")");
}
inline quorate::threshold_tree draw_counting(sim::random& dice, std::vector<node_id> const& ids) {
    return counting(ids, std::min<std::size_t>(ids.size(), ids.size() / 2 + 1 + dice.below(3)));
}
inline quorate::threshold_tree first_system(std::uint64_t seed) {
    if (seed % 3 == 0) return counting(sim::first_ids(first_members), 4);
    return quorate::threshold_tree::of(
        "commit 2 of (2 of (1,2,3), 1 of (4,5)) elect 3 of (1,2,3,4,5)");
}

/// The seed's usual plan, with reads by position and age, and with more time. Two runs in three
/// keep only a quarter of the faults, or few fallbacks would reach their end.
inline sim::plan draw_plan(std::uint64_t seed, std::size_t nodes) {
    auto p = sim::plan::draw(seed, nodes);
    p.has_services = true;
    p.chaos = std::chrono::seconds{9};
    sim::random dice{seed ^ 0xFE3U};
    if (dice.chance(2, 3))
        for (auto const& s : std::exchange(p.strikes, {}))
            if (dice.chance(1, 4)) p.strikes.push_back(s);
    return p;
}

/// `Subject::system(tree, dice)` makes a quorum system of the subject's type.
template <class Subject>
class run {
public:
    run(sim::replay const& r, tally& counts)
        : dice_{r.seed ^ 0xFA11BACU},
          first_{Subject::system(first_system(r.seed), dice_)},
          simulation_{r, first_},
          counts_{counts} {}

    /// In half of the runs, a fallback must succeed after the faults.
    sim::report go() {
        for (int const start : {1200, 5000}) later(milliseconds{start}, [this] { split(); });
        sim::report r;
        if (dice_.chance(1, 2)) {
            r = simulation_.run();
        } else {
            r = simulation_.run_without({});
            if (!c_.failed()) check_progress();
            if (!c_.failed()) c_.settle(60 * timeout());
            r.violation = c_.oracle().violation();
        }
        counts_["commit by an election quorum"] += c_.oracle().fallback_commits;
        return r;
    }

private:
    using quorum = typename Subject::quorum;

    duration timeout() const { return c_.options().core.election_timeout; }
    /// Does nothing once the faults have ended.
    template <class F>
    void later(duration delay, F f) {
        if (c_.world().now().time_since_epoch() + delay < simulation_.plan().chaos)
            c_.world().after(delay, &c_.world().fate(), std::move(f));
    }
    duration up_to(int ms) { return dice_.between(duration{}, milliseconds{ms}); }
    slot_set all() const { return slot_set::first(c_.size()); }
    std::vector<node_id> ids_in(slot_set set) const {
        auto ids = sim::first_ids(c_.size());
        std::erase_if(ids, [&](node_id id) { return !set.contains(id.value - 1); });
        return ids;
    }
    /// A question to a member: is it one of these nodes, with an undamaged log?
    auto sound_in(slot_set set) const {
        return [this, set](member_id m) {
            auto const n = m.id.value;
            return set.contains(n - 1) && c_.oracle().identity(n) == m && !c_.rotten(n);
        };
    }
    /// The servers of `side` that vote at node n, also after a change that its log has.
    std::vector<node_id> voters_at(std::size_t n, slot_set side) const {
        std::vector<node_id> ids;
        auto const* const known = c_.oracle().configuration_at(n);
        if (!known) return ids;
        for (member_id const m : known->now.voters)
            if (sim::is_server(m) && sound_in(side)(m) &&
                (!known->goal || std::ranges::count(known->goal->voters, m) != 0))
                ids.push_back(m.id);
        std::ranges::sort(ids);
        return ids;
    }
    /// The running server of `side` with the newest log; 0 if there is none.
    std::size_t best_of(slot_set side) const {
        std::size_t best = 0;
        for (node_id const id : ids_in(side & c_.membership().servers()))
            if (c_.started(id.value) && !c_.rotten(id.value) &&
                (best == 0 || last_of(best) < last_of(id.value)))
                best = id.value;
        return best;
    }
    quorate::log_id last_of(std::size_t n) const { return c_.oracle().at(n).staged().last(); }

    void set_links(slot_set side, void (sim::network::*act)(std::size_t, std::size_t)) {
        for (node_id const a : ids_in(side))
            for (node_id const b : ids_in(all() - side)) {
                (c_.net().*act)(a.value, b.value);
                (c_.net().*act)(b.value, a.value);
            }
    }
    /// Often a membership change has just begun. Afterwards the first system is restored.
    void split() {
        slot_set side = slot_set::first(3);
        if (dice_.chance(1, 2)) {
            side = {};
            while (side.size() < 3) side.insert(dice_.below(first_members));
        }
        if (dice_.chance(2, 3)) {
            auto voters = sim::first_ids(first_members);
            for (auto leaving = dice_.below(4); leaving != 0; --leaving)
                voters.erase(voters.begin() +
                             static_cast<std::ptrdiff_t>(dice_.below(voters.size())));
            change_to(Subject::system(draw_counting(dice_, voters), dice_));
        }
        later(up_to(8), [this, side] {
            set_links(side, &sim::network::cut);
            auto const lasts = milliseconds{1200} + up_to(1600);
            later(lasts, [this, side] { set_links(side, &sim::network::heal); });
            for (int const ms : {500, 900})
                later(lasts + milliseconds{ms}, [this] { change_to(first_); });
            if (dice_.chance(1, 3)) later(up_to(300), [this, side] { damage(side); });
            for (int i = 0; i < 4; ++i) later(up_to(1800), [this, side] { order(side); });
            for (int i = 0; i < 2; ++i) later(up_to(1800), [this, side] { order(all() - side); });
        });
    }
    void change_to(quorum const& system) {
        if (c_.leader() != 0) c_.membership().change(c_.leader(), system, all());
    }
    void damage(slot_set side) {
        auto const n = ids_in(side)[dice_.below(3)].value;
        if (!c_.rotten(n) && c_.membership().may_lose(n) && c_.rot(n, dice_()))
            c_.crash_now(n, sim::crash::process);
    }

    /// Mostly at the right node and for a system that can work, but not always.
    void order(slot_set side) {
        auto const n = dice_.chance(3, 4) ? best_of(side) : 1 + dice_.below(c_.size());
        if (n == 0 || !c_.started(n)) return;
        auto voters = dice_.chance(1, 8) ? ids_in(side) : voters_at(n, side);
        if (voters.empty()) return;
        auto const tree = dice_.chance(1, 4) ? draw_counting(dice_, voters)
                                             : counting(voters, voters.size() / 2 + 1);
        auto const told = [this, seen = situations(n, side)](quorate::error_code ec, auto const&) {
            ++counts_[ec ? "failure: " + ec.message() : "success"];
            if (!ec)
                for (char const* const situation : seen) ++counts_[situation];
        };
        if (c_.membership().fall_back(n, Subject::system(tree, dice_), told) && dice_.chance(1, 3))
            crash_at_a_step(n, last_of(n));
    }
    /// What a success would be counted as.
    std::vector<char const*> situations(std::size_t n, slot_set side) const {
        std::vector<char const*> seen;
        auto const& oracle = c_.oracle();
        auto const* const own = oracle.configuration_at(n);
        if (!own || !side.contains(n - 1) || own->now.commits(sound_in(side))) return seen;
        seen.push_back("success without a commit quorum");
        auto const is_uncommitted = [&](std::size_t at) {
            auto const& in_log = oracle.at(at).staged().configurations;
            return !in_log.empty() && oracle.committed().value < in_log.back();
        };
        auto const any = [&](slot_set among, auto is_so) {
            return std::ranges::any_of(ids_in(among), [&](node_id id) { return is_so(id.value); });
        };
        auto const is_joint = [&](std::size_t at) {
            auto const* const k = oracle.configuration_at(at);
            return k && k->goal && std::ranges::all_of(k->goal->voters, [&](member_id m) {
                       return std::ranges::count(k->now.voters, m) != 0;
                   });
        };
        if (is_joint(n)) seen.push_back("success with a joint configuration");
        if (own->goal && !is_joint(n)) seen.push_back("success while new voters catch up");
        if (is_uncommitted(n)) seen.push_back("success with an uncommitted configuration");
        if (any(all() - side, is_joint))
            seen.push_back("success with a joint configuration in the other site");
        if (any(all() - side, is_uncommitted))
            seen.push_back("success with an uncommitted configuration in the other site");
        if (any(all() - side, [&](std::size_t at) { return oracle.fallbacks.has_order(at); }))
            seen.push_back("success with an order in the other site");
        if (any(all(), [&](std::size_t at) { return c_.rotten(at); }))
            seen.push_back("success with a damaged log");
        if (!own->now.elects(sound_in(side & c_.membership().servers())))
            seen.push_back("success that needs a witness");
        return seen;
    }
    /// Each entry that the node appends as a leader may be its last.
    void crash_at_a_step(std::size_t n, quorate::log_id seen) {
        if (!c_.oracle().fallbacks.has_order(n)) return;
        if (last_of(n) == seen || c_.leader() != n || dice_.chance(1, 2))
            return later(milliseconds{2}, [this, n, now = last_of(n)] { crash_at_a_step(n, now); });
        later(up_to(6), [this, n] {
            if (c_.oracle().fallbacks.has_order(n)) ++counts_["crash of a leader with an order"];
            c_.crash_now(n, dice_.chance(1, 2) ? sim::crash::power : sim::crash::process);
        });
    }

    /// Nodes go down until the others elect, but cannot commit. An order at the best log of those
    /// must succeed, and so must a write.
    void check_progress() {
        auto const* const rule =
            c_.leader() != 0 ? c_.oracle().configuration_at(c_.leader()) : nullptr;
        if (!rule) return;
        auto side = all();
        for (int i = 0; i < 20 && rule->now.commits(sound_in(side)); ++i) {
            slot_set one;
            one.insert(dice_.below(c_.size()));
            if (rule->now.elects(sound_in(side - one))) side = side - one;
        }
        for (int i = 0; i < 3 && c_.leader() != 0; ++i) {
            c_.write(c_.leader());
            c_.run_for(up_to(5));
        }
        for (node_id const id : ids_in(all() - side)) c_.crash_now(id.value, sim::crash::power);
        c_.run_for(up_to(1) + 4 * timeout());

        auto const n = best_of(side);
        if (n == 0 || c_.leader() != 0) return;
        auto const voters = voters_at(n, side);
        if (std::ranges::count(voters, node_id{n}) == 0) return;
        auto const would_vote = [&](member_id m) {
            return sound_in(side)(m) && last_of(m.id.value) <= last_of(n);
        };
        auto const answers = [&](member_id m) { return side.contains(m.id.value - 1); };
        auto const& now = c_.oracle().configuration_at(n)->now;
        if (now.elects(would_vote) && !now.commits(answers)) require_success(n, voters, side);
    }
    void require_success(std::size_t n, std::vector<node_id> const& voters, slot_set side) {
        bool const needs_witness = !c_.oracle().configuration_at(n)->now.elects(
            sound_in(side & c_.membership().servers()));
        auto const system = Subject::system(counting(voters, voters.size() / 2 + 1), dice_);
        auto const told = [this](quorate::error_code ec, quorate::change_report const& report) {
            result_ = ec ? report.text : "";
        };
        if (!Subject::terms::elections_must_meet || !c_.membership().fall_back(n, system, told))
            return;
        c_.run_while(40 * timeout(), [this] { return result_.has_value(); });
        if (result_ != "")
            return c_.oracle().fail_at(n, "O11: no fallback: " + result_.value_or("no answer"));
        if (c_.outcome(c_.write(n), 10 * timeout()) != sim::ending::applied)
            return c_.oracle().fail_at(n, "O11: no write succeeds after a fallback");
        ++counts_[needs_witness ? "required success that needs a witness" : "required success"];
    }

    sim::random dice_;
    quorum first_;
    sim::basic_simulation<Subject> simulation_;
    sim::basic_cluster<Subject>& c_ = simulation_.world();
    tally& counts_;
    std::optional<std::string> result_;  ///< of the order that must succeed; empty if it did
};

/// Runs one in `share` of the environment's seeds, and a third as many with witnesses.
template <class Subject>
tally run_seeds(std::string const& suite, std::uint64_t share) {
    tally counts;
    auto const one = [&](sim::replay const& r) { return run<Subject>{r, counts}.go(); };
    auto const only = test::replay_from_environment(first_members, draw_plan);
    auto const seeds = 1 + test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / share;
    for (bool const with_witnesses : {false, true}) {
        auto c = test::new_campaign();
        c.draws = draw_plan;
        c.nodes = first_members;
        c.with_witnesses = with_witnesses;
        if (only) c.one(*only, one);
        else
            c.go(test::from_environment("QUORATE_FIRST_SEED", 1),
                 with_witnesses ? 1 + seeds / 3 : seeds, one, [](sim::campaign const&) {});
        BOOST_REQUIRE_MESSAGE(!c.failed, test::told(c, suite, first_members));
        counts["runs"] += c.sum.runs;
        counts["reads"] += c.sum.clients.reads;
        if (only) break;
    }
    for (auto const& [situation, count] : counts) BOOST_TEST_MESSAGE(count << " " << situation);
    return counts;
}

/// Runs in which little happens would pass too, so each situation must occur once in so many runs.
inline void require_coverage(tally counts) {
    std::pair<char const*, std::uint64_t> const wanted[] = {
        {"commit by an election quorum", 2},
        {"success without a commit quorum", 6},
        {"required success", 12},
        {"crash of a leader with an order", 25},
        {"success with a joint configuration", 80},
        {"success with an uncommitted configuration", 80},
        {"success with a joint configuration in the other site", 80},
        {"success with an uncommitted configuration in the other site", 80},
        {"success with an order in the other site", 80},
        {"success with a damaged log", 200},
        {"success that needs a witness", 80},
        {"required success that needs a witness", 80}};
    if (counts["runs"] < 100) return;
    for (auto const& [situation, runs] : wanted)
        BOOST_TEST(counts[situation] >= counts["runs"] / runs, "too rare: " << situation);
}

}  // namespace fallback_runs

#endif
