// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/engine.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/quorums/weighted.hpp>
#include <quorate/transports/tls.hpp>
#include <string>
#include <support/authority.hpp>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_policies)

using namespace host_test;

struct own_policies : default_policies {
    using transport = transports::tls;
    using quorum = weighted;
    using observer = observers::metrics;
};

BOOST_AUTO_TEST_CASE(each_group_has_its_own_quorum_system_over_tls) {
    tls_test::authority const ca;
    observers::metrics::numbers counted[3];
    fleet<own_policies> f;
    f.configure = [&](auto& o) {
        o.transport.credentials = transports::tls_credentials{ca.of_node(o.id.value)};
        o.observer = observers::metrics{counted[o.id.value - 1]};
    };
    f.open_all(3);
    auto const create = [&](group_id group, weighted const& q) {
        return completed(
            [&](auto h) { f.at(1).async_create(group, f.members(), q, std::move(h)); });
    };
    BOOST_REQUIRE(!create({1}, {{{1}, 3}, {{2}, 1}, {{3}, 1}}));
    BOOST_REQUIRE(!create({2}, {{{1}, 1}, {{2}, 1}, {{3}, 1}}));
    BOOST_TEST(f.write(3, {1}, 1));
    BOOST_TEST(f.write(3, {2}, 1));

    BOOST_REQUIRE(!f.stop(2) && !f.stop(3));
    BOOST_TEST(f.write(1, {1}, 2));
    BOOST_TEST(eventually([&] { return f.at(1).status().leaderless == 1; }));

    auto const page = observers::to_prometheus(counted[0], f.at(1).status());
    for (auto const* line : {"quorate_host_groups 2\n", "quorate_host_groups_leading 1\n",
                             "quorate_host_groups_in_trouble{trouble=\"leaderless\"} 1\n",
                             "quorate_host_link_up{peer=\"2\"} 0\n"})
        BOOST_TEST(page.find(line) != std::string::npos, line);
    BOOST_TEST(page.find("quorate_certificate_expiry_timestamp_seconds 0\n") == std::string::npos);
    BOOST_TEST(counted[0].elections_won.value() > 0U);

    BOOST_TEST(f.at_leader({1}, [](auto& host, auto h) {
        host.async_destroy({1}, weighted{{{1}, 1}}, std::move(h));
    }));
    BOOST_TEST(f.at(1).groups().size() == 1U);
}

struct large_group_policies : default_policies {
    using transport = host<numbers>::shared_transport;
};

BOOST_AUTO_TEST_CASE(a_node_with_its_own_log_shares_the_links) {
    using large_node = node<numbers, large_group_policies>;
    std::vector<large_node> nodes;
    fleet<> f;
    f.declines = [](std::uint64_t, group_id group) { return group.value == 7; };
    f.open_all(2);
    auto const make = [&](std::uint64_t id, std::string const& name) -> large_node& {
        large_node::options o;
        o.id = {id};
        o.core = {.election_timeout = 500ms, .heartbeat_interval = 50ms};
        o.store.directory = f.directory.path() + "/" + name;
        o.transport = f.at(id).transport_for({7});
        return nodes.emplace_back(f.context.get_executor(), o);
    };
    BOOST_REQUIRE(!completed([&](auto h) {
        make(1, "a").async_bootstrap(f.members({1, 2}), std::move(h));
    }));
    BOOST_REQUIRE(!completed([&](auto h) { make(2, "b").async_join(std::move(h)); }));
    BOOST_TEST(completed([&](auto h) { make(2, "c").async_join(std::move(h)); }) ==
               error_code{errc::address_in_use});
    BOOST_TEST(eventually(
        [&] { return !completed([&](auto h) { nodes[1].async_propose(1, std::move(h)); }); }));
    BOOST_TEST(eventually([&] { return nodes[0].status().resting && nodes[1].status().resting; }));
    BOOST_TEST(nodes[0].local_address() == f.at(1).local_address());
    BOOST_TEST(eventually([&] { return f.at(2).groups().empty(); }));
}

BOOST_AUTO_TEST_SUITE_END()

template class quorate::driver::engine<
    quorate::hosting::hosted_policies<host_policies::own_policies>>;
template class quorate::hosting::host_engine<host_policies::own_policies>;
template class quorate::driver::engine<host_policies::large_group_policies>;
