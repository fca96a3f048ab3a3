// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/piloting/detail/seat_search.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_seat_search)

using namespace piloting_test;
using quorate::slot_set;
using quorate::piloting::seating;
using quorate::piloting::server;

namespace {

seating best_of(situation const& s) {
    auto const now = seating_of(s);
    quorate::autopilot_options const o;
    return quorate::piloting::seat_search{s, o, now}.run();
}
/// The IDs in the seats afterwards, such as "1 2 4".
std::string seated(std::string_view system, std::vector<server> servers) {
    auto const s = situation_of(system, std::move(servers));
    std::string text;
    for (server const* const each : best_of(s))
        text += (text.empty() ? "" : " ") + std::to_string(each->id.value);
    return text;
}
std::string majority_text(std::uint64_t count) {
    std::string text = "majority of (1";
    for (std::uint64_t id = 2; id <= count; ++id) text += ", " + std::to_string(id);
    return text + ")";
}

/// The rules, written down again without regard for cost. All failing servers here are silent.
class brute_force {
public:
    /// The failures survived, the dead voters replaced, the copies kept, the zones survived, and
    /// minus the working voters moved.
    using rank = std::array<int, 5>;

    brute_force(quorate::threshold_tree const& q, situation const& s)
        : quorum_{q}, situation_{s}, now_{seating_of(s)}, zones_{zones_of(s)} {}

    /// Nothing if the rules forbid the seating.
    std::optional<rank> rank_of(seating const& all) const {
        rank r{failures_survived(all)};
        for (std::size_t slot = 0; slot < all.size(); ++slot) {
            if (all[slot] == now_[slot]) continue;
            if (!may_move(*now_[slot], *all[slot]) || std::ranges::count(all, all[slot]) > 1)
                return std::nullopt;
            if (is_dead(*now_[slot])) ++r[1];
            else --r[4];
        }
        for (auto const& zone : zones_) {
            bool const is_survived = survives(all, quorate::piloting::seats_in(all, zone));
            if (!is_survived && survives(now_, quorate::piloting::seats_in(now_, zone)))
                return std::nullopt;
            r[3] += is_survived ? 1 : 0;
        }
        if (unlisted_decide(all) && !unlisted_decide(now_)) return std::nullopt;
        if (copies(now_, false) <= copies(all, false) && copies(now_, true) <= copies(all, true))
            return r;
        r[2] = copies(all, false) == 1 && copies(now_, false) != 1 ? -2 : -1;
        return r[4] == 0 && is_majority() ? std::optional{r} : std::nullopt;
    }
    std::optional<rank> best(seating all, std::size_t slot = 0) const {
        if (slot == all.size()) return rank_of(all);
        auto found = best(all, slot + 1);
        for (server const& each : situation_.servers) {
            if (!may_move(*now_[slot], each) || std::ranges::count(all, &each) != 0) continue;
            all[slot] = &each;
            found = std::max(found, best(all, slot + 1));
        }
        return found;
    }
    /// Whether it survives the failure of every set of servers that the cluster survives now.
    bool survives_as_much(seating const& all) const {
        for (std::uint64_t failed = 0; failed >> all.size() == 0; ++failed)
            if (has_quorum(working(now_) - slot_set{failed}) &&
                !has_quorum(working(all) - slot_set{failed}))
                return false;
        return true;
    }

private:
    static bool is_dead(server const& s) { return 5min <= s.failed_for; }
    static bool is_steady(server const& s) { return !s.is_failing() && 10s <= s.since; }
    static slot_set working(seating const& all) {
        return quorate::piloting::seats_where(all, [](server const& s) { return !s.is_failing(); });
    }
    bool may_move(server const& from, server const& to) const {
        if (to.role != server_role::spare || !is_steady(to)) return false;
        if (is_dead(from)) return from.witness || !to.witness;
        return from.witness == to.witness && !to.zone.empty() &&
               std::ranges::all_of(now_, [](auto* v) { return is_dead(*v) || is_steady(*v); });
    }
    bool is_majority() const {
        for (std::uint64_t bits = 0; bits >> now_.size() == 0; ++bits) {
            bool const is_most = std::cmp_less(now_.size(), 2 * slot_set{bits}.size());
            if (quorum_.commits(slot_set{bits}) != is_most ||
                quorum_.elects(slot_set{bits}) != is_most)
                return false;
        }
        return true;
    }
    /// The fewest zones among the servers of a commit quorum.
    std::size_t copies(seating const& all, bool is_exposed) const {
        auto const servers =
            quorate::piloting::seats_where(all, [](auto& s) { return !s.witness; });
        auto fewest = all.size();
        for (std::uint64_t bits = 0; bits >> all.size() == 0; ++bits) {
            slot_set const set{bits};
            if (!quorum_.commits(is_exposed ? set : set & servers)) continue;
            std::set<std::string> zones;
            for (std::size_t slot = 0; slot < all.size(); ++slot) {
                if (!(set & servers).contains(slot)) continue;
                if (!all[slot]->zone.empty()) zones.insert(all[slot]->zone);
                else if (now_[slot]->zone.empty()) zones.insert(std::to_string(slot));
            }
            fewest = std::min(fewest, std::max<std::size_t>(zones.size(), 1));
        }
        return fewest;
    }
    bool has_quorum(slot_set up) const { return quorum_.commits(up) && quorum_.elects(up); }
    bool survives(seating const& all, slot_set failed) const {
        auto const up = working(all);
        auto const witnesses =
            quorate::piloting::seats_where(all, [](server const& s) { return s.witness; });
        bool const is_exposed = !quorum_.commits(up - witnesses);
        return has_quorum(up - failed) && !(is_exposed && !((up & failed) - witnesses).empty() &&
                                            quorum_.commits(failed | witnesses));
    }
    int failures_survived(seating const& all) const {
        int most = working(all).size();
        for (std::uint64_t failed = 0; failed >> all.size() == 0; ++failed)
            if (slot_set const s{failed}; s.size() <= most && !survives(all, s))
                most = s.size() - 1;
        return most;
    }
    bool unlisted_decide(seating const& all) const {
        auto const s = quorate::piloting::seats_where(all, [](auto& v) { return !v.is_listed; });
        return quorum_.commits(s) || quorum_.elects(s);
    }

