// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// An operator restarts nodes and hosts, transfers the leadership and changes the membership (O44).
// (rule: removed-node-is-told) (rule: only-real-progress-counts) (rule: ready-voters-lead)

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <exception>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <support/routine.hpp>
#include <support/seeds.hpp>
#include "operated_clusters.hpp"

BOOST_AUTO_TEST_SUITE(sim_routine)

namespace {

/// Runs one seed in ten.
template <class Nodes>
void run_seeds() {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const count =
        only != 0 ? 1 : test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 10;
    std::map<std::string_view, std::uint64_t> runs_with;
    for (auto seed = first; seed < first + count; ++seed) {
        std::set<std::string_view> reached;
        quorate_test::operated<Nodes> cluster{seed};
        try {
            cluster.begin();
            quorate_test::routine{cluster, cluster.dice(), reached}.run();
        } catch (std::exception const& e) {
            BOOST_ERROR("QUORATE_SEED=" << seed << ": " << e.what() << cluster.describe());
        }
        for (auto const situation : reached) ++runs_with[situation];
    }
    for (std::string_view const situation : {"removed node", "repeated change", "replaying leader"})
        BOOST_TEST(count / 25 <= runs_with[situation], situation << " is too rare");
}

}  // namespace

BOOST_AUTO_TEST_CASE(on_nodes) { run_seeds<quorate_test::routine_nodes>(); }
BOOST_AUTO_TEST_CASE(on_hosts) { run_seeds<quorate_test::routine_hosts>(); }

BOOST_AUTO_TEST_SUITE_END()
