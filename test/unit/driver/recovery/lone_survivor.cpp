// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/driver/detail/recovery/recovery_plan.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <support/own_quorums.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_lone_survivor)

using namespace quorate;
using membership::configuration;
using membership::electorate;
using membership::member;
using quorate_test::any_rule;

namespace {

// What the program decides by. Nothing checks an any_rule when it is made.
using quorum = one_of<majority, any_rule>;

constexpr cluster_id lost{0xC, 0};
constexpr member_id self{{3}, {3, 3}};

member make_member(std::uint64_t id) {
    return {{{id}, {id, id}}, "node-" + std::to_string(id), {10 + id}};
}
template <class Q>
electorate<Q> seated(Q const& q) {
    electorate<Q> e{q, {}};
    for (node_id id : q.members()) e.members.push_back(make_member(id.value));
    return e;
}

// Appends an entry of term 4.
template <class Q>
void add(recovered_log& log, configuration<Q> const& c,
         std::string_view terms = sequential_terms::name) {
    writer out;
    encode(out, c, terms);
    log.last = log.last + 1;
    log.terms = {{{4}, {1}}};
    log.configurations.push_back({{{4}, log.last}, shared_bytes::copy_of(out.view())});
}
// The log of node 3, which has voted in term 5.
recovered_log log_of(std::vector<majority> const& systems) {
    recovered_log log;
    log.identity = {self.id, self.store, lost};
    log.ballot = {{5}, {{1}, {1, 1}}};
    for (majority const& q : systems) add(log, configuration<majority>{seated(q), {}, {20}});
    return log;
}

// Why node 3 must not go on alone; empty if it may.
std::string refusal(recovered_log const& log, quorum const& alone = majority::of(3)) {
    auto const bad =
        driver::plan_survival<sequential_terms>(log, driver::lone_start<quorum>{alone}).second;
    if (bad) BOOST_TEST((bad.code == errc::configuration_invalid));
    return bad.text;
}
constexpr std::uint64_t now = 100'000'000'000;  // milliseconds, in 2027
template <class Terms = sequential_terms>
driver::lone_survivor<quorum> plan(recovered_log const& log) {
    driver::lone_start<quorum> start{majority::of(3)};
    start.now = now;
    auto const [survivor, bad] = driver::plan_survival<Terms>(log, start);
    BOOST_TEST(!bad, bad.text);
    return survivor;
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_survivor_is_the_only_member_and_keeps_its_number_and_its_address) {
    auto const s = plan(log_of({majority::of(1, 3), majority::of(1, 2, 3)}));
    configuration<quorum> const alone{{majority::of(3), {make_member(3)}}, std::nullopt, {20}};
    BOOST_TEST((s.next == alone));
    BOOST_TEST((s.ballot == ballot{{now + 2}, self}));
}

BOOST_AUTO_TEST_CASE(the_report_says_who_is_missing_and_where_the_log_ends) {
    auto const r = plan(log_of({majority::of(1, 3), majority::of(1, 2, 3)})).report;
    BOOST_TEST(r.survivor.value == 3U);
    BOOST_TEST(r.before == "majority of (1,2,3)");
    BOOST_TEST((r.missing == std::vector{make_member(1), make_member(2)}));
    BOOST_TEST((r.last == log_id{{4}, {2}}));
    BOOST_TEST(r.index.value == 3U);
    BOOST_TEST((r.old_cluster == lost));
    BOOST_TEST(!r.new_cluster);
}

BOOST_AUTO_TEST_CASE(all_writes_are_promised_only_for_a_settled_system_that_has_them) {
    auto const report_of = [](recovered_log const& log) {
        auto const [s, bad] = driver::plan_recovery<sequential_terms>(
            log, driver::lone_start<threshold_tree>{threshold_tree::of("1 of (3)")});
        BOOST_TEST(!bad, bad.text);
        return s.report;
    };
    auto const has = [&](recovered_log const& log, std::string_view part) {
        return to_text(report_of(log)).find(part) != std::string::npos;
    };
    auto const with = [](char const* system) {
        auto log = log_of({});
        add(log, configuration<threshold_tree>{seated(threshold_tree::of(system)), {}, {20}});
        return log;
    };
    auto log = with("2 of (1,2,3)");
    BOOST_TEST(has(log, "A recovery may lose acknowledged writes.\nA silent site may have fallen"));
    BOOST_TEST(has(with("3 of (1,2,3,4)"), "the nodes {1, 3} or {2, 3} or {3, 4}.\n"));
    BOOST_TEST(has(with("all of (1,2,3)"), "the nodes {3}.\n"));
    BOOST_TEST(has(with("4 of (1,2,3,4,5,6)"), ", or of another set that shares a node"));

    configuration<threshold_tree> sites{
        seated(threshold_tree::of("commit 2 of (1 of (1,2), 1 of (3,4,5)) elect 4 of (1,2,3,4,5)")),
        {},
        {20}};
    sites.era.level = levels::with_zones;
    sites.era.cluster = lost;
    for (std::uint64_t id = 1; id <= 5; ++id)
        sites.current.placements.push_back({{id}, id < 3 ? "east" : "west"});
    add(log, sites);
    BOOST_TEST(has(log, "not known to be committed.\nA recovery may lose"));
    BOOST_TEST(report_of(log).compare->empty());
    log.commit = log.last;
    BOOST_TEST(has(log, "the nodes {3, 4, 5} or {1, 2, 3}.\nA recovery keeps all acknowledged"));
    BOOST_TEST(has(log, "known to be stopped or destroyed"));

    sites.target = seated(threshold_tree::of("2 of (1,2,3)"));
    add(log, sites);
    log.commit = log.last;
    BOOST_TEST(has(log, "unfinished"));
    BOOST_TEST(report_of(log).compare->empty());
}

BOOST_AUTO_TEST_CASE(a_distinct_term_is_made_of_the_number_of_the_survivor) {
    auto log = log_of({});
    add(log, configuration<majority>{seated(majority::of(1, 2, 3)), {}, {20}},
        distinct_terms::name);
    auto const t = plan<distinct_terms>(log).ballot.term;
    BOOST_TEST(distinct_terms::number(t).value == 13U);
    BOOST_TEST(distinct_terms::round(t) == now / 1000 + 1);
}

BOOST_AUTO_TEST_CASE(a_change_that_was_half_done_is_given_up) {
    auto log = log_of({});
    add(log, configuration<majority>{
                 seated(majority::of(1, 2)), seated(majority::of(2, 3)), {20}, true});
    auto const s = plan(log);
    BOOST_TEST(!s.next.target.has_value());
    BOOST_TEST((s.next.current.members == std::vector{make_member(3)}));
    BOOST_TEST((s.report.missing == std::vector{make_member(1), make_member(2)}));
}

BOOST_AUTO_TEST_CASE(a_node_that_was_removed_may_survive_as_the_member_that_it_was) {
    auto const s = plan(log_of({majority::of(1, 2, 3), majority::of(1, 2)}));
    BOOST_TEST((s.next.current.members == std::vector{make_member(3)}));  // and its address
}

BOOST_AUTO_TEST_CASE(a_node_that_decides_alone_has_lost_no_quorum) {
    BOOST_TEST(refusal(log_of({majority::of(1, 2, 3), majority::of(3)})) ==
               "recover: node 3 is already a quorum by itself, with majority of (3): no quorum is "
               "lost, so start it normally");
}

BOOST_AUTO_TEST_CASE(both_halves_of_a_joint_configuration_must_let_it_decide_alone) {
    configuration<majority> c{seated(majority::of(3)), seated(majority::of(2, 3)), {20}};
    for (bool const joint : {false, true}) {
        c.joint = joint;
        auto log = log_of({});
        add(log, c);
        BOOST_TEST(refusal(log).empty() == joint);
    }
}

// It waits for a leader, and there is none any more.
BOOST_AUTO_TEST_CASE(a_node_that_has_not_arrived_does_not_decide_alone) {
    auto log = log_of({majority::of(1), majority::of(3)});
    BOOST_TEST(refusal(log) == "");
    log.joined = {2};
    BOOST_TEST(refusal(log).starts_with("recover: node 3 is already a quorum by itself"));
}

BOOST_AUTO_TEST_CASE(a_configuration_of_another_program_is_refused) {
    std::string const why = "recover: entry 2 is a configuration that this node cannot decode: ";
    auto other_system = log_of({majority::of(1, 2, 3)});
    auto const two_of_three = flexible::of({.commit = 2, .elect = 2}, 1, 2, 3);
    add(other_system, configuration<flexible>{seated(two_of_three), {}, {20}});
    BOOST_TEST(refusal(other_system).starts_with(why));
    auto other_terms = log_of({majority::of(1, 2, 3)});
    add(other_terms, configuration<majority>{seated(majority::of(1, 2, 3)), {}, {20}},
        distinct_terms::name);
    BOOST_TEST(refusal(other_terms).starts_with(why));
}

BOOST_AUTO_TEST_CASE(a_store_without_a_cluster_or_a_configuration_is_refused) {
    auto const* const why =
        "recover: this node has not joined a cluster yet, so there is nothing to recover";
    BOOST_TEST(refusal(log_of({})) == why);
    auto unbound = log_of({majority::of(1, 2, 3)});
    unbound.identity.cluster = {};
    BOOST_TEST(refusal(unbound) == why);
}

BOOST_AUTO_TEST_CASE(a_store_that_never_was_a_member_is_refused) {
    auto const* const why = "recover: this node was never a member; recover from a member instead";
    BOOST_TEST(refusal(log_of({majority::of(1, 2)})) == why);
    auto wiped = log_of({majority::of(1, 2, 3)});
    wiped.identity.store = {7, 7};
    BOOST_TEST(refusal(wiped) == why);
}

BOOST_AUTO_TEST_CASE(a_system_with_other_members_than_the_survivor_is_refused) {
    auto const log = log_of({majority::of(1, 2, 3)});
    for (auto const& other : {majority{}, majority::of(2), majority::of(3, 4)})
        BOOST_TEST(refusal(log, other) ==
                   "recover: give a quorum system whose only member is node 3");
}

BOOST_AUTO_TEST_CASE(a_system_by_which_the_survivor_does_not_decide_is_refused) {
    BOOST_TEST(refusal(log_of({majority::of(1, 2, 3)}), any_rule::on(0b100, 0, 0)) ==
               "recover: this quorum system is unsafe: all members together, {3}, are not a commit "
               "quorum; "
               "all members together, {3}, are not an election quorum");
}

// Z77: a term that nobody can follow leaves a store that no program can start.
BOOST_AUTO_TEST_CASE(a_store_without_a_next_term_is_refused) {
    auto log = log_of({majority::of(1, 2, 3)});
    log.ballot.term = {term_max.value - 1};
    BOOST_TEST(refusal(log).find("the term cannot exceed") != std::string::npos);
    log.ballot.term = {3};  // its newest entry is of term 4
    BOOST_TEST(refusal(log).find("its data is damaged") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
