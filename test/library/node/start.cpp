// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/transports/in_process.hpp>
#include <string>
#include <support/recorder.hpp>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_start)

using namespace quorate_test;
using namespace quorate;
using quorate::run_state;
using quorate::start_kind;
using quorate::start_report;

namespace {
bool says(std::string const& text, char const* part) {
    return text.find(part) != std::string::npos;
}

/// Somebody who has called node 1, says that it is node `id`, and has another store.
struct stranger {
    transports_test::recorder seen;
    transports::in_process::endpoint<test_policies::executor, transports_test::recorder> end;
    local_identity self = transports_test::identity(9);

    stranger(cluster& c, std::uint64_t id, cluster_id named)
        : end{c.context.get_executor(), {.hub = &c.hub, .listen = {}}, seen} {
        self.self.id = {id};
        self.cluster = named;
        auto const machine = driver::traits_of<counter>();
        self.fingerprint = machine.fingerprint;
        self.commands = machine.commands;
        self.results = machine.results;
        BOOST_REQUIRE(!end.listen(self));
        end.connect({1}, c.address(1));
        BOOST_REQUIRE(c.until([&] { return !seen.peers.empty(); }));
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(one_bootstraps_and_the_others_join) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    outcome_of_call<start_report> bootstrapped, joined;
    c[1].async_bootstrap(c.list(), c.everyone(), bootstrapped.handler());
    c.pass(5000ms);
    BOOST_TEST(bootstrapped.calls == 1);
    BOOST_TEST((bootstrapped.value.kind == start_kind::bootstrapped));
    BOOST_TEST((c[1].status().state == run_state::waiting));
    c[2].async_join(joined.handler());
    c.pass(5000ms);
    BOOST_TEST((joined.value.kind == start_kind::joined));
    BOOST_TEST(c[1].status().last_index.value == 0U);  // member 3 is not known yet
    BOOST_TEST((c[2].status().state == run_state::waiting));
    c[3].async_join([](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(c[2].status().members.size() == 3U);
    BOOST_TEST((c[2].status().cluster == c[1].status().cluster));
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(the_same_commands_twice_do_no_harm_and_say_so) {
    cluster c;
    BOOST_REQUIRE(c.start());
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();

    outcome_of_call<start_report> found, join;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    auto list = c.list();
    list[1].address = "elsewhere";
    c[1].async_bootstrap(list, c.everyone(), found.handler());
    c[2].async_join(join.handler());
    c[3].async_open([](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(!found.ec);
    BOOST_TEST((found.value.kind == start_kind::opened));
    BOOST_TEST(says(found.value.text, "nothing was bootstrapped"), found.value.text);
    BOOST_TEST(says(found.value.text, "the bootstrap list differs: member 2 is at node-2"),
               found.value.text);
    BOOST_TEST((join.value.kind == start_kind::opened));
    BOOST_TEST(says(join.value.text, "join is ignored"), join.value.text);
    outcome_of_call<std::int64_t> read;
    c[3].async_read([](counter const& m) { return m.value; }, read.handler());
    BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
    BOOST_TEST(read.value == 5);
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_bootstrap_that_crashed_goes_on_by_the_same_words) {
    cluster c;
    // It has bound its store to the cluster, and written no first configuration.
    c.disk(1).kept.open({quorate::open_mode::create_if_missing, {1}, {8, 9}});
    auto const drawn = driver::cluster_of({8, 9});
    c.disk(1).kept.bind_cluster(drawn);
    BOOST_REQUIRE(c.start());
    BOOST_TEST((c[1].status().cluster == drawn));
}

// Nobody has heard of the cluster of a store that is bound to its own and has an empty log.
BOOST_AUTO_TEST_CASE(a_bootstrap_that_crashed_may_join_another_cluster) {
    cluster c;
    c.disk(2).kept.open({quorate::open_mode::create_if_missing, {2}, {8, 9}});
    c.disk(2).kept.bind_cluster(driver::cluster_of({8, 9}));
    BOOST_REQUIRE(c.start());
    BOOST_TEST((c[2].status().cluster == c[1].status().cluster));
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(two_that_bootstrap_the_same_cluster_agree_who_goes_first) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        c.make(id);
        c[id].async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    }
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    for (std::uint64_t id = 1; id <= 3; ++id) {
        BOOST_TEST((c[id].status().state == run_state::running));
        BOOST_TEST((c[id].status().cluster == c[1].status().cluster));
    }
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(two_that_bootstrap_by_other_lists_stop_and_show_both) {
    cluster c;
    for (std::uint64_t id = 1; id <= 2; ++id) c.make(id);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    std::vector<first_member> const two{{{1}, c.address(1)}, {{2}, c.address(2)}};
    c[2].async_bootstrap(two, quorate::majority::of(1, 2), [](error_code, start_report) {});
    auto const stopped = [&](std::uint64_t id) {
        return c[id].status().state == run_state::stopped;
    };
    BOOST_REQUIRE(c.until([&] { return stopped(1) && stopped(2); }));
    for (std::uint64_t id = 1; id <= 2; ++id) {
        auto const bad = c[id].status().failure;
        BOOST_TEST(bad.code == errc::configuration_invalid);
        BOOST_TEST(says(bad.text, "1=node-1, 2=node-2, 3=node-3, majority of {1, 2, 3}"), bad.text);
        BOOST_TEST(says(bad.text, "[1=node-1, 2=node-2, majority of {1, 2}]"), bad.text);
        BOOST_TEST(c[id].status().last_index.value == 0U);
    }
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_joiner_that_was_bound_cannot_bootstrap) {
    cluster c;
    c.disk(2).kept.open({quorate::open_mode::create_if_missing, {2}, {8, 9}});
    c.disk(2).kept.bind_cluster({1, 2});
    c.make(2);
    outcome_of_call<start_report> found;
    c[2].async_bootstrap(c.list(), c.everyone(), found.handler());
    c.settle();
    BOOST_TEST((found.value.kind == start_kind::opened));
    c.pass(5000ms);
    BOOST_TEST(c[2].status().last_index.value == 0U);
}

BOOST_AUTO_TEST_CASE(open_needs_a_store) {
    cluster c{1};
    c.make(1);
    outcome_of_call<start_report> open;
    outcome_of_call<quorate::node_status> stopped;
    c[1].async_wait(quorate::until::stopped, stopped.handler());
    c[1].async_open(open.handler());
    c.settle();
    BOOST_TEST(open.ec == errc::store_not_found);
    BOOST_TEST(says(open.value.text, "log store is empty"), open.value.text);
    BOOST_TEST((stopped.value.failure.code == errc::store_not_found));
    BOOST_TEST(stopped.value.failure.text == open.value.text);
}

BOOST_AUTO_TEST_CASE(a_store_of_another_node_is_refused) {
    cluster c{1};
    c.disk(1).kept.open({quorate::open_mode::create_if_missing, {7}, {8, 9}});
    c.make(1);
    outcome_of_call<start_report> open;
    c[1].async_open(open.handler());
    c.settle();
    BOOST_TEST(open.ec == errc::store_foreign);
}

BOOST_AUTO_TEST_CASE(a_taken_address_is_named) {
    cluster c{2};
    c.make(1);
    auto o = cluster::options(2, c);
    o.transport.listen = cluster::address(1);
    c.make(2, o);
    c[1].async_join([](error_code, start_report) {});
    c.settle();
    outcome_of_call<start_report> join;
    c[2].async_join(join.handler());
    c.settle();
    BOOST_TEST(join.ec == errc::address_in_use);
    BOOST_TEST(says(join.value.text, "node-1"), join.value.text);
}

// Who tries again at once must not find the store locked.
BOOST_AUTO_TEST_CASE(a_start_that_fails_ends_when_the_node_has_stopped) {
    boost::asio::io_context slow_disk;
    auto const disk_works = [&] { return slow_disk.restart(), slow_disk.poll_one() != 0; };
    cluster c{2};
    c.make(1);
    auto o = cluster::options(2, c);
    o.transport.listen = cluster::address(1);
    o.disk = slow_disk.get_executor();
    c.make(2, o);
    c[1].async_join([](error_code, start_report) {});
    outcome_of_call<start_report> join;
    c[2].async_join(join.handler());
    BOOST_REQUIRE(c.until([&] {
        if (join.calls == 0 && c[2].status().state != quorate::run_state::stopping) disk_works();
        return c[2].status().state == quorate::run_state::stopping;
    }));
    BOOST_TEST(join.calls == 0);
    BOOST_REQUIRE(c.until([&] { return disk_works(), join.calls != 0; }));
    BOOST_TEST(join.ec == errc::address_in_use);
    BOOST_TEST((c[2].status().state == quorate::run_state::stopped));
}

BOOST_AUTO_TEST_CASE(a_node_starts_once) {
    cluster c{1};
    c.make(1);
    outcome_of_call<start_report> first, second, third;
    c[1].async_join(first.handler());
    c[1].async_join(second.handler());
    c.settle();
    BOOST_TEST(!first.ec);
    BOOST_TEST(second.ec == errc::already_running);
    outcome_of_call<void> stop, again;
    c[1].async_stop(stop.handler());
    c[1].async_stop(again.handler());
    c[1].async_join(third.handler());
    c.settle();
    BOOST_TEST(!stop.ec);
    BOOST_TEST(again.ec == errc::not_running);
    BOOST_TEST(third.ec == errc::not_running);
}

BOOST_AUTO_TEST_CASE(an_unlawful_list_is_refused_before_anything_is_made) {
    cluster c;
    c.make(1);
    outcome_of_call<start_report> without, stranger, twice;
    c[1].async_bootstrap({{{2}, "node-2"}}, quorate::majority::of(2), without.handler());
    c[1].async_bootstrap({{{1}, "node-1"}}, quorate::majority::of(1, 2), stranger.handler());
    c[1].async_bootstrap({{{1}, "node-1"}, {{1}, "node-2"}}, quorate::majority::of(1),
                         twice.handler());
    c.settle();
    for (auto const* r : {&without, &stranger, &twice})
        BOOST_TEST(r->ec == errc::configuration_invalid);
    BOOST_TEST(says(without.value.text, "this node, 1, is not in the list"), without.value.text);
    BOOST_TEST(says(stranger.value.text, "voter 2 is not in the list"), stranger.value.text);
    BOOST_TEST(says(twice.value.text, "member 1 is listed twice"), twice.value.text);
    BOOST_TEST((c[1].status().state == run_state::idle));
}

BOOST_AUTO_TEST_CASE(of_a_list_alone_a_majority_decides) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    outcome_of_call<start_report> started;
    c[1].async_bootstrap(c.list(), started.handler());
    for (std::uint64_t id : {2U, 3U}) c[id].async_join([](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(!says(started.value.text, "without a vote"), started.value.text);
    BOOST_TEST(c[1].status().configuration == "majority of (1,2,3)");
}

// `majority::of(1)` counts ids: it is node 1, and not one of three.
BOOST_AUTO_TEST_CASE(members_without_a_vote_are_named) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    outcome_of_call<start_report> started;
    c[1].async_bootstrap(c.list(), quorate::majority::of(1), started.handler());
    for (std::uint64_t id : {2U, 3U}) c[id].async_join([](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(!started.ec);
    BOOST_TEST(says(started.value.text, "members without a vote: {2, 3}"), started.value.text);
    BOOST_TEST(c[1].status().configuration == "majority of (1), learners {2, 3}");
}

BOOST_AUTO_TEST_CASE(more_members_than_can_vote_need_a_quorum_system) {
    cluster c{1};
    c.make(1);
    std::vector<quorate::first_member> many;
    for (std::uint64_t id = 1; id <= 33; ++id) many.push_back({{id}, "there"});
    outcome_of_call<start_report> started;
    c[1].async_bootstrap(many, started.handler());
    c.settle();
    BOOST_TEST(started.ec == errc::configuration_invalid);
    BOOST_TEST(says(started.value.text, "at most 32 can vote"), started.value.text);
}

BOOST_AUTO_TEST_CASE(an_option_out_of_bounds_is_named) {
    cluster c{1};
    auto o = cluster::options(1, c);
    o.reads_max = 0;
    c.make(1, o);
    outcome_of_call<start_report> join;
    outcome_of_call<quorate::node_status> stopped;
    c[1].async_wait(quorate::until::stopped, stopped.handler());
    c[1].async_join(join.handler());
    c.settle();
    BOOST_TEST(join.ec == errc::option_invalid);
    BOOST_TEST(says(join.value.text, "reads_max"), join.value.text);
    BOOST_TEST((stopped.value.failure.code == errc::option_invalid));  // it can never run
}

// (rule: bound-by-name)
BOOST_AUTO_TEST_CASE(a_wiped_joiner_waits_to_be_admitted_and_says_so) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const wiped = c.follower() == 1 ? 2U : c.follower();
    c.destroy(wiped);
    c.wipe(wiped);
    c.make(wiped);
    c[wiped].async_join([](error_code, start_report) {});
    c.pass(5000ms);
    BOOST_TEST((c[wiped].status().state == run_state::waiting));
    BOOST_TEST(c[wiped].status().last_index.value == 0U);
    BOOST_TEST(says(c[wiped].status().text, "replace the member"), c[wiped].status().text);
    BOOST_TEST(c.leader() != 0U);  // the others go on without it
}

// Z79: otherwise it would lead a second cluster beside the one that it was a member of.
// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_wiped_node_cannot_bootstrap_again) {
    cluster c;
    BOOST_REQUIRE(c.start());
    auto const before = c[2].status().cluster;
    c.destroy(1);
    c.wipe(1);
    c.make(1);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    BOOST_REQUIRE(c.until([&] { return c[1].status().state == run_state::stopped; }));
    BOOST_TEST((c[1].status().failure.code == errc::wrong_cluster));
    BOOST_TEST(says(c[1].status().failure.text, "start it in join mode"),
               c[1].status().failure.text);
    BOOST_TEST(c[1].status().last_index.value == 0U);
    BOOST_REQUIRE(c.until([&] { return c.leader() != 0; }));
    BOOST_TEST((c[2].status().cluster == before));
}

// Z76: its heartbeat would make the leader follow it, and stop the node if it contradicted the log.
// (rule: bound-by-name)
BOOST_AUTO_TEST_CASE(who_has_not_named_the_cluster_is_not_heard) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    auto const before = c[1].status();
    stranger other{c, 9, {}};
    messages::heartbeat const beat{{1}, 1, {1000}};
    BOOST_REQUIRE(
        other.end.send({{other.self.self, {{1}, before.store}, {999}, {1}, beat}, {}, {}}));
    other.end.flush();
    c.pass(1000ms);
    BOOST_TEST((c[1].status().term == before.term));
    BOOST_TEST(c[1].status().is_leader());
}

// Whoever was a member once still knows the name of the cluster.
BOOST_AUTO_TEST_CASE(who_is_no_member_gets_no_snapshot) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    outcome_of_call<snapshot_report> taken;
    c[1].async_take_snapshot(taken.handler());
    BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
    auto const now = c[1].status();
    stranger other{c, 9, now.cluster};
    messages::chunk_request const ask{c.disk(1).snapshots.list().back(), 0};
    BOOST_REQUIRE(
        other.end.send({{other.self.self, {{1}, now.store}, now.term, {1}, ask}, {}, {}}));
    other.end.flush();
    c.pass(1000ms);
    BOOST_TEST(other.seen.parcels.empty());
}

// The first configuration would name its store, and the real member could never take part.
// (rule: strangers-cost-little)
BOOST_AUTO_TEST_CASE(who_only_calls_becomes_no_first_member) {
    cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make(id);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, start_report) {});
    c[2].async_join([](error_code, start_report) {});
    c.settle();
    stranger const unnamed{c, 2, {}};
    stranger const named{c, 2, c[1].status().cluster};
    c.settle();
    c[3].async_join([](error_code, start_report) {});
    BOOST_TEST(c.until([&] { return c.all_know_leader(); }));
}

BOOST_AUTO_TEST_SUITE_END()
