// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The groups of hosts on loopback, plain and with TLS.
#include <algorithm>
#include <boost/asio/strand.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <quorate/clocks/steady.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/testing/transport_suite.hpp>
#include <quorate/transports/shared.hpp>
#include <quorate/transports/tls.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/other_hosts.hpp>
#include <support/random_messages.hpp>
#include <utility>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_shared)

using namespace net_test;
using hosting_test::host_identity;

namespace {

template <class Transport>
struct policies_over {
    using executor = io_executor;
    using transport = Transport;
    using clock = clocks::steady;
};

/// The links of one host. No machine is so slow that they count as silent.
template <class Transport>
struct host_over {
    using links_type = hosting::links<policies_over<Transport>>;
    template <class Receiver>
    using endpoint = typename shared<links_type>::template endpoint<io_executor, Receiver>;

    typename links_type::pointer links;

    host_over(io_executor const& on, typename Transport::options const& o)
        : links{links_type::make(
              on, boost::asio::make_strand(on),
              {.transport = o, .election_timeout = 1h, .wakes_per_second = 1'000'000})} {}
    host_over(io_context& ctx, local_identity const& self,
              typename Transport::options const& o = quick())
        : host_over{ctx.get_executor(), o} {
        BOOST_REQUIRE(!links->open(self, {}));
    }
    host_over(host_over const&) = delete;
    host_over& operator=(host_over const&) = delete;
    ~host_over() {
        links->close();
        links->release();
    }

    std::string at() const { return links->local_address(); }
    failure why_down(std::uint64_t id) const {
        auto const* const l = links->table().find({id});
        return l ? l->why : failure{};
    }
};

/// `transports::shared`, with a host of its own for each endpoint.
template <class Transport>
struct with_own_host {
    using options = typename Transport::options;
    using host = host_over<Transport>;

    template <class Executor, class Receiver>
    struct endpoint : private host, host::template endpoint<Receiver> {
        using base = typename host::template endpoint<Receiver>;

        endpoint(Executor const& on, options const& o, Receiver& r)
            : host{on, o}, base{on, {this->links, {7}}, r} {}
        failure listen(local_identity const& self) {
            auto bad = this->links->open(host_identity(self.self.id.value), {});
            return bad ? bad : base::listen(self);
        }
    };
};

template <class Transport>
struct replica_over {
    recorder seen;
    typename host_over<Transport>::template endpoint<recorder> end;

