// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/entry_batch.hpp>
#include <quorate/driver/store_lane.hpp>
#include <quorate/log_stores/memory.hpp>
#include <stdexcept>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_store_lane)

using namespace quorate;

namespace {

struct maintained_store : log_stores::memory {
    using memory::memory;
    int pieces = 4;  ///< of maintenance that are left
    failure bad;
    bool is_maintenance_due() const { return pieces != 0; }
    failure maintain() { return --pieces, bad; }
    static bool submit_sync(int) { throw std::runtime_error{"no memory"}; }
};

using lane_type = driver::store_lane<maintained_store>;

/// Makes the next call, and names it.
std::string call(lane_type& lane, instant begin = {}, instant end = {}) {
    if (!lane.begin(false, begin)) return "none";
    lane.run();
    return to_string(lane.end(end).what);
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_busy_store_is_maintained_once_between_two_syncs_and_an_idle_one_goes_on) {
    lane_type lane{{}};
    auto const sync = [&] {
        lane.store().save_ballot({});
        return call(lane);
    };
    BOOST_TEST(sync() == "maintain");
    BOOST_TEST(sync() == "sync");
    BOOST_TEST(sync() == "maintain");
    lane.want({{}, {1}, 1, 1});
    BOOST_TEST(call(lane) == "sync");
    BOOST_TEST(call(lane) == "maintain");
    BOOST_TEST(call(lane) == "read");
    BOOST_TEST(call(lane) == "maintain");
    BOOST_TEST(call(lane) == "none");
}

// Otherwise a follower that was away would take the disk from the clients.
BOOST_AUTO_TEST_CASE(reads_for_a_follower_take_a_tenth_of_a_disk_that_others_use) {
    using std::chrono::milliseconds;
    lane_type lane{{}};
    lane.store().pieces = 0;
    auto const at = [](int ms) { return instant{milliseconds{ms}}; };
    auto const write = [&](std::uint64_t index, std::size_t bytes) {
        std::vector<std::byte> const command(bytes);
        bytes_view const one[] = {command};
        lane.append(driver::seal_run({{1}, {index}}, entry_kind::command, one));
    };
    write(1, 1000);
    BOOST_TEST(call(lane, at(1), at(2)) == "sync");
    for (int i = 0; i < 5; ++i) lane.want({core::load_request{}, {1}, 1, 1U << 20U});
    BOOST_TEST(call(lane, at(10), at(12)) == "read");
    BOOST_TEST(call(lane, at(12), at(14)) == "read");  // nobody else needs the disk
    write(2, 100);
    BOOST_TEST(call(lane, at(14), at(15)) == "sync");
    BOOST_TEST(call(lane, at(31)) == "none");
    BOOST_TEST((lane.deadline() == at(32)));
    BOOST_REQUIRE(lane.begin(false, at(32)));
    lane.run();
    BOOST_TEST(lane.end(at(33)).read.bytes_max == 256U << 10U);
    write(3, 1000);  // so fast that the follower would never catch up
    BOOST_TEST(call(lane, at(33), at(34)) == "sync");
    BOOST_TEST(call(lane, at(34), at(36)) == "read");
    write(4, 100);
    BOOST_TEST(call(lane, at(36), at(36)) == "sync");
    BOOST_TEST(call(lane, at(36), at(36)) == "none");
    lane.want({core::load_request{}, {1}, 1, 1U << 20U});
    BOOST_TEST(call(lane, at(100), at(1100)) == "read");  // the disk hung
    write(5, 100);
    BOOST_TEST(call(lane, at(1100), at(1100)) == "sync");
    BOOST_TEST((lane.deadline() == at(1200)));
}

BOOST_AUTO_TEST_CASE(a_sync_is_submitted_unless_the_last_one_was_slow) {
    using std::chrono::milliseconds;
    lane_type lane{{}};
    lane.store().pieces = 0;
    auto const offers = [&](milliseconds takes) {
        lane.store().save_ballot({});
        BOOST_REQUIRE(lane.begin(false, {}));
        bool const may = lane.may_submit();
        lane.run();
        lane.end(instant{takes});
        return may;
    };
    BOOST_TEST(offers(milliseconds{1}));
    BOOST_TEST(offers(milliseconds{50}));
    BOOST_TEST(!offers(milliseconds{1}));
    BOOST_TEST(offers(milliseconds{1}));
    lane.want({{}, {1}, 1, 1});
    BOOST_REQUIRE(lane.begin(false, {}));
    BOOST_TEST(!lane.may_submit());
}

// The store may have taken a part of its records, so no sync may follow and call them durable.
BOOST_AUTO_TEST_CASE(an_exception_of_a_submitted_sync_is_its_failure) {
    lane_type lane{{}};
    lane.store().pieces = 0;
    lane.begin_write({1});
    lane.store().save_ballot({});
    BOOST_REQUIRE(lane.begin(false, {}));
    BOOST_TEST(!lane.submit(-1));
    lane.run();
    auto const answer = lane.end({});
    BOOST_TEST(answer.bad.text == "the log store threw: no memory");
    BOOST_TEST(!answer.upto);
}

BOOST_AUTO_TEST_CASE(maintenance_that_fails_is_told) {
    lane_type lane{{}};
    lane.store().bad = {errc::store_io, "broken"};
    BOOST_REQUIRE(lane.begin(false, {}));
    lane.run();
    BOOST_TEST(lane.end({}).bad.text == "broken");
}

BOOST_AUTO_TEST_SUITE_END()
