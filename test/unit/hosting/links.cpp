// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <quorate/hosting/links.hpp>
#include <support/lone_host.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_links)

using namespace quorate;
using namespace hosting_test;
using namespace std::chrono_literals;
using hosting::introduction;

/// Node 1 of group 7 has a session with node 2.
struct linked {
    lone_host host;
    lone_replica node{host, 7};

    linked() { node.meet(2); }

    std::size_t pulses() {
        return static_cast<std::size_t>(
            std::ranges::count(std::exchange(host.wire.flushed, {}), 0U, &parcel::group));
    }
    bool send() {
        parcel p = message_of(1, 0);
        p.message.to = replica_identity(2).self;
        return node.end.send(std::move(p));
    }
};

namespace {

auto const each = boost::test_tools::per_element();
lines const redialled{"disconnect 2", "connect 2 h2:1"};
lines const both_lost{"lost dialled 2", "lost 2"};

}  // namespace

BOOST_AUTO_TEST_CASE(groups_share_one_dial_and_say_hello_once_the_link_is_up) {
    lone_host host;
    lone_replica a{host, 7};
    lone_replica b{host, 8};
    for (auto* node : {&a, &b}) node->end.connect({2}, "h2:1");
    host.run();
    BOOST_TEST(host.calls() == lines{"connect 2 h2:1"}, each);
    BOOST_TEST(host.said().empty());
    host.bring_up(2);
    BOOST_TEST(host.said() == (lines{"hello 7 to 2", "hello 8 to 2"}), each);
    host.receive(2, reply_of(replica_identity(2), 8));
    host.receive(message_of(2, 8));
    BOOST_TEST(a.heard().empty());
    BOOST_TEST(b.heard() == (lines{"peer 2", "parcel 2"}), each);
}

BOOST_FIXTURE_TEST_CASE(a_node_needs_an_open_host_its_id_and_a_free_group, linked) {
    BOOST_TEST((lone_replica{host, 7}.listened.code == errc::address_in_use));
    BOOST_TEST((lone_replica{host, 8, 2}.listened.code == errc::option_invalid));
    BOOST_TEST((lone_replica{host, 0}.listened.code == errc::option_invalid));
    BOOST_TEST((lone_replica{host, transports::any_group}.listened.code == errc::option_invalid));
    BOOST_TEST(send());
    host.links->close();
    BOOST_TEST((lone_replica{host, 8}.listened.code == errc::not_running));
    BOOST_TEST(!send());
}

// (rule: down-closes-both-directions)
BOOST_AUTO_TEST_CASE(a_link_that_loses_one_connection_is_closed_in_both_directions) {
    for (bool const dialled : {false, true}) {
        linked t;
        t.host.wire.on_lost({2}, dialled);
        t.host.run();
        BOOST_TEST(t.host.calls() == redialled, each);
        BOOST_TEST(t.node.heard() == both_lost, each);
        t.host.pulse_from(2);
        BOOST_TEST(!t.host.is_up(2));
        t.host.bring_up(2);
        BOOST_TEST(t.host.said() == lines{"hello 7 to 2"}, each);
    }
}

BOOST_FIXTURE_TEST_CASE(a_silent_link_is_closed_in_both_directions, linked) {
    host.pass(5s);
    host.pulse_from(2);
    host.pulsing.clear();
    host.pass(1s);
    BOOST_TEST(host.is_up(2));
    host.pass(100ms);
    BOOST_TEST(host.calls() == redialled, each);
    BOOST_TEST(node.heard() == both_lost, each);
}

BOOST_FIXTURE_TEST_CASE(a_host_that_restarts_without_closing_anything_loses_its_sessions, linked) {
    host.wire.on_peer(calling_host(2, 2));
    host.pulse_from(2);
    host.run();
    BOOST_TEST(host.calls() == redialled, each);
    BOOST_TEST(node.heard() == both_lost, each);
    BOOST_TEST(!send());
}

