// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/membership/wanted.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/membership_edit.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_sole_voter)

namespace service = quorate::service;

namespace {

using quorate::flexible;

/// Node 2 votes alone, node 1 is a learner, and a majority of 1, 2 and 3 is pending.
quorate::membership_report<flexible> restored() {
    quorate::membership_report<flexible> r;
    auto& now = r.configuration.current;
    now.quorum = service::majority_of<flexible>({{1}, {2}, {3}}).value();
    now.sole_voter = quorate::node_id{2};
    r.leads = true;
    for (std::uint64_t const id : {1U, 2U}) {
        now.members.push_back({{{id}, {9, id}}, "h:" + std::to_string(id), {id}, 0});
        r.members.push_back({now.members.back(), id == 2, quorate::reachability::yes});
    }
    return r;
}
/// The error, or else the voters after the change.
std::string outcome_of(std::vector<std::string> const& words) {
    auto const now = restored();
    service::membership_edit<flexible> edit{now};
    if (auto bad = edit.apply(std::get<service::cluster_request>(service::parse_cluster(words))))
        return bad.text;
    auto const store_of = [](quorate::node_id) { return std::optional<quorate::incarnation>{}; };
    return quorate::membership::ids_text(
        quorate::membership::name_stores(edit.wanted(), now.configuration, store_of).voters());
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_view_shows_one_voter_and_what_it_waits_for) {
    quorate::node_status status;
    status.pending.get_or_make("it waits");
    auto const view = service::view_of(restored(), status);
    BOOST_TEST(view.system == "majority of (2)");
    BOOST_TEST(view.system_warning == "it waits");
    BOOST_TEST(view.quorum.systems.front().vacant.empty());
    BOOST_TEST(service::dispensable_voters(view).empty());
}

BOOST_AUTO_TEST_CASE(only_the_last_missing_voter_or_another_system_ends_it) {
    BOOST_TEST(outcome_of({"ADD", "3", "h:3"}) == "{1, 2, 3}");
    BOOST_TEST(outcome_of({"ADD", "4", "h:4"}) == "{2}");
    BOOST_TEST(outcome_of({"REMOVE", "1"}) == "{2}");
    BOOST_TEST(outcome_of({"SYSTEM", "majority of (1,2)"}) == "{1, 2}");
    BOOST_TEST(outcome_of({"ZONE", "1", "east"}) == "{2}");
    BOOST_TEST(outcome_of({"ADD", "3", "h:3", "LEARNER"}).starts_with("node 3 is the last"));
    BOOST_TEST(outcome_of({"PROMOTE", "1"}).starts_with("the cluster serves no clients until"));
    BOOST_TEST(outcome_of({"REMOVE", "2"}).starts_with("the cluster serves no clients until"));
}

BOOST_AUTO_TEST_SUITE_END()
