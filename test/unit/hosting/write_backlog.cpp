// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <quorate/hosting/detail/write_backlog.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_write_backlog)

using quorate::hosting::write_backlog;
using namespace std::chrono_literals;

namespace {

/// Callers of 100 groups. Each writes again when its write ends, or a millisecond after a refusal.
struct write_load {
    std::uint32_t callers = 60;  ///< of each group
    std::uint32_t option = 0;
    quorate::duration round_trip = 100ms;
    quorate::duration latency = 105ms;  ///< without queues
    quorate::duration cost = 1us;       ///< of a write, at the bottleneck
    bool is_late = false;
};
struct load_result {
    std::uint64_t rejected = 0;
    std::size_t peak = 0;        ///< of the pending writes
    std::size_t later_peak = 0;  ///< after the first second
};
load_result offer(write_load const& load) {
    write_backlog backlog{load.option};
    backlog.set_distance(load.round_trip, 1s);
    std::vector<std::uint32_t> groups(100);
    std::deque<std::pair<quorate::instant, std::uint32_t*>> writes;
    quorate::instant done{};
    load_result r;
    for (quorate::instant now{}; now < quorate::instant{3s}; now += 1ms) {
        backlog.advance(now, load.is_late);
        for (; !writes.empty() && writes.front().first <= now; writes.pop_front()) {
            auto const before = (*writes.front().second)--;
            backlog.on_change(before, before - 1);
        }
        for (auto& pending : groups) {
            for (; pending < load.callers && backlog.admits(pending); ++pending) {
                backlog.on_begun(pending, 1);
                backlog.on_change(pending, pending + 1);
                done = std::max(done + load.cost, now + load.latency);
                writes.emplace_back(done, &pending);
            }
            r.rejected += load.callers - pending;
        }
        r.peak = std::max(r.peak, writes.size());
        if (quorate::instant{1s} < now) r.later_peak = std::max(r.later_peak, writes.size());
    }
    return r;
}

}  // namespace

// (rule: host-bounds-pending-writes)
BOOST_AUTO_TEST_CASE(at_the_bound_only_a_group_without_pending_writes_takes_more) {
    write_backlog backlog{5};
    backlog.on_change(0, 2);
    backlog.on_change(0, 2);
    BOOST_TEST(backlog.admits(2));
    backlog.on_change(2, 3);
    BOOST_TEST(!backlog.admits(1));
    BOOST_TEST(backlog.admits(0));
    backlog.on_change(2, 0);
    BOOST_TEST(backlog.admits(3));
}

BOOST_AUTO_TEST_CASE(one_hot_group_does_not_use_up_the_bound) {
    write_backlog backlog{write_backlog::counted_max + 1};
    backlog.on_change(0, 60'000);
    BOOST_TEST(backlog.admits(60'000));
    backlog.on_change(0, 1);
    BOOST_TEST(!backlog.admits(1));
    backlog.on_change(60'000, write_backlog::counted_max - 1);
    BOOST_TEST(backlog.admits(1));
}

BOOST_AUTO_TEST_CASE(writes_that_only_wait_for_the_network_are_admitted) {
    BOOST_TEST(offer({}).rejected == 0U);
    BOOST_TEST(offer({.latency = 210ms}).rejected == 0U);  // forwarded
    BOOST_TEST(offer({.callers = 200}).rejected == 0U);
}

BOOST_AUTO_TEST_CASE(a_set_bound_a_short_link_or_a_late_timer_allows_nothing_for_the_network) {
    for (auto const& load :
         {write_load{.option = 1024}, write_load{.round_trip = {}}, write_load{.is_late = true}})
        BOOST_TEST(offer(load).peak <= 1024U + 100);
}

BOOST_AUTO_TEST_CASE(writes_that_stand_still_fill_the_backlog_at_any_distance) {
    write_backlog backlog{0};
    backlog.set_distance(5s, 1s);
    backlog.advance({}, false);
    int groups = 0;
    for (; groups < 100'000 && !backlog.is_full(); ++groups) {
        backlog.on_begun(0, 1);
        backlog.on_change(0, 1);
    }
    BOOST_TEST(groups == 8192);
    for (; 1024 < groups; --groups) backlog.on_change(1, 0);
    backlog.advance({}, false);
    BOOST_TEST(!backlog.is_full());
    backlog.advance(quorate::instant{500ms}, false);
    BOOST_TEST(backlog.is_full());
}

BOOST_AUTO_TEST_CASE(a_slow_cpu_or_disk_is_overload_on_a_long_link_too) {
    auto const r = offer({.cost = 200us});
    BOOST_TEST(r.rejected != 0U);
    BOOST_TEST(r.later_peak < 3000U);
}

BOOST_AUTO_TEST_SUITE_END()
