// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(membership_placement)

using namespace quorate;
using membership::placement;

namespace {

/// Voter 1 in zone a, and spare 2 in zone b.
membership_report<majority> placed() {
    membership_report<majority> r;
    r.configuration = {{majority::of(1),
                        {{{{1}, {7, 1}}, "a:1", {1}}, {{{2}, {7, 2}}, "b:1", {2}}},
                        {{{1}, "a"}, {{2}, "b", true}},
                        true},
                       std::nullopt,
                       {3},
                       false,
                       {{0xC, 1}, 2 | levels::with_zones}};
    return r;
}
membership::configuration<majority> after(wanted_membership<majority> const& w) {
    auto const planned = membership::make_plan<sequential_terms>(placed(), w);
    return std::get<membership::plan<majority>>(planned).steps.at(0);
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_zone_is_a_short_name) {
    for (std::string const zone : {"", "eu-central-1a", "Rack_7.z"})
        BOOST_TEST(membership::is_valid_zone(zone), zone);
    for (std::string const zone : {" ", "a/b", "a,b", "a:", "@", "[", "`", "{", "\n", "\xC3\xA4"})
        BOOST_TEST(!membership::is_valid_zone(zone), zone);
    BOOST_TEST(membership::is_valid_zone(std::string(63, 'z')));
    BOOST_TEST(!membership::is_valid_zone(std::string(64, 'z')));
}

BOOST_AUTO_TEST_CASE(a_refusal_names_the_node) {
    std::vector<node_id> const voters{{1}};
    auto const check = [&](placement const& p) {
        return membership::check_placements("call", {p}, voters);
    };
    BOOST_TEST(!check({{2}, "a", true}));
    BOOST_TEST(check({{2}, "a b"}).text.starts_with("call: the zone of node 2 must have"));
    BOOST_TEST(check({{1}, "", true}).text.starts_with("call: node 1 votes"));
    BOOST_TEST((check({{1}, "", true}).code == errc::configuration_invalid));
}

BOOST_AUTO_TEST_CASE(a_change_keeps_what_it_does_not_name) {
    auto w = placed().wanted();
    w.members[0].address = "a:2";
    w.level = 3;
    auto const c = after(w);
    BOOST_TEST((c.current.placements == placed().configuration.current.placements));
    BOOST_TEST(c.current.autopilot_paused);
    BOOST_TEST(c.era.level == (3U | levels::with_zones));
}

BOOST_AUTO_TEST_CASE(a_spare_that_gets_a_vote_is_no_spare) {
    auto w = placed().wanted();
    w.quorum = majority::of(1, 2);
    BOOST_TEST((after(w).target.value().placement_of({2}) == placement{{2}, "b", false}));
}

BOOST_AUTO_TEST_CASE(placements_end_with_their_members_or_on_request) {
    auto w = placed().wanted();
    w.members.pop_back();
    w.members[0].zone = "";
    w.autopilot_paused = false;
    BOOST_TEST(!after(w).has_placements());
}

// (rule: zones-need-their-level)
BOOST_AUTO_TEST_CASE(placements_need_their_level_which_the_same_change_may_raise) {
    auto now = placed();
    now.configuration.current.placements.clear();
    now.configuration.current.autopilot_paused = false;
    now.configuration.era.level = 2;
    auto w = now.wanted();
    w.members[1].spare = true;
    auto const plan = [&] { return membership::make_plan<sequential_terms>(now, w); };
    BOOST_TEST((std::get<failure>(plan()).code == errc::level_too_low));
    w.level = 2 | levels::with_zones;
    BOOST_TEST(!std::holds_alternative<failure>(plan()));
}

BOOST_AUTO_TEST_CASE(a_machine_sees_the_bit_of_zones_only_if_its_wrapper_uses_it) {
    constexpr auto level = 3 | levels::with_sessions | levels::with_zones;
    BOOST_TEST(levels::for_machine(level, 0) == (3U | levels::with_sessions));
    BOOST_TEST(levels::for_machine(level, levels::with_zones) == level);
    BOOST_TEST(levels::supports(3 | levels::with_sessions, level));
    BOOST_TEST(!levels::supports(3, level));
}

BOOST_AUTO_TEST_SUITE_END()