BOOST_FIXTURE_TEST_CASE(a_dial_that_finds_no_process_is_reported_once, linked) {
    host.wire.on_lost({2}, true);
    host.run();
    node.heard();
    for (int i = 0; i < 2; ++i) {
        host.wire.on_down({2});
        host.run();
    }
    BOOST_TEST(node.heard() == lines{"down 2"}, each);
}

// (rule: pulses-are-not-delayed)
BOOST_FIXTURE_TEST_CASE(pulses_leave_between_batches_that_keep_the_timer_waiting, linked) {
    host.pass(1s);
    BOOST_TEST(pulses() == 10U);
    for (int batch = 0; batch < 10; ++batch) {
        host.clock.advance(110ms);
        node.end.flush();
        BOOST_TEST(pulses() == 1U);
    }
}

BOOST_FIXTURE_TEST_CASE(messages_leave_together_unless_the_round_takes_long, linked) {
    BOOST_TEST(send());
    node.end.flush();
    BOOST_TEST(host.wire.flushed.empty());
    host.clock.advance(10ms);
    node.end.flush();
    BOOST_REQUIRE(host.wire.flushed.size() == 1U);
    BOOST_TEST(host.wire.flushed[0].group == 7U);
    BOOST_TEST(send());
    host.run();
    BOOST_TEST(host.wire.flushed.size() == 2U);
}

// (rule: pulses-are-not-delayed)
BOOST_FIXTURE_TEST_CASE(a_host_that_was_paused_does_not_take_the_others_for_silent, linked) {
    host.clock.advance(1min);
    host.run();
    BOOST_TEST(host.is_up(2));
    BOOST_TEST(node.heard().empty());
}

// (rule: stopping-is-announced)
BOOST_FIXTURE_TEST_CASE(a_replica_that_stops_tells_its_peers, linked) {
    node.meet(3);
    node.end.close();
    host.run();
    BOOST_TEST(host.said() == (lines{"absent 7 to 2", "absent 7 to 3"}), each);
    BOOST_TEST(node.heard().empty());
}

BOOST_FIXTURE_TEST_CASE(a_peer_that_stops_is_lost_although_its_link_is_up, linked) {
    host.receive(2, {{7}, introduction::absent{}});
    BOOST_TEST(node.heard() == both_lost, each);
    BOOST_TEST(host.is_up(2));
}

// (rule: link-loss-comes-first)
BOOST_FIXTURE_TEST_CASE(a_group_hears_of_a_lost_link_before_the_next_message, linked) {
    node.meet(3);
    host.wire.on_lost({2}, false);
    host.receive(message_of(3, 7, messages::pre_vote{}));
    BOOST_TEST(node.heard() == (lines{"lost dialled 2", "lost 2", "parcel 3"}), each);
}

BOOST_FIXTURE_TEST_CASE(a_node_may_close_when_it_hears_of_a_loss, linked) {
    node.meet(3);
    node.after_event = [&] { node.end.close(); };
    host.wire.on_lost({2}, false);
    host.receive(message_of(3, 7));
    host.run();
    BOOST_TEST(node.heard() == lines{"lost dialled 2"}, each);
}

