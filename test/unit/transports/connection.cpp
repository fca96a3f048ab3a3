// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <optional>
#include <quorate/transports/detail/connection.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_connection)

using namespace quorate;
using transports::connection;
using action = connection::action;
using event = connection::event;
using stage = connection::stage;
using transports::lane;

namespace {

std::vector<stage> const stages{stage::idle,     stage::connecting,  stage::greeting,
                                stage::replying, stage::established, stage::over};
local_identity identity(std::uint64_t id, std::uint64_t store = 1) {
    local_identity who;
    who.self = {{id}, {id, store}};
    who.cluster = {0xC, 0};
    who.address = "there:1";
    return who;
}
transports::hello_reply answer_of(local_identity const& who, failure refusal = {}) {
    return {std::move(refusal), {{}, 0, {}, who}};
}
transports::hello hello_of(local_identity const& who, lane carries = lane::messages) {
    return {{}, 0, {1}, who, false, carries};
}
message message_of(local_identity const& who, decltype(message::body) body) {
    return {who.self, identity(1).self, {}, {}, std::move(body)};
}

/// Node 1 has dialled node 2.
connection greeting_node_2() {
    connection c{{2}, "there:1"};
    BOOST_TEST((c.dial() == action::connect));
    BOOST_TEST((c.connected() == action::greet));
    return c;
}
/// Node 1 was dialled.
connection accepted_from(local_identity const& who, lane carries = lane::messages) {
    connection c{"here:5"};
    BOOST_TEST((c.accept() == action::greet));
    BOOST_TEST((c.greeted(errc::ok, hello_of(who, carries), identity(1), 0) == action::reply));
    BOOST_TEST((c.replied() == action::serve));
    return c;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_node_that_is_down_is_no_news) {
    connection c{{2}, "there:1"};
    BOOST_TEST((c.dial() == action::connect));
    BOOST_TEST((c.fail({}) == action::end));
    BOOST_TEST(!c.why());
    BOOST_TEST(!c.has_lost_peer());
}

BOOST_AUTO_TEST_CASE(the_dialler_judges_the_answer) {
    auto c = greeting_node_2();
    BOOST_TEST((c.answered(errc::ok, answer_of(identity(2)), identity(1), 0) == action::serve));
    BOOST_TEST((c.peer().who == identity(2).self));
    BOOST_TEST((c.spoken_to() == action::end));
    BOOST_TEST(c.has_lost_peer());
    BOOST_TEST(c.why().text ==
               "node 2 at there:1 sent data after its handshake, against the peer protocol; check "
               "which program runs there, and report a bug if it uses quorate");

    auto other = greeting_node_2();
    BOOST_TEST((other.answered(errc::ok, answer_of(identity(3)), identity(1), 0) == action::end));
    BOOST_TEST((other.why().code == errc::wrong_identity));
    BOOST_TEST(!other.has_lost_peer());

    auto refused = greeting_node_2();
    failure const why{errc::wrong_cluster, "you are another's"};
    refused.answered(errc::ok, answer_of(identity(2), why), identity(1), 0);
    BOOST_TEST((refused.why() == why));

    auto stranger = greeting_node_2();
    stranger.answered(errc::ok, std::nullopt, identity(1), 0);
    BOOST_TEST((stranger.why().code == errc::frame_corrupt));
    auto gone = greeting_node_2();
    gone.answered(errc::not_running, std::nullopt, identity(1), 0);
    BOOST_TEST(!gone.why());
}

BOOST_AUTO_TEST_CASE(who_is_refused_is_told_why_before_the_end) {
    connection c{"here:5"};
    c.accept();
    BOOST_TEST((c.greeted(errc::ok, hello_of(identity(1, 9)), identity(1), 0) == action::reply));
    BOOST_TEST((c.why().code == errc::wrong_identity));  // two nodes with one id
    BOOST_TEST((c.replied() == action::end));
    BOOST_TEST(!c.has_lost_peer());
}

BOOST_AUTO_TEST_CASE(a_port_check_is_no_news_and_a_stranger_is) {
    connection check{"here:5"};
    check.accept();
    BOOST_TEST((check.greeted(errc::not_running, std::nullopt, identity(1), 0) == action::end));
    BOOST_TEST(!check.why());
    connection stranger{"here:5"};
    stranger.accept();
    stranger.greeted(errc::frame_corrupt, std::nullopt, identity(1), 0);
    BOOST_TEST(stranger.why().text ==
               "here:5: invalid handshake; is a client using the peer port?");
}

BOOST_AUTO_TEST_CASE(over_an_accepted_connection_only_its_peer_speaks) {
    auto joiner = identity(2);
    joiner.cluster = {};
    auto c = accepted_from(joiner);
    BOOST_TEST(!c.check(message_of(joiner, messages::heartbeat{})));
    BOOST_TEST(
        (c.check(message_of(identity(2, 7), messages::heartbeat{})).code == errc::frame_corrupt));
    BOOST_TEST(!c.bind_peer(cluster_id{0xC, 0}, {0xC, 0}));
    BOOST_TEST((c.bind_peer(cluster_id{0xC, 0}, {0xC, 0}).code == errc::frame_corrupt));
    auto elsewhere = accepted_from(joiner);
    BOOST_TEST((elsewhere.bind_peer(cluster_id{0xD, 0}, {0xC, 0}).code == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(who_calls_is_met_when_it_has_named_a_cluster) {
    BOOST_TEST(accepted_from(identity(2)).has_met_peer());
    auto joiner = identity(2);
    joiner.cluster = {};
    auto called = accepted_from(joiner);
    BOOST_TEST(!called.has_met_peer());
    BOOST_TEST(!called.bind_peer(cluster_id{0xC, 0}, {0xC, 0}));
    BOOST_TEST(called.has_met_peer());
    auto gone = accepted_from(joiner);
    gone.fail({});
    BOOST_TEST(!gone.has_lost_peer());
    auto dialled = greeting_node_2();
    BOOST_TEST(!dialled.has_met_peer());
    dialled.answered(errc::ok, answer_of(joiner), identity(1), 0);
    BOOST_TEST(dialled.has_met_peer());
}

BOOST_AUTO_TEST_CASE(chunks_have_a_connection_of_their_own_whose_end_is_no_loss_of_the_peer) {
    auto const heartbeat = message_of(identity(2), messages::heartbeat{});
    auto const request = message_of(identity(2), messages::chunk_request{});
    auto const chunk = message_of(identity(2), messages::chunk_reply{});
    auto for_messages = accepted_from(identity(2));
    BOOST_TEST(!for_messages.check(heartbeat));
    BOOST_TEST((for_messages.check(request).code == errc::frame_corrupt));
    BOOST_TEST((for_messages.check(chunk).code == errc::frame_corrupt));
    auto for_snapshots = accepted_from(identity(2), lane::snapshots);
    BOOST_TEST(!for_snapshots.check(request));
    BOOST_TEST(!for_snapshots.check(chunk));
    BOOST_TEST((for_snapshots.check(heartbeat).code == errc::frame_corrupt));
    for_messages.fail({});
    BOOST_TEST(for_messages.has_lost_peer());
    for_snapshots.fail({});
    BOOST_TEST(!for_snapshots.has_lost_peer());
    connection dialled{{2}, "there:1", lane::snapshots};
    dialled.dial();
    dialled.connected();
    dialled.answered(errc::ok, answer_of(identity(2)), identity(1), 0);
    BOOST_TEST((dialled.spoken_to() == action::end));
    BOOST_TEST(!dialled.has_lost_peer());
}

BOOST_AUTO_TEST_CASE(the_handshake_has_one_deadline_and_what_is_established_none) {
    auto dialled = greeting_node_2();
    BOOST_TEST((dialled.late() == action::end));
    BOOST_TEST((dialled.why().code == errc::frame_corrupt));
    connection unreachable{{2}, "there:1"};
    unreachable.dial();
    BOOST_TEST((unreachable.late() == action::end));
    BOOST_TEST((unreachable.why().code == errc::node_not_found));
    BOOST_TEST((accepted_from(identity(2)).late() == action::nothing));
}

// Z51.
BOOST_AUTO_TEST_CASE(after_close_nothing_comes_out) {
    auto c = accepted_from(identity(2));
    c.close();
    for (action const a : {c.dial(), c.accept(), c.connected(),
                           c.greeted(errc::ok, hello_of(identity(3)), identity(1), 0), c.replied(),
                           c.answered(errc::ok, answer_of(identity(2)), identity(1), 0),
                           c.spoken_to(), c.late(), c.fail({errc::frame_corrupt, ""})})
        BOOST_TEST((a == action::nothing));
    BOOST_TEST((c.at() == stage::over));
}

BOOST_AUTO_TEST_CASE(every_stage_can_end_and_none_comes_twice) {
    std::set<stage> reached{stage::idle};
    for (auto const& t : connection::transitions()) {
        BOOST_TEST((t.from < t.to));
        BOOST_TEST((t.to == stage::over) == (t.then == action::end));
        reached.insert(t.to);
    }
    BOOST_TEST(reached.size() == stages.size());
    for (stage const s : stages) {
        bool const ends = std::ranges::any_of(connection::transitions(), [&](auto const& t) {
            return t.from == s && t.on == event::failed && t.to == stage::over;
        });
        BOOST_TEST((ends || s == stage::idle || s == stage::over));
    }
}

BOOST_AUTO_TEST_CASE(a_host_speaks_for_any_store_of_its_id_and_for_no_other_id) {
    auto const c = accepted_from(identity(2));
    auto const of_replica = message_of(identity(2, 5), messages::timeout_now{});
    BOOST_TEST(!c.check(of_replica, true));
    BOOST_TEST((c.check(of_replica).code == errc::frame_corrupt));
    BOOST_TEST((c.check(message_of(identity(3), messages::timeout_now{}), true).code ==
                errc::frame_corrupt));
}

BOOST_AUTO_TEST_SUITE_END()
