// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: snapshot-where-the-log-ends)
// Logs that are cut at their front, and snapshots for whoever needs what is gone, in all
// interleavings (search/search.hpp). QUORATE_LONG=1 runs the larger scopes.

#include <boost/test/unit_test.hpp>
#include <protocol/search/scopes.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/term_policy.hpp>
#include <support/seeds.hpp>

BOOST_AUTO_TEST_SUITE(exhaustive_snapshots)

using namespace quorate;
using search::all_is_lawful;
using search::changes;

namespace {

bool long_run() { return test::from_environment("QUORATE_LONG", 0) != 0; }
auto const one = majority::of(1);
auto const second = majority::of(2);
auto const two = majority::of(1, 2);
auto const three = majority::of(1, 2, 3);

}  // namespace

BOOST_AUTO_TEST_CASE(whoever_is_behind_the_log_of_the_next_leader_gets_a_snapshot) {
    all_is_lawful("cluster 3", three, {.campaigns = 2, .proposals = 0, .compactions = 1});
    all_is_lawful("cluster 3", three,
                  {.campaigns = 1, .proposals = 0, .crashes = 1, .compactions = 1});
    if (!long_run()) return;
    all_is_lawful("cluster 3", three, {.campaigns = 2, .proposals = 1, .compactions = 1});
    all_is_lawful("cluster 3", three,
                  {.campaigns = 2, .proposals = 0, .crashes = 1, .compactions = 1});
}

BOOST_AUTO_TEST_CASE(a_new_member_gets_a_snapshot) {
    all_is_lawful(changes(one, {two}),
                  {.campaigns = 1, .proposals = 0, .crashes = 1, .changes = 1, .compactions = 1});
    all_is_lawful(changes(one, {two}),
                  {.campaigns = 2, .proposals = 0, .changes = 1, .compactions = 2});
    all_is_lawful(changes(one, {second}),
                  {.campaigns = 2, .proposals = 0, .crashes = 1, .changes = 1, .compactions = 1});
    all_is_lawful(changes(two, {second}),
                  {.campaigns = 2, .proposals = 0, .crashes = 1, .changes = 1, .compactions = 1});
}

// The first members are gone and come back: what says that they may campaign must not be cut off.
BOOST_AUTO_TEST_CASE(whoever_has_arrived_stays_so) {
    all_is_lawful(changes(one, {second, one}),
                  {.campaigns = 1, .proposals = 0, .changes = 2, .compactions = 2});
}

// Node 1 leads and changes the membership alone. Node 2 does so, too, at the same index, and 1 gets
// that as a snapshot. (test/protocol/scripts/installed_configuration.txt is such a history.)
// (rule: install-replaces-the-log)
BOOST_AUTO_TEST_CASE(an_index_names_a_configuration_within_one_log_only) {
    auto sc = changes(sets::of({{1, 2}, {1, 3}, {2, 3}}),
                      {sets::of({{1, 2}}), sets::of({{1, 2}, {2, 3}})});
    sc.led_by = 1;
    sc.disks_at_once = true;
    if (!long_run()) sc.states_most = 1'500'000;
    all_is_lawful(sc, {.campaigns = 1, .proposals = 1, .changes = 2, .compactions = 1});
}

BOOST_AUTO_TEST_SUITE_END()
