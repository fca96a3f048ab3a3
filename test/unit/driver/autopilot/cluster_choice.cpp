// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/autopilot/cluster_choice.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_cluster_choice)

using namespace quorate;
using driver::kinship;

namespace {

/// Each letter is the address of a server, whose ID is its position.
driver::cluster_choice choice_of(std::string const& letters, std::uint64_t self) {
    std::vector<first_member> list;
    for (char const c : letters) list.push_back({{list.size() + 1}, {c}});
    driver::cluster_choice choice;
    choice.begin(list, {self});
    return choice;
}
peer_identity peer_of(std::uint64_t id, char address, std::string const& list,
                      std::uint64_t cluster = 1) {
    peer_identity peer;
    peer.who = {{id}, {7, id}};
    peer.cluster = {0, cluster};
    peer.address = address;
    peer.announced.autopilot = true;
    if (!list.empty()) peer.affiliation = encoded(choice_of(list, id).own());
    return peer;
}

}  // namespace

// (rule: servers-join-their-own-list)
BOOST_AUTO_TEST_CASE(a_cluster_is_judged_by_its_list) {
    auto const is = [](kinship expected, peer_identity const& peer) {
        auto third = choice_of("abc", 3);
        return third.meet(peer) == expected &&
               (third.own().sought == peer.cluster) == (expected == kinship::own);
    };
    BOOST_TEST(is(kinship::own, peer_of(9, 'z', "abc")));
    BOOST_TEST(is(kinship::own, peer_of(4, 'd', "abcd")));
    BOOST_TEST(is(kinship::own, peer_of(9, 'z', "a")));
    BOOST_TEST(is(kinship::own, peer_of(1, 'a', "ayc")));
    BOOST_TEST(is(kinship::own, peer_of(1, 'a', "")));
    BOOST_TEST(is(kinship::foreign, peer_of(1, 'x', "xyc")));
    BOOST_TEST(is(kinship::unclear, peer_of(1, 'x', "xbc")));
    BOOST_TEST(is(kinship::unclear, peer_of(1, 'x', "")));
    BOOST_TEST(is(kinship::unclear, peer_of(1, 'a', "ayz")));
    BOOST_TEST((choice_of("a", 1).meet(peer_of(2, 'y', "xy")) == kinship::foreign));
    BOOST_TEST((choice_of("a", 1).meet(peer_of(2, 'b', "ab")) == kinship::own));
}

BOOST_AUTO_TEST_CASE(an_operator_may_add_a_server_to_a_cluster_without_a_list) {
    auto leader = peer_of(9, 'z', "");
    BOOST_TEST((choice_of("abc", 3).meet(leader, true) == kinship::own));
    leader.announced.autopilot = false;
    BOOST_TEST((choice_of("abc", 3).meet(leader) == kinship::own));
}

BOOST_AUTO_TEST_CASE(a_list_may_spell_the_addresses_differently) {
    auto third = choice_of("abc", 3);
    BOOST_TEST((third.meet(peer_of(1, 'a', "ABC")) == kinship::unclear));
    BOOST_TEST((third.meet(peer_of(2, 'b', "ABC")) == kinship::own));
}

BOOST_AUTO_TEST_CASE(a_cluster_stays_the_sought_one_while_it_has_a_leader) {
    auto third = choice_of("abc", 3);
    auto leading = peer_of(1, 'a', "abc");
    leading.announced.leader = {1};
    auto const other = peer_of(2, 'b', "abc", 2);
    for (int round = 0; round < 40; ++round) {
        third.next_round();
        if (round < 20) third.meet(leading);
        third.meet(other);
        if (round < 25) BOOST_TEST((third.own().sought == leading.cluster));
    }
    BOOST_TEST((third.own().sought == other.cluster));
}

// (rule: strangers-cost-little)
BOOST_AUTO_TEST_CASE(declining_stores_are_bounded_and_may_change_their_choice) {
    auto const own = choice_of("abc", 1).own();
    driver::declining_stores stores;
    BOOST_TEST(!stores.note(peer_of(3, 'c', "abc", 0), {0, 1}, own));
    BOOST_TEST(!stores.note(peer_of(3, 'c', "", 0), {0, 1}, own));
    auto grown = peer_of(4, 'd', "abcd", 0);
    BOOST_TEST(stores.note(grown, {0, 1}, own));
    auto fourth = choice_of("abcd", 4);
    fourth.meet(peer_of(1, 'a', "abc"));
    grown.affiliation = encoded(fourth.own());
    BOOST_TEST((!stores.note(grown, {0, 1}, own) && stores.all().empty()));
    for (std::uint64_t id = 1; id <= 100; ++id) stores.note(peer_of(id, 'x', "xy", 0), {0, 1}, own);
    BOOST_TEST(stores.all().size() == membership::members_max);
}

BOOST_AUTO_TEST_CASE(a_truncated_affiliation_is_empty) {
    auto peer = peer_of(1, 'a', "abc");
    BOOST_TEST(driver::affiliation_of(peer).list.size() == 3U);
    while (!peer.affiliation->empty()) {
        peer.affiliation->pop_back();
        BOOST_TEST(driver::affiliation_of(peer).list.empty());
    }
}

BOOST_AUTO_TEST_SUITE_END()
