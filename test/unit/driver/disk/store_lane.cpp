// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <initializer_list>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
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
    log_index commit;
    void save_commit(log_index i) { commit = i; }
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

using std::chrono::milliseconds;

driver::read_job const for_machine{{}, {1}, 1024, 1U << 20U};
driver::read_job const for_follower{core::load_request{}, {1}, 1, 1U << 20U};
driver::read_job const for_watcher{{}, {1}, 1, 1U << 20U, 7};

/// A disk at which a write is always staged, and whose readers always ask for more.
struct busy_disk {
    duration sync_takes;
    duration read_takes;
    std::size_t write_bytes = 10;
    lane_type lane{{}};
    instant now{};
    std::uint64_t last = 0;
    duration syncing{};
    duration longest_wait{};            ///< of a sync
    std::array<duration, 3> reading{};  ///< for the state machine, followers and watchers
    driver::read_job machine_read{};

    void write(std::size_t bytes) {
        std::vector<std::byte> const command(bytes);
        bytes_view const one[] = {command};
        lane.append(driver::seal_run({{1}, {++last}}, entry_kind::command, one));
    }
    /// Each read returns the first entry, of 10,000 bytes.
    void run(std::initializer_list<driver::read_job> readers) {
        lane.store().pieces = 0;
        write(10'000);
        call(lane);
        for (auto const& r : readers) lane.want(r);
        write(write_bytes);
        auto synced_at = now;
        for (int i = 0; i < 600; ++i) {
            BOOST_REQUIRE(lane.begin(false, now));
            lane.run();
            bool const syncs = !lane.store().staged();
            if (syncs) longest_wait = std::max(longest_wait, now - synced_at);
            now += syncs ? sync_takes : read_takes;
            auto const read = lane.end(now).read;
            if (syncs) {
                syncing += sync_takes;
                synced_at = now;
                write(write_bytes);
                continue;
            }
            if (read.is_for_machine()) machine_read = read;
            reading[read.is_for_machine() ? 0 : read.load ? 1 : 2] += read_takes;
            lane.want(read.is_for_machine() ? for_machine : read.load ? for_follower : for_watcher);
        }
    }
    auto percent(duration part) const { return 100 * part / now.time_since_epoch(); }
};

}  // namespace

// (rule: disk-is-shared)
BOOST_AUTO_TEST_CASE(steady_writes_starve_no_reader_and_readers_starve_no_write) {
    for (int const sync_ms : {1, 5, 80})
        for (int const read_ms : {1, 5, 500}) {
            BOOST_TEST_INFO_SCOPE("syncs of " << sync_ms << " ms, reads of " << read_ms << " ms");
            busy_disk d{.sync_takes = milliseconds{sync_ms}, .read_takes = milliseconds{read_ms}};
            d.run({for_machine, for_follower, for_watcher});
            BOOST_TEST(d.reading[0] / d.read_takes >= d.syncing / d.sync_takes);
            BOOST_TEST(d.percent(d.reading[1]) >= 7);
            BOOST_TEST(d.percent(d.reading[2]) >= 7);
            BOOST_TEST(d.percent(d.syncing) >= (read_ms <= sync_ms ? 35 : 0));
            BOOST_TEST(d.syncing / d.sync_takes >= 25);
            BOOST_TEST((d.longest_wait <= 3 * d.read_takes + d.sync_takes / 4));
        }
}

BOOST_AUTO_TEST_CASE(readers_take_turns_at_a_disk_without_writes) {
    lane_type lane{{}};
    lane.store().pieces = 0;
    for (auto const& reader : {for_machine, for_follower, for_watcher}) lane.want(reader);
    std::string turns;
    for (int i = 0; i < 6; ++i) {
        BOOST_REQUIRE(lane.begin(false, {}));
        lane.run();
        auto const read = lane.end({}).read;
        turns += read.is_for_machine() ? 'm' : read.load ? 'f' : 'w';
        lane.want(read);
    }
    BOOST_TEST(turns == "mfwmfw");
}

BOOST_AUTO_TEST_CASE(readers_get_twice_the_bytes_that_are_written) {
    for (auto const& reader : {for_follower, for_watcher}) {
        busy_disk d{
            .sync_takes = milliseconds{10}, .read_takes = milliseconds{1}, .write_bytes = 30'000};
        d.run({reader});
        auto const reads = (d.reading[1] + d.reading[2]) / d.read_takes;
        BOOST_TEST(reads >= 6 * (d.syncing / d.sync_takes - 1));
    }
}

BOOST_AUTO_TEST_CASE(a_read_for_the_state_machine_grows_while_it_is_shorter_than_a_sync) {
    busy_disk slow_syncs{.sync_takes = milliseconds{50}, .read_takes = milliseconds{1}};
    slow_syncs.run({for_machine});
    BOOST_TEST(slow_syncs.machine_read.entries_max == 128U << 10U);
    BOOST_TEST(slow_syncs.machine_read.bytes_max == 32U << 20U);
    busy_disk slow_reads{.sync_takes = milliseconds{1}, .read_takes = milliseconds{50}};
    slow_reads.run({for_machine});
    BOOST_TEST(slow_reads.machine_read.entries_max == for_machine.entries_max);
}

BOOST_AUTO_TEST_CASE(steady_reads_starve_neither_maintenance_nor_the_durable_mark) {
    lane_type lane{{}};
    lane.store().save_ballot({});
    BOOST_TEST(call(lane) == "maintain");
    BOOST_TEST(call(lane) == "sync");
    lane.want(for_follower);
    std::string calls;
    for (int i = 0; i < 8; ++i) {
        if (i == 6) lane.want_mark();
        auto const made = call(lane);
        if (made == "read") lane.want(for_follower);
        calls += made + " ";
    }
    BOOST_TEST(calls == "maintain read maintain read maintain read sync read ");
}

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
    BOOST_TEST(call(lane) == "read");
    BOOST_TEST(call(lane) == "sync");
    BOOST_TEST(call(lane) == "maintain");
    BOOST_TEST(call(lane) == "maintain");
    BOOST_TEST(call(lane) == "none");
}

