// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorums/renaming.hpp>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(quorums_renaming)

using quorate::flexible;
using quorate::majority;
using quorate::node_id;
using quorate::renaming;
using quorate::slot_set;
using quorate::threshold_tree;
using quorate::weighted;
using renamings = std::span<renaming const>;

namespace {

/// Node 9 takes the place of node 1, which also changes the order of the slots.
template <class Q>
std::optional<Q> with_nine(Q const& q) {
    return quorate::renamed(q, std::array{renaming{{1}, {9}}});
}

enum class support : std::uint8_t { none, renamed, from_tree, wrong_seat, wrong_member };

/// The primary, in slot 0, and any one other member decide.
template <support How>
struct with_primary {
    static constexpr std::string_view name = "with_primary";
    std::vector<node_id> nodes;

    std::span<node_id const> members() const { return nodes; }
    bool is_quorum(slot_set s) const { return s.contains(0) && s.size() >= 2; }
    friend bool operator==(with_primary const&, with_primary const&) = default;

    std::optional<with_primary> renamed(renamings all) const
        requires(How != support::none && How != support::from_tree)
    {
        auto after = *this;
        for (node_id& id : after.nodes) id = quorate::quorums::new_name(id, all);
        if (How == support::wrong_seat) std::swap(after.nodes[0], after.nodes[1]);
        if (How == support::wrong_member) after.nodes.pop_back();
        return after;
    }
    std::optional<quorate::gate_tree> gates(quorate::question) const
        requires(How == support::from_tree)
    {
        return threshold_tree::of("all of (1, any of (2, 3))").gates(quorate::question::commits);
    }
    static std::optional<with_primary> from_tree(threshold_tree const& tree)
        requires(How == support::from_tree)
    {
        with_primary q;
        for (std::size_t slot = 0; slot < 3; ++slot) {
            bool const is_primary = !tree.commits(slot_set{7U & ~(1U << slot)});
            q.nodes.insert(is_primary ? q.nodes.begin() : q.nodes.end(), tree.members()[slot]);
        }
        return q;
    }
};

template <support How>
with_primary<How> primary_first(std::uint64_t primary, std::uint64_t others = 2) {
    with_primary<How> q{{{primary}}};
    for (std::uint64_t i = 0; i < others; ++i) q.nodes.push_back({20 + i});
    return q;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_renamed_member_keeps_its_weight_and_position) {
    BOOST_TEST((with_nine(majority::of(1, 2, 3)) == majority::of(2, 3, 9)));
    BOOST_TEST((with_nine(flexible::of({2, 3}, 1, 2, 3, 4)) == flexible::of({2, 3}, 2, 3, 4, 9)));
    BOOST_TEST(
        (with_nine(quorate::tie_break::of(1, 2, 3, 4)) == quorate::tie_break::of(9, 2, 3, 4)));
    BOOST_TEST(
        (with_nine(quorate::tie_break::of(2, 1, 3, 4)) == quorate::tie_break::of(2, 9, 3, 4)));
    BOOST_TEST((with_nine(weighted::of({3, 4}, {{1, 3}, {2, 2}, {3, 1}})) ==
                weighted::of({3, 4}, {{9, 3}, {2, 2}, {3, 1}})));
    BOOST_TEST((with_nine(quorate::sets::of({{1, 2}, {1, 3}, {2, 3, 4}})) ==
                quorate::sets::of({{9, 2}, {9, 3}, {2, 3, 4}})));
    BOOST_TEST((with_nine(threshold_tree::of("commit 3 of (1:2, 2, 3) elect any of (1, {2, 3})")) ==
                threshold_tree::of("commit 3 of (9:2, 2, 3) elect any of (9, {2, 3})")));
}

BOOST_AUTO_TEST_CASE(a_member_is_renamed_in_every_part_of_a_composed_system) {
    auto const abc = [](int a) { return majority::of(a, 2, 3); };
    auto const groups = [&](int a) {
        return quorate::hierarchical<majority>{{abc(a), majority::of(4), majority::of(5)}, {3, 2}};
    };
    BOOST_TEST((with_nine(groups(1)) == groups(9)));
    using both = quorate::joint<majority, majority>;
    auto const joined = [&](int a) { return both{abc(a), majority::of(a, 4, 5)}; };
    BOOST_TEST((with_nine(joined(1)) == joined(9)));
    auto const either = [&](int a) {
        return quorate::any_of<majority, majority>{abc(a), majority::of(a, 2)};
    };
    BOOST_TEST((with_nine(either(1)) == either(9)));
    auto const completed = [](int a) {
        return quorate::elected_by_both<flexible>{flexible::of({2, 3}, a, 2, 3, 4)};
    };
    BOOST_TEST((with_nine(completed(1)) == completed(9)));

    using nested = quorate::one_of<majority, quorate::leased<both>>;
    auto const leased = [&](int a) {
        return nested{quorate::leased<both>{joined(a), std::chrono::milliseconds{750}}};
    };
    BOOST_TEST((with_nine(leased(1)) == leased(9)));
    BOOST_TEST((with_nine(nested{abc(1)}) == nested{abc(9)}));
}

BOOST_AUTO_TEST_CASE(renamings_apply_at_once_and_never_merge_members) {
    auto const q = weighted::of({{1, 2}, {2, 1}, {3, 1}, {4, 1}});
    auto const after = [&](std::vector<renaming> const& all) { return quorate::renamed(q, all); };
    BOOST_TEST((after({}) == q && after({{{7}, {8}}}) == q));
    BOOST_TEST((after({{{1}, {2}}, {{2}, {1}}}) == weighted::of({{2, 2}, {1, 1}, {3, 1}, {4, 1}})));
    BOOST_TEST(!after({{{1}, {2}}}).has_value());
    BOOST_TEST(!after({{{1}, {9}}, {{2}, {9}}}).has_value());
    BOOST_TEST(!after({{{1}, {0}}}).has_value());
}

BOOST_AUTO_TEST_CASE(a_custom_type_is_renamed_by_its_function_or_through_a_tree) {
    BOOST_TEST(
        (with_nine(primary_first<support::renamed>(1)) == primary_first<support::renamed>(9)));
    BOOST_TEST(
        (quorate::renamed(primary_first<support::from_tree>(1), std::array{renaming{{1}, {99}}}) ==
         primary_first<support::from_tree>(99)));
}

BOOST_AUTO_TEST_CASE(a_custom_type_without_a_function_only_keeps_its_members) {
    BOOST_TEST(!with_nine(primary_first<support::none>(1)).has_value());
    using mixed = quorate::joint<majority, with_primary<support::none>>;
    auto const own = primary_first<support::none>(2);
    BOOST_TEST((with_nine(mixed{majority::of(1), own}) == mixed{majority::of(9), own}));
    BOOST_TEST(!with_nine(mixed{majority::of(1), primary_first<support::none>(1)}).has_value());
}

BOOST_AUTO_TEST_CASE(a_wrong_renaming_function_is_not_trusted) {
    for (std::uint64_t const others : {2U, 19U}) {
        BOOST_TEST(with_nine(primary_first<support::renamed>(1, others)).has_value());
        BOOST_TEST(!with_nine(primary_first<support::wrong_seat>(1, others)).has_value());
        BOOST_TEST(!with_nine(primary_first<support::wrong_member>(1, others)).has_value());
    }
}

BOOST_AUTO_TEST_SUITE_END()
