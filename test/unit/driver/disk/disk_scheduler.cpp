// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/disk/disk_scheduler.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/time.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_disk_scheduler)

using namespace quorate;
using namespace std::chrono_literals;
using driver::disk_task;

namespace {

struct shipped_rules {
    using quorum = majority;
};

/// Plays the core, the machine's traits and the record.
struct recording_node {
    struct {
        struct {
            std::uint32_t level = 7;
        } era;
    } newest;
    std::uint32_t wanted = 0;
    std::uint32_t recorded = 0;
    failure write_error;
    driver::disk_scheduler tasks;

    auto const* configuration() const { return &newest; }
    static std::uint32_t usable(std::uint32_t level) { return level - 1; }
    bool extend_to(std::uint32_t level) {
        wanted = level;
        return recorded < wanted;
    }
    failure write() {
        if (!write_error) recorded = wanted;
        return write_error;
    }

    bool is_due(duration at, bool has_new_command = true) {
        return tasks.must_write_types<shipped_rules>(*this, *this, *this, has_new_command,
                                                     instant{at});
    }
    /// Returns the notice.
    std::string write_at(duration at) {
        BOOST_REQUIRE(tasks.begin_if(disk_task::types, is_due(at)));
        tasks.write_types(*this);
        tasks.end();
        return tasks.end_types(instant{at});
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(only_other_tasks_block_the_log) {
    driver::disk_scheduler tasks;
    BOOST_TEST(!tasks.begin_if(disk_task::space, false));
    BOOST_TEST((tasks.is_idle() && !tasks.blocks_log()));
    BOOST_TEST(tasks.begin_if(disk_task::space, true));
    BOOST_TEST(tasks.blocks_log());
    BOOST_TEST((tasks.end() == disk_task::space));
    BOOST_TEST(tasks.begin_if(disk_task::log, true));
    BOOST_TEST((!tasks.is_idle() && !tasks.blocks_log()));
}

BOOST_AUTO_TEST_CASE(a_requested_load_begins_once) {
    driver::disk_scheduler tasks;
    BOOST_TEST(!tasks.begin_load());
    tasks.request_load();
    BOOST_REQUIRE(tasks.begin_load());
    BOOST_TEST((tasks.end() == disk_task::load));
    BOOST_TEST(!tasks.begin_load());
}

BOOST_FIXTURE_TEST_CASE(the_usable_types_are_recorded_after_a_new_command, recording_node) {
    BOOST_TEST(!is_due(0s, false));
    BOOST_TEST(write_at(0s).empty());
    BOOST_TEST(recorded == 6U);
    BOOST_TEST(!is_due(0s));
}

BOOST_FIXTURE_TEST_CASE(a_series_of_failures_has_growing_pauses_and_one_notice, recording_node) {
    write_error = {errc::store_io, "no space"};
    BOOST_TEST(write_at(0ms).ends_with("will retry: no space"));
    BOOST_TEST(!is_due(9ms));
    BOOST_TEST(write_at(10ms).empty());
    BOOST_TEST(!is_due(29ms));
    write_error = {};
    BOOST_TEST(write_at(30ms).empty());

    ++newest.era.level;
    write_error = {errc::store_io, "read-only"};
    BOOST_TEST(write_at(30ms).ends_with("read-only"));
    BOOST_TEST(is_due(40ms));
}

BOOST_AUTO_TEST_SUITE_END()
