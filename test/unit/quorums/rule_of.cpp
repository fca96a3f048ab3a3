// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

BOOST_AUTO_TEST_SUITE(quorums_rule_of)

using namespace quorate;
using quorums::rule_fault;
using function = std::function<bool(votes)>;

constexpr bool more_than_half(votes v) { return 2 * v.count() > v.total(); }
constexpr bool two_zone_majorities(votes v) {
    int found = 0;
    for (std::string_view const zone : {"east", "west", "north"})
        found += int{2 * v.in_zone(zone) > v.total_in_zone(zone)};
    return found >= 2;
}
constexpr bool majority_in_most_zones(quorate::votes v) {
    int won = 0;
    for (auto zone : v.zone_names())
        if (2 * v.in_zone(zone) > v.total_in_zone(zone)) ++won;
    return 2 * won > v.total_zones();
}
constexpr bool node_1_and_another(votes v) { return v.has(1) && v.count() >= 2; }

/// The voters 1 to `count`, of which each zone has `per_zone`.
std::vector<rule_voter> voters(std::size_t count, std::size_t per_zone = 32) {
    constexpr std::array<std::string_view, 3> zones{"east", "west", "north"};
    std::vector<rule_voter> all;
    all.reserve(count);
    for (std::size_t i = 0; i < count; ++i) all.emplace_back(i + 1, zones.at(i / per_zone));
    return all;
}

/// The message of the exception, or the text of the tree.
template <class Terms = sequential_terms, class... Functions>
std::string outcome(std::vector<rule_voter> const& members, Functions const&... functions) {
    try {
        return rule_of<Terms>(members, function{functions}...).text();
    } catch (std::invalid_argument const& e) {
        return e.what();
    }
}

static_assert(rule_of({1, 2, 3}, node_1_and_another) == threshold_tree::of("2 of (1, 1 of (2,3))"));

BOOST_AUTO_TEST_CASE(a_constant_equals_the_value_made_at_run_time) {
    constexpr auto constant = rule_of({{1, "east"},
                                       {2, "east"},
                                       {3, "east"},
                                       {4, "west"},
                                       {5, "west"},
                                       {6, "west"},
                                       {7, "north"},
                                       {8, "north"},
                                       {9, "north"}},
                                      two_zone_majorities, majority_in_most_zones);
    BOOST_TEST((constant == rule_of(voters(9, 3), two_zone_majorities)));
}

BOOST_AUTO_TEST_CASE(a_plain_majority_is_recognized) {
    for (std::size_t count = 1; count <= quorums::rule_voters_max; ++count)
        BOOST_TEST(quorums::is_majority(rule_of(voters(count), more_than_half)));
}

BOOST_AUTO_TEST_CASE(usual_rules_become_the_trees_that_a_person_would_write) {
    BOOST_TEST(outcome(voters(5), node_1_and_another) == "2 of (1, 1 of (2, 3, 4, 5))");
    BOOST_TEST(outcome(voters(15, 5), two_zone_majorities) ==
               "2 of (3 of (1, 2, 3, 4, 5), 3 of (6, 7, 8, 9, 10), 3 of (11, 12, 13, 14, 15))");
    auto const in_both_sites = [](votes v) { return more_than_half(v) && v.zones() == 2; };
    BOOST_TEST(outcome(voters(5, 3), in_both_sites, more_than_half) ==
               "commit 2 of (3 of (1, 2, 3, 4, 5), 1 of (4, 5)) elect 3 of (1, 2, 3, 4, 5)");
    BOOST_TEST(outcome(voters(4), [](votes v) {
                   return v.among(1, 2) == 2 && v.among(3, 4) > 0;
               }) == "3 of (1, 2, 1 of (3, 4))");
    BOOST_TEST(
        outcome(
            voters(3), [](votes v) { return v.has(1); }, [](votes v) { return v.count() == 3; }) ==
        "commit 1 of (1) elect 3 of (1, 2, 3)");
}

