// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Random seeds for leases of 1.5 and 3 election timeouts, with clocks that run up to a tenth too
// fast or too slow, and processes that stop between two looks at them.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <optional>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/sim/campaign.hpp>
#include <quorate/sim/cluster.hpp>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/detail/simulation.hpp>
#include <support/seeds.hpp>
#include <vector>
#include "failing_run.hpp"

BOOST_AUTO_TEST_SUITE(sim_leases)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t nodes = 3;
constexpr auto timeout = 300ms;  // of an election, in all runs

/// A change may take the lease away, or bring another one.
struct subject : sim::default_subject {
    using quorum = leased<majority>;
    static std::optional<quorum> draw_system(sim::random& dice, std::vector<node_id> const& ids) {
        duration const leases[] = {0ms, timeout, 3 * timeout / 2, 3 * timeout};
        auto const all = majority::make(ids);
        return all ? quorum::make(*all, leases[dice.below(std::size(leases))]) : std::nullopt;
    }
};

sim::report run(sim::replay const& r) {
    auto const lease = r.seed % 2 == 0 ? 3 * timeout / 2 : 3 * timeout;
    leased<majority> const q{majority{sim::first_ids(nodes)}, lease};
    return sim::basic_simulation<subject>{r, q}.run();
}

}  // namespace

// (rule: next-leader-waits)
// (rule: clock-behind-the-mail)
// (rule: what-was-told-is-kept)
BOOST_AUTO_TEST_CASE(no_read_is_stale_and_no_two_nodes_are_in_office_that_was_told) {
    auto const only = test::replay_from_environment(nodes);
    auto c = test::new_campaign();
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 2;
    if (only) c.one(*only, run);
    else c.go(first, seeds, run, [](sim::campaign const&) {});
    BOOST_TEST(!c.failed.has_value(), test::told(c, "sim_leases", nodes));
    if (c.failed || only) return;
    auto const& sum = c.sum;
    std::cout << "leases: " << sim::describe(sum) << std::endl;
    // A run that did nothing proves nothing.
    BOOST_TEST(c.passed());
    BOOST_TEST(sum.elections >= 2 * seeds);
    BOOST_TEST(sum.clients.reads >= 10 * seeds);
    if (seeds < 100) return;  // too few for bounds near the mean
    BOOST_TEST(sum.elections >= 3 * seeds);
    BOOST_TEST(sum.clients.reads >= 100 * seeds);
}

BOOST_AUTO_TEST_CASE(leases_hold_with_a_witness) {
    auto const c = test::runs_with_witnesses(25, run);
    BOOST_REQUIRE_MESSAGE(!c.failed, test::told(c, "sim_leases", nodes));
    BOOST_TEST(c.sum.witnesses.blanks >= 10 * (c.sum.runs / 10));
}

// Each read may renew the lease by an entry, and nobody writes anything else.
BOOST_AUTO_TEST_CASE(a_cluster_that_is_only_read_keeps_no_old_log) {
    sim::cluster_options o;
    o.core.election_timeout = timeout;
    o.core.heartbeat_interval = timeout / 5;
    o.segment_bytes = o.snapshot_log_bytes = 16U << 10U;
    sim::basic_cluster<subject> c{1, o, {majority{sim::first_ids(nodes)}, timeout}};
    c.start_all();
    BOOST_REQUIRE(c.run_while(20s, [&] { return c.leader() != 0; }));
    for (int i = 0; i < 600; ++i) {
        if (c.leader() != 0) c.read(c.leader());
        c.run_for(100ms);
    }
    BOOST_TEST(c.status(c.leader()).commit.value > 100U);
    c.settle(20s);
    BOOST_TEST(c.oracle().violation() == "");
}

BOOST_AUTO_TEST_SUITE_END()
