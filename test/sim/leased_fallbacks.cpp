// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Fallbacks between systems with leases, under clocks that drift by a tenth. No engine of CI has
// both a lease and election quorums that cannot commit, so this file compiles its own.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <optional>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <sim/fallback_run.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(sim_leased_fallbacks)

using namespace quorate;

namespace {

struct subject : sim::default_subject {
    using quorum = leased<threshold_tree>;
    static quorum system(threshold_tree const& tree, sim::random& dice) {
        return {tree, std::chrono::milliseconds{sim::pick(dice, 0, 300, 450, 900)}};
    }
    static std::optional<quorum> draw_system(sim::random& dice, std::vector<node_id> const& ids) {
        return system(fallback_runs::draw_counting(dice, ids), dice);
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(fallbacks_keep_the_promises_of_leases) {
    fallback_runs::require_coverage(fallback_runs::run_seeds<subject>("sim_leased_fallbacks", 4));
}

BOOST_AUTO_TEST_SUITE_END()
