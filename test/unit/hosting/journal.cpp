// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <support/journal_rig.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_journal)

using namespace quorate;
using hosting::journal;
using journal_rig::host_facts;
using log_stores::memory;
using testing::make_run;

namespace {

/// So small that images span several entries, and are moved often.
constexpr journal::limits tight{.slack_bytes = 1000, .entry_bytes = 300};

host_facts facts(journal const& j) {
    failure error;
    auto all = journal_rig::facts_of(j, error);
    BOOST_REQUIRE_MESSAGE(!error, error.text);
    return all;
}
journal opened(memory& store, journal::limits limits = tight) {
    journal j{limits};
    auto const f = journal_rig::open(j, store);
    BOOST_REQUIRE_MESSAGE(!f, f.text);
    return j;
}

/// Keeps all that a crash could leave of a store: its content after each staging call.
struct prefixes {
    void append(entry_run run) { extended().append(std::move(run)); }
    void compact_to(log_base base) { extended().compact_to(std::move(base)); }
    void bind_cluster(cluster_id c) { extended().bind_cluster(c); }
    memory& extended() { return all.emplace_back(memory{all.back()}); }

    std::vector<memory> all;
};

}  // namespace

// (rule: cut-follows-images)
BOOST_AUTO_TEST_CASE(a_crash_while_a_group_is_moved_does_not_lose_it) {
    memory store;
    auto j = opened(store);
    j.create({1}, {1, 1});
    j.append(*j.images().find({1}), make_run(1, 1, 5, 200));
    j.hand_over(store);
    j.create({2}, {2, 2});
    j.hand_over(store);
    auto const idle = facts(j).at({1});

    for (std::uint64_t term = 1; term <= 200; ++term)
        j.save_ballot(*j.images().find({2}), {{term}, {}});
    prefixes crashes{{store}};
    j.hand_over(crashes);
    BOOST_REQUIRE(store.base() < crashes.all.back().base());
    for (auto& left : crashes.all) {
        auto const found = facts(opened(left));
        BOOST_REQUIRE(found.contains({1}));
        BOOST_REQUIRE(found.at({1}) == idle);
    }
}

// (rule: images-are-whole)
BOOST_AUTO_TEST_CASE(any_crash_leaves_a_state_that_the_groups_had_since_the_last_sync) {
    std::uint64_t seed = 1;
    std::uint64_t moved = 0;
    memory store;
    for (int life = 0; life < 40; ++life) {
        auto j = opened(store);
        for (int sync = 0; sync < 8; ++sync) {
            std::vector<host_facts> states{facts(j)};
            for (int i = 0; i < 5; ++i) {
                journal_rig::change_something(j, seed);
                states.push_back(facts(j));
            }
            prefixes crashes{{store}};
            j.hand_over(crashes);
            store = crashes.all.back();
            if (sync != 7) continue;
            for (auto& left : crashes.all)
                BOOST_REQUIRE(std::ranges::count(states, facts(opened(left))) != 0);
            BOOST_REQUIRE(facts(opened(store)) == states.back());
            store = crashes.all[codecs::splitmix64(seed) % crashes.all.size()];
        }
        moved += j.figures().moved_bytes;
    }
    BOOST_TEST(moved > 10000U);
}

BOOST_AUTO_TEST_CASE(a_long_run_stays_within_three_times_the_live_bytes_and_the_slack) {
    constexpr journal::limits limits{.slack_bytes = 20000, .entry_bytes = 1000};
    std::uint64_t seed = 2;
    memory store;
    auto j = opened(store, limits);
    j.create({9}, {9, 9});  // is never written again
    j.append(*j.images().find({9}), make_run(1, 1, 20, 200));
    std::uint64_t written = 0;
    for (int sync = 0; sync < 3000; ++sync) {
        for (int i = 0; i < 4; ++i) journal_rig::change_something(j, seed);
        do j.hand_over(store);
        while (j.is_cleaning());
        auto const now = j.figures();
        BOOST_REQUIRE(now.live_bytes == j.images().weight());
        BOOST_REQUIRE(store.bytes() <= now.bytes);
        // The log begins with the whole entry in which the oldest image begins, and the newest
        // entry gets its header after the cleaning.
        auto const rounding = limits.entry_bytes + entry_header_size + 64;
        BOOST_REQUIRE(now.bytes <= 3 * now.live_bytes + limits.slack_bytes + rounding);
        entry_runs newest;
        static_cast<void>(store.load(store.last(), 1, 0, newest));
        written += driver::count_bytes(newest);
    }
    BOOST_TEST(j.figures().moved_bytes > 0U);
    BOOST_TEST(j.figures().moved_bytes < written);
    BOOST_TEST((facts(opened(store)) == facts(j)));
}

