// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/membership_edit.hpp>
#include <quorate/service/detail/process/served_rule.hpp>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_served_rule)

namespace service = quorate::service;

namespace {

using quorate::majority;
using quorate::threshold_tree;
using quorate::votes;
using quorate::piloting::rule_standing;
using quorum = quorate::one_of<majority, threshold_tree>;
using report = quorate::membership_report<quorum>;
using words = std::vector<std::string>;

bool by_majority(votes v) { return v.count() * 2 > v.total(); }
bool in_two_zones(votes v) { return by_majority(v) && v.zones() >= 2; }
template <class Terms = quorate::sequential_terms>
quorate::ruling::shared_rule<quorum> function_of(quorate::voting_rule const& rule = in_two_zones) {
    return service::shared_rule_of<quorum, Terms>(rule);
}

constexpr char const* needs_west = "2 of (3, 1 of (1, 2))";

/// The members 1, 2, ... are in the zones that the letters name; '-' is none.
report report_of(quorum const& q, std::string const& zones) {
    report r;
    auto& now = r.configuration.current;
    now.quorum = q;
    r.level = 1 | quorate::levels::with_zones;
    for (std::uint64_t id = 1; id <= zones.size(); ++id) {
        now.members.push_back({{{id}, {9, id}}, "h:" + std::to_string(id), {id}, 0});
        if (zones[id - 1] != '-') now.placements.push_back({{id}, zones.substr(id - 1, 1)});
        r.members.push_back({now.members.back(), now.is_voter(now.members.back().who)});
    }
    return r;
}
quorum provisional(std::vector<quorate::node_id> const& ids) {
    return quorate::piloting::provisional_majority<quorum>(ids).value();
}
rule_standing standing_of(report const& r) {
    auto const rule = function_of();
    return quorate::piloting::rule_follower{rule, r}.standing();
}
service::cluster_request request_of(words const& w) {
    return std::get<service::cluster_request>(service::parse_cluster(w));
}
/// The new system, or the error.
std::string edited(report const& r, words const& w, char const* announced_zone = nullptr) {
    auto request = request_of(w);
    if (announced_zone) request.announced_zone = announced_zone;
    service::membership_edit<quorum> edit{r, {}, {function_of()}};
    if (auto const bad = edit.apply(request)) return bad.text;
    return edit.needs_zone() ? "asks" : service::system_text(edit.wanted().quorum);
}
bool has(std::string const& text, char const* part) { return text.find(part) != text.npos; }

}  // namespace

BOOST_AUTO_TEST_CASE(a_system_follows_the_rule_if_it_gives_the_same_answers) {
    auto const in_other_words = threshold_tree::of("1 of (2 of (1, 3), 2 of (2, 3))");
    BOOST_TEST((standing_of(report_of(in_other_words, "eew")) == rule_standing::follows));
    BOOST_TEST((standing_of(report_of(in_other_words, "wee")) == rule_standing::differs));
    BOOST_TEST((standing_of(report_of(majority::of(1, 2, 3), "enw")) == rule_standing::follows));
    BOOST_TEST((standing_of(report_of(majority::of(1, 2), "ee")) == rule_standing::differs));
    BOOST_TEST(
        (standing_of(report_of(provisional({{1}, {2}}), "ee")) == rule_standing::provisional));
}

BOOST_AUTO_TEST_CASE(changes_apply_a_rule_that_is_followed) {
    auto const now = report_of(threshold_tree::of(needs_west), "eewe");
    BOOST_TEST(edited(now, {"DEMOTE", "2"}) == "majority of (1,3)");
    BOOST_TEST(edited(now, {"PROMOTE", "4"}) == "2 of (3, 2 of (1, 2, 4))");
    BOOST_TEST(edited(now, {"ZONE", "2", "n"}) == "majority of (1,2,3)");
    BOOST_TEST(edited(now, {"ADD", "5", "h:5"}) == "asks");
    BOOST_TEST(edited(now, {"ADD", "5", "h:5"}, "e") == "2 of (3, 2 of (1, 2, 5))");
    BOOST_TEST(edited(now, {"ADD", "5", "h:5"}, "w") == "majority of (1,2,3,5)");
    BOOST_TEST(edited(now, {"PLAN", "ZONE", "w", "5", "ADD", "5", "h:5"}) ==
               "majority of (1,2,3,5)");
    BOOST_TEST(edited(now, {"ADD", "5", "h:5", "LEARNER"}) == needs_west);
}

BOOST_AUTO_TEST_CASE(voters_without_a_safe_value_are_refused) {
    auto now = report_of(threshold_tree::of(needs_west), "eew");
    BOOST_TEST(has(edited(now, {"REMOVE", "3"}), "voters {1 in e, 2 in e}"));
    BOOST_TEST(has(edited(now, {"RULE", "2", "1"}), "voters {1 in e, 2 in e}"));
    BOOST_TEST(has(edited(now, {"RULE", "1", "7"}), "node 7 is not a member"));
    BOOST_TEST(has(edited(now, {"ZONE", "3", "e"}), "no safe value"));
    BOOST_TEST(edited(now, {"ZONE", "3", "e", "FORCE"}) == needs_west);
    now = report_of(majority::of(1, 3), "eew");
    now.configuration.current.members[1].who.store.high = quorate::witness_mark;
    now.configuration.current.placements[1].zone = "n";
    BOOST_TEST(has(edited(now, {"RULE", "1", "2"}), "not witnesses"));
}

