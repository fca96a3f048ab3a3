// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/term_policy.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_observing)

using namespace quorate_test;

namespace {

struct observed : cluster {
    explicit observed(std::uint64_t size) : cluster{size} {
        for (std::uint64_t id = 1; id <= size; ++id) {
            auto o = options(id, *this);
            if (id == 1) o.observer.lines = &lines;
            o.reads_max = 1;
            make(id, std::move(o));
        }
    }
    std::string text() const {
        std::string all;
        for (auto const& line : lines) all += line + '\n';
        return all;
    }
    std::vector<std::string> lines;
};

}  // namespace

// All that a node tells, from its first start to its end.
BOOST_AUTO_TEST_CASE(an_observer_hears_the_life_of_a_node) {
    observed c{1};
    BOOST_REQUIRE(c.bootstrap());
    outcome_of_call<std::int64_t> write;
    c[1].async_propose(5, write.handler());
    BOOST_REQUIRE(c.until([&] { return write.calls != 0; }));
    c[1].async_stop([](error_code) {});
    BOOST_REQUIRE(c.until([&] { return c[1].status().state == quorate::run_state::stopped; }));
    BOOST_TEST(c.text() == R"(starting
disk: open
waiting
bootstrapping cluster ef01c509a7caca905a01861c9af18e32; waiting for all its members to answer
disk: sync
running
joined cluster ef01c509a7caca905a01861c9af18e32
bootstrapped cluster ef01c509a7caca905a01861c9af18e32
majority of (1)
follower in term 1
disk: sync
candidate in term 2
disk: sync
leader in term 2, 1 leads
disk: sync
applied up to 2
disk: sync
applied up to 3
stopping
disk: close
stopped
)");
}

// Otherwise a mistyped address shows as nothing but silence.
BOOST_AUTO_TEST_CASE(it_hears_whom_a_node_waits_for) {
    observed c{3};
    c[1].async_bootstrap(c.list(), [](error_code, quorate::start_report) {});
    c[2].async_join([](error_code, quorate::start_report) {});
    c.pass(4900ms);
    auto const waits =
        "is bootstrapping, and is waiting for these members to answer: node 3 at node-3;";
    BOOST_TEST(c.text().find(waits) == std::string::npos);
    c.pass(20s);
    auto const told = c.text().find(waits);
    BOOST_REQUIRE(told != std::string::npos);
    BOOST_TEST(c.text().find(waits, told + 1) == std::string::npos);  // once
    c[3].async_join([](error_code, quorate::start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    for (std::uint64_t id : {2U, 3U}) c.destroy(id);
    c.pass(10s);
    BOOST_TEST(c.text().find(
                   "waiting for these members to answer: node 2 at node-2, node 3 at node-3\n") !=
                   std::string::npos,
               c.text());
}

BOOST_AUTO_TEST_CASE(it_hears_of_peers_and_elections) {
    observed c{3};
    BOOST_REQUIRE(c.bootstrap());
    BOOST_TEST(c.text().find("met 2\n") != std::string::npos);
    BOOST_TEST(c.text().find("majority of (1,2,3)\n") != std::string::npos);
    auto const leads = "leader in term 2, 1 leads\n";
    BOOST_TEST(c.text().find(leads) != std::string::npos, c.text());
    c.lines.clear();
    c.isolate(1);
    BOOST_REQUIRE(c.until([&] { return !c[1].status().leader; }));
    BOOST_TEST(c.text().find("lost 2\n") != std::string::npos);
    BOOST_TEST(c.text().find("follower in term 2\n") != std::string::npos, c.text());
}

BOOST_AUTO_TEST_CASE(it_hears_of_changes_of_refusals_and_of_bounds) {
    observed c{3};
    BOOST_REQUIRE(c.bootstrap());
    int changed = 0;
    c[1].async_membership([&](error_code, quorate::membership_report<quorate::majority> now) {
        auto without_3 = now.wanted();
        without_3.members.pop_back();
        without_3.quorum = quorate::majority::of(1, 2);
        c[1].async_change_membership(without_3, [&](error_code, auto) { ++changed; });
    });
    BOOST_REQUIRE(c.until([&] { return changed != 0; }));
    BOOST_TEST(c.text().find("majority of (1,2)\n") != std::string::npos, c.text());
    BOOST_TEST(c.text().find("change ended: success\n") != std::string::npos, c.text());

    for (int i = 0; i < 3; ++i) c[1].async_read([](counter const&) {}, [](error_code) {});
    c.settle();
    BOOST_TEST(c.text().find("rejected 2\n") != std::string::npos, c.text());

    c.destroy(2);
    c.wipe(2);
    auto another = cluster::options(2, c);
    another.id = {4};
    c.make(2, another);
    c[2].async_join([](error_code, quorate::start_report) {});
    BOOST_TEST(c.until([&] { return c.text().find("refused: ") != std::string::npos; }));
}

BOOST_AUTO_TEST_CASE(the_suite_finds_who_hears_nothing) {
    struct mistyped {
        void on(std::string const&) {}
    };
    struct angry {
        void on(quorate::events::peer_lost const&) { throw 7; }
    };
    BOOST_TEST(quorate::testing::observer_suite(story{}).empty());
    BOOST_TEST(quorate::testing::observer_suite(mistyped{}).size() == 1U);
    BOOST_TEST(quorate::testing::observer_suite(angry{}) ==
                   std::vector<std::string>{"peer_lost: the observer's on() must not throw"},
               boost::test_tools::per_element());
}

// Z77. No cluster comes so far by elections, so somebody should look.
BOOST_AUTO_TEST_CASE(a_term_above_half_of_all_is_worth_a_word) {
    observed c{1};
    BOOST_REQUIRE(c.bootstrap());
    BOOST_TEST(c.text().find("half of the largest possible term") == std::string::npos);
    c.destroy(1);
    c.settle();
    c.disk(1).kept.save_ballot({{quorate::term_max.value / 2}, {}});
    auto o = cluster::options(1, c);
    o.observer.lines = &c.lines;
    c.make(1, std::move(o));
    c[1].async_open([](error_code, quorate::start_report) {});
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    BOOST_TEST(c.text().find("is more than half of the largest possible term") != std::string::npos,
               c.text());
}

BOOST_AUTO_TEST_SUITE_END()