BOOST_AUTO_TEST_CASE(a_rule_may_nest_deeper_than_a_tree) {
    auto const chain = [](votes v) {
        bool result = v.has(12);
        for (int id = 11; id >= 1; --id)
            result = id % 2 == 1 ? v.has(id) && result : v.has(id) || result;
        return result;
    };
    auto const tree = rule_of(voters(12), chain);
    BOOST_TEST(tree.commits(slot_set{0b1101'0101'0101}));
    BOOST_TEST(!tree.commits(slot_set{0b0101'0101'0101}));
}

BOOST_AUTO_TEST_CASE(members_come_in_any_form_and_order) {
    auto const expected = rule_of({1, 2, 3}, node_1_and_another);
    BOOST_TEST((rule_of(std::vector<std::uint64_t>{3, 1, 2}, node_1_and_another) == expected));
    BOOST_TEST((rule_of(std::array<node_id, 3>{{{2}, {3}, {1}}}, node_1_and_another) == expected));

    auto const east_and_another = [](votes v) { return v.in_zone("east") == 1 && v.count() >= 2; };
    std::vector<first_member> first{{{3}, ""}, {{4}, ""}, {{2}, ""}, {{1}, ""}};
    first[1].spare = true;
    first[3].zone = "east";
    BOOST_TEST((rule_of(first, east_and_another) == expected));
    std::vector<wanted_member> wanted{{{3}, ""}, {{4}, ""}, {{2}, ""}, {{1}, ""}};
    wanted[0].spare = false;
    wanted[1].spare = true;
    wanted[3].zone = "east";
    wanted[0].zone = "";
    BOOST_CHECK_EXCEPTION(
        rule_of(wanted, east_and_another), std::invalid_argument, [](auto const& e) {
            return std::string{e.what()}.find("the zone of node 2 is not set") != std::string::npos;
        });
    BOOST_TEST(rule_of(wanted, [](votes v) { return v.count() >= 2; }).members().size() == 3U);
    wanted[2].zone = "";
    BOOST_TEST((rule_of(wanted, east_and_another) == expected));
}

BOOST_AUTO_TEST_CASE(votes_describe_the_set_and_the_voters) {
    rule_of({{30, "west"}, {10, "east"}, {20, "west"}, 40}, [](votes v) {
        BOOST_TEST(v.total() == 4);
        BOOST_TEST(v.total_zones() == 2);
        BOOST_TEST(v.total_in_zone("west") == 2);
        BOOST_TEST(v.total_in_zone("") + v.total_in_zone("south") == 0);
        BOOST_TEST((v.is_voter(40) && !v.is_voter(1)));
        BOOST_TEST(v.count() == v.among(10, 20, node_id{30}, 40U));
        BOOST_TEST(v.in_zone("west") == v.among(std::array{20, 30}));
        BOOST_TEST(v.zones() == int{v.has(10)} + int{v.has(20) || v.has(30)});
        return more_than_half(v);
    });
}

BOOST_AUTO_TEST_CASE(a_loop_sees_each_zone_once_in_ascending_order) {
    std::vector<rule_voter> members{{1, "west"}, {2, "\xC3\xA9st"}, {3, "West"}, {4}, {5, "west"}};
    std::vector<std::string_view> const expected{"West", "west", "\xC3\xA9st"};
    auto const by_id = [](rule_voter const& a, rule_voter const& b) { return a.id < b.id; };
    do {
        rule_of(members, [&](votes v) {
            BOOST_TEST_REQUIRE(std::ranges::equal(v.zone_names(), expected));
            return more_than_half(v);
        });
    } while (std::ranges::next_permutation(members, by_id).found);
}

BOOST_AUTO_TEST_CASE(a_loop_can_ask_for_a_majority_in_most_zones) {
    BOOST_TEST(outcome(voters(7, 3), majority_in_most_zones) ==
               "2 of (7, 2 of (1, 2, 3), 2 of (4, 5, 6))");
    std::string_view const letters = "ponmlkjihgfedcba";
    std::vector<rule_voter> alone;
    alone.reserve(letters.size());
    for (std::size_t i = 0; i < letters.size(); ++i)
        alone.emplace_back(i + 1, letters.substr(i, 1));
    BOOST_TEST(quorums::is_majority(rule_of(alone, majority_in_most_zones)));
}

