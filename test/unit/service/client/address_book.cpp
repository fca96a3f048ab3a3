// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/client/address_book.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_client_address_book)

using quorate::service::address_book;
using quorate::service::server_check;
using addresses = std::vector<quorate::service::server_address>;

namespace {

constexpr quorate::cluster_id ours{1, 1};
constexpr quorate::cluster_id theirs{2, 2};

address_book with_tunnel() {
    address_book book{std::vector<std::string>{"tunnel:1", "b:1"}};
    BOOST_TEST((book.check({"tunnel:1"}, {1}, ours) == server_check::accepted));
    return book;
}

}  // namespace

// (rule: given-addresses-stay)
BOOST_AUTO_TEST_CASE(given_addresses_stay_whatever_is_learned) {
    auto book = with_tunnel();
    book.learn(ours, addresses{{"a:1", {1}}, {"b:1", {2}}, {"c:1", {3}}}, true);
    BOOST_TEST((book.given() == addresses{{"tunnel:1"}, {"b:1"}}));
    BOOST_TEST((book.learned_except({}) == addresses{{"a:1", {1}}, {"c:1", {3}}}));
    std::vector<quorate::node_id> const reached{{1}};
    BOOST_TEST((book.learned_except(reached) == addresses{{"c:1", {3}}}));
}

BOOST_AUTO_TEST_CASE(a_server_of_another_cluster_is_refused_and_teaches_nothing) {
    auto book = with_tunnel();
    BOOST_TEST((book.check({"b:1"}, {2}, theirs) == server_check::other_cluster));
    BOOST_TEST((book.check({"c:1", {3}}, {3}, theirs) == server_check::other_cluster));
    BOOST_TEST((book.cluster() == ours));
    book.learn(theirs, addresses{{"c:1", {3}}}, true);
    BOOST_TEST(book.learned_except({}).empty());
}

BOOST_AUTO_TEST_CASE(a_learned_address_must_be_the_expected_member) {
    auto book = with_tunnel();
    BOOST_TEST((book.check({"c:1", {3}}, {3}, ours) == server_check::accepted));
    BOOST_TEST((book.check({"c:1", {3}}, {4}, ours) == server_check::other_node));
    BOOST_TEST((book.check({"c:1", {3}}, {3}, {}) == server_check::other_cluster));
    BOOST_TEST((book.check({"b:1"}, {9}, {}) == server_check::accepted));
}

BOOST_AUTO_TEST_CASE(only_the_leader_makes_it_forget_a_member) {
    auto book = with_tunnel();
    book.learn(ours, addresses{{"c:1", {3}}, {"d:1", {4}}, {"e:1", {5}}}, false);
    book.learn(ours, addresses{{"moved:1", {3}}}, false);
    BOOST_TEST(book.learned_except({}).size() == 3U);
    book.learn(ours, addresses{{"", {3}}, {"d:1", {4}}}, true);
    BOOST_TEST((book.learned_except({}) == addresses{{"moved:1", {3}}, {"d:1", {4}}}));
}

BOOST_AUTO_TEST_CASE(what_a_server_names_is_checked_and_bounded) {
    auto book = with_tunnel();
    // Without an id, an address would count as given.
    book.learn(ours, addresses{{"c:1"}, {"c:1\r\nX: y:1", {3}}, {"0.0.0.0:1", {4}}}, false);
    BOOST_TEST(book.learned_except({}).empty());
    addresses many;
    for (std::uint64_t id = 1; id <= 1000; ++id) many.push_back({"c:1", {id}});
    book.learn(ours, many, false);
    BOOST_TEST(book.learned_except({}).size() == address_book::learned_max);
}

BOOST_AUTO_TEST_SUITE_END()
