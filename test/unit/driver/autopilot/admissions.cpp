// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/autopilot/admissions.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(driver_admissions)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct asked_addresses {
    void ask(node_id /*id*/, std::string const& address) { all += address + " "; }
    std::string all;
};

/// Server 1 of the list 1, 2, 3.
struct first_server : driver::admissions {
    first_server() { list({{{1}, "a:1"}, {{2}, "b:1"}, {{3}, "c:1"}}); }
    std::string asks() {
        asked_addresses network;
        ask(network, {1});
        return network.all;
    }
    bool waits_with(std::string const& part, bool has_yielded = false) const {
        return waiting_text({1}, has_yielded).find(part) != std::string::npos;
    }
};

peer_identity empty_server(std::uint64_t id) {
    peer_identity peer;
    peer.who = {{id}, {7, id}};
    peer.address = "x:1";
    return peer;
}
peer_identity follower_of(std::uint64_t leader, std::string address) {
    auto peer = empty_server(2);
    peer.cluster = {0xC, 1};
    peer.announced.leader = {leader};
    peer.announced.leader_address = std::move(address);
    return peer;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_server_asks_the_others_and_the_leader_that_they_name, first_server) {
    BOOST_TEST(asks() == "b:1 c:1 ");
    on_answer({2}, follower_of(9, "i:1"), {});
    BOOST_TEST(asks() == "b:1 c:1 i:1 ");
    BOOST_TEST(asks() == "b:1 c:1 ");  // nobody has named it again
    on_answer({2}, follower_of(3, "moved:1"), {});
    BOOST_TEST(asks() == "b:1 moved:1 ");
    on_answer({2}, follower_of(1, "a:1"), {});  // its own former store
    BOOST_TEST(asks() == "b:1 c:1 ");
    on_answer({2}, follower_of(9, "i:1"), {errc::wrong_cluster, "foreign"});
    BOOST_TEST(asks() == "b:1 c:1 ");
}

BOOST_FIXTURE_TEST_CASE(each_refusal_is_reported_once_and_silence_never, first_server) {
    failure const refusal{errc::wrong_policies, "other types"};
    BOOST_TEST(on_answer({2}, {}, {errc::node_not_found, "silent"}) == "");
    BOOST_TEST(on_answer({2}, {}, refusal) == "other types");
    BOOST_TEST(on_answer({2}, {}, refusal) == "");
    BOOST_TEST(on_answer({3}, {}, refusal) == "other types");
}

BOOST_FIXTURE_TEST_CASE(an_empty_server_says_what_it_waits_for, first_server) {
    on_answer({2}, empty_server(2), {});
    BOOST_TEST(waits_with("do not answer: node 3 at c:1"));
    on_answer({3}, empty_server(3), {});
    BOOST_TEST(waits_with("the first voter will bootstrap"));
    BOOST_TEST(waits_with("restart this server", true));
    on_answer({2}, follower_of(3, "c:1"), {});
    BOOST_TEST(waits_with("autopilot to admit it", true));
}

// (rule: removed-servers-stay-out)
BOOST_FIXTURE_TEST_CASE(an_applicant_is_a_store_that_keeps_asking, first_server) {
    auto removed = empty_server(5);
    removed.configuration = {{1}, {4}};
    on_question(empty_server(4), instant{1s});
    on_question(removed, instant{2s});
    on_question(empty_server(4), instant{3s});
    auto const both = applicants_since(instant{2s});
    BOOST_REQUIRE(both.size() == 2U);
    BOOST_TEST((both[0].is_empty && !both[1].is_empty));
    BOOST_TEST((both[0].last_asked - both[0].first_asked == 2s));
    BOOST_TEST(applicants_since(instant{3s}).size() == 1U);

    auto wiped = empty_server(4);
    wiped.who.store = {8, 8};
    on_question(wiped, instant{4s});
    BOOST_TEST((applicants_since(instant{4s}).at(0).first_asked == instant{4s}));
}

// (rule: strangers-cost-little)
BOOST_FIXTURE_TEST_CASE(applicants_are_bounded_and_need_an_address_and_a_valid_zone, first_server) {
    auto nowhere = empty_server(4);
    nowhere.address = "";
    on_question(nowhere, {});
    auto misnamed = empty_server(5);
    misnamed.announced.zone = "a b";
    on_question(misnamed, {});
    BOOST_TEST(applicants_since({}).empty());
    for (std::uint64_t id = 1; id <= 100; ++id) on_question(empty_server(id), {});
    BOOST_TEST(applicants_since({}).size() == membership::members_max);
}

BOOST_AUTO_TEST_SUITE_END()