BOOST_FIXTURE_TEST_CASE(a_message_without_a_session_is_answered_unless_a_hello_has_left, linked) {
    host.receive(message_of(2, 8));
    host.receive(2, {{7}, introduction::ended{}});
    host.receive(message_of(2, 7));
    host.pass(100ms);
    BOOST_TEST(host.said() == (lines{"ended 8 to 2", "ended 7 to 2", "hello 7 to 2"}), each);
    host.receive(message_of(2, 7));
    host.run();
    BOOST_TEST(host.said().empty());
    BOOST_TEST(node.parcels == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_caller_that_names_no_cluster_is_not_heard, linked) {
    auto stranger = calling_host(2, 5);
    stranger.cluster = {};
    host.wire.on_peer(stranger);
    host.wire.on_parcel(message_of(2, 7), {});
    host.wire.on_parcel(hosting::to_parcel(stranger.who, {}, {{7}, introduction::absent{}}), {});
    host.run();
    BOOST_TEST(node.heard().empty());
}

BOOST_AUTO_TEST_CASE(a_refused_hello_is_repeated_after_a_pause_that_doubles_up_to_60_timeouts) {
    lone_host host;
    lone_replica node{host, 7};
    node.end.connect({2}, "h2:1");
    host.bring_up(2);
    host.said();
    for (int const expected : {1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600}) {
        host.receive(2, reply_of({}, 7, {errc::wrong_policies, "no"}));
        host.pass((expected - 1) * 100ms);
        BOOST_TEST(host.said().empty());
        host.pass(100ms);
        BOOST_TEST(host.said() == lines{"hello 7 to 2"}, each);
        BOOST_TEST(node.heard() == lines{"refused 2"}, each);
    }
}

BOOST_AUTO_TEST_CASE(hellos_wait_for_a_node_that_is_about_to_start) {
    std::vector<bool> invitations;
    hosting::link_listener listener;
    listener.on_unknown_group = [&](group_id group, bool is_invitation) {
        invitations.push_back(is_invitation);
        return group.value != 9;
    };
    lone_host host{{}, listener};
    host.bring_up(2);
    host.receive(2, hello_of(replica_identity(2), 7, true));
    for (std::uint64_t const group : {7U, 8U, 9U})
        host.receive(2, hello_of(replica_identity(2), group));
    host.run();
    BOOST_TEST(invitations == (std::vector{true, false, false, false}));
    BOOST_TEST(host.said() == lines{"absent 9 to 2"}, each);
    lone_replica node{host, 7};
    host.links->forget({8});
    host.run();
    BOOST_TEST(host.said() == (lines{"absent 8 to 2", "answer 7 to 2", "reply 7 to 2"}), each);
    BOOST_TEST(node.heard() == lines{"peer 2"}, each);
}

BOOST_FIXTURE_TEST_CASE(a_link_is_forgotten_when_it_is_down_and_no_group_uses_it, linked) {
    host.bring_up(3);
    host.wire.on_peer(calling_host(4));
    host.wire.on_lost({2}, true);
    host.pass(9s);
    BOOST_TEST(host.links->table().all().size() == 3U);
    host.calls();
    host.pass(21s);
    BOOST_TEST(host.calls() == lines{"disconnect 4"}, each);
    node.end.disconnect({2});
    host.pass(10s);
    BOOST_TEST(host.calls() == lines{"disconnect 2"}, each);
    BOOST_TEST(host.links->table().all().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_new_address_is_dialled_only_when_the_link_is_down, linked) {
    node.end.connect({2}, "new:1");
    host.run();
    BOOST_TEST(host.calls().empty());
    host.wire.on_lost({2}, true);
    host.run();
    BOOST_TEST(host.calls() == (lines{"disconnect 2", "connect 2 new:1,h2:1"}), each);
    node.end.connect({2}, "newer:1");
    host.run();
    BOOST_TEST(host.calls() == lines{"connect 2 newer:1,new:1,h2:1"}, each);
}

// (rule: asked-before-admitted)
BOOST_FIXTURE_TEST_CASE(a_question_at_a_wrong_address_fails_although_the_link_is_up, linked) {
    node.end.ask({2}, "wrong:1");
    host.wire.on_answer({2}, transports::peer_at("wrong:1"), {errc::node_not_found, "nobody"});
    host.run();
    BOOST_TEST(host.calls() == lines{"ask 2 wrong:1"}, each);
    BOOST_TEST(host.said().empty());
    BOOST_TEST(node.heard() == lines{"no at wrong:1 2"}, each);
    BOOST_TEST(host.links->table().find({2})->addresses == lines{"h2:1"}, each);
}

BOOST_FIXTURE_TEST_CASE(a_host_is_asked_once_for_all_groups, linked) {
    lone_replica other{host, 8};
    node.end.ask({2}, "h2:1");
    host.wire.on_answer({2}, dialled_host(2), {});
    other.end.ask({2}, "h2:1");
    host.run();
    BOOST_TEST(host.calls() == lines{"ask 2 h2:1"}, each);
    BOOST_TEST(host.said() == (lines{"question 7 to 2", "question 8 to 2"}), each);
    host.receive(2, answer_of(replica_identity(2), 7));
    host.receive(2, {{8}, introduction::absent{}});
    BOOST_TEST(node.heard() == lines{"yes at h2:1 2"}, each);
    BOOST_TEST(other.heard() == lines{"no at h2:1 2"}, each);
}

BOOST_FIXTURE_TEST_CASE(a_question_that_another_one_has_displaced_is_asked_again, linked) {
    lone_replica other{host, 8};
    node.end.ask({2}, "h2:1");
    other.end.ask({2}, "wrong:1");
    host.calls();
    host.wire.on_answer({2}, transports::peer_at("wrong:1"), {errc::node_not_found, "nobody"});
    BOOST_TEST(host.calls() == lines{"ask 2 h2:1"}, each);
}

BOOST_FIXTURE_TEST_CASE(nodes_hear_when_the_certificate_expires_or_is_renewed, linked) {
    auto const tell = [&](certificate_status const& own) {
        host.wire.on_certificate(own);
        host.run();
        return node.heard();
    };
    BOOST_TEST(tell({5, false, "soon"}).empty());
    BOOST_TEST(tell({5, true, "over"}) == lines{"expired"}, each);
    lone_replica later{host, 8};
    BOOST_TEST(tell({5, true, "long over"}).empty());
    BOOST_TEST(later.heard() == lines{"expired"}, each);
    BOOST_TEST(tell({9, false, ""}) == lines{"valid"}, each);
}

BOOST_AUTO_TEST_CASE(snapshots_beyond_the_bound_wait_for_their_turn) {
    lone_host host{{.snapshot_transfers_max = 1}};
    std::deque<lone_replica> nodes;
    for (std::uint64_t const group : {1U, 2U, 3U}) nodes.emplace_back(host, group).meet(2);
    for (auto const& node : nodes)
        host.receive(message_of(2, node.group, messages::chunk_request{}));
    auto const asked = [&] { return nodes[0].parcels + nodes[1].parcels + nodes[2].parcels; };
    host.run();
    BOOST_TEST(asked() == 1U);
    parcel last = message_of(1, 0, messages::chunk_reply{{{}, {.bytes = 1, .chunks = 1}}});
    last.message.to = replica_identity(2).self;
    BOOST_TEST(nodes[0].end.send(parcel{last}));
    host.run();
    BOOST_TEST((asked() == 1U && nodes[1].end.is_snapshot_queued({2})));
    host.receive(message_of(2, 1, messages::snapshot_reply{{}, {}, {}, 1, 2}));
    --nodes[0].parcels;
    host.run();
    BOOST_TEST(asked() == 2U);
    host.pass(3s);  // its requests may wait in the link, which has just delivered a chunk
    BOOST_TEST(asked() == 2U);
    host.pass(100ms);
    BOOST_TEST(asked() == 3U);
}

BOOST_FIXTURE_TEST_CASE(each_node_gets_only_its_earliest_timer, linked) {
    lone_replica other{host, 8};
    auto const start = host.clock.now();
    for (duration const delay : {70ms, 30ms, 50ms}) BOOST_TEST(node.end.set_timer(start + delay));
    other.end.set_timer(start + 40ms);
    host.pass(29ms);
    BOOST_TEST(node.heard().empty());
    host.pass(1ms);
    BOOST_TEST(node.heard() == lines{"timer"}, each);
    BOOST_TEST(other.heard().empty());
    host.pass(1s);
    BOOST_TEST(node.heard().empty());
    BOOST_TEST(other.heard() == lines{"timer"}, each);
}

BOOST_FIXTURE_TEST_CASE(resting_cancels_a_timer_and_closing_hands_it_back, linked) {
    lone_replica other{host, 8};
    other.end.set_awake(true);
    other.end.set_timer(host.clock.now() + 10ms);
    other.end.set_awake(false);
    host.pass(20ms);
    BOOST_TEST(other.heard().empty());
    other.end.set_timer(host.clock.now() + 1s);
    host.links->close();
    BOOST_TEST(other.heard() == lines{"timer"}, each);
    BOOST_TEST(!other.end.set_timer(host.clock.now() + 1s));
}

// (rule: rest-skips-slow-disks)
BOOST_FIXTURE_TEST_CASE(only_nodes_that_saw_a_slow_disk_hear_of_its_recovery, linked) {
    lone_replica other{host, 8};
    other.meet(2);
    BOOST_TEST(!other.end.has_slow_disk({2}));
    messages::heartbeat const slow{{}, hosting::slow_disk_bit, {}};
    host.receive({{host_identity(2).self, {}, {}, {}, slow}, {}, {}});
    BOOST_TEST((node.end.has_slow_disk({2}) && !node.end.has_slow_disk({1})));
    host.pass(100ms);
    BOOST_TEST(!node.end.has_slow_disk({2}));
    BOOST_TEST(node.heard() == lines{"disk recovered"}, each);
    BOOST_TEST(other.heard().empty());
}

// (rule: hung-host-withdraws)
BOOST_AUTO_TEST_CASE(a_host_with_a_hung_disk_sends_no_pulse_and_accepts_none) {
    auto health = hosting::disk_health::good;
    hosting::link_listener listener;
    listener.disk = [&] { return health; };
    lone_host host{{}, listener};
    lone_replica node{host, 7};
    node.meet(2);
    health = hosting::disk_health::hung;
    host.pass(100ms);
    BOOST_TEST(node.heard() == both_lost, each);
    host.bring_up(2);
    host.pass(500ms);
    BOOST_TEST((!host.is_up(2) && host.wire.flushed.empty()));
    health = hosting::disk_health::slow;
    host.pass(200ms);
    BOOST_TEST(host.is_up(2));
    BOOST_TEST(std::get<messages::heartbeat>(host.wire.flushed.at(0).message.body).round ==
               hosting::slow_disk_bit);
}

BOOST_AUTO_TEST_CASE(tasks_run_at_the_pace_of_the_sweep_and_are_dropped_by_close) {
    lone_host host{{.wakes_per_second = 300}};
    auto const done = std::make_shared<int>(0);
    for (int i = 0; i < 100; ++i) host.links->pace([done] { ++*done; });
    host.run();
    BOOST_TEST(*done == 3);
    host.pass(50ms);
    BOOST_TEST(*done == 18);
    host.links->close();
    host.links->pace([done] { ++*done; });
    BOOST_TEST(done.use_count() == 1);
}

BOOST_AUTO_TEST_CASE(a_node_that_closes_gives_its_place_among_the_awake_back) {
    lone_host host{{.awake_groups_max = 1}};
    lone_replica node{host, 7};
    node.end.set_awake(true);
    node.end.set_awake(true);
    BOOST_TEST(!host.links->may_wake());
    node.end.close();
    BOOST_TEST(host.links->may_wake());
}

BOOST_AUTO_TEST_CASE(pending_writes_of_all_nodes_count_until_they_close) {
    lone_host host{{.awake_groups_max = 16, .pending_writes_max = 3}};
    lone_replica first{host, 7};
    lone_replica second{host, 8};
    first.end.set_awake(true);
    first.end.set_pending_writes(1);
    second.end.set_pending_writes(1);
    BOOST_TEST((first.end.may_write() && second.end.may_wake()));
    second.end.set_pending_writes(2);
    BOOST_TEST((!first.end.may_write() && !second.end.may_wake()));
    second.end.close();
    BOOST_TEST((first.end.may_write() && host.links->may_wake()));
}

// (rule: full-hosts-stop-writes)
BOOST_FIXTURE_TEST_CASE(a_full_host_counts_for_its_groups_while_its_link_is_up, linked) {
    auto const pulse = [&](hosting::reached_limits reached) {
        parcel p = message_of(2, 0);
        p.message.body = hosting::to_pulse(reached);
        host.receive(std::move(p));
    };
    pulse({.live_bytes = true});
    BOOST_TEST((node.end.disk_level_of({2}) == disk_level::full));
    BOOST_TEST((node.end.disk_level_of({3}) == disk_level::ample));
    pulse({.groups = true});
    BOOST_TEST((node.end.disk_level_of({2}) == disk_level::ample));
    host.pass(10ms);
    BOOST_TEST(node.heard() == lines{"disk recovered"}, each);
    pulse({.disk = true});
    BOOST_TEST((node.end.disk_level_of({2}) == disk_level::full));
    pulse({.live_bytes = true, .disk = true, .exhausted = true});
    BOOST_TEST((node.end.disk_level_of({2}) == disk_level::exhausted));
}

BOOST_AUTO_TEST_CASE(a_link_that_is_down_is_reported_only_when_a_group_needs_it) {
    int reports = 0;
    hosting::link_listener listener;
    listener.on_long_down = [&](node_id, hosting::link const&) { ++reports; };
    lone_host host{{}, listener};
    host.wire.on_peer(calling_host(2));
    host.pass(6s);
    BOOST_TEST(reports == 0);
    lone_replica node{host, 7};
    node.end.connect({2}, "h2:1");
    host.pass(1s);
    BOOST_TEST(reports == 1);
}

BOOST_FIXTURE_TEST_CASE(a_node_hears_that_its_host_closes, linked) {
    node.heard();
    host.links->close();
    BOOST_TEST(node.heard() == both_lost, each);
}

BOOST_AUTO_TEST_CASE(a_group_that_is_awake_does_not_wait_for_the_sweep) {
    lone_host host{{.wakes_per_second = 100}};
    lone_replica first{host, 7};
    lone_replica resting{host, 8};
    lone_replica awake{host, 9};
    for (auto* node : {&first, &resting, &awake}) node->meet(2);
    host.pass(100ms);
    for (auto* node : {&first, &resting, &awake}) node->heard();
    awake.end.set_awake(true);
    host.wire.on_lost({2}, true);
    host.run();
    BOOST_TEST(awake.heard() == both_lost, each);
    BOOST_TEST(resting.heard().empty());
}

BOOST_AUTO_TEST_CASE(a_listener_may_close_the_host) {
    std::optional<lone_host> host;
    hosting::link_listener listener;
    listener.on_long_down = [&](node_id, hosting::link const&) { host->links->close(); };
    host.emplace(lone_links::settings{}, listener);
    lone_replica node{*host, 7};
    node.end.connect({2}, "h2:1");
    host->pass(4900ms);
    host->clock.advance(100ms);
    host->links->pace([] {});
    host->run();
    BOOST_TEST((host->clock.next_deadline() == instant::max()));
}

// (rule: links-budget-their-bytes)
BOOST_FIXTURE_TEST_CASE(a_group_that_waits_for_a_link_is_told_that_it_has_room, linked) {
    lone_replica waiting{host, 8};
    waiting.meet(2);
    node.heard();
    node.end.on_entries_sent({2}, std::uint64_t{1} << 40U);
    BOOST_TEST(waiting.end.take_room({2}) == 0U);
    host.run();
    BOOST_TEST(waiting.heard().empty());
    node.end.settle_entries([](node_id) { return std::uint64_t{0}; });
    node.end.pass_turn();
    host.run();
    BOOST_TEST(waiting.heard() == lines{"link has room"}, each);
    BOOST_TEST(node.heard().empty());
}

BOOST_AUTO_TEST_SUITE_END()