BOOST_AUTO_TEST_CASE(a_loop_asks_about_zones_even_if_there_are_none) {
    auto const loops = [](votes v) { return v.zone_names().empty() && more_than_half(v); };
    std::vector<rule_voter> const members{1, 2, 3};
    threshold_tree tree;
    auto const error = quorums::make_rule(members, loops, nullptr, true, tree);
    BOOST_TEST((!error && error.uses_zones));
    std::vector<wanted_member> const unset{{{1}, ""}};
    BOOST_CHECK_THROW(rule_of(unset, loops), std::invalid_argument);
}

BOOST_AUTO_TEST_CASE(an_unsafe_rule_is_shown_by_two_sets) {
    auto const two = [](votes v) { return v.count() >= 2; };
    auto const three = [](votes v) { return v.count() >= 3; };
    BOOST_TEST(outcome(voters(4), two, three) ==
               "commit 2 of (1, 2, 3, 4) elect 3 of (1, 2, 3, 4)");
    BOOST_TEST(outcome(voters(5), two, three) ==
               "quorate: the rule is unsafe: {1, 2} commits and {3, 4, 5} elects, but they share "
               "no node: the new leader would miss what was committed");
    BOOST_TEST(outcome(voters(4), three, two).ends_with("two leaders could win one term"));
    BOOST_TEST(outcome<distinct_terms>(voters(4), three, two).starts_with("commit 3 of"));
}

BOOST_AUTO_TEST_CASE(each_error_names_its_cause) {
    auto const check = [](std::vector<rule_voter> const& members, function const& f,
                          char const* text) {
        auto const found = outcome(members, f);
        BOOST_TEST(found.find(text) != std::string::npos, found);
    };
    check({}, more_than_half, "at least one voter");
    check({1, 2, 2}, more_than_half, "unique and not zero");
    check({0, 1, 2}, more_than_half, "unique and not zero");
    check(voters(17), more_than_half, "at most 16 voters");
    check(voters(40, 20), more_than_half, "at most 16 voters");
    check({2, 3, 4}, node_1_and_another, "asks about node 1, which is not a voter");
    check(voters(6, 3), two_zone_majorities, "the zone \"north\", which has no voter");
    check(
        voters(3), [](votes v) { return v.in_zone(std::string(99, 'x')) > 0; }, "the zone \"xxx");
    check(
        voters(3), [](votes v) { return v.among(1, 3) == 2; }, "node 2 never matters");
    check(
        voters(3), [](votes v) { return v.count() == 2; }, "a superset of a quorum must be");
    check(
        voters(3), [](votes) { return false; }, "are not a commit quorum");
    check(
        voters(3), [](votes) { return true; }, "share no node");
    check(
        voters(3), [calls = 0](votes v) mutable { return v.count() >= (++calls <= 8 ? 2 : 3); },
        "different answers on repeated calls");
    auto const weighed_by_id = [](votes v) {
        int sum = 0;
        for (int id = 1; id <= 14; ++id) sum += v.has(id) ? id : 0;
        return sum > 52;
    };
    check(voters(14), weighed_by_id, "more than 96 thresholds; use weighted");
}

/// The answers of a rule, by the bits of a set.
using answers = std::vector<bool>;

/// Makes upward closed rules: nested thresholds over overlapping sets of slots.
class random_rules {
public:
    explicit random_rules(std::uint64_t seed) : state_{seed} {}
    std::uint64_t below(std::uint64_t bound) { return codecs::splitmix64(state_) % bound; }

    answers draw(std::size_t members, std::uint64_t depth) {
        std::uint64_t const sets = std::uint64_t{1} << members;
        std::vector<std::uint64_t> score(sets);
        std::uint64_t total = 0;
        if (depth == 0) {
            auto const first = below(members);
            auto const range =
                slot_set::first(first + 1 + below(members - first)) - slot_set::first(first);
            auto const counted = below(2) == 0 ? range : slot_set{1 + below(sets - 1)};
            for (std::uint64_t s = 0; s < sets; ++s)
                score[s] = static_cast<std::uint64_t>((slot_set{s} & counted).size());
            total = score.back();
        } else {
            total = 2 + below(4);
            for (std::uint64_t part = 0; part < total; ++part) {
                auto const inner = draw(members, below(depth));
                for (std::uint64_t s = 0; s < sets; ++s) score[s] += inner[s] ? 1U : 0U;
            }
        }
        auto const threshold = 1 + below(total);
        answers rule(sets);
        for (std::uint64_t s = 0; s < sets; ++s) rule[s] = score[s] >= threshold;
        return rule;
    }

private:
    std::uint64_t state_;
};

