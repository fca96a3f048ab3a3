// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(membership_survival)

using namespace quorate;
using membership::configuration;
using membership::electorate;
using membership::survival_of;

namespace {

electorate<majority> make(majority q, std::uint64_t store = 0) {
    electorate<majority> e{q, {}};
    for (node_id id : e.quorum.members()) e.members.push_back({{id, {store, id.value}}, "host:1"});
    return e;
}
configuration<majority> start(electorate<majority> e) {
    configuration<majority> c{std::move(e), std::nullopt};
    membership::number_members(c);
    return c;
}
auto plan_of(configuration<majority> const& now, electorate<majority> const& next) {
    return std::get<0>(membership::make_plan<sequential_terms>(now, next));
}

// The members with an id from `first_witness` on are witnesses.
template <class Quorum>
electorate<Quorum> with_witnesses(Quorum q, std::uint64_t first_witness) {
    electorate<Quorum> e{q, {}};
    for (node_id id : e.quorum.members())
        e.members.push_back({{id, {id.value < first_witness ? 0 : witness_mark, id.value}}, "h:1"});
    return e;
}

// Three data centres, each with an old node and the one that replaces it.
std::vector<membership::zone> const centres{
    {"east", {{1}, {4}}}, {"west", {{2}, {5}}}, {"north", {{3}, {6}}}};

}  // namespace

BOOST_AUTO_TEST_CASE(a_move_across_three_centres_survives_the_loss_of_one_at_every_step) {
    auto const now = start(make(majority::of(1, 2, 3)));
    auto const p = plan_of(now, make(majority::of(4, 5, 6)));
    BOOST_REQUIRE(p.steps.size() == 3U);
    for (auto const& c : p.steps) {
        auto const s = survival_of(c, centres);
        BOOST_TEST(s.zones_lost.empty());
        BOOST_TEST(s.zones_survived.size() == 3U);
    }
}

BOOST_AUTO_TEST_CASE(one_by_one_it_does_not) {
    auto const s = survival_of(start(make(majority::of(1, 2, 3, 4))), centres);
    BOOST_TEST((s.zones_lost == std::vector<std::string>{"east"}));  // it holds two of the four
    BOOST_REQUIRE(s.what && s.what->dead_partitions);
    BOOST_TEST(s.what->dead_partitions->size() == 3U);  // any two from the other two
}