    quorate::threshold_tree const& quorum_;
    situation const& situation_;
    seating now_;
    std::vector<std::string> zones_;
};

std::vector<server> drawn_servers(std::uint64_t dice, std::size_t voters) {
    auto const draw = [&](std::uint64_t n) { return quorate::codecs::splitmix64(dice) % n; };
    std::vector<server> all;
    for (std::uint64_t id = 1, last = voters + 1 + draw(4); id <= last; ++id) {
        std::string const zone = std::array{"a", "a", "a", "b", "b", "c", "d", ""}[draw(8)];
        auto s = id <= voters ? voter(id, zone) : spare(id, zone);
        if (draw(6) == 0) s = witness(s);
        if (draw(4) == 0) s = unlisted(s);
        if (draw(6) == 0) s = dead(s);
        else if (draw(25) == 0) s = silent(s, 1s);
        all.push_back(s);
    }
    return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_spare_of_the_same_zone_and_role_is_preferred) {
    BOOST_TEST(seated(three, {voter(1, "a"), voter(2, "b"), dead(voter(3, "c")), spare(4, "a"),
                              spare(5, "d"), spare(6, "c")}) == "1 2 6");
    BOOST_TEST(seated(three, {voter(1), voter(2), dead(witness(voter(3))), spare(4),
                              witness(spare(5))}) == "1 2 5");
    BOOST_TEST(seated(three, {voter(1), voter(2), dead(voter(3)), unlisted(spare(4)), spare(5)}) ==
               "1 2 5");
}

BOOST_AUTO_TEST_CASE(the_only_spare_takes_the_seat_that_matters_most) {
    BOOST_TEST(seated("4 of (1, 2:2, 3:2, 4:2)",
                      {dead(voter(1)), voter(2), voter(3), dead(voter(4)), spare(5)}) == "1 2 3 5");
}

// (rule: autopilot-keeps-roles)
BOOST_AUTO_TEST_CASE(a_witness_never_takes_the_seat_of_a_server) {
    BOOST_TEST(seated(three, {voter(1), voter(2), dead(voter(3)), witness(spare(4))}) == "1 2 3");
    BOOST_TEST(seated(three, {voter(1, "a"), voter(2, "a"), voter(3, "b"),
                              witness(spare(4, "c"))}) == "1 2 3");
}

BOOST_AUTO_TEST_CASE(a_server_takes_the_seat_of_a_witness_only_if_that_is_dead) {
    BOOST_TEST(seated(three, {voter(1), voter(2), dead(witness(voter(3))), spare(4)}) == "1 2 4");
    BOOST_TEST(seated(three, {witness(voter(1, "a")), voter(2, "a"), voter(3, "b"),
                              spare(4, "c")}) == "1 4 3");
}

BOOST_AUTO_TEST_CASE(a_former_voter_gets_its_seat_back_only_to_restore_a_zone) {
    BOOST_TEST(seated(three, {voter(1, "a"), voter(2, "b"), voter(3, "d"), spare(4, "c")}) ==
               "1 2 3");
    BOOST_TEST(seated(three, {voter(1, "a"), voter(2, "b"), voter(3, "b"), spare(4, "a")}) ==
               "1 2 3");
    auto leader = voter(2, "b");
    leader.leads = true;
    BOOST_TEST(seated(three, {voter(1, "a"), leader, voter(3, "b"), spare(4, "c")}) == "1 2 4");
}

// (rule: autopilot-is-patient)
BOOST_AUTO_TEST_CASE(no_working_voter_moves_while_another_one_restarts) {
    for (server const& third :
         {silent(voter(3, "b"), 1min), with(voter(3, "b"), server_health::working, 9s)})
        BOOST_TEST(seated(three, {voter(1, "a"), voter(2, "a"), third, spare(4, "c"),
                                  spare(5, "b")}) == "1 2 3");
}

// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(unlisted_servers_never_get_a_quorum_of_their_own) {
    BOOST_TEST(seated(three, {voter(1), voter(2), dead(voter(3)), unlisted(spare(4))}) == "1 2 4");
    BOOST_TEST(seated(three, {voter(1), unlisted(voter(2)), dead(voter(3)), unlisted(spare(4))}) ==
               "1 2 3");
}

