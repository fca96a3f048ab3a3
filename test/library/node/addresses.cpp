// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: members-announce-their-address)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <string>
#include <utility>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_addresses)

using namespace quorate_test;
using quorate::majority;
using quorate::start_report;

namespace {

void ignore(error_code, start_report const&) {}

/// Node N announces ":700N" by its options, and "0.0.0.0:800N" by a call before its start.
struct announcing : cluster {
    using cluster::cluster;

    void make_announcing(std::uint64_t id) {
        auto o = options(id, *this);
        o.client_address = ":700" + std::to_string(id);
        make(id, std::move(o));
        BOOST_TEST(!(*this)[id].announce_admin_address("0.0.0.0:800" + std::to_string(id)));
    }
    void start_announcing() {
        for (std::uint64_t id = 1; id <= size(); ++id) make_announcing(id);
        BOOST_REQUIRE(bootstrap());
    }
    quorate::membership_report<majority> report(std::uint64_t at) {
        outcome_of_call<quorate::membership_report<majority>> r;
        (*this)[at].async_membership(r.handler());
        settle();
        BOOST_REQUIRE(r.calls == 1 && !r.ec);
        return r.value;
    }
    /// The client and the admin address of member `id`, as node `at` reports them.
    std::string seen(std::uint64_t at, std::uint64_t id) {
        for (auto const& m : report(at).members)
            if (m.what.who.id.value == id) return m.client_address + " " + m.admin_address;
        return "no member";
    }
    void change(quorate::wanted_membership<majority> wanted) {
        outcome_of_call<quorate::change_report> done;
        (*this)[leader()].async_change_membership(std::move(wanted), done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_REQUIRE_MESSAGE(!done.ec, done.value.text);
        pass(500ms);
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_member_added_later_is_found_as_leader_at_a_follower) {
    announcing c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.make_announcing(id);
    c[1].async_bootstrap({{{1}, c.address(1)}, {{2}, c.address(2)}}, ignore);
    c[2].async_join(ignore);
    c[3].async_join(ignore);
    BOOST_REQUIRE(c.until([&] { return c.leader() && c[c.leader()].status().office_began; }));
    auto wanted = c.report(c.leader()).wanted();
    wanted.members.push_back({{3}, c.address(3)});
    wanted.quorum = majority::of(1, 2, 3);
    c.change(wanted);
    c[c.leader()].async_transfer_leadership({3}, [](error_code) {});
    BOOST_REQUIRE(c.until([&] { return c.leader() == 3 && c.all_know_leader(); }));
    for (std::uint64_t at = 1; at <= 3; ++at) {
        BOOST_TEST(c[at].status().leader_client_address == "node-3:7003");
        BOOST_TEST(c.seen(at, 1) == "node-1:7001 node-1:8001");
        BOOST_TEST(c.seen(at, 2) == "node-2:7002 node-2:8002");
        BOOST_TEST(c.seen(at, 3) == "node-3:7003 node-3:8003");
    }
}

BOOST_AUTO_TEST_CASE(the_status_has_no_address_without_a_leader) {
    announcing c;
    c.start_announcing();
    auto const follower = c.follower();
    auto const leader = c.leader();
    c.isolate(follower);
    BOOST_REQUIRE(c.until([&] { return !c[follower].status().leader; }));
    BOOST_TEST(c[follower].status().leader_client_address == "");
    BOOST_TEST(c[leader].status().leader_client_address != "");
    c.isolate(leader);
    c[leader].async_stop([](error_code) {});
    BOOST_REQUIRE(c.until([&] { return c[leader].status().state == quorate::run_state::stopped; }));
    BOOST_TEST(c[leader].status().leader_client_address == "");
    BOOST_TEST(!c[leader].announce_client_address(":1"));  // harmless after the stop
    c.settle();
}

BOOST_AUTO_TEST_CASE(a_later_call_counts_here_at_once_and_elsewhere_from_the_next_handshake) {
    announcing c;
    BOOST_REQUIRE(c.start());
    auto const leader = c.leader();
    auto const follower = c.follower();
    BOOST_TEST(c.seen(follower, leader) == " ");
    BOOST_TEST(!c[leader].announce_admin_address("ops.example:9"));
    BOOST_TEST(c.seen(leader, leader) == "ops.example:9 ops.example:9");
    BOOST_TEST(c[leader].status().leader_client_address == "ops.example:9");
    BOOST_TEST(!c[leader].announce_client_address("rpc.example:8"));
    c.settle();
    c.hub.cut({leader}, {follower});
    c.hub.heal({leader}, {follower});
    c.pass(100ms);
    BOOST_TEST(c.seen(follower, leader) == "rpc.example:8 ops.example:9");
    BOOST_TEST(c[follower].status().leader_client_address == "rpc.example:8");
}

BOOST_AUTO_TEST_CASE(an_address_outlives_its_node_and_another_store_has_its_own) {
    announcing c;
    c.start_announcing();
    auto const lost = c.follower();
    auto const before = c.seen(c.leader(), lost);
    c.destroy(lost);
    c.pass(100ms);
    BOOST_TEST(c.seen(c.leader(), lost) == before);

    c.wipe(lost);
    c.make(lost);
    BOOST_TEST(!c[lost].announce_client_address("new.example:1"));
    c[lost].async_join(ignore);
    BOOST_REQUIRE(c.until([&] { return !!c.report(c.leader()).members[lost - 1].other_store; }));
    BOOST_TEST(c.seen(c.leader(), lost) == before);

    auto wanted = c.report(c.leader()).wanted();
    wanted.members[lost - 1].store = c[lost].status().store;
    c.change(wanted);
    for (std::uint64_t at = 1; at <= 3; ++at) BOOST_TEST(c.seen(at, lost) == "new.example:1 ");
}

BOOST_AUTO_TEST_CASE(an_invalid_address_is_refused_by_name_and_changes_nothing) {
    announcing c{1};
    auto o = c.options(1, c);
    o.client_address = "no-port";
    c.make(1, std::move(o));
    outcome_of_call<start_report> started;
    c[1].async_join(started.handler());
    c.settle();
    BOOST_TEST(started.ec == errc::option_invalid);
    BOOST_TEST(started.value.text.starts_with("client_address: "), started.value.text);

    c.start_announcing();
    BOOST_TEST(c[1].announce_client_address("a\x1b[2J:1").code == errc::option_invalid);
    BOOST_TEST(c[1].announce_admin_address("a:0").text.starts_with("admin_address: "));
    BOOST_TEST(c.seen(1, 1) == "node-1:7001 node-1:8001");
    BOOST_TEST(!c[1].announce_client_address(""));
    BOOST_TEST(c.seen(1, 1) == "node-1:8001 node-1:8001");
}

BOOST_AUTO_TEST_SUITE_END()