BOOST_AUTO_TEST_CASE(the_product_needs_a_quorum_of_either_side) {
    auto const now = start(make(majority::of(1, 2, 3)));
    auto const product = plan_of(now, make(majority::of(4, 5, 6))).steps[1];
    membership::deciders const rule{product};
    BOOST_TEST(rule.members().size() == 6U);
    BOOST_TEST(rule.commits(slot_set{0b011'011}));
    BOOST_TEST(!rule.commits(slot_set{0b111'001}));
    auto const s = survival_of(product);
    BOOST_REQUIRE(s.what.has_value());
    BOOST_TEST(s.what->works.failures_survived == 1U);
    BOOST_TEST(s.what->works.smallest_quorum == 4U);
}

BOOST_AUTO_TEST_CASE(a_vacant_seat_is_nobody_to_lose) {
    auto const now = start(make(majority::of(1, 2, 3)));
    auto next = make(majority::of(1, 2, 3));
    next.members[1].who.store = {9, 9};
    auto const vacant = plan_of(now, next).steps.front();
    auto const s = survival_of(vacant);
    BOOST_REQUIRE(s.what.has_value());
    BOOST_TEST(s.voters.size() == 2U);
    BOOST_TEST(s.what->works.failures_survived == 0U);
    BOOST_TEST(to_text(s).starts_with("survives no failure; cannot work without any one of "),
               to_text(s));
    BOOST_TEST(to_text(vacant) ==
               "majority of (1,2,3), vacant {2}, changing to majority of (1,2,3)");
}

BOOST_AUTO_TEST_CASE(what_writing_and_electing_survive_is_told_apart_where_it_differs) {
    electorate<flexible> e{flexible::of({.commit = 2, .elect = 3}, 1, 2, 3, 4), {}};
    for (node_id id : e.quorum.members()) e.members.push_back({{id, {0, id.value}}, "host:1"});
    auto const text = to_text(survival_of(configuration<flexible>{std::move(e), std::nullopt}));
    BOOST_TEST(text.starts_with(
                   "survives any 1 failure (writing: any 2 failures, electing: any 1 failure)"),
               text);
}

BOOST_AUTO_TEST_CASE(a_plan_can_be_read) {
    auto const now = start(make(majority::of(1, 2, 3)));
    auto next = make(majority::of(1, 2, 4));
    next.members.push_back({{{7}, {0, 7}}, "host:1"});
    BOOST_TEST(
        describe(plan_of(now, next), now, centres) ==
        "now: majority of (1,2,3)\n  survives any 1 failure; any one of these zones may fail: "
        "east, west, north\n  a write is in at least 2 zones\nstep 1 of 3: majority of (1,2,3), "
        "changing to majority of (1,2,4), "
        "learners {7}\n  survives any 1 failure; any one of these zones may fail: east, west, "
        "north\n  a write is in at least 2 zones\nstep 2 of 3: majority of (1,2,3) and majority "
        "of (1,2,4), learners {7}\n  "
        "survives any 1 failure; 2 network partitions stop it, such as {1, 3} | {2, 4}; any one of "
        "these zones may fail: west, north; zones that MUST NOT fail: east\n  a write is in at "
        "least 2 zones\nstep 3 of 3: majority "
        "of (1,2,4), learners {7}\n  survives any 1 failure; any one of these zones may fail: "
        "west, north; zones that MUST NOT fail: east\n  a write can be in only one zone\n");
    BOOST_TEST(describe(plan_of(now, make(majority::of(1, 2, 3))), now) ==
               "now: majority of (1,2,3)\n  survives any 1 failure\nthere is nothing to change\n");
}

BOOST_AUTO_TEST_CASE(of_many_voters_the_zones_are_told) {
    electorate<majority> many;
    std::vector<node_id> ids;
    membership::zone half{"half", {}};
    for (std::uint64_t id = 1; id <= 17; ++id) {
        ids.push_back({id});
        many.members.push_back({{{id}, {0, id}}, "host:1"});
        if (id <= 9) half.nodes.push_back({id});
    }
    many.quorum = *majority::make(ids);
    std::vector<membership::zone> const zones{half, {"one", {{17}}}};
    auto const s = survival_of(start(many), zones);
    BOOST_TEST(to_text(s) ==
               "too many voters to compute which failures it survives; any one of these zones may "
               "fail: one; zones that MUST NOT fail: half");
}

BOOST_AUTO_TEST_CASE(a_witness_holds_no_copy) {
    BOOST_TEST(to_text(survival_of(start(with_witnesses(majority::of(1, 2, 3), 3)))) ==
               "survives any 1 failure while protected; a write is on 2 disks, or on 1 while "
               "exposed");
    auto const five = start(with_witnesses(majority::of(1, 2, 4, 5, 6), 6));
    BOOST_TEST(to_text(survival_of(five, centres)) ==
               "survives any 2 failures while protected; a write is on 3 disks, or on 2 while "
               "exposed; while protected, any one of these zones may fail: east, west, north; "
               "zones that can hold all copies of a write while exposed: east, west");
    std::vector<membership::zone> const uneven{{"big", {{1}, {2}, {4}}}, {"small", {{5}, {6}}}};
    BOOST_TEST(
        to_text(survival_of(five, uneven))
            .ends_with("MUST NOT fail: big; zones that can hold all copies of a write: big"));
}

BOOST_AUTO_TEST_CASE(a_witness_without_a_vote_changes_nothing) {
    auto e = make(majority::of(1, 2, 3));
    e.members.push_back({{{4}, {witness_mark, 4}}, "host:1"});
    BOOST_TEST(to_text(survival_of(start(e))) == "survives any 1 failure");
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(a_vacant_seat_can_leave_the_cluster_exposed) {
    auto const replacing_2 = [](electorate<majority> e) {
        auto const now = start(e);
        e.members[1].who.store = {9, 9};
        return survival_of(plan_of(now, e).steps.front());
    };
    BOOST_TEST(to_text(replacing_2(with_witnesses(majority::of(1, 2, 3), 3))) ==
               "exposed, because the servers cannot commit without a witness; survives no failure; "
               "a write is on 1 disk; can stop without any one of {1, 3}; 1 network partition can "
               "stop it, such as {1} | {3}");
    // Any three of the four are a quorum, but the newest write may be on the one that fails.
    auto const s = replacing_2(with_witnesses(majority::of(1, 2, 3, 4, 5), 4));
    BOOST_TEST(s.what->commits.failures_survived == 1U);
    BOOST_TEST(s.what->works.failures_survived == 0U);
    BOOST_TEST(to_text(s.voters, s.what->works.indispensable) == "{1, 3}");
}

BOOST_AUTO_TEST_CASE(a_joint_step_counts_the_copies_of_both_halves) {
    auto const now = start(with_witnesses(majority::of(1, 2, 7), 7));
    auto const joint = plan_of(now, with_witnesses(majority::of(3, 4, 7), 7)).steps[1];
    BOOST_REQUIRE(joint.joint);
    BOOST_TEST(analysis::disks_text(*survival_of(joint).copies) ==
               "a write is on 4 disks, or on 2 while exposed");
}

BOOST_AUTO_TEST_CASE(of_many_voters_with_a_witness_the_zones_with_all_copies_are_named) {
    std::vector<node_id> ids;
    for (std::uint64_t id = 1; id <= 17; ++id) ids.push_back({id});
    std::vector<membership::zone> const zones{{"eight", {ids.begin(), ids.begin() + 8}}};
    BOOST_TEST(to_text(survival_of(start(with_witnesses(*majority::make(ids), 17)), zones)) ==
               "too many voters to compute which failures it survives; while protected, any one of "
               "these zones may fail: eight; zones that can hold all copies of a write while "
               "exposed: eight");
}

BOOST_AUTO_TEST_SUITE_END()
