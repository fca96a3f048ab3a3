// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/majority.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_preferred_leader)

using namespace quorate;

std::uint64_t preferred(std::uint64_t group, majority const& voters) {
    std::vector<first_member> members{{{1}, "", 9}, {{2}, ""}, {{3}, ""}, {{4}, ""}};
    spread_leader({group}, members, voters);
    BOOST_REQUIRE(std::ranges::count(members, 0, &first_member::priority) == 3);
    return std::ranges::max(members, {}, &first_member::priority).id.value;
}

BOOST_AUTO_TEST_CASE(voters_get_equal_shares_and_learners_none) {
    std::map<std::uint64_t, int> shares;
    for (std::uint64_t group = 1; group <= 3000; ++group)
        ++shares[preferred(group, majority::of(1, 2, 3))];
    BOOST_TEST(!shares.contains(4));
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST((900 <= shares[id] && shares[id] <= 1100));
}

BOOST_AUTO_TEST_CASE(replacing_a_member_moves_no_leader_between_the_others) {
    for (std::uint64_t group = 1; group <= 300; ++group) {
        auto const before = preferred(group, majority::of(1, 2, 3));
        auto const after = preferred(group, {{2}, {3}, {4}});
        BOOST_TEST((before == 1 || after == before || after == 4));
    }
}

BOOST_AUTO_TEST_SUITE_END()