bool always_meet(answers const& a, answers const& b) {
    for (std::size_t s = 0; s < a.size(); ++s)
        if (a[s] && b[a.size() - 1 - s]) return false;
    return true;
}

bool matters(answers const& rule, std::size_t slot) {
    for (std::size_t s = 0; s < rule.size(); ++s)
        if (rule[s] != rule[s | std::size_t{1} << slot]) return true;
    return false;
}

/// Converts one random pair of rules, and compares the result with the definitions.
rule_fault check_random_rule(std::uint64_t seed) {
    random_rules random{seed};
    std::size_t const count = seed % 500 == 0 ? 16 : 1 + random.below(seed % 20 == 0 ? 12 : 7);
    auto const writes = random.draw(count, 1 + random.below(2));
    auto elections = random.draw(count, random.below(2));
    // Most election rules are made to meet the commit rule, so that most pairs are safe.
    if (random.below(8) != 0)
        for (std::size_t s = 0; s < writes.size(); ++s)
            elections[s] = elections[s] && !writes[writes.size() - 1 - s];
    bool const elections_must_meet = random.below(2) == 0;

    std::vector<rule_voter> members;
    for (std::size_t slot = count; slot-- != 0;) members.emplace_back(10 * slot + 5);
    auto const as_function = [count](answers const& rule) {
        return [&rule, count](votes v) -> bool {
            std::size_t set = 0;
            for (std::size_t slot = 0; slot < count; ++slot)
                set |= std::size_t{v.has(10 * slot + 5)} << slot;
            return rule[set];
        };
    };
    threshold_tree tree;
    auto const error = quorums::make_rule(members, as_function(writes), as_function(elections),
                                          elections_must_meet, tree);

    auto expected = rule_fault::none;
    for (std::size_t slot = 0; slot < count; ++slot)
        if (!matters(writes, slot) && !matters(elections, slot)) expected = rule_fault::idle_voter;
    if (!always_meet(writes, elections) ||
        (elections_must_meet && !always_meet(elections, elections)))
        expected = rule_fault::unsafe;
    if (error.fault == rule_fault::too_many_gates && count > 8 && expected != rule_fault::unsafe)
        return error.fault;
    BOOST_TEST_REQUIRE((error.fault == expected), "QUORATE_SEED=" << seed << ": " << error.text());
    if (error) {
        BOOST_TEST_REQUIRE((tree == threshold_tree{}));
        return error.fault;
    }
    for (auto const& q : {tree, threshold_tree::of(tree.text())})
        for (std::size_t s = 0; s < writes.size(); ++s)
            if (q.commits(slot_set{s}) != writes[s] || q.elects(slot_set{s}) != elections[s])
                BOOST_FAIL("QUORATE_SEED=" << seed << ": " << q.text() << " is wrong for " << s);

    writer bytes;
    tree.encode(bytes);
    reader in{bytes.view()};
    BOOST_TEST_REQUIRE((threshold_tree::decode(in) == tree), "QUORATE_SEED=" << seed);
    BOOST_TEST_REQUIRE(threshold_tree::of(tree.text()).text() == tree.text(),
                       "QUORATE_SEED=" << seed);
    return rule_fault::none;
}

BOOST_AUTO_TEST_CASE(random_rules_keep_every_answer) {
    if (char const* const seed = std::getenv("QUORATE_SEED")) {
        check_random_rule(std::stoull(seed));
        return;
    }
    std::map<rule_fault, int> seen;
    for (std::uint64_t seed = 1; seed <= 4000; ++seed) ++seen[check_random_rule(seed)];
    BOOST_TEST(seen[rule_fault::none] > 2000);
    BOOST_TEST(seen[rule_fault::unsafe] > 200);
    BOOST_TEST(seen[rule_fault::idle_voter] > 100);
    BOOST_TEST(seen[rule_fault::too_many_gates] < 40);
}

BOOST_AUTO_TEST_SUITE_END()
