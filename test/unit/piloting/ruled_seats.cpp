// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/piloting/detail/decision.hpp>
#include <quorate/piloting/detail/ruled_seats.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_ruled_seats)

using namespace piloting_test;
using quorate::piloting::decide;
using quorate::piloting::ruled_system;
using quorate::piloting::server;

namespace {

/// The cluster follows the rule "a majority in `zones` zones". Systems are encoded as their texts.
situation ruled(int zones, std::string_view system, std::vector<server> servers) {
    auto s = situation_of(system, std::move(servers));
    s.rule = [zones](auto const& members) -> std::optional<ruled_system> {
        std::vector<quorate::rule_voter> voters;
        voters.reserve(members.size());
        for (auto const& m : members) voters.emplace_back(m.id, m.zone);
        auto const rule = [zones](quorate::votes v) {
            return v.count() * 2 > v.total() && v.zones() >= 2 && v.total_zones() >= zones;
        };
        quorate::threshold_tree tree;
        if (quorate::quorums::make_rule(voters, rule, nullptr, true, tree)) return std::nullopt;
        return ruled_system{quorate::piloting::view_of(tree), tree.text()};
    };
    return s;
}
std::string next_system(situation const& s) {
    auto const c = decide(s, {});
    return c ? c->system : "no change";
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_spare_in_another_zone_gets_a_vote_by_the_rule) {
    std::vector const servers{voter(1, "a"), voter(2, "b"), dead(voter(3, "c")), spare(4, "a")};
    BOOST_TEST(next_system(ruled(2, three, servers)) == "2 of (2, 1 of (1, 4))");
    auto const without_value = ruled(3, three, servers);
    BOOST_TEST(next_system(without_value) == "no change");
    BOOST_TEST(contains(quorate::piloting::prospects_of(without_value, {}).at(0).obstacle,
                        "the program's rule allows no spare"));
}

BOOST_AUTO_TEST_CASE(the_zones_of_a_write_are_counted_by_the_value_of_the_rule) {
    auto const s = ruled(2, "all of (3 of (1, 2, 3, 4, 5), 1 of (4, 5))",
                         {dead(voter(1, "east")), voter(2, "east"), voter(3, "east"),
                          voter(4, "west"), voter(5, "west"), spare(6, "west")});
    auto const c = decide(s, {}).value();
    BOOST_TEST(contains(c.system, "1 of (2, 3)"), c.system);
    BOOST_TEST(!contains(c.reason, "only one zone"), c.reason);
    BOOST_TEST(quorate::piloting::prospects_of(s, {}).at(0).successor == s.member({6}));
}

BOOST_AUTO_TEST_CASE(a_lent_vote_returns_by_the_rule) {
    auto holder = voter(4, "a");
    holder.lent_vote = {{4}, "c", false};
    auto const s =
        ruled(2, "2 of (2, 1 of (1, 4))", {voter(1, "a"), voter(2, "b"), spare(3, "c"), holder});
    BOOST_TEST(next_system(s) == three);
}

BOOST_AUTO_TEST_CASE(a_voter_that_moves_to_another_zone_leaves_the_system_to_the_operator) {
    auto moved = voter(3, "c");
    moved.announced_zone = "a";
    BOOST_TEST(next_system(ruled(2, three, {voter(1, "a"), voter(2, "b"), moved})) == "");
}

BOOST_AUTO_TEST_CASE(a_voter_is_readmitted_only_in_the_zone_in_which_the_rule_counts_it) {
    auto back = dead(voter(3, "c"));
    back.health = quorate::server_health::new_disk;
    back.other_store = {9, 9};
    auto const with = [&](char const* zone) {
        back.other_zone = zone;
        return ruled(2, three, {voter(1, "a"), voter(2, "b"), back});
    };
    for (auto const* const zone : {"c", ""})
        BOOST_TEST((decide(with(zone), {}).value().member({3}).zone == "c"));
    auto moved = with("a");
    BOOST_TEST(!decide(moved, {}));
    BOOST_TEST(contains(quorate::piloting::prospects_of(moved, {}).at(0).obstacle,
                        "it came back in zone a, but the program's rule counts it in zone c"));
    moved.rule = {};
    BOOST_TEST(!decide(moved, {}).value().member({3}).zone);
}

BOOST_AUTO_TEST_SUITE_END()
