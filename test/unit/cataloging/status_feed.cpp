// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/controller.hpp>
#include <quorate/cataloging/detail/status_feed.hpp>
#include <random>
#include <string>
#include <utility>
#include "scene.hpp"

// (rule: idle-polls-are-bounded)
BOOST_AUTO_TEST_SUITE(cataloging_status_feed)

using namespace catalog_test;
using cataloging::poll;

/// A catalog's leader, and hosts without groups. Each poll passes through its encoding.
struct polled_hosts {
    struct receiver {
        status_copy copy;
        address_map directory;
        duration informed_at{};
        bool is_down = false;
    };

    explicit polled_hosts(std::uint64_t count) {
        for (std::uint64_t id = 1; id <= count; ++id) {
            hosts[{id}];
            leader.on_search({id}, {"host:" + std::to_string(1000 + id)});
        }
    }
    static situation surveyed() {
        auto all = scene{"", {}}.all;
        all.known.groups = {};
        all.options.stable_after = all.options.dead_after = 1s;
        return all;
    }
    /// Returns the bytes that were sent in both directions.
    std::size_t run_for(duration time) {
        std::size_t bytes = 0;
        for (auto const end = now + time; now < end;) {
            now += 250ms;
            do {
                leader.advance(now, out);
                auto const all = std::exchange(out, {});
                if (all.command) leader.on_committed(out);
                for (auto const& [to, m] : all.messages) bytes += deliver(to, m);
                if (!all.command && all.messages.empty()) break;
            } while (true);
        }
        return bytes;
    }
    std::size_t deliver(node_id to, host_message const& m) {
        auto& h = hosts.at(to);
        auto const bytes = cataloging::encode_message(m);
        if (h.is_down) return 0;
        host_message read;
        BOOST_REQUIRE(decode_message(bytes, read));
        auto const& p = std::get<poll>(read);
        if (h.copy.take(p)) h.informed_at = now;
        if (!p.hosts.empty()) h.directory = p.hosts;
        cataloging::report r{p.id, {.store = {5, to.value}, .catalog = p.catalog}, {1}};
        r.status_version = h.copy.version_for(p.id);
        leader.on_report(to, r, out);
        return bytes.size() + cataloging::encode_message(r).size();
    }

    controller leader{surveyed(), {{1}, {}, catalog_test::times, {base, {1}, extended_mark}}};
    std::map<node_id, receiver> hosts;
    cataloging::effects out;
    duration now{};
};

BOOST_AUTO_TEST_CASE(idle_traffic_grows_linearly_even_with_a_dead_host) {
    auto const bytes_of = [](std::uint64_t running) {
        polled_hosts f{running + 1};
        f.run_for(2s);
        f.hosts.at({2}).is_down = true;
        f.run_for(8s);
        auto const bytes = f.run_for(2s);
        BOOST_TEST((9s < f.hosts.at({3}).copy.status().hosts.at(1).silent_for));
        return bytes;
    };
    BOOST_TEST(bytes_of(40) == 8 * bytes_of(5));
}

BOOST_AUTO_TEST_CASE(restarted_hosts_get_everything_with_the_next_poll) {
    polled_hosts f{3};
    f.run_for(4s);
    for (auto& each : f.hosts) each.second = {};
    f.run_for(500ms);
    for (auto const& each : f.hosts)
        BOOST_TEST(
            (each.second.copy.status().hosts.size() == 3 && each.second.directory.size() == 3));
}

/// A status that the test changes, and one host that follows it.
struct followed_status {
    explicit followed_status(std::uint64_t hosts) {
        for (std::uint64_t n = 1; n <= hosts; ++n) truth.hosts.push_back({{n}});
    }
    poll next_poll() {
        id.sent_at += 500ms;
        feed.publish(truth, directory, id.sent_at);
        poll p{.id = id};
        feed.fill(acknowledged, p);
        return p;
    }
    /// Returns the size of the poll.
    std::size_t exchange() {
        auto const p = next_poll();
        BOOST_TEST(copy.take(p));
        acknowledged = copy.version_for(id);
        return cataloging::encode_message(p).size();
    }

    catalog_status truth;
    address_map directory{{{1}, "a:1"}};
    poll_id id{base, {1}};
    status_feed feed{0, 500ms};
    status_copy copy;
    std::uint64_t acknowledged = 0;
};

BOOST_AUTO_TEST_CASE(byte_counts_take_turns_but_a_lack_of_room_is_sent_at_once) {
    auto const poll_size = [](std::uint64_t hosts) {
        followed_status f{hosts};
        auto size = f.exchange();
        for (std::uint64_t round = 1; round <= hosts / 4; ++round) {
            for (auto& h : f.truth.hosts) h.space->free_bytes = h.space->replica_bytes = round;
            size = f.exchange();
        }
        for (auto const& h : f.copy.status().hosts) BOOST_TEST(h.space->free_bytes != 0U);
        for (auto& h : f.truth.hosts) h.space->missing_bytes = 9;
        f.exchange();
        BOOST_TEST((cataloging::encode_for_hosts(f.copy.status()) ==
                    cataloging::encode_for_hosts(f.truth)));
        return size;
    };
    BOOST_TEST(poll_size(64) == poll_size(8));
}

BOOST_AUTO_TEST_CASE(a_copy_is_exact_despite_losses_restarts_and_elections) {
    followed_status f{6};
    std::seed_seq seed{1};
    std::mt19937 random{seed};
    auto const one_in = [&](unsigned n) { return random() % n == 0; };
    address_map directory;
    int taken = 0;
    for (std::uint64_t round = 10; round < 1000; ++round) {
        auto& hosts = f.truth.hosts;
        if (one_in(2)) hosts[random() % hosts.size()].leaders = round % 3;
        hosts.back().silent_for = one_in(9) ? 0ms : hosts.back().silent_for + 500ms;
        if (one_in(5)) f.truth.groups.live = round % 3;
        if (one_in(30)) f.directory[{1}] = std::to_string(round);
        if (one_in(30)) hosts.push_back({{round}});
        if (one_in(30) && 1 < hosts.size()) hosts.erase(hosts.begin());
        if (one_in(20)) f.copy = {};
        if (one_in(10)) {
            f.id = {base, {round}};
            f.feed = {0, 500ms};
            f.acknowledged = f.copy.version_for(f.id);
        }
        auto const p = f.next_poll();
        if (one_in(3)) continue;
        if (!p.hosts.empty()) directory = p.hosts;
        if (f.copy.take(p)) {
            ++taken;
            BOOST_REQUIRE(cataloging::encode_for_hosts(f.copy.status()) ==
                          cataloging::encode_for_hosts(f.truth));
            BOOST_REQUIRE(directory == f.directory);
        }
        if (!one_in(3)) f.acknowledged = f.copy.version_for(f.id);
    }
    BOOST_TEST(500 < taken);
}

BOOST_AUTO_TEST_SUITE_END()
