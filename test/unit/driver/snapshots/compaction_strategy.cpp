// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/snapshots/compaction_strategy.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_compaction_strategy)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct both_strategies {
    driver::compaction_strategy regular{100};
    driver::compaction_strategy database{{.log_bytes = 100, .election_timeout = 1s}};
    snapshot_id older{{{1}, {10}}, {}};
    snapshot_id newest{{{1}, {20}}, {}};
    instant now{1s};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_long_log_makes_no_snapshot_of_a_database_due, both_strategies) {
    BOOST_TEST(regular.schedule().is_due(100, now));
    BOOST_TEST(!database.schedule().is_due(1'000'000'000, now));
}

BOOST_FIXTURE_TEST_CASE(a_compacted_log_needs_a_snapshot_unless_there_is_a_database,
                        both_strategies) {
    regular.start({5}, false);
    database.start({5}, true);
    BOOST_TEST(regular.schedule().is_due(0, now));
    BOOST_TEST(!database.schedule().is_due(0, now));
}

BOOST_FIXTURE_TEST_CASE(a_database_does_not_rely_on_its_older_snapshot, both_strategies) {
    regular.schedule().begin(newest, older);
    database.schedule().begin(newest, older);
    BOOST_TEST(regular.compaction_index({30}).value == 10U);
    BOOST_TEST(database.compaction_index({30}).value == 0U);
    BOOST_TEST(regular.lose(older));
    BOOST_TEST(!database.lose(older));
    BOOST_TEST(database.lose(newest));
}

BOOST_FIXTURE_TEST_CASE(a_failed_save_is_postponed_until_its_retry, both_strategies) {
    BOOST_TEST((regular.postponed_until(now, 0) == instant::max()));
    regular.schedule().failed(now);
    BOOST_TEST((regular.postponed_until(now, 0) == instant{2s}));
}

BOOST_AUTO_TEST_SUITE_END()
