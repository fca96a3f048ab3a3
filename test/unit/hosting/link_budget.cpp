// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <quorate/hosting/detail/link_budget.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_link_budget)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t mib = 1U << 20U;

/// Groups that send entries to host 2, which acknowledges the messages in their order.
struct busy_link {
    struct sender {
        std::uint64_t unsent = 0;
        std::uint64_t in_flight = 0;
        hosting::link_budget::account account = 0;
    };

    void batch(std::uint64_t number) {
        auto& g = groups[number];
        budget.settle(g.account, [&](node_id) { return g.in_flight; });
        while (g.unsent != 0) {
            auto const room = budget.take_room({number}, g.account, {2});
            if (room == 0) break;
            auto const bytes = std::min({std::max(room, entry_bytes), mib, g.unsent});
            budget.on_sent(g.account, {2}, bytes);
            wire.emplace_back(number, bytes);
            g.unsent -= bytes;
            g.in_flight += bytes;
            peak = std::max(peak, queued += bytes);
        }
        budget.pass({number});
    }
    void write(std::uint64_t number, std::uint64_t bytes) {
        groups[number].unsent += bytes;
        batch(number);
    }
    void deliver(std::uint64_t bytes) {
        for (std::uint64_t done = 0; done < bytes && !wire.empty(); wire.pop_front()) {
            auto const [number, size] = wire.front();
            done += size;
            queued -= size;
            groups[number].in_flight -= size;
            batch(number);
            for (auto due = budget.take_due(); !due.empty(); due = budget.take_due())
                for (group_id const group : due) batch(group.value);
        }
    }

    hosting::link_budget budget{64 * mib, group_options{}.core.inflight_bytes_max};
    std::uint64_t entry_bytes = 1000;
    std::vector<sender> groups = std::vector<sender>(2001);
    std::deque<std::pair<std::uint64_t, std::uint64_t>> wire;
    std::uint64_t queued = 0;
    std::uint64_t peak = 0;
};

}  // namespace

// (rule: links-budget-their-bytes)
BOOST_AUTO_TEST_CASE(thousands_of_groups_catch_up_within_half_of_the_queue) {
    for (auto const entry : {mib / 16, mib}) {
        busy_link l;
        l.entry_bytes = entry;
        for (std::uint64_t g = 1; g <= 2000; ++g) l.write(g, 2 * entry);
        l.deliver(UINT64_MAX);
        BOOST_TEST((32 * mib <= l.peak && l.peak < 32 * mib + entry));
        BOOST_TEST(
            std::ranges::all_of(l.groups, [](auto& g) { return g.unsent + g.account == 0; }));
    }
}

BOOST_FIXTURE_TEST_CASE(a_small_write_does_not_wait_until_the_others_have_caught_up, busy_link) {
    for (std::uint64_t g = 2; g <= 1000; ++g) write(g, 100 * mib);
    write(1, 100);
    BOOST_TEST(budget.take_room({1}, 0, {3}) != 0U);
    deliver(34 * mib);
    BOOST_TEST(groups[1].unsent == 0U);
}

BOOST_FIXTURE_TEST_CASE(groups_that_no_longer_need_their_turns_pass_them_on, busy_link) {
    for (std::uint64_t g = 1; g <= 100; ++g) write(g, mib);
    for (std::uint64_t g = 1; g < 100; ++g) groups[g].unsent = 0;
    deliver(mib);
    BOOST_TEST(groups[100].unsent == 0U);
}

BOOST_FIXTURE_TEST_CASE(one_group_queues_little_on_a_short_link, busy_link) {
    write(1, 1000 * mib);
    for (instant now{}; now < instant{30s}; now += 100ms) {
        deliver(3 * mib);
        budget.advance(now, 100ms, {});
    }
    BOOST_TEST(peak == mib);
}

BOOST_FIXTURE_TEST_CASE(a_set_window_is_open_from_the_start, busy_link) {
    budget = {64 * mib, 48 * mib};
    write(1, 100 * mib);
    BOOST_TEST(queued == 48 * mib);
}

BOOST_FIXTURE_TEST_CASE(a_new_connection_has_the_whole_budget, busy_link) {
    for (std::uint64_t g = 1; g <= 100; ++g) write(g, mib);
    budget.forget({2});
    groups[1].in_flight = queued = 0;
    for (std::uint64_t g = 1; g <= 100; ++g) batch(g);
    BOOST_TEST(queued == 32 * mib);
}

BOOST_FIXTURE_TEST_CASE(only_acknowledgements_widen_the_window_of_a_long_link, busy_link) {
    hosting::link_distances distances;
    distances.on_pulse({2}, {{1}, 0, {900'000'000}}, instant{1s}, false);
    write(1, mib);
    budget.advance(instant{1s}, 100ms, distances);
    deliver(mib);
    write(1, 10 * mib);
    BOOST_TEST(queued == 2 * mib);
    budget.settle(groups[1].account, [](node_id) { return std::nullopt; });
    BOOST_TEST(budget.take_room({1}, 0, {2}) == 2 * mib);
    budget.advance(instant{1s}, 100ms, distances);
    budget.advance(instant{2s}, 100ms, distances);
    BOOST_TEST(budget.take_room({1}, 0, {2}) == mib);
}

BOOST_AUTO_TEST_SUITE_END()
