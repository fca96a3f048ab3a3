// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Leases in all interleavings (search/search.hpp): a leader may read alone, and no read is stale.
// Between two steps a second may pass, and does at each campaign. A lease of 1.5 s lasts longer
// than one of these, and the wait of the next leader ends within two. QUORATE_LONG=1 runs the
// larger scopes.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <protocol/search/scopes.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/term_policy.hpp>
#include <support/seeds.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(exhaustive_leases)

using namespace quorate;
using namespace std::chrono_literals;
using quorate_test::any_system;
using search::all_is_lawful;

namespace {

bool long_run() { return test::from_environment("QUORATE_LONG", 0) != 0; }

any_system const three{majority::of(1, 2, 3)};
auto const leased = three.with_lease(1500ms);
/// Elections need not meet.
any_system const split{flexible::of({.commit = 3, .elect = 1}, 1, 2, 3), 1500ms};

/// 1 leads already, and may commit and read.
template <class Terms = sequential_terms>
void no_read_is_stale(any_system const& q, std::vector<any_system> targets,
                      search::bounds const& b) {
    auto sc = search::changes<Terms>(q, std::move(targets));
    sc.led_by = 1;
    sc.has_leases = sc.disks_at_once = true;
    if (!long_run()) sc.states_most = 1'000'000;
    all_is_lawful(sc, b);
}

}  // namespace

// (rule: next-leader-waits)
// (rule: lease-counts-from-making)
BOOST_AUTO_TEST_CASE(another_node_is_elected) {
    no_read_is_stale(leased, {}, {.campaigns = 1, .proposals = 1, .reads = 1, .passes = 1});
    if (!long_run()) return;
    no_read_is_stale(leased, {},
                     {.campaigns = 1, .beats = 1, .proposals = 0, .reads = 1, .passes = 1});
    no_read_is_stale<distinct_terms>(split, {},
                                     {.campaigns = 1, .proposals = 1, .reads = 1, .passes = 1});
}

// (rule: opening-counts-as-receiving)
BOOST_AUTO_TEST_CASE(voters_restart_or_get_a_snapshot) {
    no_read_is_stale(leased, {}, {.campaigns = 1, .proposals = 1, .reads = 1, .crashes = 1});
    no_read_is_stale(leased, {},
                     {.campaigns = 1, .proposals = 1, .reads = 1, .drops = 1, .compactions = 1});
}

// (rule: target-need-not-wait)
// (rule: only-own-leases-are-given-up)
BOOST_AUTO_TEST_CASE(leaders_hand_over) {
    no_read_is_stale(leased, {},
                     {.campaigns = 0, .proposals = 1, .reads = 1, .transfers = 1, .passes = 1});
    no_read_is_stale(leased, {}, {.campaigns = 1, .proposals = 1, .reads = 1, .transfers = 1});
}

// (rule: leases-of-the-newest-configuration)
BOOST_AUTO_TEST_CASE(the_lease_or_the_voters_change) {
    auto const short_one = three.with_lease(10ms);
    search::bounds const one_change{.campaigns = 1, .proposals = 1, .reads = 1, .changes = 1};
    no_read_is_stale(leased, {short_one}, one_change);
    no_read_is_stale(short_one, {leased}, one_change);
    // Both decide for a while, and the longer lease counts for who leads next.
    auto const pair = any_system{majority::of(1, 2)}.with_lease(1500ms);
    auto const third = any_system{majority::of(3)}.with_lease(10ms);
    no_read_is_stale(pair, {third}, {.campaigns = 1, .proposals = 0, .reads = 1, .changes = 1});
}

BOOST_AUTO_TEST_SUITE_END()
