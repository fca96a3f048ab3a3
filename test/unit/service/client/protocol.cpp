// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The decisions of a client, against scripted servers.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/detail/utf8.hpp>
#include <quorate/service/detail/client/protocol.hpp>
#include <string>
#include <support/stream_peer.hpp>
#include <tuple>
#include <utility>
#include <vector>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(service_client_protocol)

using namespace client_rig;

BOOST_AUTO_TEST_CASE(it_connects_at_the_first_call_and_returns_results) {
    rig r{{.servers = {"a:1"}}};
    r.pass(1h);
    BOOST_TEST(r.a.dials == 0);
    auto const write = r.write("w");
    auto const read = r.read();
    BOOST_TEST(!r.end_of(write));
    BOOST_TEST(r.ended[write].second == "w");
    BOOST_TEST(r.ended[read].second == "q");
    BOOST_TEST(r.client.seen().at.value == 3U);
    // Idle, it pings often enough for the server to keep the connection, and dials nobody.
    r.kinds.clear();
    r.pass(60s);
    BOOST_TEST(r.kinds.size() == 6U);
    r.cut();
    r.pass(60s);
    BOOST_TEST(r.a.dials + r.b.dials + r.c.dials == 1);
}

BOOST_AUTO_TEST_CASE(dead_and_hung_first_addresses_cost_a_quarter_of_a_second) {
    rig r{{.servers = {"a:1", "b:1", "c:1"}}};
    r.a.is = mode::dead;
    r.b.is = mode::hung;
    r.leader = 3;
    BOOST_TEST(!r.end_of(r.write("w"), 250ms));
    BOOST_TEST(r.connected() == "c");
}

// (rule: silence-ends-a-connection)
BOOST_AUTO_TEST_CASE(a_hung_server_is_left_two_seconds_after_a_ping) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.write("first"));
    r.a.is = mode::hung;
    r.leader = 2;
    auto const calls = {r.write("w"), r.read(), r.call(call_kind::watch, "watch")};
    r.pass(2499ms);
    BOOST_TEST(r.b.dials == 0);
    r.pass(400ms);
    for (auto const id : calls) BOOST_TEST(!r.end_of(id));
    BOOST_TEST(r.connected() == "b");
}

// (rule: silence-ends-a-connection)
BOOST_AUTO_TEST_CASE(an_address_that_never_answers_is_dialled_again) {
    rig r{{.servers = {"a:1"}}};
    r.a.is = mode::hung;
    auto const write = r.write("w");
    r.pass(4s);
    r.a.is = mode::answers;
    BOOST_TEST(!r.end_of(write, 1100ms));
}

BOOST_AUTO_TEST_CASE(a_slow_upload_is_no_silence) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.write("first"));
    r.is_clogged = true;
    r.write(std::string(100'000, 'x'));
    for (int second = 0; second != 9; ++second) {
        r.pass(1s);
        std::string piece;
        r.client.take_output(1, piece, 10'000, r.now);
    }
    BOOST_TEST(r.links.contains(1));
    r.pass(2s);
    BOOST_TEST(!r.links.contains(1));
}

BOOST_AUTO_TEST_CASE(it_moves_to_the_leader_once_its_writes_are_answered) {
    for (bool const use_sessions : {true, false}) {
        rig r{{.servers = {"a:1"}, .use_sessions = use_sessions}};
        r.a.is = mode::holds;
        auto const first = r.write("1");
        auto const watch = r.call(call_kind::watch, "watch");
        r.pass(100ms);
        r.leader = 2;
        r.pass(500ms);
        auto const second = r.write("2");
        r.pass(500ms);
        BOOST_TEST(r.connected() == "ab");
        BOOST_TEST(r.a.seen == (lines{"watch", "1"}));
        BOOST_TEST(r.b.seen.empty());
        r.execute(r.a, 1, r.a.held.back().second);
        for (auto const id : {first, second, watch}) BOOST_TEST(!r.end_of(id));
        BOOST_TEST(r.b.seen == (lines{"watch", "2"}));
        BOOST_TEST(r.connected() == "b");
    }
}

BOOST_AUTO_TEST_CASE(it_stays_and_writes_again_if_the_leader_dies_meanwhile) {
    rig r{{.servers = {"a:1"}}};
    r.a.is = mode::holds;
    r.write("1");
    r.pass(100ms);
    r.leader = 2;
    r.pass(500ms);
    r.write("2");
    BOOST_TEST(r.connected() == "ab");
    r.b.is = mode::dead;
    r.pass(100ms);
    BOOST_TEST(r.a.seen == (lines{"1", "2"}));
}

BOOST_AUTO_TEST_CASE(it_works_through_a_follower_while_the_leader_is_unreachable) {
    rig r{{.servers = {"b:1"}}};
    r.a.is = mode::dead;
    for (int i = 0; i != 600; ++i) BOOST_TEST(!r.end_of(r.write("w"), 100ms));
    BOOST_TEST(r.b.dials == 1);
    BOOST_TEST(r.a.dials < 25);
    r.a.is = mode::answers;
    for (int i = 0; i != 90; ++i) r.end_of(r.write("w"), 100ms);
    BOOST_TEST(r.connected() == "a");
}

// (rule: given-addresses-stay)
BOOST_AUTO_TEST_CASE(a_given_address_outlives_the_learned_ones) {
    rig r{{.servers = {"tunnel:1"}}};
    r.a.is = r.b.is = r.c.is = mode::dead;
    r.end_of(r.write("1"));
    r.cut();
    BOOST_TEST(!r.end_of(r.write("2"), 1s));
}

BOOST_AUTO_TEST_CASE(a_server_of_another_cluster_or_another_node_gets_no_request) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.write("1"));
    r.a.is = mode::dead;
    r.b.cluster = {8, 8};
    r.c.id = 2;
    r.cut();
    BOOST_TEST((r.end_of(r.write("2", 5s), 5s) == errc::timed_out));
    BOOST_TEST((r.b.dials != 0 && r.c.dials != 0 && r.b.seen.empty() && r.c.seen.empty()));
}

