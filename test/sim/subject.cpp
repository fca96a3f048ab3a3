// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a user puts into the simulated world: a machine, a quorum system, a log store of their own.

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <quorate/sim/campaign.hpp>
#include <quorate/sim/detail/simulation.hpp>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>
#include "journal.hpp"

BOOST_AUTO_TEST_SUITE(sim_subject)

using namespace quorate;

namespace {

/// Counts, with one of two mistakes.
struct flawed_counter {
    enum class flaw { counts_with_all_others, begins_elsewhere };
    static inline flaw has{};
    static inline std::uint64_t total = 0;
    static inline std::uint64_t made = 0;

    using command = std::uint64_t;
    struct result {  // without ==: its encoding is compared
        std::uint64_t total = 0;
    };
    std::uint64_t value = has == flaw::begins_elsewhere ? ++made : 0;

    result apply(command c) {
        if (has == flaw::counts_with_all_others) return {++total};
        value += c;
        return {};
    }
    void save(writer& out) const { out.u64(value); }
    void load(reader& in) { value = in.u64(); }
};
struct number_workload {
    static std::uint64_t command(sim::random&, std::uint64_t number, std::size_t) { return number; }
};
struct flawed_subject : sim::default_subject {
    using machine = flawed_counter;
    using workload = number_workload;
};

std::string violation_of(flawed_counter::flaw flaw) {
    flawed_counter::has = flaw;
    return sim::basic_simulation<flawed_subject>{1}.run().violation;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_machine_and_a_quorum_system_of_ones_own_live_in_it) {
    auto sum = sim::report::none();
    for (std::uint64_t seed = 1; seed <= test::stories(20); ++seed) {
        auto const q = flexible::of({.commit = 3, .elect = 2}, 1, 2, 3, 4);
        auto const r = sim::basic_simulation<quorate_test::journal_subject>{seed, q}.run();
        BOOST_TEST(r.violation == "", "seed " << seed << ": " << r.violation);
        sum += r;
    }
    BOOST_TEST(sum.clients.acknowledged >= 20 * test::stories(20));
}

BOOST_AUTO_TEST_CASE(seeds_run_with_any_quorum_type_and_change_its_members) {
    using subject = quorate_test::journal_subject;
    auto const rule = rule_of({1, 2, 3}, [](votes v) { return v.has(1) && v.count() >= 2; });
    auto const with_rule = sim::run_seeds<subject>(1, 12, rule);
    for (auto const& c : {with_rule, sim::run_seeds<subject>(1, 12)}) {
        if (c.failed) BOOST_ERROR(describe(*c.failed));
        BOOST_TEST(c.sum.changes.done != 0U);
        BOOST_TEST(c.sum.changes.skipped == 0U);
    }
    BOOST_CHECK_THROW(sim::run_seeds<subject>(1, 1, majority::of(1, 2, 4)), std::invalid_argument);
}

BOOST_AUTO_TEST_CASE(a_machine_that_gives_another_result_on_another_node_is_caught) {
    auto const found = violation_of(flawed_counter::flaw::counts_with_all_others);
    BOOST_TEST(
        found.find("a result that differs from that of a separate copy") != std::string::npos,
        found);
}

BOOST_AUTO_TEST_CASE(a_machine_that_becomes_another_on_another_node_is_caught) {
    auto const found = violation_of(flawed_counter::flaw::begins_elsewhere);
    BOOST_TEST(found.find("its state differs from the expected one") != std::string::npos, found);
}

BOOST_AUTO_TEST_SUITE_END()
