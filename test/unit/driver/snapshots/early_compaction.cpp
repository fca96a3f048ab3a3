// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/snapshots/early_compaction.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_early_compaction)

using namespace quorate;
using namespace std::chrono_literals;
using step = driver::early_compaction::step;
using driver::compaction_need;

BOOST_AUTO_TEST_CASE(a_large_state_is_saved_for_a_short_log_only_if_that_is_urgent) {
    driver::early_compaction early;
    driver::early_compaction::facts now{
        .has_new_entries = true, .new_bytes = 99, .state_bytes = 800};
    early.ask(compaction_need::soon);
    BOOST_TEST((early.next(now, {}) == step::verify));
    now.keeps_only_newest = true;
    BOOST_TEST((early.next(now, {}) == step::none && !early.is_asked()));

    early.on_saved({}, 1s);
    early.ask(compaction_need::urgent);
    BOOST_TEST((early.next(now, instant{3s}) == step::none));
    BOOST_TEST((early.deadline(instant{3s}) == instant{4s}));
    BOOST_TEST((early.next(now, instant{4s}) == step::save));
    BOOST_TEST((early.next({}, instant{5s}) == step::verify));

    now.is_held = true;
    early.ask(compaction_need::forced);
    BOOST_TEST((early.next(now, instant{5s}) == step::none));
}

BOOST_AUTO_TEST_SUITE_END()