// (rule: credentials-need-trust)
BOOST_AUTO_TEST_CASE(a_token_in_plain_text_goes_only_to_given_addresses) {
    for (bool const trusts : {false, true}) {
        rig r{{.servers = {"b:1"}, .token = "secret", .trust_network = trusts}};
        r.call(call_kind::watch, "q");
        r.b.is = mode::holds;
        r.pass(1s);
        BOOST_TEST(r.b.requests.at(0).find("\nAuthorization: Bearer secret\r") !=
                   std::string::npos);
        BOOST_TEST(r.a.dials == (trusts ? 1 : 0));
        r.a.is = r.b.is = r.c.is = mode::dead;
        BOOST_TEST(mentions(r.end_of(r.write("w", 3s), 3s), "trust_network") == !trusts);
    }
}

BOOST_AUTO_TEST_CASE(the_leader_is_found_among_given_addresses_that_it_does_not_announce) {
    rig r{{.servers = {"b:1", "c:1", "tunnel:1"}, .token = "secret"}};
    for (int i = 0; i != 10; ++i) r.end_of(r.write("w"), 100ms);
    BOOST_TEST(r.connected() == "t");
}

BOOST_AUTO_TEST_CASE(a_server_that_is_not_ready_is_the_last_resort) {
    rig r{{.servers = {"a:1"}}};
    r.a.is_ready = false;
    r.leader = 2;
    BOOST_TEST(!r.end_of(r.write("w"), 250ms));
    BOOST_TEST(r.a.seen.empty());

    rig alone{{.servers = {"a:1"}}};
    alone.a.is_ready = false;
    alone.b.is = alone.c.is = mode::dead;
    BOOST_TEST(!alone.end_of(alone.read(), 250ms));
}

BOOST_AUTO_TEST_CASE(the_end_of_a_short_election_is_noticed_soon) {
    rig r{{.servers = {"a:1"}}};
    r.a.is_ready = false;
    r.b.is = r.c.is = mode::dead;
    auto const write = r.write("w");
    r.pass(5ms);
    r.a.is_ready = true;
    BOOST_TEST(!r.end_of(write, 10ms));
}

BOOST_AUTO_TEST_CASE(a_server_without_a_cluster_gets_no_request) {
    rig r{{.servers = {"a:1"}}};
    r.a.cluster = {};
    BOOST_TEST(mentions(r.end_of(r.write("w", 1s), 1s), "a:1: the server is not a member"));
    r.a.cluster = our_cluster;
    BOOST_TEST(!r.end_of(r.write("w"), 100ms));
}

BOOST_AUTO_TEST_CASE(a_leader_that_keeps_rejecting_is_left) {
    for (bool const use_sessions : {true, false}) {
        rig r{{.servers = {"a:1"}, .use_sessions = use_sessions}};
        r.a.rejects = errc::queue_full;
        BOOST_TEST(!r.end_of(r.write("w"), 4s));
        BOOST_TEST(r.b.seen == lines{"w"});
    }
}

