// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/weighted.hpp>
#include <stdexcept>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(quorums_id_list)

using namespace quorate;

namespace {

struct listed {
    node_id id;
};

}  // namespace

BOOST_AUTO_TEST_CASE(quorum_systems_are_made_from_a_list_of_members) {
    std::vector<listed> const members{{{4}}, {{2}}, {{1}}, {{3}}};
    BOOST_TEST((flexible::of(members) == flexible::of({3, 3}, 1, 2, 3, 4)));
    BOOST_TEST((flexible::of({2, 3}, members) == flexible::of({2, 3}, 1, 2, 3, 4)));
    BOOST_TEST((tie_break::of(members) == tie_break::of(1, 2, 3, 4)));
    BOOST_TEST((tie_break::of({3}, members) == tie_break::of(3, 1, 2, 4)));
    BOOST_TEST((weighted::of(members) == weighted::of({{1, 1}, {2, 1}, {3, 1}, {4, 1}})));
    BOOST_TEST((threshold_tree::of(members) == threshold_tree::of("3 of (1, 2, 3, 4)")));
    std::chrono::seconds const lease{1};
    BOOST_TEST((leased<majority>::of(members, lease) == leased{majority::of(1, 2, 3, 4), lease}));
    using several = one_of<sets, tie_break, majority>;
    BOOST_TEST((several::of(members) == several{tie_break::of(1, 2, 3, 4)}));
    static_assert(weighted::of(std::array{listed{{1}}, listed{{2}}}).total() == 2);
}

BOOST_AUTO_TEST_CASE(quorum_systems_are_made_from_a_list_of_ids) {
    std::vector<listed> const members{{{4}}, {{2}}, {{1}}, {{3}}};
    std::vector<node_id> const ids{{4}, {2}, {1}, {3}};
    std::vector<std::uint64_t> const numbers{4, 2, 1, 3};
    auto const check = [&]<class Q>(Q const& expected) {
        BOOST_TEST((Q::of(ids) == expected));
        BOOST_TEST((Q::of(numbers) == expected));
        BOOST_TEST((Q::of({4, 2, 1, 3}) == expected));
    };
    check(majority::of(members));
    check(flexible::of(members));
    check(tie_break::of(members));
    check(weighted::of(members));
    check(threshold_tree::of(members));
    check(one_of<sets, tie_break>::of(members));
    BOOST_TEST((flexible::of({2, 3}, numbers) == flexible::of({2, 3}, members)));
    BOOST_TEST((tie_break::of({3}, ids) == tie_break::of({3}, members)));
    std::chrono::seconds const lease{1};
    BOOST_TEST((leased<majority>::of(ids, lease) == leased<majority>::of(members, lease)));
    BOOST_TEST((sets::of(std::vector{ids, ids}) == sets::of({{1, 2, 3, 4}})));
    BOOST_TEST((sets::of(std::vector{numbers, numbers}) == sets::of({{1, 2, 3, 4}})));
    // A text is a range of integers, too.
    BOOST_TEST(threshold_tree::of(std::string{"2 of (1, 2, 3)"}).members().size() == 3U);
}

BOOST_AUTO_TEST_CASE(a_list_that_is_empty_or_names_a_member_twice_is_refused) {
    for (auto const& members : {std::vector<listed>{}, std::vector<listed>{{{1}}, {{1}}}}) {
        BOOST_CHECK_THROW(flexible::of(members), std::invalid_argument);
        BOOST_CHECK_THROW(tie_break::of(members), std::invalid_argument);
        BOOST_CHECK_THROW(weighted::of(members), std::invalid_argument);
        BOOST_CHECK_THROW(threshold_tree::of(members), std::invalid_argument);
    }
}

BOOST_AUTO_TEST_SUITE_END()
