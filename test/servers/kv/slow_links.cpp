// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "networks.hpp"

/// The largest entry that the server takes, on links of 20 Mbit/s, where it travels for more than
/// three election timeouts (rule: control-passes-bulk; Z73). The times are those of the links, so
/// nothing else may run beside: test/run --all runs this suite alone.
BOOST_AUTO_TEST_SUITE(process_slow_links, *boost::unit_test::disabled())

namespace {

using namespace process;
using milliseconds = std::chrono::milliseconds;

constexpr char const* slow = "20mbit";
constexpr milliseconds election_timeout{1000};       // the default of kv
constexpr milliseconds one_transfer{8 * 8388 / 20};  // of 8 MiB

milliseconds since(steady::time_point start) {
    return std::chrono::duration_cast<milliseconds>(steady::now() - start);
}

/// Requests one after the other, and how long each took.
struct series {
    redis_connection client;
    std::vector<milliseconds> took{};

    /// Whether the reply is this text.
    bool call(std::vector<std::string> const& words, std::string const& text) {
        auto const start = steady::now();
        auto const r = client.call(words);
        took.push_back(since(start));
        return r && r->text == text;
    }
    milliseconds worst_of(std::size_t percent) {
        std::ranges::sort(took);
        return took[(took.size() - 1) * percent / 100];
    }
};

struct slow_links {
    /// False where it cannot run; then it says why.
    bool start() {
        if (auto const why = nodes.missing(); !why.empty()) {
            BOOST_TEST_MESSAGE("skipped: process_slow_links: " << why);
            return false;
        }
        nodes.start_all();
        leader = nodes.leader();
        auto client = nodes.connect(leader);
        BOOST_REQUIRE(eventually([&] { return client.call({"SET", "k", "0"})->text == "OK"; }));
        BOOST_REQUIRE(eventually([&] { return all_are_level(); }));
        term = nodes.field(leader, "term");
        return true;
    }
    /// Each node has applied all that the leader has in its log.
    bool all_are_level() const {
        auto const last = nodes.field(leader, "last_index");
        for (std::size_t id = 1; id <= nodes.size; ++id)
            if (nodes.field(id, "applied") != last) return false;
        return !last.empty();
    }
    /// Sends the entry, and comes back once it is in the leader's log.
    redis_connection begin_large_entry() const {
        auto const before = nodes.field(leader, "last_index");
        auto client = nodes.connect(leader);
        BOOST_REQUIRE(client.send({"SET", "large", std::string(8U << 20U, 'x')}));
        BOOST_REQUIRE(eventually([&] { return nodes.field(leader, "last_index") != before; }));
        return client;
    }
    void check_that_nobody_was_deposed() const {
        BOOST_TEST(nodes.field(leader, "role") == "leader");
        BOOST_TEST(nodes.field(leader, "term") == term, nodes.logs());
    }

    separate_cluster nodes;
    std::size_t leader = 0;
    std::string term;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_large_entry_deposes_nobody_and_delays_only_the_writes_behind_it,
                        slow_links) {
    if (!start()) return;
    for (std::size_t id = 1; id <= nodes.size; ++id) BOOST_REQUIRE(nodes.limit(id, slow));
    series reads{nodes.connect(leader)};
    auto small = nodes.connect(leader);
    auto const begin = steady::now();
    auto large = begin_large_entry();
    BOOST_REQUIRE(small.send({"SET", "small", "1"}));
    milliseconds large_took{};
    milliseconds small_took{};
    std::thread wait_for_large{[&] {
        auto const r = large.receive();
        if (r && r->text == "OK") large_took = since(begin);
    }};
    std::thread wait_for_small{[&] {
        auto const r = small.receive();
        if (r && r->text == "OK") small_took = since(begin);
    }};
    // Less than the transfer takes, so each of these reads passes it.
    while (since(begin) < one_transfer) BOOST_TEST(reads.call({"GET", "k"}, "0"));
    wait_for_large.join();
    wait_for_small.join();
    BOOST_TEST(eventually([&] { return all_are_level(); }), nodes.logs());
    check_that_nobody_was_deposed();
    BOOST_TEST_MESSAGE("8 MiB took " << large_took.count() << " ms, a small write behind it "
                                     << small_took.count() << " ms; the slowest of "
                                     << reads.took.size() << " reads beside them "
                                     << reads.worst_of(100).count() << " ms");
    BOOST_TEST((large_took > one_transfer));  // or the link was not slow, and nothing is shown
    BOOST_TEST((small_took > one_transfer && small_took < large_took + election_timeout));
    BOOST_TEST((reads.worst_of(100) < election_timeout));
}

BOOST_FIXTURE_TEST_CASE(one_slow_link_delays_no_write, slow_links) {
    if (!start()) return;
    auto const behind = leader % 3 + 1;
    BOOST_REQUIRE(nodes.limit(behind, slow));
    series writes{nodes.connect(leader)};
    auto const begin = steady::now();
    auto large = begin_large_entry();
    while (since(begin) < one_transfer) BOOST_TEST(writes.call({"SET", "small", "1"}, "OK"));
    BOOST_TEST(large.receive()->text == "OK");
    BOOST_TEST(eventually([&] { return all_are_level(); }), nodes.logs());
    BOOST_TEST((since(begin) > one_transfer));  // or the link was not slow, and nothing is shown
    check_that_nobody_was_deposed();
    BOOST_TEST_MESSAGE("of " << writes.took.size() << " writes beside 8 MiB, 99 % took at most "
                             << writes.worst_of(99).count() << " ms, the slowest "
                             << writes.worst_of(100).count() << " ms");
    BOOST_TEST((writes.worst_of(99) < election_timeout));
}

BOOST_AUTO_TEST_SUITE_END()
