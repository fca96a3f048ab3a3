// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/port_table.hpp>
#include <string>
#include <support/other_hosts.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_port_table)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// It lacks the optional members of a receiver, except `on_timer`.
struct noting_receiver {
    void on_parcel(parcel&&, cluster_id) { calls += "parcel;"; }
    void on_peer(peer_identity const&) { calls += "peer;"; }
    void on_lost(node_id id, bool) { calls += "lost " + std::to_string(id.value) + ";"; }
    void on_refused(node_id, failure const&) { calls += "refused;"; }
    void on_answer(node_id, peer_identity const&, failure const&) { calls += "answer;"; }
    void on_certificate(certificate_status const&) { calls += "certificate;"; }
    void on_timer() { calls += "timer;"; }

    std::string calls;
};

struct some_ports {
    hosting::group_port& add(std::uint64_t group) {
        return ports.add({group}, hosting_test::replica_identity(1), receiver);
    }
    static std::string text(std::vector<group_id> const& groups) {
        std::string all;
        for (auto const group : groups) all += std::to_string(group.value);
        return all;
    }
    std::string expired(duration now) {
        std::vector<group_id> groups;
        while (auto const* const p = ports.take_expired(instant{now})) groups.push_back(p->group());
        return text(groups);
    }

    noting_receiver receiver;
    hosting::port_table ports;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_port_calls_the_members_that_its_receiver_has, some_ports) {
    using kind = hosting::group_event::kind;
    auto const& p = add(7);
    for (auto const what : {kind::lost, kind::disk_recovered, kind::link_has_room, kind::timer})
        p.notify({what, {2}}, {});
    BOOST_TEST(receiver.calls == "lost 2;timer;");
}

BOOST_FIXTURE_TEST_CASE(a_removed_port_leaves_nothing_to_its_successor, some_ports) {
    for (auto const group : {9U, 3U, 5U}) ports.set_exposed(add(group), true);
    auto& first = *ports.find({5});
    ports.set_exposed(first, true);
    ports.set_timer(first, instant{1s});
    auto const serial = first.serial;
    ports.remove(first);
    BOOST_TEST(!ports.find({5}));
    BOOST_TEST(ports.exposed_count() == 2U);
    BOOST_TEST(add(5).serial != serial);
    BOOST_TEST(expired(1s) == "");
    BOOST_TEST(text(ports.groups_where([](auto const&) { return true; })) == "359");
}

BOOST_FIXTURE_TEST_CASE(only_the_earliest_timer_of_an_awake_port_expires, some_ports) {
    auto& early = add(1);
    auto& late = add(2);
    auto& resting = add(3);
    BOOST_TEST((ports.set_timer(early, instant{3s}) && ports.set_timer(early, instant{1s})));
    BOOST_TEST((ports.set_timer(late, instant{2s}) && !ports.set_timer(late, instant{4s})));
    ports.set_awake(resting, true);
    ports.set_timer(resting, instant{2s});
    ports.set_awake(resting, false);
    BOOST_TEST((ports.next_timer() == instant{1s}));
    BOOST_TEST(expired(1s) == "1");
    BOOST_TEST(expired(9s) == "2");
}

BOOST_FIXTURE_TEST_CASE(a_group_is_active_until_the_call_after_it_rests, some_ports) {
    auto& p = add(7);
    ports.set_awake(add(8), true);
    BOOST_TEST(text(ports.take_active()) == "");
    BOOST_TEST((ports.set_awake(p, true) && !ports.set_awake(p, true)));
    BOOST_TEST(text(ports.take_active()) == "7");
    BOOST_TEST(text(ports.take_active()) == "7");
    ports.set_awake(p, false);
    BOOST_TEST(text(ports.take_active()) == "7");
    BOOST_TEST(text(ports.take_active()) == "");
}

BOOST_AUTO_TEST_SUITE_END()
