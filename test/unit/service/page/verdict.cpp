// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/detail/page/verdict.hpp>
#include <string>
#include <support/sample_views.hpp>

BOOST_AUTO_TEST_SUITE(service_page_verdict)

namespace service = quorate::service;
using namespace sample_views;
using quorate::run_state;

namespace {

std::string headline(std::optional<cluster_view> const& v,
                     quorate::node_status const& status = sample_members::status()) {
    auto const verdict = service::verdict_of(status, v);
    return std::string{class_of(verdict.severity)} + ": " + verdict.headline;
}
std::string detail(cluster_view const& v) { return service::leader_verdict(v).detail; }

}  // namespace

BOOST_AUTO_TEST_CASE(a_leader_counts_the_members_that_answer) {
    auto const five = view(majority_text(5));
    BOOST_TEST(headline(five) == "good: Survives any 2 further failures");
    BOOST_TEST(headline(with_down(five, {2})) == "warning: Survives any 1 further failure");
    BOOST_TEST(headline(with_down(five, {2, 4})) == "warning: Survives no further failure");
    BOOST_TEST(detail(with_down(five, {2, 4})) ==
               "Nodes 2 and 4 are down. The quorum is lost if node 1, 3 or 5 fails.");
    BOOST_TEST(headline(with_down(five, {2, 3, 4})) == "bad: No quorum");
    BOOST_TEST(headline(view(majority_text(1))) == "warning: Survives no further failure");
    BOOST_TEST(service::full_strength_text(with_down(five, {2}).quorum) ==
               "With all members up, the cluster survives any 2 failures.");
}

BOOST_AUTO_TEST_CASE(indispensable_voters_are_named) {
    BOOST_TEST(headline(view("3 of (1:2, 2, 3)")) ==
               "warning: Survives the loss of node 2 or 3, but not of node 1");
    BOOST_TEST(headline(view(listed_sets_text())) ==
               "warning: Survives the loss of any one voter except node 1");
}

BOOST_AUTO_TEST_CASE(repairs_and_refusals_are_told_apart) {
    auto v = with_down(view(majority_text(3)), {3});
    member(v, 2).repairs = true;
    BOOST_TEST(headline(v) == "bad: No quorum for an election");
    member(v, 2).repairs = false;
    member(v, 2).refuses = true;
    BOOST_TEST(detail(v) == "Node 3 is down. Node 2 refuses entries. Writes cannot commit.");
    member(v, 2).repairs = true;
    BOOST_TEST(detail(v).starts_with("Node 3 is down. Node 2 is repairing its log"));
}

BOOST_AUTO_TEST_CASE(it_claims_nothing_that_the_node_does_not_know) {
    auto v = view(majority_text(3));
    member(v, 2).answers = member(v, 3).answers = quorate::reachability::unknown;
    BOOST_TEST(headline(v) == "neutral: Waiting for responses");
    v = as_follower(v);
    BOOST_TEST(headline(v) == "neutral: This node follows node 2");
    v.leader = {};
    BOOST_TEST(headline(v) == "bad: No leader is known");
    v.leader = v.asked;  // the status is older than the report
    BOOST_TEST(headline(v) == "bad: No leader is known");
    BOOST_TEST(detail(without_gates(view(majority_text(32)))).find("may survive more") !=
               std::string::npos);
}

BOOST_AUTO_TEST_CASE(each_state_of_the_node_has_a_headline) {
    auto status = sample_members::status();
    BOOST_TEST(headline({}, status) == "warning: The membership is not available");
    status.removed = true;
    BOOST_TEST(headline(as_follower(view("2 of (2,3,4)")), status) == "bad: This node was removed");
    status.state = run_state::starting;
    BOOST_TEST(headline({}, status) == "neutral: This node is starting");
    status.state = run_state::waiting;
    BOOST_TEST(headline({}, status) == "neutral: This node is waiting to be added");
    status.state = run_state::stopped;
    BOOST_TEST(headline(view(majority_text(3)), status) == "neutral: This node is shutting down");
    status.failure = {quorate::errc::not_running, "the disk is full"};
    BOOST_TEST(headline({}, status) == "bad: This node has stopped");
}

BOOST_AUTO_TEST_CASE(copies_count_only_servers) {
    auto const strength = [](std::string_view system, std::uint64_t first_witness) {
        auto const text = service::full_strength_text(view(system, first_witness).quorum);
        return text.substr(text.find("survives"));
    };
    BOOST_TEST(strength(majority_text(3), 3) ==
               "survives any 1 failure while protected; a write is on 2 disks, or on 1 while "
               "exposed.");
    BOOST_TEST(strength(majority_text(5), 5).ends_with("on 3 disks, or on 2 while exposed."));
    BOOST_TEST(strength(majority_text(5), 4).ends_with("on 3 disks, or on 1 while exposed."));
    BOOST_TEST(strength(majority_text(15), 15) == "survives any 7 failures while protected.");
}

// (rule: protected-is-proven)
BOOST_AUTO_TEST_CASE(only_a_leader_claims_protection) {
    auto const three = view(majority_text(3), 3);
    BOOST_TEST(headline(three) == "good: Survives any 1 further failure");
    BOOST_TEST(detail(three).ends_with("The cluster is protected: the servers hold all writes."));
    BOOST_TEST(service::protection_text(three).starts_with("Protected: "));
    BOOST_TEST(service::protection_text(with_down(three, {3})).ends_with("no further failure."));
    BOOST_TEST(service::protection_text(as_follower(three)) == "");
    BOOST_TEST(service::protection_text(view(majority_text(3))) == "");
    auto const follower = service::verdict_of(sample_members::status(), as_follower(three));
    BOOST_TEST(follower.detail.find("whether the cluster is exposed") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_exposed_cluster_names_the_servers_with_the_newest_writes) {
    auto const three = view(majority_text(3), 3);
    std::string const one = "Exposed for 40 s: new writes are only on node 1. Do not restart it.";
    BOOST_TEST(service::protection_text(exposed(three, {2})) == one);
    BOOST_TEST(service::protection_text(with_down(exposed(three, {}), {2})) == one);
    // All members answer, and yet one failure would stop the cluster.
    BOOST_TEST(detail(exposed(three, {2})) ==
               "Do not restart it. All voters respond. The quorum is lost if node 1 fails.");
    BOOST_TEST(headline(exposed(three, {1})) ==  // the leader's disk hangs
               "warning: Exposed for 40 s: new writes are only on node 2");
    BOOST_TEST(service::protection_text(exposed(three, {})) ==
               "Exposed for 40 s: new writes may be on fewer disks than usual. Do not restart a "
               "server.");
    BOOST_TEST(service::protection_text(exposed(view(majority_text(5), 5), {2, 4})) ==
               "Exposed for 40 s: new writes are only on nodes 1 and 3. Do not restart them.");
    auto const stuck = with_down(exposed(three, {2}), {2, 3});
    BOOST_TEST(headline(stuck) == "bad: No quorum");
    BOOST_TEST(detail(stuck).ends_with(one));
}

BOOST_AUTO_TEST_CASE(a_node_without_a_leader_says_whom_the_cluster_may_wait_for) {
    auto v = as_follower(view(majority_text(3), 3));
    v.leader = {};
    v.last = {{4}, {77}};
    auto status = sample_members::status();
    BOOST_TEST(service::verdict_of(status, v).detail.ends_with(
        "the cluster waits for node 2. This node's log ends at index 77 of term 4; 'quoratectl "
        "members' compares the logs."));
    status.id = {3};
    status.witness = true;
    BOOST_TEST(service::verdict_of(status, v).detail.find("This witness votes only") !=
               std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