BOOST_AUTO_TEST_CASE(a_watch_that_was_rejected_once_causes_no_lasting_load) {
    rig r{{.servers = {"a:1"}}};
    r.a.rejects = errc::no_leader;
    auto const watch = r.call(call_kind::watch, "q", 1h);
    r.settle();
    r.a.is = mode::holds;
    r.pass(10s);
    r.kinds.clear();
    r.pass(10s);
    BOOST_TEST(r.is_pending(watch));
    BOOST_TEST(std::ranges::count(r.kinds, frame_kind::ping) == 20);
}

// (rule: unknown-needs-a-session)
BOOST_AUTO_TEST_CASE(without_a_session_only_a_rejected_write_is_repeated) {
    for (bool const by_option : {true, false}) {
        rig r{{.servers = {"a:1"}, .use_sessions = !by_option}};
        r.a.has_sessions = by_option;
        r.a.rejects = errc::no_leader;
        auto const rejected = r.write("rejected");
        r.settle();
        r.a.rejects = errc::outcome_unknown;
        BOOST_TEST((r.end_of(r.write("unknown")) == errc::outcome_unknown));
        r.a.rejects = errc::ok;
        BOOST_TEST(!r.end_of(rejected, 100ms));
        r.a.is = mode::holds;
        auto const lost = r.write("lost");
        r.settle();
        r.cut();
        r.a.is = mode::answers;
        BOOST_TEST((r.end_of(lost, 10s) == errc::outcome_unknown));
        BOOST_TEST(r.a.seen == (lines{"rejected", "unknown", "rejected", "lost"}));
        BOOST_TEST(std::ranges::count(r.kinds, frame_kind::open_session) == 0);
    }
}

BOOST_AUTO_TEST_CASE(one_write_in_flight_keeps_its_order_without_a_session) {
    rig r{{.servers = {"a:1"}, .use_sessions = false, .writes_in_flight = 1}};
    r.a.rejects = errc::queue_full;
    r.write("1");
    auto const second = r.write("2");
    r.settle();
    r.a.rejects = errc::ok;
    BOOST_TEST(!r.end_of(second, 1s));
    BOOST_TEST(r.a.seen == (lines{"1", "1", "2"}));
}

BOOST_AUTO_TEST_CASE(a_session_repeats_a_write_with_its_number) {
    rig r{{.servers = {"a:1"}}};
    r.a.is = r.b.is = mode::holds;
    auto const write = r.write("w");
    r.settle();
    r.a.is = mode::dead;
    r.leader = 2;
    r.pass(1s);
    BOOST_TEST(r.b.held.at(0).second.body == r.a.held.at(0).second.body);
    r.b.rejects = errc::cancelled;  // as after the server's own time limit
    r.release(r.b);
    r.b.rejects = errc::ok;
    BOOST_TEST(!r.end_of(write, 1s));
    BOOST_TEST(r.b.seen == (lines{"w", "w"}));
}

BOOST_AUTO_TEST_CASE(a_client_in_a_session_avoids_a_server_without_sessions) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.write("1"));
    r.a.is = mode::dead;
    r.b.has_sessions = false;
    r.leader = 2;
    BOOST_TEST(!r.end_of(r.write("2"), 1s));
    BOOST_TEST(r.b.seen.empty());
}

BOOST_AUTO_TEST_CASE(a_final_error_ends_a_call_with_the_text_of_the_server) {
    rig r{{.servers = {"a:1"}}};
    r.a.rejects = errc::access_denied;
    for (auto const id : {r.write("w"), r.read()}) {
        BOOST_TEST((r.end_of(id) == errc::access_denied));
        BOOST_TEST(quorate::message_of(r.end_of(id)) == "no\\x1b");
    }
}

// (rule: sent-is-unknown)
BOOST_AUTO_TEST_CASE(at_its_deadline_a_write_is_unknown_only_if_it_was_sent) {
    for (bool const use_sessions : {true, false}) {
        rig r{{.servers = {"a:1"}, .use_sessions = use_sessions, .writes_in_flight = 1}};
        r.a.is = mode::holds;
        auto const sent = r.write("sent", 2s);
        auto const waiting = r.write("waiting", 1s);
        r.pass(999ms);
        BOOST_TEST(r.is_pending(waiting));
        BOOST_TEST((r.end_of(waiting, 1ms) == errc::timed_out));
        BOOST_TEST((r.end_of(sent, 1s) == errc::outcome_unknown));
        r.release(r.a);
        BOOST_TEST(!r.end_of(r.write("next")));
        BOOST_TEST(r.a.seen == (lines{"sent", "next"}));
    }
}

