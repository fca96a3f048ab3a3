// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/own_store/sync_schedule.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_sync_schedule)

using quorate::driver::compaction_need;
using quorate::driver::sync_schedule;

namespace {

/// It has synced at the entries 50 and 60, of ten bytes each.
sync_schedule after_two_syncs(std::uint64_t log_bytes = 0) {
    sync_schedule s{100};
    for (std::uint64_t const at : {50U, 60U}) {
        s.begun({{1}, {at}}, 10 * at);
        s.ended(0);
    }
    s.take_limit({}, {60}, {});
    s.set_log({log_bytes, 1000});
    return s;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_sync_is_due_after_an_interval_a_snapshot_or_a_request) {
    auto s = after_two_syncs();
    BOOST_TEST(!s.is_due({69}, 690, {60}));
    BOOST_TEST(s.is_due({70}, 700, {}));
    BOOST_TEST(s.is_due({61}, 610, {61}));
    s.ask(compaction_need::soon);
    BOOST_TEST(s.take_limit({}, {61}, {}).value == 60U);
    BOOST_TEST(s.is_due({61}, 610, {}));
    BOOST_TEST(!s.is_due({60}, 600, {}));
    s.restart();
    BOOST_TEST(s.take_limit({}, {90}, {}).value == 0U);
}

BOOST_AUTO_TEST_CASE(a_sync_is_due_once_the_log_has_overtaken_a_fetched_snapshot) {
    auto s = after_two_syncs();
    s.on_fetch({65});
    BOOST_TEST(!s.is_due({64}, 640, {}));
    BOOST_TEST(s.is_due({65}, 650, {}));
}

BOOST_AUTO_TEST_CASE(the_entries_of_the_last_sync_stay_until_space_is_short) {
    sync_schedule s{100};
    s.begun({{1}, {60}}, 600);
    s.ended(0);
    BOOST_TEST(!s.is_due({60}, 600, {}));
    BOOST_TEST(s.take_limit({}, {60}, {}).value == 0U);
    s.ask(compaction_need::soon);
    BOOST_TEST(s.take_limit({}, {60}, {}).value == 60U);
}

BOOST_AUTO_TEST_CASE(silent_members_lose_their_entries_first_and_receivers_last) {
    auto const limit = [](compaction_need need, std::uint64_t log_bytes, std::uint64_t base = 0) {
        auto s = after_two_syncs(log_bytes);
        s.ask(need);
        return s.take_limit({base}, {65}, {.receivers = {30}, .present = {20}, .all = {10}}).value;
    };
    using enum compaction_need;
    BOOST_TEST(after_two_syncs().take_limit({}, {65}, {}).value == 50U);
    BOOST_TEST(limit(none, 700) == 10U);
    BOOST_TEST(limit(none, 750) == 20U);
    BOOST_TEST(limit(soon, 700) == 20U);
    BOOST_TEST(limit(urgent, 400) == 20U);
    BOOST_TEST(limit(urgent, 401) == 30U);
    BOOST_TEST(limit(none, 1000) == 20U);
    BOOST_TEST(limit(none, 1000, 20) == 60U);
}

BOOST_AUTO_TEST_CASE(a_snapshot_corrects_a_low_estimate) {
    quorate::driver::sync_schedule s{100};
    s.ended(1000);
    s.measured(1500);
    s.ended(1100);
    BOOST_TEST(s.state_bytes() == 1600U);
    s.measured(900);
    BOOST_TEST(s.state_bytes() == 1100U);
}

BOOST_AUTO_TEST_SUITE_END()
