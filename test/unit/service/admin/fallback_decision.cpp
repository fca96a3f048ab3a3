// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/admin/fallback_decision.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_fallback_decision)

namespace service = quorate::service;
using quorate::errc;
using service::answer_kind;

namespace {

/// The text of the answer; for an order that the node would get, its way back.
template <class Terms = quorate::sequential_terms>
std::string decide(std::vector<std::string> const& words,
                   sample_members::report_type const& now = sample_members::report()) {
    auto const parsed = service::parse_cluster(words);
    if (auto const* const error = std::get_if<std::string>(&parsed)) return *error;
    auto const decision = service::decide_fallback<Terms>(
        std::get<0>(parsed), now, service::view_of(now, sample_members::status()), {});
    auto const* const answer = std::get_if<0>(&decision);
    return answer ? answer->text : std::get<1>(decision).way_back;
}
bool has(std::string const& text, char const* part) { return text.find(part) != std::string::npos; }

}  // namespace

BOOST_AUTO_TEST_CASE(a_follower_takes_the_order_during_a_change) {
    auto r = sample_members::report();
    r.leads = false;
    r.configuration.target = r.configuration.current;
    r.configuration.target->quorum = quorate::majority::of(1);
    r.configuration.joint = true;
    BOOST_TEST(decide({"fall-back", "majority of (1)"}, r).ends_with("system 'majority of (1,2)'"));
    BOOST_TEST(has(decide({"plan", "fall-back", "majority of (1)"}, r), "is ended first"));
}

BOOST_AUTO_TEST_CASE(what_can_never_work_is_refused_at_once) {
    BOOST_TEST(has(decide({"fall-back", "majority of (1)", "force"}), "cannot be forced"));
    BOOST_TEST(has(decide({"fall-back", "majority of (1,7)"}), "node 7 is not a member"));
    BOOST_TEST(has(decide({"fall-back", "1 of (1, 2 of (2,3))"}), "quorum"));
    BOOST_TEST(has(decide<quorate::distinct_terms>({"plan", "fall-back", "majority of (1)"}),
                   "with distinct terms"));
}

BOOST_AUTO_TEST_CASE(a_plan_shows_what_is_given_up) {
    auto const text = decide({"plan", "zone", "a", "1", "zone", "b", "2", "fall-back", "1 of (1)"});
    for (auto const* const line :
         {"now, if zone a is lost, the cluster can be recovered with all",
          "afterwards, if zone a is lost, the cluster may lose writes",
          "no longer wait for the nodes {2}", "WARNING: the nodes {1} are no election quorum now"})
        BOOST_TEST(has(text, line), text);
}

BOOST_AUTO_TEST_CASE(the_way_back_from_a_rule_or_a_system_without_text_names_the_voters) {
    auto view = service::view_of(sample_members::report(), sample_members::status());
    BOOST_TEST(service::way_back_text(view, {}, false).ends_with("quoratectl rule 1 2"));
    view.rule = "follows";
    BOOST_TEST(service::way_back_text(view, {}).ends_with("quoratectl rule 1 2"));
    view.rule.clear();
    view.system = "own_kind of (1,2)";
    BOOST_TEST(service::way_back_text(view, {}).ends_with("quoratectl rule 1 2"));
    BOOST_TEST(has(service::way_back_text(view, {7}), "only the program"));
}

BOOST_AUTO_TEST_CASE(an_unknown_outcome_has_the_way_back) {
    auto const answer = [](errc code) { return service::fallback_answer(code, {"why"}, "back"); };
    BOOST_TEST((answer(errc::outcome_unknown).kind == answer_kind::unknown));
    BOOST_TEST(answer(errc::outcome_unknown).text == "why. back");
    BOOST_TEST((answer(errc::change_in_progress).kind == answer_kind::try_again));
    BOOST_TEST((answer(errc::log_behind).kind == answer_kind::refused));
}

BOOST_AUTO_TEST_SUITE_END()
