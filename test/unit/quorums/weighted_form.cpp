// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorums/detail/majority_or_tree.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(quorums_weighted_form)

using namespace quorate;
using weights = std::vector<int>;

/// The rule "these weights of the nodes 1, 2, ... add up to `threshold`".
auto reaches(weights const& all, int threshold) {
    return [all, threshold](votes v) {
        int sum = 0;
        for (std::size_t i = 0; i < all.size(); ++i) sum += v.has(i + 1) ? all[i] : 0;
        return sum >= threshold;
    };
}

std::vector<rule_voter> voters(std::size_t count) {
    std::vector<rule_voter> all;
    all.reserve(count);
    for (std::size_t id = 1; id <= count; ++id) all.emplace_back(id);
    return all;
}

threshold_tree majority_by(weights const& all) {
    return rule_of(voters(all.size()), reaches(all, std::reduce(all.begin(), all.end()) / 2 + 1));
}

BOOST_AUTO_TEST_CASE(a_weighted_rule_is_printed_with_its_weights) {
    BOOST_TEST(majority_by({2, 1, 1, 1}).text() == "3 of (1:2, 2, 3, 4)");
    BOOST_TEST(majority_by({10, 10, 20, 10}).text() == "3 of (1, 2, 3:2, 4)");
    BOOST_TEST(majority_by({3, 2, 2, 1, 1}).text() == "5 of (1:3, 2:2, 3:2, 4, 5)");
    BOOST_TEST(majority_by({9, 8, 7, 6, 5, 4, 3, 2, 1}).text() ==
               "23 of (1:9, 2:8, 3:7, 4:6, 5:5, 6:4, 7:3, 8:2, 9)");
    BOOST_TEST(majority_by({2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1}).text() ==
               "9 of (1:2, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16)");
}

BOOST_AUTO_TEST_CASE(commits_and_elections_each_have_their_weights) {
    auto const tree = rule_of(voters(5), reaches({2, 1, 1, 1, 0}, 3), reaches({2, 1, 1, 1, 1}, 4));
    std::string const expected = "commit 3 of (1:2, 2, 3, 4) elect 4 of (1:2, 2, 3, 4, 5)";
    BOOST_TEST(tree.text() == expected);
    BOOST_TEST(quorums::system_text(quorums::majority_or_tree{tree}) == expected);
}

// (rule: rules-keep-their-trees)
BOOST_AUTO_TEST_CASE(the_stored_tree_is_that_of_release_0_4) {
    BOOST_TEST((majority_by({2, 1, 1, 1}) ==
                threshold_tree::of("2 of (1 of (1, 3 of (2, 3, 4)), 2 of (1, 2, 3, 4))")));
}

BOOST_AUTO_TEST_CASE(a_weight_follows_its_seat) {
    std::array const move{renaming{{1}, {7}}};
    auto const moved = renamed(majority_by({3, 2, 2, 1, 1}), move).value_or(threshold_tree{});
    BOOST_TEST(moved.text() == "5 of (2:2, 3:2, 4, 5, 7:3)");
}

BOOST_AUTO_TEST_CASE(other_trees_are_printed_as_they_are) {
    // All of them have weights. `rule_of` builds only the first two.
    for (std::string const text :
         {"2 of (1, 1 of (2, 3))", "2 of (3 of (1, 2, 3, 4, 5), 1 of (4, 5))",
          "2 of (2 of (1, 2, 3), 2 of (1, 2, 4))",
          "1 of (2 of (1, 2), 2 of (1, 3), 2 of (2, 3))"}) {
        BOOST_TEST(threshold_tree::of(text).text() == text);
        BOOST_TEST(quorums::system_text(threshold_tree::of(text)) == text);
    }
    BOOST_TEST(threshold_tree{}.text().empty());
}

BOOST_AUTO_TEST_CASE(random_weights_are_found_and_keep_every_answer) {
    int intricate = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        auto state = seed;
        auto const below = [&](int bound) {
            return static_cast<int>(codecs::splitmix64(state) % static_cast<std::uint64_t>(bound));
        };
        weights all(4 + seed % 6);
        int const heaviest = 2 + below(7);
        for (int& weight : all) weight = 1 + below(heaviest);
        int const total = std::reduce(all.begin(), all.end());
        int const threshold = total / 2 + 1 + below(1 + total / 6);
        threshold_tree tree;
        if (quorums::make_rule(voters(all.size()), reaches(all, threshold), nullptr, true, tree))
            continue;
        auto const text = tree.text();
        BOOST_TEST_REQUIRE(quorums::system_text(tree).ends_with(text) !=
                           quorums::is_majority(tree));
        auto const printed = threshold_tree::of(text);
        for (std::uint64_t set = 0; set >> all.size() == 0; ++set) {
            int sum = 0;
            for (std::size_t i = 0; i < all.size(); ++i) sum += (set >> i & 1U) != 0 ? all[i] : 0;
            if (printed.commits(slot_set{set}) != (sum >= threshold))
                BOOST_FAIL("seed " << seed << ": " << text << " is wrong for " << set);
        }
        auto const& stored = tree.rule(question::commits);
        if (stored.is_read_once() || stored.gates().size() <= 3) continue;
        ++intricate;
        BOOST_TEST(std::ranges::count(text, '(') == 1, "seed " << seed << ": " << text);
    }
    BOOST_TEST(intricate > 150);
}

BOOST_AUTO_TEST_SUITE_END()