BOOST_AUTO_TEST_CASE(a_system_that_differs_changes_only_by_the_command) {
    auto const chosen = report_of(majority::of(1, 2), "eew");
    BOOST_TEST(edited(chosen, {"PROMOTE", "3"}) == "majority of (1,2,3)");
    BOOST_TEST(edited(chosen, {"RULE", "3", "2", "1"}) == needs_west);
    auto const designed = report_of(threshold_tree::of("2 of (1, 1 of (2, 3))"), "eew");
    BOOST_TEST(has(edited(designed, {"DEMOTE", "2"}), "'rule' or 'system'"));
    BOOST_TEST(edited(designed, {"RULE"}) == needs_west);
    service::membership_edit<quorum> without_rule{designed};
    BOOST_TEST(has(without_rule.apply(request_of({"RULE"})).text, "names no quorum rule"));
}

BOOST_AUTO_TEST_CASE(a_provisional_majority_gives_way_once_the_voters_allow_the_rule) {
    auto now = report_of(provisional({{1}}), "-ew");
    now.members[0].announced_zone = "e";
    service::membership_edit<quorum> edit{now, {}, {function_of()}};
    BOOST_TEST(!edit.apply(request_of({"PROMOTE", "2"})));
    BOOST_TEST((edit.wanted().quorum == provisional({{1}, {2}})));
    now.configuration.current.quorum = edit.wanted().quorum;
    BOOST_TEST(edited(now, {"PROMOTE", "3"}) == needs_west);

    auto const is_due = [](report const& r, quorate::voting_rule const& rule) {
        auto view = service::view_of(r, {});
        auto const function = function_of(rule);
        service::describe_rule(view, quorate::piloting::rule_follower{function, r});
        return view.is_rule_due;
    };
    BOOST_TEST(!is_due(now, in_two_zones));
    BOOST_TEST(is_due(now, by_majority));
    BOOST_TEST(!is_due(report_of(provisional({{1}}), "e"), by_majority));
}

BOOST_AUTO_TEST_CASE(after_a_fallback_the_warning_names_the_way_back_and_no_unsafe_rule) {
    auto const warning = [](char const* zones) {
        auto const now = report_of(majority::of(1, 2), zones);
        auto view = service::view_of(now, {});
        auto const function = function_of();
        service::describe_rule(view, quorate::piloting::rule_follower{function, now});
        return view.system_warning;
    };
    BOOST_TEST(warning("eew").ends_with("return to it with `quoratectl rule 1 2 3`"));
    BOOST_TEST(!has(warning("eew"), "unsafe"));
    BOOST_TEST(has(warning("eee"), "correct the rule or the zones"));
}

BOOST_AUTO_TEST_CASE(a_rule_is_checked_for_the_term_policy_and_may_throw) {
    std::vector<quorate::first_member> const two{{{1}, "h:1"}, {{2}, "h:2"}};
    quorate::voting_rule const anyone_elects{[](votes v) { return v.count() == v.total(); },
                                             [](votes v) { return v.count() >= 1; }};
    BOOST_TEST(has(function_of(anyone_elects).value_for(two).why_not, "unsafe"));
    BOOST_TEST(
        function_of<quorate::distinct_terms>(anyone_elects).value_for(two).system.has_value());
    auto const throws = [](votes) -> bool { throw std::runtime_error{"a bug"}; };
    BOOST_TEST(function_of(throws).value_for(two).why_not.ends_with("it threw: a bug"));
}

BOOST_AUTO_TEST_CASE(a_provisional_majority_stays_until_each_voter_has_a_zone) {
    auto const is_due = [](char const* zones) {
        auto const now = report_of(provisional({{1}, {2}, {3}}), zones);
        auto view = service::view_of(now, {});
        auto const function = function_of();
        service::describe_rule(view, quorate::piloting::rule_follower{function, now});
        return view.is_rule_due;
    };
    BOOST_TEST(!is_due("ew-"));
    BOOST_TEST(is_due("eww"));
}

BOOST_AUTO_TEST_CASE(a_bootstrap_is_refused_only_if_nothing_can_give_the_rule_a_value) {
    service::process_options o;
    o.id = {1};
    o.members = {{{1}, "h:1"}, {{2}, "h:2"}, {{3}, "h:3"}};
    auto const refusal = [&](quorate::voting_rule const& rule) {
        return service::refuse_first_voters(function_of(rule), o);
    };
    BOOST_TEST(has(refusal(in_two_zones), "give --zone"));
    o.may_have_data = true;
    BOOST_TEST(refusal(in_two_zones) == "");
    o.may_have_data = false;
    o.zone = "e";
    BOOST_TEST(refusal(in_two_zones) == "");
    BOOST_TEST(has(refusal([](votes v) { return v.has(11); }), "node 11"));
    BOOST_TEST(refusal(by_majority) == "");
}

BOOST_AUTO_TEST_SUITE_END()