// Otherwise a follower that was away would take the disk from the clients.
BOOST_AUTO_TEST_CASE(reads_for_a_follower_take_a_tenth_of_a_disk_that_others_use) {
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
    write(3, 300);  // so fast that two followers would never catch up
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

namespace {

struct overlapping_store : log_stores::memory {
    using memory::memory;
    bool throws = false;
    static bool confirm_sync() { return true; }
    bool submit_next_sync(int) const {
        return throws ? throw std::runtime_error{"no memory"} : true;
    }
};

/// A lane whose last syncs were slow, with write `last - 1` in its sync and `last` staged.
struct overlapping_lane {
    explicit overlapping_lane(duration sync_takes = milliseconds{1},
                              unsigned syncs = driver::turn_size::samples_min) {
        while (last < syncs) {
            write();
            BOOST_REQUIRE(lane.begin(false, {}));
            lane.run();
            lane.end(instant{sync_takes});
        }
        write();
        BOOST_REQUIRE(lane.begin(false, {}));
        write();
    }
    void write() {
        lane.begin_write({++last});
        bytes_view const one[1] = {};
        lane.append(driver::seal_run({{1}, {last}}, entry_kind::command, one));
    }

    driver::store_lane<overlapping_store> lane{{}};
    std::uint64_t last = 0;
};

}  // namespace

// (rule: one-write-stream)
BOOST_FIXTURE_TEST_CASE(an_early_sync_covers_only_what_was_staged_at_its_start, overlapping_lane) {
    BOOST_REQUIRE(lane.wants_overlap());
    lane.submit_next(-1, {});
    write();
    BOOST_TEST(!lane.wants_overlap());
    BOOST_TEST(lane.is_behind(3, 1000));
    BOOST_TEST(!lane.has_ended_early());
    BOOST_TEST(lane.end({}).upto.value == last - 2);
    BOOST_REQUIRE(lane.begin(false, {}));
    BOOST_TEST(lane.has_ended_early());
    BOOST_TEST(lane.end({}).upto.value == last - 1);
}

// Otherwise the store could not write its mark (rule: damage-is-no-torn-tail).
BOOST_FIXTURE_TEST_CASE(an_early_sync_ends_before_the_store_closes, overlapping_lane) {
    lane.submit_next(-1, {});
    lane.want_close();
    lane.end({});
    BOOST_REQUIRE(lane.begin(false, {}));
    BOOST_TEST(lane.end({}).upto.value == last);
    BOOST_REQUIRE(lane.begin(false, {}));
    BOOST_TEST((lane.call() == driver::disk_call::close));
}

// (rule: disk-is-shared)
BOOST_FIXTURE_TEST_CASE(no_sync_starts_early_before_a_read_or_on_a_fast_disk, overlapping_lane) {
    lane.want(for_follower);
    BOOST_TEST(!lane.wants_overlap());
    BOOST_TEST(!overlapping_lane{std::chrono::microseconds{100}}.lane.wants_overlap());
}

BOOST_AUTO_TEST_CASE(no_sync_starts_early_before_the_disk_is_measured) {
    for (unsigned const syncs : {0U, 1U})
        BOOST_TEST(!overlapping_lane(milliseconds{1}, syncs).lane.wants_overlap());
}

BOOST_FIXTURE_TEST_CASE(an_exception_of_an_early_sync_fails_the_current_one, overlapping_lane) {
    lane.store().throws = true;
    lane.submit_next(-1, {});
    BOOST_TEST(!lane.wants_overlap());
    BOOST_TEST(!lane.confirm());
    lane.run();
    BOOST_TEST(lane.end({}).bad.text == "the log store threw: no memory");
}

BOOST_AUTO_TEST_CASE(maintenance_that_fails_is_told) {
    lane_type lane{{}};
    lane.store().bad = {errc::store_io, "broken"};
    BOOST_REQUIRE(lane.begin(false, {}));
    lane.run();
    BOOST_TEST(lane.end({}).bad.text == "broken");
}

// (rule: committed-entries-stay)
BOOST_AUTO_TEST_CASE(a_commit_index_is_not_stored_before_the_term_in_which_it_was_learned) {
    lane_type lane{{}};
    lane.store().pieces = 0;
    lane.save_ballot({{4}, {}});
    lane.note_commit({10});
    BOOST_TEST(call(lane) == "sync");
    BOOST_TEST(lane.store().commit.value == 0U);
    lane.note_commit({10});
    lane.store().save_joined({1});
    BOOST_TEST(call(lane) == "sync");
    BOOST_TEST(lane.store().commit.value == 10U);
}

BOOST_AUTO_TEST_SUITE_END()