BOOST_AUTO_TEST_CASE(a_timeout_names_what_is_wrong_with_each_address) {
    rig r{{.servers = {"a:1", "b:1"}}};
    r.a.is = mode::dead;
    r.b.is = mode::hung;
    BOOST_TEST(quorate::message_of(r.end_of(r.write("w"), 30s)) ==
               "the deadline has passed; a:1: refused; b:1: no answer within connect_timeout");
    BOOST_TEST(r.a.dials < 50);
}

BOOST_AUTO_TEST_CASE(cancellation_tells_the_server_and_spares_a_sent_write_if_total) {
    rig r{{.servers = {"a:1"}}};
    r.a.is = mode::holds;
    auto const sent = r.write("sent");
    auto const watch = r.call(call_kind::watch, "q");
    r.settle();
    auto const unsent = r.write("unsent");
    for (auto const id : {sent, watch, unsent}) r.client.cancel(id, true);
    BOOST_TEST((r.end_of(watch) == errc::cancelled));
    BOOST_TEST((r.end_of(unsent) == errc::cancelled));
    BOOST_TEST(r.is_pending(sent));
    BOOST_TEST((r.a.held.back().second.kind == frame_kind::cancel));
    BOOST_TEST(r.a.held.back().second.request == r.a.held.front().second.request);
    auto const later = r.read();  // it has the slot of a cancelled call
    for (auto const id : {sent, watch, unsent}) r.client.cancel(id, false);
    BOOST_TEST((r.end_of(sent) == errc::outcome_unknown));
    BOOST_TEST(r.is_pending(later));
}

BOOST_AUTO_TEST_CASE(a_refusal_fails_the_calls_once_every_address_was_tried) {
    auto const other_types = std::string{client_test::switching} +
                             frame_of(0, error_reply(errc::wrong_policies, "other types"));
    std::vector<std::tuple<std::string, errc, std::string>> const cases{
        {refusal(401, R"(no \"such\" token)"), errc::not_authenticated, R"(401: no "such" token)"},
        {refusal(403, "Host"), errc::access_denied, "a:1: HTTP 403: Host"},
        {other_types, errc::wrong_policies, "a:1: other types"}};
    for (auto const& [response, error, text] : cases) {
        rig r{{.servers = {"a:1", "b:1"}}};
        r.a.response = response;
        r.b.is = mode::dead;
        for (int i = 0; i != 2; ++i) {
            auto const ec = r.end_of(r.write("w"), i * 100ms);
            BOOST_TEST((ec == error && mentions(ec, text)), quorate::message_of(ec));
        }
        r.b.is = mode::answers;
        BOOST_TEST(!r.end_of(r.write("w"), 1s));
    }
}

