// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <list>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <quorate/testing/snapshot_store_crash_suite.hpp>
#include <quorate/testing/snapshot_store_suite.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>
#include "findings.hpp"
#include "table_store.hpp"

BOOST_AUTO_TEST_SUITE(testing_store_mistakes)

using namespace quorate;
using quorate_test::expect_finding;
using table_stores::mistake;

namespace {

struct world {
    mistake what;
    table_stores::database db{};
    table_stores::store store() { return {db, what}; }
    static void crash() {}
};

std::vector<std::string> findings_of_suite(mistake what) {
    std::list<world> worlds;
    return testing::log_store_suite([&] { return worlds.emplace_back(world{what}).store(); });
}
std::vector<std::string> findings_of_restarts(mistake what) {
    return testing::log_store_restart_suite([what] { return world{what}; });
}

/// No suite may call a store that is not open.
struct no_misuse {
    no_misuse() { table_stores::store::misuses = 0; }
    no_misuse(no_misuse const&) = delete;
    no_misuse& operator=(no_misuse const&) = delete;
    ~no_misuse() { BOOST_TEST(table_stores::store::misuses == 0); }
};

struct planted {
    mistake what;
    char const* words;
};
constexpr planted mistakes[] = {
    {mistake::never_opens, "open: must succeed, but failed: the table exists already"},
    {mistake::opens_only_once, "open: must succeed, but failed: the table exists already"},
    {mistake::throws_in_open, "must not throw, but threw: no such table"},
    {mistake::always_creates, "must_exist must fail with store_not_found"},
    {mistake::takes_any_node, "must fail with store_foreign"},
    {mistake::overwrites_identity, "IDs that were stored before"},
    {mistake::always_reports_created, "created = false"},
    {mistake::stores_start_with_next_sync, "must store the new `start` itself"},
    {mistake::takes_last_from_rows, "an empty log that ends at that entry"},
    {mistake::binds_once, "must replace an earlier cluster ID"},
    {mistake::signed_ids, "64 unsigned bits"},
    {mistake::signed_joined, "also in_repair"},
    {mistake::little_endian_keys, "keys must sort as numbers"},
    {mistake::decimal_keys, "keys must sort as numbers"},
    {mistake::one_term_per_run, "begins inside an appended run"},
    {mistake::one_kind_per_run, "in the middle of an appended run"},
    {mistake::base_as_c_string, "which may be zeros"},
    {mistake::syncs_only_with_entries, "save_ballot: must store a term without a vote"},
    {mistake::deletes_after_inserts, "each once and in their order"},
    {mistake::swaps_without_clearing, "each once and in their order"},
    {mistake::end_sync_clears_staged, "after a change during a sync"},
    {mistake::end_sync_covers_staged, "release: must keep entries that are not synced yet"},
    {mistake::truncates_one_too_many, "truncate_after(i) must keep entry i"},
    {mistake::truncation_spares_cache, "load: must return no entry that truncate_after"},
    {mistake::compacts_one_too_few, "no entries for an index that compact_to removed"},
    {mistake::compacts_backwards, "the highest entry passed to compact_to"},
    {mistake::reset_keeps_later_rows, "reset_to: must also drop the entries after its base"},
    {mistake::reset_clears_all_tables, "a reset must keep the saved term and vote"},
    {mistake::ignores_empty_base, "the base {0, 0}"},
    {mistake::read_obeys_bytes_max_strictly, "read: must return the first entry even if"},
    {mistake::load_obeys_bytes_max_strictly, "load: must return the first entry even if"},
    {mistake::read_skips_gaps, "must be consecutive"},
    {mistake::read_ignores_entries_max, "more entries than requested"},
    {mistake::truncation_keeps_durable, "a durable one that truncate_after removed"},
    {mistake::truncation_keeps_taken, "truncated during a sync"},
    {mistake::reset_keeps_durable, "after reset_to an index before"},
    {mistake::releases_what_is_syncing, "between begin_sync and end_sync"},
};

/// Its other functions must not be called.
struct closed_snapshots : snapshot_stores::memory {
    std::pair<found_snapshots, failure> open() const {
        if (throws) throw std::runtime_error{"no bucket"};
        return {{}, {errc::store_io, "no bucket"}};
    }
    std::vector<snapshot_id> list() const { return misuse(std::vector<snapshot_id>{}); }
    failure begin(snapshot_head const&, draft&) { return misuse(failure{errc::store_io, ""}); }
    failure receive(snapshot_head const& head, snapshot_digest const&, draft& out) {
        return begin(head, out);
    }
    template <class Result>
    static Result misuse(Result result) {
        ++table_stores::store::misuses;
        return result;
    }

    bool throws = false;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_correct_store_passes, no_misuse) {
    for (auto const& finding : findings_of_suite(mistake::none)) BOOST_ERROR(finding);
    for (auto const& finding : findings_of_restarts(mistake::none)) BOOST_ERROR(finding);
}

BOOST_FIXTURE_TEST_CASE(both_suites_name_each_mistake, no_misuse) {
    for (auto const& [what, words] : mistakes) {
        expect_finding(findings_of_suite(what), words);
        expect_finding(findings_of_restarts(what), words);
    }
}

BOOST_FIXTURE_TEST_CASE(some_mistakes_need_a_second_store, no_misuse) {
    expect_finding(findings_of_restarts(mistake::takes_no_lock), "must fail with store_locked");
    auto const found = findings_of_restarts(mistake::ballot_stored_by_close);
    expect_finding(found, "with crashes: save_ballot: must store");
    expect_finding(found, "it differs from the last sync in `ballot`");
}

BOOST_FIXTURE_TEST_CASE(the_crash_suite_reports_a_store_that_does_not_open, no_misuse) {
    world w{mistake::never_opens};
    auto const make = [&](testing::crash_files) { return w.store(); };
    expect_finding(testing::log_store_crash_suite(make), "the table exists already");
    w.what = mistake::throws_in_open;
    expect_finding(testing::log_store_crash_suite(make), "threw: no such table");
}

BOOST_FIXTURE_TEST_CASE(the_snapshot_suites_report_a_store_that_does_not_open, no_misuse) {
    for (bool const throws : {false, true}) {
        auto const make = [throws](auto...) { return closed_snapshots{{}, throws}; };
        expect_finding(testing::snapshot_store_suite(make), "no bucket");
        expect_finding(testing::snapshot_store_crash_suite(make), "no bucket");
    }
}

BOOST_AUTO_TEST_SUITE_END()
