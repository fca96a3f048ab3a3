// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// async_start, and the calls that change the members of a cluster with a rule.
#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <quorate/autopilot.hpp>
#include <quorate/rule_policies.hpp>
#include <string>
#include <support/kinds.hpp>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_member_calls)

using namespace quorate_test;
using quorate::change_report;
using quorate::node_id;
using quorate::start_report;
using quorate::votes;

namespace {

using terms = quorate::sequential_terms;
using ruled_policies = policies_of<any_kind<terms>, terms>;
using ending = outcome_of_call<change_report>;

bool elects(votes v) { return 2 * v.count() > v.total(); }
bool in_two_zones(votes v) { return elects(v) && v.zones() >= 2; }

bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

struct logs {
    std::map<std::uint64_t, std::vector<std::string>> lines;
};

/// The list has the nodes 1 and 2 in the east, and 3 in the west. Nothing runs at first.
struct sites : logs, basic_cluster<ruled_policies> {
    sites() : basic_cluster{5, {}} {}

    /// Makes the node with default options, apart from its ID, its parts and the rule.
    void prepare(std::uint64_t id) {
        auto o = options(id, *this);
        quorate::node_options<ruled_policies> const defaults{};
        o.leader_wait = defaults.leader_wait;
        if (id <= listed.size()) o.transport.listen = defaults.transport.listen;
        o.observer.lines = &lines[id];
        if (commits) o.rule = {commits, elects};
        make(id, std::move(o));
    }
    outcome_of_call<start_report> begin(std::uint64_t id) {
        outcome_of_call<start_report> started;
        (*this)[id].async_start(listed, started.handler());
        BOOST_REQUIRE(until([&] { return started.calls == 1; }));
        return started;
    }
    void launch(std::uint64_t id) {
        prepare(id);
        auto const started = begin(id);
        BOOST_REQUIRE_MESSAGE(!started.ec, started.value.text);
    }
    void launch_listed() {
        for (auto const& m : listed) launch(m.id.value);
        BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    }
    void kill(std::uint64_t id) {
        destroy(id);
        settle();
    }
    void lead(std::uint64_t id) {
        BOOST_REQUIRE(until([&] { return leader() != 0; }));
        (*this)[leader()].async_transfer_leadership({id}, [](error_code) {});
        BOOST_REQUIRE(until([&] { return leader() == id; }));
    }
    bool said(std::uint64_t id, std::string const& part) {
        return std::ranges::any_of(lines[id],
                                   [&](auto const& line) { return contains(line, part); });
    }

    /// Runs a call of this node to its end.
    template <class Result = change_report, class Call>
    outcome_of_call<Result> at(std::uint64_t id, Call call) {
        outcome_of_call<Result> ended;
        call((*this)[id], ended.handler());
        BOOST_REQUIRE(until([&] { return ended.calls == 1; }));
        return ended;
    }
    outcome_of_call<std::int64_t> count(std::uint64_t id) {
        return at<std::int64_t>(id, [](auto& n, auto done) { n.async_propose(1, done); });
    }
    ending add(std::uint64_t id) {
        return at(leader(), [&](auto& n, auto done) { n.async_add({{id}, address(id)}, done); });
    }
    ending remove(std::uint64_t id) {
        return at(leader(), [&](auto& n, auto done) { n.async_remove({id}, done); });
    }
    ending replace(std::uint64_t id) {
        return at(leader(), [&](auto& n, auto done) { n.async_replace({id}, done); });
    }
    ending adopt(std::vector<node_id> voters = {}) {
        return at(leader(), [&](auto& n, auto done) { n.async_adopt_rule(voters, done); });
    }
    /// Whether these nodes commit under the leader's configuration.
    bool commit(std::vector<std::uint64_t> const& ids) {
        auto const now = at<quorate::membership_report<quorum>>(
            leader(), [](auto& n, auto done) { n.async_membership(done); });
        return now.value.configuration.current.is_quorum(
            quorate::question::commits,
            [&](node_id id) { return std::ranges::count(ids, id.value) != 0; });
    }

