// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/members/founding_list.hpp>
#include <quorate/driver/detail/members/pending_text.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/rule_policies.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_rule_keeper)

namespace {

using namespace quorate;
using quorum = rule_policies::quorum;
using electorate = membership::electorate<quorum>;

bool in_two_zones(votes v) { return 2 * v.count() > v.total() && v.zones() >= 2; }
ruling::rule_option<quorum, sequential_terms> const rule = in_two_zones;
constexpr char const* needs_3 = "2 of (3, 1 of (1, 2))";

/// The members 1, 2, ... are in the zones that the letters name; '-' is none.
electorate of(quorum const& q, std::string const& zones, std::uint64_t sole_voter = 0) {
    electorate e{q, {}};
    for (std::uint64_t id = 1; id <= zones.size(); ++id) {
        e.members.push_back({{{id}, {9, id}}, "h:" + std::to_string(id), {id}, 0});
        if (zones[id - 1] != '-') e.placements.push_back({{id}, zones.substr(id - 1, 1)});
    }
    e.sole_voter = node_id{sole_voter};
    return e;
}
quorum const all = majority::of(1, 2, 3);
quorum const ruled = threshold_tree::of(needs_3);

std::string kept(electorate const& now, electorate next,
                 system_source source = system_source::automatic) {
    auto const bad = driver::keep_rule(rule, now, next, source);
    return bad ? "refused" : membership::rule_text(next);
}
bool has(std::string const& text, char const* part) { return text.find(part) != text.npos; }

}  // namespace

// (rule: served-systems-are-chosen)
BOOST_AUTO_TEST_CASE(a_new_cluster_has_the_value_of_its_rule_or_is_pending) {
    auto const founded = [](char const* zones) {
        auto e = of(all, zones);
        driver::found_by_rule(rule, e, {2});
        return membership::rule_text(e);
    };
    BOOST_TEST(founded("eew") == needs_3);
    for (auto const* const zones : {"eee", "---", "e-w", "eEw"})
        BOOST_TEST(founded(zones) == "majority of (2), pending majority of (1,2,3)", zones);
}

BOOST_AUTO_TEST_CASE(a_pending_cluster_opens_only_by_the_rule_or_by_an_order) {
    auto const now = of(all, "ee", 1);
    BOOST_TEST(kept(now, of(all, "eew")) == needs_3);
    BOOST_TEST(has(kept(now, of(all, "eee")), "pending"));
    BOOST_TEST(has(kept(now, of(majority::of(1, 2), "eee"), system_source::derived), "pending"));
    BOOST_TEST(kept(now, of(all, "eee"), system_source::rule) == "refused");
    BOOST_TEST(kept(now, of(all, "eee"), system_source::given) == "majority of (1,2,3)");
    BOOST_TEST(kept(now, of(majority::of(1), "ee")) == "majority of (1)");
}

BOOST_AUTO_TEST_CASE(a_change_keeps_to_a_rule_that_the_cluster_follows) {
    auto const now = of(ruled, "eewe");
    BOOST_TEST(kept(now, of(ruled, "ewee")) == "2 of (2, 1 of (1, 3))");
    BOOST_TEST(kept(now, of(ruled, "eeee")) == "refused");
    quorum const others = majority::of(1, 3, 4);
    BOOST_TEST(kept(now, of(others, "eewe"), system_source::derived) == "2 of (3, 1 of (1, 4))");
    BOOST_TEST(kept(now, of(others, "eewe")) == "majority of (1,3,4)");
    auto const ordered = of(all, "eewe");
    BOOST_TEST(kept(ordered, of(others, "eewe"), system_source::derived) == "majority of (1,3,4)");
    BOOST_TEST(kept(ordered, ordered, system_source::rule) == needs_3);
    auto next = ordered;
    BOOST_TEST(has(driver::keep_rule({}, now, next, system_source::rule).text, "has no rule"));
}

BOOST_AUTO_TEST_CASE(a_voter_stops_only_in_a_zone_that_changes_the_rule_that_is_followed) {
    auto const stops = [](electorate const& e, char const* zone) {
        return driver::check_own_zone(rule, e, {3}, zone).text;
    };
    BOOST_TEST(has(stops(of(ruled, "eew"), "e"), "start it with --zone w. To move it, next run"));
    BOOST_TEST(stops(of(ruled, "eew"), "n") == "");
    BOOST_TEST(stops(of(ruled, "eew"), "") == "");
    BOOST_TEST(stops(of(all, "eew"), "e") == "");
    BOOST_TEST(stops(of(ruled, "eew", 1), "e") == "");
}

BOOST_AUTO_TEST_CASE(the_text_says_what_is_missing_and_names_a_command_that_the_type_allows) {
    auto const text = [](char const* zones, std::uint32_t level = 1 | levels::with_zones) {
        return driver::pending_text<quorum>(rule, {of(all, zones, 1), {}, {9}, false, {{}, level}});
    };
    BOOST_TEST(has(text("ee"), "waits for the nodes {3}"));
    BOOST_TEST(text("ee").ends_with("`quoratectl system 'majority of (1,2)'`"));
    BOOST_TEST(has(text("eee"), "no safe value"));
    BOOST_TEST(has(text("e-w"), "the zone of node 2"));
    BOOST_TEST(has(text("---", 1), "quoratectl upgrade"));

    membership::configuration<tie_break> c{{tie_break::of(1, 2), {of(all, "e").members}}, {}};
    c.current.sole_voter = node_id{1};
    BOOST_TEST(has(driver::pending_text({}, c), "nodes {2}; add its voters"));
}

// (rule: voters-stay-in-the-list)
BOOST_AUTO_TEST_CASE(unlisted_voters_may_not_become_a_quorum_except_on_the_way_back) {
    driver::founding_list const list{{{{1}, "h:1"}}};
    auto const refusal = [&](std::vector<electorate> const& history) {
        std::vector<core::logged_configuration<quorum>> logged;
        logged.reserve(history.size());
        for (auto const& e : history)
            logged.push_back({{{1}, {logged.size() + 1}}, {e, std::nullopt}});
        core::log_view<quorum> const log{{{}, {history.size()}, {{{1}, {1}}}}, logged};
        return list.check(log, of(all, "---")).text;
    };
    quorum const one = majority::of(1);
    BOOST_TEST(refusal({of(one, "-")}).ends_with("--found 1=h:1,2=h:2,3=h:3"));
    BOOST_TEST(refusal({of(one, "-"), of(one, "---")}) != "");
    BOOST_TEST(refusal({of(one, "---")}) != "");
    BOOST_TEST(refusal({of(all, "---"), of(one, "---")}) == "");
    BOOST_TEST(refusal({of(all, "--", 1)}) == "");
    BOOST_TEST(refusal({of(majority::of(2), "--")}) == "");
}

BOOST_AUTO_TEST_SUITE_END()