// The spares could relieve zones a and b, but then zone d would be needed.
// (rule: autopilot-never-worsens)
BOOST_AUTO_TEST_CASE(no_zone_is_given_up_for_two_others) {
    std::vector const servers{voter(1, "a"), voter(2, "a"), voter(3, "b"), voter(4, "b"),
                              voter(5, "c"), voter(6, "d"), spare(7, "d"), spare(8, "d")};
    auto const* const system = "5 of (1, 2, 3, 4, 5, 6)";
    BOOST_TEST(seated(system, servers) == "1 2 3 4 5 6");
}

BOOST_AUTO_TEST_CASE(several_seats_move_at_once_if_one_would_gain_nothing) {
    for (std::uint64_t const voters : {5U, 11U, 31U}) {
        std::vector<server> all;
        for (std::uint64_t id = 1; id <= 2 * voters; ++id)
            all.push_back(id <= voters ? voter(id, "a") : spare(id, id % 2 == 0 ? "b" : "c"));
        auto const s = situation_of(majority_text(voters), all);
        auto const best = best_of(s);
        for (auto const* const zone : {"a", "b", "c"})
            BOOST_TEST(std::cmp_less(2 * quorate::piloting::seats_in(best, zone).size(), voters),
                       voters << zone);
    }
}

BOOST_AUTO_TEST_CASE(the_search_in_the_largest_cluster_is_bounded_and_makes_progress) {
    for (std::uint64_t const dead_voters : {0U, 1U, 15U}) {
        std::vector<server> all;
        for (std::uint64_t id = 1; id <= 64; ++id) {
            auto const zone = std::to_string(dead_voters == 0 && id <= 32 ? 0 : id);
            all.push_back(id <= 32 ? voter(id, zone) : spare(id, zone));
            if (id <= 32 && 32 - id < dead_voters) all.back() = dead(all.back());
        }
        auto s = situation_of(majority_text(32), all);
        int questions = 0;
        s.quorum.decides = [&questions, ask = s.quorum.decides](auto which, slot_set set) {
            ++questions;
            return ask(which, set);
        };
        auto const best = best_of(s);
        BOOST_TEST(questions < 5'000);
        auto const left = std::ranges::count_if(best, [](auto* v) { return v->is_failing(); });
        BOOST_TEST((dead_voters == 0 || std::cmp_less(left, dead_voters)));
    }
}

// (rule: autopilot-never-worsens)
BOOST_AUTO_TEST_CASE(the_search_finds_the_best_seating_that_brute_force_finds) {
    std::array<std::string_view, 8> const systems{
        three,
        five,
        "3 of (1, 2, 3, 4)",
        "3 of (1:2, 2, 3, 4)",
        "commit 2 of (1, 2, 3, 4) elect 3 of (1, 2, 3, 4)",
        "commit 4 of (1, 2, 3, 4, 5) elect 3 of (1, 2, 3, 4, 5)",
        "2 of (2 of (1, 2, 3), 4, 5)",
        "any of ({1, 2}, {1, 3}, {1, 4}, {2, 3, 4})"};
    int replaced = 0;
    int spread = 0;
    for (std::uint64_t seed = 0; seed < 800; ++seed) {
        auto const system = systems[seed % systems.size()];
        auto const q = quorate::threshold_tree::of(system);
        auto const s = situation_of(system, drawn_servers(seed, q.members().size()));
        // No cluster accepts such a configuration (rule: data-decides-alone).
        auto const servers = seats_where(seating_of(s), [](auto& v) { return !v.witness; });
        if (!q.commits(servers) || !q.elects(servers)) continue;
        brute_force const rules{q, s};
        auto const found = best_of(s);
        auto const rank = rules.rank_of(found);
        BOOST_TEST((rank == rules.best(seating_of(s))), "seed " << seed);
        BOOST_TEST(rules.survives_as_much(found), "seed " << seed);
        // Each change is a gain, so changes come to an end.
        BOOST_TEST((found == seating_of(s) || rules.rank_of(seating_of(s)) < rank),
                   "seed " << seed);
        replaced += rank && (*rank)[1] > 0 ? 1 : 0;
        spread += rank && (*rank)[4] < 0 ? 1 : 0;
    }
    BOOST_TEST((replaced > 100 && spread > 30), replaced << " replaced, " << spread << " spread");
}

BOOST_AUTO_TEST_SUITE_END()