    replica_over(io_context& ctx, host_over<Transport>& host, std::uint64_t id, std::uint64_t group)
        : end{ctx.get_executor(), {host.links, {group}}, seen} {
        BOOST_REQUIRE(!end.listen(identity(id)));
    }
};

tls_options with_certificate(tls_files const& files) {
    return {quick(), tls_mode::only, tls_credentials{files}};
}
bool says(failure const& why, errc code, std::string const& part) {
    return why.code == code && why.text.find(part) != std::string::npos;
}

#ifndef _WIN32
/// On loopback, each connection has two.
int connected_sockets() {
    int count = 0;
    for (int descriptor = 0; descriptor < 1024; ++descriptor) {
        sockaddr_storage peer{};
        socklen_t size = sizeof peer;
        count += ::getpeername(descriptor, reinterpret_cast<sockaddr*>(&peer), &size) == 0 ? 1 : 0;
    }
    return count;
}
#endif

template <class Transport>
void exchange_in_a_thousand_groups(typename Transport::options const& o) {
#ifndef _WIN32
    auto const sockets_before = connected_sockets();
#endif
    io_context ctx;
    host_over<Transport> a{ctx, host_identity(1), o};
    host_over<Transport> b{ctx, host_identity(2), o};
    std::deque<replica_over<Transport>> all;  // those of `a` at the even places
    for (std::uint64_t group = 1; group <= 1000; ++group) {
        all.emplace_back(ctx, a, 1, group).end.connect({2}, b.at());
        all.emplace_back(ctx, b, 2, group).end.connect({1}, a.at());
    }
    auto const run_of = [](std::size_t place) {
        return transports_test::make_run(1 + place, 1, place % 401 == 0 ? 2'000'000 : place);
    };
    auto const until_each = [&](auto holds) {
        std::size_t place = 0;
        for (; place < all.size(); ++place)
            if (!run_until(ctx, [&] { return holds(all[place].seen); })) break;
        return place == all.size();
    };
    BOOST_REQUIRE(until_each([](recorder const& seen) { return !seen.peers.empty(); }));
    for (std::size_t place = 0; place < all.size(); ++place)
        BOOST_REQUIRE(all[place].end.send(append(1 + place % 2, 2 - place % 2, run_of(place))));
    BOOST_REQUIRE(until_each([](recorder const& seen) { return !seen.parcels.empty(); }));
    for (std::size_t place = 0; place < all.size(); ++place) {
        auto const& got = all[place ^ 1U].seen.parcels;
        BOOST_REQUIRE(got.size() == 1U);
        BOOST_REQUIRE(
            std::ranges::equal(got[0].entries[0].bytes.view(), run_of(place).bytes.view()));
    }
#ifndef _WIN32
    BOOST_TEST(connected_sockets() - sockets_before == 4);
#endif
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_group_passes_the_conformance_suite_over_tcp) {
    for (auto const& finding :
         quorate::testing::transport_suite<with_own_host<tcp>>([] { return quick(); }, 60s))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_group_passes_the_conformance_suite_over_tls) {
    tls_test::authority const ca;
    auto const all = ca.make("all", "URI:quorate://any/1,URI:quorate://any/2,URI:quorate://any/3");
    for (auto const& finding : quorate::testing::transport_suite<with_own_host<tls>>(
             [&] { return with_certificate(all); }, 60s))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_thousand_groups_share_one_connection_in_each_direction) {
    exchange_in_a_thousand_groups<tcp>(quick());
    tls_test::authority const ca;
    exchange_in_a_thousand_groups<tls>(
        with_certificate(ca.make("both", "URI:quorate://any/1,URI:quorate://any/2")));
}

// Eight transfers, each with seven chunks in the queue (lane.hpp).
BOOST_AUTO_TEST_CASE(the_chunks_of_all_running_transfers_fit_into_the_queue) {
    io_context ctx;
    host_over<tcp> a{ctx, host_identity(1)};
    host_over<tcp> b{ctx, host_identity(2)};
    replica_over<tcp> sender{ctx, a, 1, 7};
    replica_over<tcp> receiver{ctx, b, 2, 7};
    sender.end.connect({2}, b.at());
    BOOST_REQUIRE(run_until(ctx, [&] { return !sender.seen.peers.empty(); }));
    auto chunk = heartbeat(1, 2, 1);
    chunk.message.body = messages::chunk_reply{};
    chunk.body = shared_bytes::copy_of(std::vector<std::byte>(std::size_t{256} << 10U));
    int taken = 0;
    while (taken < 1000 && sender.end.send(parcel{chunk})) ++taken;
    BOOST_TEST((56 <= taken && taken < 1000));
}

BOOST_AUTO_TEST_CASE(a_host_and_a_single_node_refuse_each_other) {
    io_context ctx;
    host_over<tcp> host{ctx, host_identity(1)};
    replica_over<tcp> replica{ctx, host, 1, 1};
    station single{ctx, identity(2)};
    auto const is_helpful = [](failure const& why) {
        return says(why, errc::wrong_group, "a host of many groups, the other a single node");
    };
    single.end.connect({1}, host.at());
    BOOST_TEST(
        run_until(ctx, [&] { return std::ranges::any_of(single.seen.refused, is_helpful); }));
    replica.end.connect({2}, single.at());
    BOOST_TEST(run_until(ctx, [&] { return is_helpful(host.why_down(2)); }));
    BOOST_TEST((single.seen.peers.empty() && replica.seen.peers.empty()));
}

BOOST_AUTO_TEST_CASE(hosts_of_different_names_refuse_each_other) {
    io_context ctx;
    auto other = host_identity(2);
    other.cluster = {0xB, 0};
    host_over<tcp> a{ctx, host_identity(1)};
    host_over<tcp> b{ctx, other};
    replica_over<tcp> replica{ctx, a, 1, 7};
    replica.end.connect({2}, b.at());
    BOOST_TEST(run_until(
        ctx, [&] { return says(a.why_down(2), errc::wrong_cluster, "give both the same name"); }));
    BOOST_TEST(b.links->table().all().empty());
}

// (rule: certificates-name-nodes)
BOOST_AUTO_TEST_CASE(with_tls_a_host_cannot_speak_for_another_id) {
    tls_test::authority const ca;
    io_context ctx;
    host_over<tls> host{ctx, host_identity(1), with_certificate(ca.of_node(1))};
    replica_over<tls> replica{ctx, host, 1, 7};
    auto as_host = with_certificate(ca.of_node(3));
    as_host.group = any_group;

    station_of<tls> misnamed{ctx, host_identity(2), as_host};
    misnamed.end.connect({1}, host.at());
    BOOST_TEST(run_until(ctx, [&] {
        return std::ranges::any_of(misnamed.seen.refused, [](failure const& why) {
            return says(why, errc::certificate_invalid, "does not name node 2");
        });
    }));
    BOOST_TEST(host.links->table().all().empty());

    station_of<tls> third{ctx, host_identity(3), as_host};
    third.end.connect({1}, host.at());
    BOOST_REQUIRE(run_until(
        ctx, [&] { return third.seen.peers.size() >= 2 && !third.seen.parcels.empty(); }));
    auto const say_hello = [&](std::uint64_t as_host_id, std::uint64_t as_replica) {
        third.end.send(hosting::to_parcel(host_identity(as_host_id).self, host_identity(1).self,
                                          hosting_test::hello_of(identity(as_replica), 7)));
        third.end.flush();
    };
    say_hello(3, 2);
    say_hello(3, 3);
    say_hello(2, 2);
    BOOST_TEST(run_until(ctx, [&] { return !replica.seen.lost.empty(); }));
    BOOST_REQUIRE(replica.seen.peers.size() == 1U);
    BOOST_TEST(replica.seen.peers[0].who.id.value == 3U);
}

BOOST_AUTO_TEST_SUITE_END()