BOOST_AUTO_TEST_CASE(a_state_counts_as_live_until_a_file_replaces_it) {
    memory store;
    auto j = opened(store);
    j.create({1}, {1, 1});
    auto& image = *j.images().find({1});
    j.append(image, make_run(1, 1, 5, 10));
    j.compact_to(image, testing::make_base({{1}, {2}}), journal_rig::make_state({{1}, {2}}, 5000));
    j.hand_over(store);
    BOOST_TEST(j.figures().live_bytes > 5000U);
    BOOST_TEST(opened(store).figures().live_bytes == j.figures().live_bytes);
    BOOST_TEST(!j.last_base());
    j.compact_to(image, testing::make_base({{1}, {4}}));
    BOOST_TEST(j.figures().live_bytes < 1000U);
    BOOST_TEST((j.last_base() == j.last()));
}

BOOST_AUTO_TEST_CASE(the_log_of_a_host_without_groups_is_cut_entirely) {
    memory store;
    auto j = opened(store);
    j.create({1}, {1, 1});
    j.append(*j.images().find({1}), make_run(1, 1, 5, 200));
    j.hand_over(store);
    j.drop(*j.images().find({1}));
    j.hand_over(store);
    BOOST_TEST(store.bytes() == 0U);
    BOOST_TEST(j.figures().bytes + j.figures().live_bytes == 0U);
    BOOST_TEST(opened(store).images().empty());
}

BOOST_AUTO_TEST_CASE(a_long_run_of_entries_is_split_over_entries_of_the_log) {
    memory store;
    auto j = opened(store);
    j.create({1}, {1, 1});
    j.append(*j.images().find({1}), make_run(1, 1, 100, 50));
    j.hand_over(store);
    entry_runs runs;
    BOOST_TEST(store.load({2}, 1000, 1U << 20U, runs) > 15U);
    for (auto const& run : runs) BOOST_TEST(run.bytes.size() < 3 * tight.entry_bytes);
    BOOST_TEST((facts(opened(store)) == facts(j)));
}

BOOST_AUTO_TEST_CASE(a_small_entry_does_not_keep_the_buffer_in_which_it_came) {
    memory store;
    auto j = opened(store);
    j.create({1}, {1, 1});
    auto const buffer = make_run(1, 1, 100, 50);
    j.append(*j.images().find({1}), sub_run(buffer, 0, 1));
    BOOST_TEST(buffer.bytes.unique());
}

BOOST_AUTO_TEST_CASE(a_log_without_label_or_with_other_entries_is_corrupt) {
    auto const verdict = [](memory store) {
        journal j{tight};
        return journal_rig::open(j, store).code;
    };
    memory unlabeled;
    unlabeled.append(make_run(1, 1, 1, 20));
    BOOST_TEST((verdict(unlabeled) == errc::store_corrupt));
    memory store;
    opened(store).hand_over(store);
    BOOST_TEST((verdict(store) == errc::ok));
    store.append(make_run(1, store.last().value + 1, 1, 0, entry_kind::blank));
    BOOST_TEST((verdict(store) == errc::store_corrupt));
}

BOOST_AUTO_TEST_CASE(a_pending_change_survives_cleaning_and_ends_with_a_new_cluster) {
    using hosting::pending_change;
    pending_change const pending{pending_change::kind::destruction, 0, {{{2}, "h"}}};
    memory store;
    auto j = opened(store);
    for (std::uint64_t group = 1; group <= 3; ++group) {
        j.create({group}, {group, 1});
        j.bind_cluster(*j.images().find({group}), {group, 2});
        j.save_pending({group}, pending);
    }
    for (std::uint64_t term = 1; term <= 400; ++term) {
        j.save_ballot(*j.images().find({2}), {{term}, {}});
        j.hand_over(store);
        if (term % 100 == 0) j = opened(store);
    }
    BOOST_REQUIRE(log_index{300} < store.base().index);
    j.bind_cluster(*j.images().find({2}), {7, 7});  // as the recovery of a lost quorum does
    j.drop(*j.images().find({3}));
    j.hand_over(store);
    auto const again = opened(store);
    for (std::uint64_t group = 1; group <= 3; ++group) {
        BOOST_TEST((j.pending({group}) == (group == 1 ? pending : pending_change{})));
        BOOST_TEST((again.pending({group}) == j.pending({group})));
    }
    BOOST_TEST(again.figures().live_bytes == j.figures().live_bytes);
}

BOOST_AUTO_TEST_SUITE_END()
