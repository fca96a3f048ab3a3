// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Fallbacks under faults. Those with leases need another engine: see leased_fallbacks.cpp.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/sim/cluster.hpp>
#include <support/kinds.hpp>
#include <vector>
#include "fallback_run.hpp"
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_fallbacks)

using namespace quorate;
using std::chrono::seconds;

namespace {

template <class Terms>
struct subject : sim::default_subject {
    using quorum = quorate_test::any_kind<Terms>;
    using terms = Terms;
    static quorum system(threshold_tree const& tree, sim::random&) { return tree; }
    static std::optional<quorum> draw_system(sim::random& dice, std::vector<node_id> const& ids) {
        return quorum{fallback_runs::draw_counting(dice, ids)};
    }
};

}  // namespace

// (rule: election-quorums-commit) (rule: only-an-order-falls-back)
BOOST_AUTO_TEST_CASE(fallbacks_lose_no_write_and_leave_no_read_stale) {
    fallback_runs::require_coverage(
        fallback_runs::run_seeds<subject<sequential_terms>>("sim_fallbacks", 8));
}

BOOST_AUTO_TEST_CASE(no_election_quorum_commits_with_distinct_terms) {
    auto counts = fallback_runs::run_seeds<subject<distinct_terms>>("sim_fallbacks", 100);
    BOOST_TEST(counts["success"] == 0U);
}

// The election quorum needs the full disk, whether it is the leader's or a follower's.
BOOST_AUTO_TEST_CASE(a_fallback_succeeds_with_a_full_disk) {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        auto o = quorate_test::options(5);
        o.disk_reserve_bytes = 16U << 20U;
        sim::basic_cluster<subject<sequential_terms>> c{seed, o, fallback_runs::first_system(1)};
        c.start_all();
        c.run_for(seconds{3});
        BOOST_REQUIRE(c.outcome(c.write(1), seconds{5}) == sim::ending::applied);
        auto const lose_site = [&] {
            for (std::size_t const n : {4U, 5U}) c.crash_now(n, sim::crash::power);
        };
        auto& full = c.disk(1 + seed % 2);
        c.run_for(seconds{1});
        if (seed % 2 == 0) lose_site();  // or node 1 would be spared, and so lack entries
        full.faults.bytes_max = full.bytes() + o.disk_reserve_bytes / (seed <= 3 ? 2 : 8);
        c.run_for(seconds{2});
        lose_site();
        std::optional<error_code> result;
        c.membership().fall_back(1, majority::of(1, 2, 3),
                                 [&](error_code ec, change_report const&) { result = ec; });
        c.run_while(seconds{20}, [&] { return result.has_value(); });
        BOOST_TEST((result == error_code{}), "seed " << seed);
        c.settle(seconds{30});
        BOOST_TEST(c.oracle().violation() == "");
    }
}

BOOST_AUTO_TEST_SUITE_END()
