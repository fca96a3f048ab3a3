// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: election-quorums-commit) (rule: only-an-order-falls-back)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <initializer_list>
#include <quorate/node.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <string>
#include <support/kinds.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_fallback)

using namespace quorate_test;
using quorate::change_report;
using quorate::majority;

namespace {

quorate::threshold_tree two_sites() {
    return quorate::threshold_tree::of(
        "commit 2 of (2 of (1,2,3), 1 of (4,5)) elect 3 of (1,2,3,4,5)");
}

/// Node 4 has led, and has committed ten writes.
template <class Terms = quorate::sequential_terms>
struct sites : basic_cluster<policies_of<any_kind<Terms>, Terms>> {
    using quorum = any_kind<Terms>;

    sites() : basic_cluster<policies_of<quorum, Terms>>{5, two_sites()} {
        BOOST_REQUIRE(this->start());
        (*this)[this->leader()].async_transfer_leadership({4}, [](error_code) {});
        BOOST_REQUIRE(this->until([&] { return this->leader() == 4 && this->all_know_leader(); }));
        for (int i = 0; i < 10; ++i) BOOST_REQUIRE(!write(4).ec);
    }
    outcome_of_call<std::int64_t> write(std::uint64_t at) {
        outcome_of_call<std::int64_t> call;
        (*this)[at].async_propose(1, call.handler());
        BOOST_REQUIRE(this->until([&] { return call.calls != 0; }));
        return call;
    }
    outcome_of_call<change_report> fall_back(std::uint64_t at,
                                             quorum const& system = majority::of(1, 2, 3)) {
        outcome_of_call<change_report> call;
        (*this)[at].async_fall_back(system, call.handler());
        BOOST_REQUIRE(this->until([&] { return call.calls != 0; }));
        return call;
    }
    outcome_of_call<change_report> set_system(quorum const& system) {
        outcome_of_call<quorate::membership_report<quorum>> now;
        (*this)[this->leader()].async_membership(now.handler());
        this->pass(500ms);
        auto wanted = now.value.wanted();
        wanted.quorum = system;
        outcome_of_call<change_report> call;
        (*this)[this->leader()].async_change_membership(wanted, call.handler());
        BOOST_REQUIRE(this->until([&] { return call.calls != 0; }));
        return call;
    }
    /// These nodes reach only each other.
    void split_off(std::initializer_list<std::uint64_t> ids) {
        for (auto const id : ids) this->isolate(id);
        for (auto const a : ids)
            for (auto const b : ids)
                if (a < b) this->hub.heal({a}, {b});
    }
    void heal() {
        for (std::uint64_t id = 1; id <= 5; ++id) this->reconnect(id);
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(the_larger_site_goes_on_with_all_writes_and_the_other_returns, sites<>) {
    split_off({4, 5});
    pass(5000ms);
    BOOST_TEST(leader() == 0U);
    auto const began = clock.now();
    auto const done = fall_back(1);
    BOOST_TEST(done.value.text == "the members are majority of (1,2,3), learners {4, 5}");
    BOOST_TEST(write(2).value == 11);
    BOOST_TEST((clock.now() - began < 1000ms));
    BOOST_TEST(!fall_back(3).ec);  // it is in effect already

    heal();
    BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    auto const back = set_system(two_sites());
    BOOST_TEST(!back.ec, back.value.text);
    BOOST_TEST(write(5).value == 12);
    split_off({4, 5});
    BOOST_TEST(write(1).ec.failed());
}

BOOST_FIXTURE_TEST_CASE(an_order_waits_until_the_voters_miss_their_leader, sites<>) {
    split_off({4, 5});
    BOOST_TEST(!fall_back(2).ec);
    BOOST_TEST(write(2).value == 11);
}

BOOST_FIXTURE_TEST_CASE(a_leader_that_has_lost_the_other_site_falls_back_in_a_new_term, sites<>) {
    (*this)[4].async_transfer_leadership({1}, [](error_code) {});
    BOOST_REQUIRE(until([&] { return leader() == 1 && all_know_leader(); }));
    split_off({4, 5});
    outcome_of_call<std::int64_t> earlier;
    (*this)[1].async_propose(1, earlier.handler());
    BOOST_TEST(!fall_back(1).ec);
    BOOST_TEST((earlier.ec == errc::outcome_unknown));
}

BOOST_FIXTURE_TEST_CASE(what_is_not_needed_or_not_possible_is_refused_and_has_no_later_effect,
                        sites<>) {
    BOOST_TEST((fall_back(1).ec == errc::quorum_in_reach));
    BOOST_TEST((fall_back(4).ec == errc::quorum_in_reach));
    BOOST_TEST((fall_back(1, majority::of(1, 2, 7)).ec == errc::configuration_invalid));
    split_off({4, 5});
    BOOST_TEST((fall_back(1, majority::of(1, 4, 5)).ec == errc::node_not_found));
    auto const small = fall_back(4, majority::of(4, 5));
    BOOST_TEST((small.ec == errc::no_election_quorum));
    BOOST_TEST(small.value.text.find("the members {4, 5} answer") != std::string::npos);
    pass(5000ms);
    BOOST_TEST(leader() == 0U);
    heal();
    BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    split_off({4, 5});
    BOOST_TEST(write(1).ec.failed());
}

BOOST_FIXTURE_TEST_CASE(a_node_that_lacks_a_write_is_told_so, sites<>) {
    isolate(3);
    BOOST_REQUIRE(!write(4).ec);
    split_off({4, 5});
    for (std::uint64_t const id : {1U, 2U}) hub.heal({id}, {3});
    BOOST_TEST((fall_back(3).ec == errc::log_behind));
    BOOST_TEST(!fall_back(1).ec);
    BOOST_TEST(write(3).value == 12);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_has_become_a_learner_can_repeat_the_order, sites<>) {
    split_off({4, 5});
    BOOST_TEST(!fall_back(1, majority::of(2, 3)).ec);
    BOOST_TEST(!fall_back(1, majority::of(2, 3)).ec);
}

BOOST_FIXTURE_TEST_CASE(a_member_that_has_answered_once_does_not_count_for_long, sites<>) {
    split_off({4, 5});
    pass(5000ms);
    outcome_of_call<change_report> call;
    (*this)[1].async_fall_back(majority::of(1, 2), call.handler());
    pass(200ms);
    isolate(3);
    pass(3000ms);
    BOOST_TEST((call.ec == errc::no_election_quorum));
}

BOOST_FIXTURE_TEST_CASE(a_leader_with_a_commit_quorum_needs_no_recovery, sites<>) {
    auto const few_commit =
        quorate::threshold_tree::of("commit 2 of (1,2,3,4,5) elect 4 of (1,2,3,4,5)");
    BOOST_REQUIRE(!set_system(few_commit).ec);
    split_off({1, 2});
    BOOST_TEST((fall_back(3, majority::of(3, 4, 5)).ec == errc::quorum_in_reach));
    isolate(4);
    BOOST_TEST((fall_back(3, majority::of(3, 5)).ec == errc::no_election_quorum));
}

BOOST_FIXTURE_TEST_CASE(a_cancelled_order_is_withdrawn, sites<>) {
    split_off({4, 5});
    boost::asio::cancellation_signal signal;
    outcome_of_call<change_report> call;
    (*this)[1].async_fall_back(majority::of(1, 2, 3),
                               boost::asio::bind_cancellation_slot(signal.slot(), call.handler()));
    pass(100ms);
    BOOST_TEST((fall_back(1).ec == errc::change_in_progress));
    signal.emit(boost::asio::cancellation_type::terminal);
    pass(10000ms);
    BOOST_TEST((call.ec == errc::cancelled));
    BOOST_TEST(leader() == 0U);
}

BOOST_FIXTURE_TEST_CASE(distinct_terms_cannot_fall_back, sites<quorate::distinct_terms>) {
    split_off({4, 5});
    auto const refused = fall_back(1);
    BOOST_TEST((refused.ec == errc::configuration_invalid));
    BOOST_TEST(refused.value.text.find("distinct terms") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
