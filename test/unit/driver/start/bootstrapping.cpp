// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <support/small_rules.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_bootstrapping)

using namespace quorate;
using quorate_test::counts;

namespace {

std::vector<first_member> members(std::uint64_t count) {
    std::vector<first_member> all;
    for (std::uint64_t id = 1; id <= count; ++id) all.push_back({{id}, "here:1"});
    return all;
}

template <class Terms, class Q>
std::string refusal(Q const& q, std::uint64_t count) {
    driver::bootstrap_plan<Q> const plan{members(count), q};
    auto const bad = plan.template check<Terms>({1});
    if (bad) BOOST_TEST((bad.code == errc::configuration_invalid));
    return bad.text;
}
bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_lawful_system_is_bootstrapped_with) {
    BOOST_TEST(refusal<sequential_terms>(majority::of(1, 2, 3), 3) == "");
    BOOST_TEST(refusal<distinct_terms>(flexible::of({.commit = 3, .elect = 2}, 1, 2, 3, 4), 4) ==
               "");
    BOOST_TEST(refusal<distinct_terms>(counts{16, 9, 8}, 16) == "");
}

BOOST_AUTO_TEST_CASE(an_unlawful_one_is_refused_with_two_sets) {
    BOOST_TEST(
        refusal<sequential_terms>(flexible::of({.commit = 3, .elect = 2}, 1, 2, 3, 4), 4) ==
        "bootstrap: this quorum system is unsafe with the term policy sequential_terms: {1, 2} "
        "elects and {3, 4} elects too, but they share no node: two leaders could win one term");
    BOOST_TEST(contains(refusal<distinct_terms>(counts{4, 2, 2}, 4),
                        "the new leader would miss what was committed"));
    quorate_test::table const exactly_one{0b0001'0110};
    BOOST_TEST(contains(refusal<distinct_terms>(exactly_one, 3),
                        "a superset of a quorum must be a quorum"));
    BOOST_TEST(contains(refusal<distinct_terms>(counts{4, 5, 1}, 4), "are not a commit quorum"));
}

BOOST_AUTO_TEST_CASE(what_nobody_can_decide_is_refused) {
    BOOST_TEST(contains(refusal<sequential_terms>(counts{17, 9, 9}, 17),
                        "more than 16 members needs gates()"));
    BOOST_TEST(
        contains(refusal<sequential_terms>(counts{33, 17, 17}, 33), "must have 1 to 32 members"));
    BOOST_TEST(contains(refusal<sequential_terms>(counts{0, 1, 1}, 1), "has no members"));
}

BOOST_AUTO_TEST_CASE(a_plan_has_its_members_in_order_whatever_the_order_of_the_list) {
    driver::bootstrap_plan<majority> const plan{{{{3}, "c:1"}, {{1}, "a:1"}, {{2}, "b:1"}},
                                                majority::of(1, 2, 3)};
    BOOST_TEST(!plan.check<sequential_terms>({1}));
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin(plan);
    auto const meet = [&](std::uint64_t id, char const* answered_at) {
        auto const met =
            attempt.meet({1, 1}, {{{id}, {id, id}}, {1}, {}, "there", {}, answered_at}, {});
        BOOST_TEST((met.first == driver::encounter::goes_on));
    };
    auto const first = [&] { return attempt.first_configuration({{1}, {1, 1}}, "own:1", {}); };
    meet(2, "b:1");
    meet(3, "");  // it only called: who answers at its address is not known
    BOOST_TEST(!first().has_value());
    meet(3, "c:1");
    attempt.lose({2});  // another store may come back
    BOOST_TEST(!first().has_value());
    meet(2, "b:1");
    auto const c = first();
    BOOST_REQUIRE(c.has_value());
    std::vector<membership::member> const expected{
        {{{1}, {1, 1}}, "own:1", {1}}, {{{2}, {2, 2}}, "b:1", {2}}, {{{3}, {3, 3}}, "c:1", {3}}};
    BOOST_TEST((c->current.members == expected));
}

// (rule: all-know-the-level)
BOOST_AUTO_TEST_CASE(the_first_level_is_one_that_every_first_member_knows) {
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin({{{{1}, "a:1"}, {{2}, "b:1"}}, majority::of(1, 2)}, 3);
    attempt.meet({1, 1}, {{{2}, {2, 2}}, {1}, {}, "b:1", {}, "b:1", {}, 2}, {});
    auto const c = attempt.first_configuration({{1}, {1, 1}}, "a:1", {});
    BOOST_REQUIRE(c.has_value());
    BOOST_TEST(c->era.level == 2U);
}

BOOST_AUTO_TEST_CASE(a_node_begins_no_second_cluster) {
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin({members(2), majority::of(1, 2)});
    auto const meet = [&](cluster_id cluster, incarnation store, std::string const& list) {
        return attempt.meet({5, 5}, {{{2}, store}, {1}, cluster, "there", {}, "here:1", list}, {});
    };
    using driver::encounter;
    auto const bound = meet({7, 7}, {2, 2}, "");
    BOOST_TEST((bound.first == encounter::must_end));
    BOOST_TEST((bound.second.code == errc::wrong_cluster));
    // It heard of this node's cluster before this node lost power and its first configuration.
    BOOST_TEST((meet(driver::cluster_of({5, 5}), {2, 2}, "").first == encounter::goes_on));
    BOOST_TEST((meet({}, {2, 2}, attempt.text()).first == encounter::gives_way));
    BOOST_TEST((meet({}, {6, 6}, attempt.text()).first == encounter::goes_on));
    // It has begun already, and this node hears of it late.
    auto const late = meet(driver::cluster_of({6, 6}), {6, 6}, attempt.text());
    BOOST_TEST((late.first == encounter::gives_way));
    // Whoever calls may claim that.
    auto const caller = attempt.meet(
        {5, 5}, {{{2}, {6, 6}}, {1}, driver::cluster_of({6, 6}), "there", {}, "", attempt.text()},
        {});
    BOOST_TEST((caller.first == encounter::goes_on));
}

// The founder has called, and a third node has joined it, before the founder's answer arrives.
BOOST_AUTO_TEST_CASE(a_node_waits_for_the_cluster_of_a_caller_that_goes_first) {
    using driver::cluster_of, driver::encounter;
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin({members(3), majority::of(1, 2, 3)});
    auto const call = [&](node_id id, incarnation store, cluster_id cluster, std::string list) {
        peer_identity const peer{{id, store}, {1}, cluster, "there", {}, "", std::move(list)};
        return attempt.meet({5, 5}, peer, {}).first;
    };
    incarnation const founder{2, 2};
    // A founder that had its cluster before it called may have known this node with another disk.
    BOOST_TEST((call({2}, founder, cluster_of(founder), attempt.text()) == encounter::goes_on));
    BOOST_TEST((call({3}, {3, 3}, cluster_of(founder), "") == encounter::must_end));

    BOOST_TEST((call({2}, founder, {}, attempt.text()) == encounter::goes_on));
    BOOST_TEST((call({3}, {3, 3}, {}, attempt.text()) == encounter::goes_on));
    BOOST_TEST((call({3}, {3, 3}, cluster_of(founder), "") == encounter::gives_way));
    BOOST_TEST((call({3}, {3, 3}, {7, 7}, "") == encounter::must_end));
}

// The other one must hear it, too, before this one is gone.
BOOST_AUTO_TEST_CASE(two_lists_end_both_nodes_and_neither_at_once) {
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin({members(2), majority::of(1, 2)});
    attempt.listen({}, std::chrono::seconds{3}, false);
    instant const now{std::chrono::seconds{1}};
    BOOST_TEST(!attempt.quarrel(now));
    peer_identity const other{{{2}, {2, 2}},           {1}, {}, "there", {}, "here:1",
                              "1=x:1, majority of {1}"};
    BOOST_TEST((attempt.meet({5, 5}, other, now).first == driver::encounter::goes_on));
    BOOST_TEST(!attempt.quarrel(now));
    BOOST_TEST((attempt.deadline(now) == now + std::chrono::seconds{3}));
    auto const bad = attempt.quarrel(now + std::chrono::seconds{3});
    BOOST_TEST(contains(bad.text, "[1=x:1, majority of {1}]"), bad.text);
    BOOST_TEST(contains(bad.text, "[" + attempt.text() + "]"), bad.text);
}

// A handshake has no room for every list. What does not fit still counts.
BOOST_AUTO_TEST_CASE(long_lists_that_differ_at_the_end_have_other_texts) {
    auto list = members(9);
    for (auto& m : list) m.address.assign(200, 'x');
    auto const q = majority::of(1, 2, 3, 4, 5, 6, 7, 8, 9);
    auto const text = driver::bootstrap_plan<majority>{list, q}.text();
    list.back().address.back() = 'y';
    auto const other = driver::bootstrap_plan<majority>{list, q}.text();
    BOOST_TEST(text != other);
    BOOST_TEST(text.size() <= 1023U);
}

BOOST_AUTO_TEST_CASE(a_list_of_one_listens_first) {
    driver::bootstrap_attempt<majority> attempt;
    attempt.begin({members(1), majority::of(1)});
    instant const end{std::chrono::seconds{3}};
    attempt.listen({}, std::chrono::seconds{3}, false);
    member_id const self{{1}, {1, 1}};
    BOOST_TEST(!attempt.first_configuration(self, "own:1", end - duration{1}).has_value());
    BOOST_TEST(attempt.first_configuration(self, "own:1", end).has_value());
}

BOOST_AUTO_TEST_CASE(voters_are_in_the_list) {
    BOOST_TEST(contains(refusal<sequential_terms>(majority::of(1, 2, 9), 3),
                        "voter 9 is not in the list"));
}

BOOST_AUTO_TEST_SUITE_END()