    bool (*commits)(votes) = in_two_zones;
    std::vector<quorate::first_member> listed{{.id = {1}, .address = address(1), .zone = "east"},
                                              {.id = {2}, .address = address(2), .zone = "east"},
                                              {.id = {3}, .address = address(3), .zone = "west"}};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(one_call_founds_and_opens_and_the_first_write_waits, sites) {
    for (std::int64_t run = 1; run <= 2; ++run) {
        launch(3);
        outcome_of_call<std::int64_t> first;
        (*this)[3].async_propose(1, first.handler());
        pass(1s);
        BOOST_TEST(first.calls == 0);
        launch(1);
        prepare(2);
        BOOST_TEST((begin(2).value.kind == quorate::start_kind::opened) == (run == 2));
        BOOST_REQUIRE(until([&] { return first.calls == 1; }));
        BOOST_TEST((!first.ec && first.value == run), quorate::message_of(first.ec));
        BOOST_TEST((*this)[2].local_address() == address(2));
        BOOST_TEST((commit({1, 3}) && !commit({1, 2})));
        for (std::uint64_t id = 1; id <= 3; ++id) kill(id);
    }
}

BOOST_FIXTURE_TEST_CASE(a_write_without_a_cluster_is_rejected_in_the_end, sites) {
    launch(1);
    BOOST_TEST((count(1).ec == errc::no_leader));
    BOOST_TEST(!(*this)[1].status().cluster);
}

BOOST_FIXTURE_TEST_CASE(a_start_names_a_zone_that_contradicts_the_list, sites) {
    prepare(1);
    BOOST_TEST(!(*this)[1].announce_zone("west"));
    auto const started = begin(1);
    BOOST_TEST((started.ec == errc::configuration_invalid));
    BOOST_TEST(contains(started.value.text, "in zone east"), started.value.text);
}

BOOST_FIXTURE_TEST_CASE(a_wiped_member_waits_and_says_how_it_returns, sites) {
    launch_listed();
    lead(1);
    BOOST_TEST(count(1).value == 1);
    BOOST_TEST(contains(replace(2).value.text, "stop it first"));
    kill(2);
    wipe(2);
    BOOST_TEST(contains(replace(2).value.text, "start one there: async_start"));
    launch(2);
    BOOST_TEST(until([&] { return said(2, "call async_replace({2}) at the leader"); }));
    BOOST_TEST(!(*this)[2].status().cluster);
    BOOST_TEST(contains(add(2).value.text, "use async_replace"));

    auto const elsewhere = at(3, [](auto& n, auto done) { n.async_replace({2}, done); });
    BOOST_TEST((elsewhere.ec == errc::not_leader));
    BOOST_TEST(contains(quorate::message_of(elsewhere.ec), "node 1 at node-1 is the leader"));

    auto const first = replace(2);
    BOOST_TEST(!first.ec, first.value.text);
    auto const again = replace(2);
    BOOST_TEST((!again.ec && again.value.index == first.value.index), again.value.text);
    BOOST_TEST(count(2).value == 2);
    BOOST_TEST((replace(5).ec == errc::unknown_node));
}

BOOST_FIXTURE_TEST_CASE(the_rule_follows_added_and_removed_members, sites) {
    launch_listed();
    lead(1);
    BOOST_TEST((add(4).ec == errc::node_not_found));
    prepare(4);
    BOOST_TEST(!(*this)[4].announce_zone("east"));
    BOOST_TEST(!begin(4).ec);
    BOOST_TEST(until([&] { return said(4, "call async_add at the leader"); }));
    auto const first = add(4);
    BOOST_TEST(!first.ec, first.value.text);
    auto const again = add(4);
    BOOST_TEST((!again.ec && again.value.index == first.value.index), again.value.text);
    BOOST_TEST((commit({1, 3, 4}) && !commit({1, 2, 4}) && !commit({1, 3})));

    BOOST_TEST((remove(3).ec == errc::configuration_invalid));  // one zone has no value
    BOOST_TEST(!remove(2).ec);
    BOOST_TEST(!remove(2).ec);
    BOOST_TEST((remove(5).ec == errc::unknown_node));
    BOOST_TEST((commit({3, 4}) && !commit({1, 4})));
}

BOOST_FIXTURE_TEST_CASE(a_removal_that_would_stop_the_cluster_is_refused, sites) {
    commits = nullptr;
    launch_listed();
    lead(1);
    kill(3);
    pass(3s);
    BOOST_TEST(contains(remove(2).value.text, "node 3 does not answer"));
    BOOST_TEST(contains(adopt().value.text, "no quorum rule"));
    BOOST_TEST(!remove(3).ec);
    BOOST_TEST(count(1).value == 1);
}

BOOST_FIXTURE_TEST_CASE(an_edited_rule_is_adopted_before_members_change, sites) {
    launch_listed();
    commits = [](votes v) { return elects(v) && v.has(1); };
    for (std::uint64_t id = 1; id <= 3; ++id) kill(id);
    launch_listed();
    launch(4);
    BOOST_TEST(commit({2, 3}));
    for (auto const& refused : {add(4), remove(2)})
        BOOST_TEST((refused.ec && contains(refused.value.text, "first use async_adopt_rule")),
                   refused.value.text);
    auto const first = adopt();
    BOOST_TEST(!first.ec, first.value.text);
    BOOST_TEST(!adopt().ec);
    BOOST_TEST((commit({1, 2}) && !commit({2, 3})));
    BOOST_TEST(!add(4).ec);
    BOOST_TEST((commit({1, 2, 4}) && !commit({2, 3, 4})));
}

BOOST_FIXTURE_TEST_CASE(the_rule_returns_after_a_fallback, sites) {
    launch_listed();
    lead(1);
    BOOST_TEST(count(1).value == 1);
    kill(3);
    pass(5s);
    auto const fallen =
        at(1, [](auto& n, auto done) { n.async_fall_back(quorate::majority::of(1, 2), done); });
    BOOST_TEST(!fallen.ec, fallen.value.text);
    BOOST_TEST(count(1).value == 2);
    wipe(3);
    launch(3);
    auto const replaced = replace(3);
    BOOST_TEST(!replaced.ec, replaced.value.text);
    auto const back = adopt({{1}, {2}, {3}});
    BOOST_TEST(!back.ec, back.value.text);
    BOOST_TEST((commit({1, 3}) && !commit({1, 2})));
}

BOOST_FIXTURE_TEST_CASE(a_call_that_waits_can_be_cancelled_and_ends_with_its_node, sites) {
    launch_listed();
    auto const leading = leader();
    node_id const other{follower()};
    boost::asio::cancellation_signal signal;
    ending cancelled;
    (*this)[leading].async_replace(
        other, boost::asio::bind_cancellation_slot(signal.slot(), cancelled.handler()));
    pass(100ms);
    signal.emit(boost::asio::cancellation_type::total);
    settle();
    BOOST_TEST((cancelled.calls == 1 && cancelled.ec == errc::cancelled));
    ending stopped;
    (*this)[leading].async_replace(other, stopped.handler());
    pass(100ms);
    kill(leading);
    BOOST_TEST((stopped.calls == 1 && stopped.ec == errc::not_running));
}

BOOST_FIXTURE_TEST_CASE(with_an_autopilot_a_wiped_member_returns_by_itself, sites) {
    std::map<std::uint64_t, quorate::autopilot<node_type>> pilots;
    auto const launch_piloted = [&](std::uint64_t id, quorate::duration stable_after = 500ms) {
        prepare(id);
        pilots.try_emplace(id, (*this)[id],
                           quorate::autopilot_options{.stable_after = stable_after});
        return begin(id).ec;
    };
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST(!launch_piloted(id));
    BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    BOOST_TEST(count(1).value == 1);
    pilots.erase(2);
    kill(2);
    wipe(2);
    BOOST_TEST(!launch_piloted(2));
    BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    BOOST_TEST((commit({1, 3}) && !commit({1, 2})));
    BOOST_TEST((launch_piloted(4, -1s) == errc::option_invalid));
}

BOOST_AUTO_TEST_SUITE_END()
