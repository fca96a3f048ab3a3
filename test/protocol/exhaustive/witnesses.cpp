// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A witness in all interleavings (search/search.hpp). A leader leans if the witness is the first to
// answer its campaign, or after time has passed. Each search also checks that the cluster recovers,
// unless a running witness is ahead of the running servers.

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <protocol/search/scopes.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(exhaustive_witnesses)

using quorate::majority;
using quorate_test::any_system;
using search::all_is_lawful;

namespace {

any_system const two{majority::of(1, 2)};
any_system const three{majority::of(1, 2, 3)};

/// Node 3 is the witness.
template <class Terms = quorate::sequential_terms>
search::scope<Terms> witnessed(any_system const& q, std::vector<any_system> targets = {}) {
    auto sc = search::changes<Terms>(q, std::move(targets));
    sc.witness = 3;
    return sc;
}
template <class Terms>
search::scope<Terms> with_instant_disks(search::scope<Terms> sc, std::uint64_t led_by = 0) {
    sc.disks_at_once = true;
    sc.led_by = led_by;
    return sc;
}

}  // namespace

// (rule: witness-trails)
// (rule: lean-only-to-commit)
BOOST_AUTO_TEST_CASE(a_witness_is_ahead_only_while_the_cluster_is_exposed) {
    all_is_lawful(witnessed(three), {.campaigns = 1, .proposals = 1, .crashes = 1});
    all_is_lawful(with_instant_disks(witnessed(three), 1),
                  {.campaigns = 0, .beats = 3, .proposals = 2, .passes = 1});
}

// (rule: protected-is-proven)
// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(the_next_leader_reports_protection_truly) {
    all_is_lawful(with_instant_disks(witnessed(three)), {.campaigns = 2, .proposals = 1});
    auto const split = quorate::flexible::of({.commit = 2, .elect = 2}, 1, 2, 3);
    all_is_lawful(with_instant_disks(witnessed<quorate::distinct_terms>(split)),
                  {.campaigns = 1, .beats = 1, .proposals = 1, .compactions = 1});
}

BOOST_AUTO_TEST_CASE(a_witness_is_added_or_removed_or_a_server_is_replaced) {
    all_is_lawful(with_instant_disks(witnessed(two, {three}), 1),
                  {.campaigns = 1, .beats = 1, .proposals = 0, .changes = 1});
    all_is_lawful(with_instant_disks(witnessed(three, {two, majority::of(1), majority::of(2)})),
                  {.campaigns = 1, .proposals = 1, .changes = 1});
    auto lost_disk = with_instant_disks(witnessed(three, {three}));
    lost_disk.wiped = {2};
    all_is_lawful(lost_disk, {.campaigns = 2, .proposals = 0, .changes = 1});
}

BOOST_AUTO_TEST_CASE(the_search_omits_nothing_that_a_leaning_leader_depends_on) {
    auto const sc = with_instant_disks(witnessed(three));
    auto s = search_of(sc, {.campaigns = 1, .beats = 1, .proposals = 1, .passes = 1});
    s.keep_worlds();
    BOOST_TEST(s.run(search::bytes_most).exhausted);
    BOOST_TEST(s.twins_are_alike() == "");
}

BOOST_AUTO_TEST_SUITE_END()
