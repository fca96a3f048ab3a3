// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Whole nodes and hosts over connections that the program supplies. They need engines of their own.
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <library/host/fleet.hpp>
#include <map>
#include <quorate.hpp>
#include <quorate/autopilot.hpp>
#include <quorate/threaded_node.hpp>
#include <quorate/transports/supplied.hpp>
#include <quorate/transports/tls.hpp>
#include <support/authority.hpp>
#include <support/program_ports.hpp>
#include <tuple>
#include <vector>

BOOST_AUTO_TEST_SUITE(connections_clusters)

using namespace host_test;
using networks = std::tuple<quorate_test::program_ports, quorate_test::program_streams>;

template <class Protocol>
struct policies_over : default_policies {
    using transport = quorate_test::any_supplied<Protocol>;
};
using own_node = threaded_node<numbers, policies_over<transports::tcp>>;

/// Three servers, whose ports and inboxes outlive their nodes.
template <class Network>
struct servers {
    wal_test::temporary_directory directory;
    Network network;
    std::map<std::uint64_t, own_node::options> options;
    std::vector<first_member> members;
    std::map<std::uint64_t, own_node> nodes;

    servers() {
        for (std::uint64_t id = 1; id <= 3; ++id) {
            auto& o = options[id];
            o.id = {id};
            o.store.directory = directory.path() + "/" + std::to_string(id);
            network.attach(o.transport);
            members.push_back({{id}, o.transport.advertise});
        }
    }
    own_node& make(std::uint64_t id) { return nodes.try_emplace(id, options[id]).first->second; }
    void bootstrap() {
        for (std::uint64_t const id : {2U, 3U})
            BOOST_REQUIRE(!completed([&](auto h) { make(id).async_join(std::move(h)); }));
        BOOST_REQUIRE(!completed([&](auto h) { make(1).async_bootstrap(members, std::move(h)); }));
    }
    /// Destroys the node on its own thread, where it stops without a leadership transfer.
    void kill(std::uint64_t id) {
        auto stopped =
            started([&](auto h) { nodes.at(id).async_wait(until::stopped, std::move(h)); });
        boost::asio::post(nodes.at(id).get_executor(), [this, id] { nodes.erase(id); });
        result_of(stopped);
    }
    bool write(std::uint64_t id, std::uint64_t number) {
        return eventually([&] {
            return !completed([&](auto h) { nodes.at(id).async_propose(number, std::move(h)); });
        });
    }
    bool reads(std::uint64_t id, std::size_t count) {
        std::size_t size = 0;
        auto const query = [&](numbers const& m) { size = m.all.size(); };
        return eventually([&] {
                   return !completed([&](auto h) { nodes.at(id).async_read(query, std::move(h)); });
               }) &&
               size == count;
    }
};

BOOST_AUTO_TEST_CASE_TEMPLATE(a_dead_leader_is_replaced_without_a_timeout, Network, networks) {
    servers<Network> c;
    c.options[2].core.election_timeout = c.options[3].core.election_timeout = 2 * patience;
    c.bootstrap();
    BOOST_REQUIRE(c.write(2, 1) && c.reads(2, 1) && c.reads(3, 1));
    BOOST_REQUIRE(c.nodes.at(1).status().is_leader());
    c.kill(1);
    BOOST_TEST((c.write(2, 2) && c.reads(3, 2)));
    c.kill(2);  // the last leader would wait an election timeout for a successor
    c.kill(3);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_witness_stands_in_for_a_server, Network, networks) {
    servers<Network> c;
    c.options[3].witness = c.members[2].witness = true;
    c.bootstrap();
    BOOST_REQUIRE(c.write(2, 1) && c.reads(1, 1));
    c.nodes.erase(2);
    BOOST_TEST((c.write(1, 2) && c.reads(1, 2)));
}

BOOST_AUTO_TEST_CASE_TEMPLATE(the_autopilot_refills_a_wiped_server, Network, networks) {
    servers<Network> c;
    std::map<std::uint64_t, autopilot<own_node>> pilots;
    auto const start = [&](std::uint64_t id) {
        autopilot_options const quick{.stable_after = 200ms};
        auto& pilot = pilots.try_emplace(id, c.make(id), quick).first->second;
        BOOST_REQUIRE(!completed([&](auto h) { pilot.async_start(c.members, std::move(h)); }));
    };
    for (std::uint64_t id = 1; id <= 3; ++id) start(id);
    BOOST_REQUIRE(c.write(3, 1) && c.reads(2, 1));
    pilots.erase(3);
    c.nodes.erase(3);
    std::filesystem::remove_all(c.options[3].store.directory);
    for (std::uint64_t number = 2; number <= 7; ++number) {  // compacts both logs
        auto const id = 1 + number % 2;
        BOOST_REQUIRE(c.write(id, number));
        completed([&](auto h) { c.nodes.at(id).async_take_snapshot(std::move(h)); });
    }
    start(3);
    BOOST_TEST(c.reads(3, 7));
}

BOOST_AUTO_TEST_CASE(hosts_use_tls_on_shared_ports) {
    tls_test::authority const ca;
    quorate_test::program_ports ports;
    fleet<policies_over<transports::tls>> f;
    f.configure = [&](auto& o) {
        o.transport.credentials = transports::tls_credentials{ca.of_node(o.id.value)};
        ports.attach(o.transport);
    };
    f.open_all(3);
    BOOST_REQUIRE(!f.create(1, {7}, f.members()));
    BOOST_REQUIRE(f.write(2, {7}, 1) && f.read(3, {7}).all.size() == 1 && !f.stop(1));
    BOOST_TEST((f.write(2, {7}, 2) && f.read(3, {7}).all.size() == 2));
}

BOOST_AUTO_TEST_SUITE_END()