BOOST_AUTO_TEST_CASE(wrong_addresses_fail_the_calls_only_if_all_are_wrong) {
    std::vector<std::pair<std::string, errc>> const cases{
        {refusal(404, "no route"), errc::wrong_version},
        {"-ERR unknown command\r\n", errc::frame_corrupt},
        {"HTTP/1.1 200 " + std::string(20'000, 'x'), errc::frame_corrupt},
        {"HTTP/1.1 101 OK\r\nUpgrade: websocket\r\n\r\n", errc::wrong_version},
        {std::string{client_test::switching} + std::string(12, '\xFF') + '\x40' + "12345678",
         errc::frame_corrupt},
        {refusal(503, "full"), errc::timed_out}};
    for (auto const& [response, error] : cases) {
        rig r{{.servers = {"a:1", "b:1"}}};
        r.a.response = r.b.response = response;
        BOOST_TEST((r.end_of(r.write("w", 3s), 3s) == error));
        r.b.is = mode::dead;
        BOOST_TEST((r.end_of(r.write("w", 3s), 3s) == errc::timed_out));
    }
}

BOOST_AUTO_TEST_CASE(at_a_foreign_cluster_the_calls_fail_with_wrong_cluster) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.read());
    r.a.cluster = r.b.cluster = r.c.cluster = {8, 8};
    r.cut();
    BOOST_TEST((r.end_of(r.read(), 1s) == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(the_response_may_arrive_byte_by_byte) {
    for (auto const& whole : {std::string{client_test::switching}, refusal(401, "who?")}) {
        for (std::size_t size = 0; size != whole.size(); ++size)
            BOOST_TEST(!parse_upgrade(std::string_view{whole}.substr(0, size)));
        BOOST_TEST(parse_upgrade(whole).value().size == whole.size());
    }
}

BOOST_AUTO_TEST_CASE(the_server_can_always_read_the_next_ping) {
    rig r{{.servers = {"a:1"}}};
    r.end_of(r.write("first"));
    r.a.is = mode::holds;
    for (int i = 0; i != 1500; ++i) r.write("w"), r.read();
    r.settle();
    BOOST_TEST(r.a.held.size() == stream_requests_max - 1);
    BOOST_TEST(std::ranges::count(r.a.seen, "w") == 511);
    r.release(r.a);
    r.settle();
    BOOST_TEST(r.ended.size() == 3001U);
}

BOOST_AUTO_TEST_CASE(what_is_queued_is_bounded) {
    rig r{{.servers = {"a:1"}, .calls_max = 2, .queued_bytes_max = 10}};
    auto const refusal_for = [&](std::size_t bytes) {
        return r.client.refusal({.payload = bytes_of(std::string(bytes, 'x'))});
    };
    BOOST_TEST((refusal_for(11) == errc::command_too_large));
    r.write("123456");
    BOOST_TEST((refusal_for(5) == errc::queue_full));
    r.read();
    BOOST_TEST((refusal_for(1) == errc::queue_full));
    r.settle();
    BOOST_TEST(!refusal_for(10));
}

BOOST_AUTO_TEST_CASE(an_oversized_reply_fails_its_call_alone) {
    rig r{{.servers = {"a:1"}, .answer_bytes_max = 100}};
    std::string const large(2000, 'x');
    auto const write = r.write(large);
    auto const next = r.write(std::string(100, 'x'));
    BOOST_TEST((r.end_of(r.read(large)) == errc::frame_too_large));
    BOOST_TEST((r.end_of(write) == errc::outcome_unknown));
    BOOST_TEST(!r.end_of(next));
    BOOST_TEST(r.a.dials == 1);
}

BOOST_AUTO_TEST_CASE(closing_fails_the_calls_and_closes_the_session) {
    for (bool const answers : {true, false}) {
        rig r{{.servers = {"a:1"}}};
        r.a.is = mode::holds;
        auto const write = r.write("w");
        auto const read = r.read();
        r.settle();
        r.client.close(r.now);
        BOOST_TEST((r.end_of(write) == errc::outcome_unknown));
        BOOST_TEST((r.end_of(read) == errc::not_running));
        BOOST_TEST((r.client.refusal({}) == errc::not_running));
        BOOST_TEST((r.a.held.back().second.as<close_session_message>().session == our_session));
        BOOST_TEST(!r.effects.is_closed);
        if (answers) r.release(r.a);
        r.pass(answers ? 0s : 2s);
        BOOST_TEST((r.effects.is_closed && r.links.empty()));
    }
}

BOOST_AUTO_TEST_CASE(each_bad_option_is_named) {
    std::vector<std::pair<client_options, std::string>> const cases{
        {{}, "servers: give"},
        {{.servers = {"a"}}, "lacks the port"},
        {{.servers = {"a:0"}}, "port 0"},
        {{.servers = {"a\r\nX:1"}}, "is not an address"},
        {{.servers = {"a:1"}, .token = "secret\n"}, "token:"},
        {{.servers = {"a:1"}, .silence = 0s}, "must be positive"},
        {{.servers = {"a:1"}, .writes_in_flight = 1025}, "writes_in_flight:"},
        {{.servers = {"a:1"}, .calls_max = 0}, "calls_max:"},
        {{.servers = {"a:1"}, .queued_bytes_max = 0}, "queued_bytes_max:"}};
    for (auto const& [options, text] : cases)
        BOOST_TEST(check_client_options(options).text.find(text) != std::string::npos, text);
    BOOST_TEST(
        !check_client_options({.servers = {"[::1]:1"}, .timeout = std::chrono::hours::max()}));
}

BOOST_AUTO_TEST_CASE(a_timeout_has_the_servers_reason_for_queue_full) {
    rig r{{.servers = {"a:1"}}};
    r.a.rejects = errc::queue_full;
    auto const text = quorate::message_of(r.end_of(r.call(call_kind::read, "q", 1s), 1s));
    BOOST_TEST(text.ends_with("the last error was: " + quorate::codecs::printable_utf8("no\x1b")),
               text);
}

BOOST_AUTO_TEST_SUITE_END()
