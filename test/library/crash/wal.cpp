// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <span>
#include <string>
#include <support/log_facts.hpp>
#include "make_wal.hpp"

BOOST_AUTO_TEST_SUITE(crash_wal)

using namespace quorate;
using namespace quorate::testing;
using test::make_wal;

namespace {

constexpr std::size_t store_batch_bytes = log_stores::disk_log<crash_files>::batch_bytes_max;

/// Plays a script on a disk; false if it did not come to its end.
bool play_on(crash_disk& d, std::span<crash_step const> script, crash_history& h) {
    auto make = [&] { return make_wal(crash_files{d}); };
    return play(
        make, [&] { return !d.dead; }, script, h);
}

/// What the kit says of one power loss.
void judge(crash_disk d, crash_history const& h, auto const& keep, std::string const& where) {
    d.lose_power(keep);
    auto make = [&] { return make_wal(crash_files{d}); };
    auto cut = [&] { d.lose_power([](std::size_t) { return false; }); };
    crash_findings findings;
    crash_judge{make, cut, h, where, findings}.judge(h);
    for (auto const& finding : findings.list()) BOOST_ERROR(finding);
}

}  // namespace

// (rule: truncation-is-a-record)
BOOST_AUTO_TEST_CASE(the_write_ahead_log_passes_the_kit) {
    crash_counts counts;
    crash_scope scope;
    scope.exhaustive_up_to = 10;
    for (auto const& finding : log_store_crash_suite(make_wal, scope, &counts))
        BOOST_ERROR(finding);
    BOOST_TEST(counts.states() > 15000U);
    std::cout << "wal: " << counts.states() << " crash states: " << counts.power_losses
              << " power losses at " << counts.changes << " changes (" << counts.sampled_points
              << " with more subsets than were tried), " << counts.kills << " kills, "
              << counts.failures << " failures, " << counts.second_crashes
              << " crashes in the opening after a crash\n";
}

BOOST_AUTO_TEST_CASE(a_sync_that_spans_segments_claims_no_batch_that_was_not_synced) {
    // Two batches, each larger than a segment. The name of the second segment proves the first
    // batch durable. Here are thousands of unsynced sectors, of which the kit would try each.
    constexpr crash_step script[] = {crash_steps::append(1, 1, store_batch_bytes),
                                     crash_steps::append(1, 1, store_batch_bytes),
                                     crash_steps::sync};
    std::uint64_t dice = 3;
    std::uint64_t n = 0;
    for (;; ++n) {
        crash_disk d;
        d.crash_at = n;
        crash_history h;
        if (play_on(d, script, h)) break;
        auto const where = "power lost in change " + std::to_string(n);
        for (bool keep : {false, true})
            judge(
                d.clone(), h, [keep](std::size_t) { return keep; }, where);
        for (int draw = 0; draw < 4; ++draw)
            judge(
                d.clone(), h, [&](std::size_t) { return (codecs::splitmix64(dice) & 1U) != 0; },
                where);
    }
    BOOST_TEST(n >= 4U);  // at least a write and a sync of each batch were interrupted
}

// (rule: cut-tail-stays-cut)
BOOST_AUTO_TEST_CASE(a_tail_that_was_cut_never_comes_back) {
    // Z64: of a batch that no sync covered a part survives; one of the same length is written in
    // its stead.
    constexpr crash_step script[] = {crash_steps::append(1, 1, 400), crash_steps::sync,
                                     crash_steps::append(1, 1, 1000), crash_steps::sync};
    crash_scope scope;
    scope.script = script;
    for (auto const& finding : log_store_crash_suite(make_wal, scope)) BOOST_ERROR(finding);
}

// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_crash_while_segments_go_leaves_the_log) {
    // Each pair of entries fills a segment. Two syncs of an idle log in a row would be one mark.
    constexpr auto entries = crash_steps::append(1, 2, 1900);
    constexpr auto sync = crash_steps::sync;
    constexpr crash_step script[] = {
        entries, sync, entries, sync, entries, sync, entries, sync,
        // Three segments go, one with each mark; the last compaction leaves nothing.
        crash_steps::compact(5), sync, sync, crash_steps::ballot(2), sync, sync,
        crash_steps::compact(8), sync, sync, crash_steps::ballot(3), sync, sync,
        // The new entries replace others. The segments with those go in the next opening.
        crash_steps::append(3, 2, 1900), sync, crash_steps::append(3, 2, 1900), sync,
        crash_steps::truncate(8), sync, crash_steps::append(4, 1, 1900), sync, crash_steps::reopen,
        crash_steps::append(4, 2, 1900), sync, crash_steps::reset(5, 4), sync, crash_steps::reopen,
        crash_steps::ballot(6), sync};
    crash_disk d;
    crash_history h;
    BOOST_REQUIRE(play_on(d, script, h));
    BOOST_TEST(
        std::ranges::count_if(d.paths(), [](auto const& p) { return p.ends_with(".wal"); }) <= 3);
    crash_scope scope;
    scope.script = script;
    scope.draws = 16;
    for (auto const& finding : log_store_crash_suite(make_wal, scope)) BOOST_ERROR(finding);
}

// (rule: spares-are-older)
BOOST_AUTO_TEST_CASE(a_crash_while_a_segment_is_used_again_leaves_the_log) {
    // One entry fills more than half of a segment.
    constexpr auto entry = crash_steps::append(1, 1, 2500);
    constexpr auto sync = crash_steps::sync;
    constexpr crash_step script[] = {
        entry, sync, entry, sync, entry, sync, crash_steps::compact(2), sync, sync,
        crash_steps::ballot(2), sync,
        // A segment that was large enough is a spare now. The next one is made of it, and gets
        // other entries.
        crash_steps::append(2, 1, 2500), sync, crash_steps::truncate(3),
        crash_steps::append(3, 1, 300), sync};
    crash_disk d;
    crash_history h;
    BOOST_REQUIRE(play_on(d, std::span{script}.first(11), h));
    auto const spare = d.find("d/next.spare");
    BOOST_REQUIRE(spare);
    d.kill();
    BOOST_REQUIRE(play_on(d, std::span{script}.subspan(11), h));
    BOOST_TEST(std::ranges::any_of(d.paths(), [&](auto const& path) {
        return path.ends_with(".wal") && d.find(path) == spare;
    }));
    crash_scope scope;
    scope.script = script;
    for (auto const& finding : log_store_crash_suite(make_wal, scope)) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_flipped_bit_below_a_mark_is_refused_and_named) {
    crash_disk clean;
    crash_history h;
    BOOST_REQUIRE(play_on(clean, crash_steps::everything, h));
    clean.kill();
    {
        // Another open and close put a mark behind everything, and merge nothing away.
        auto s = make_wal(crash_files{clean});
        BOOST_REQUIRE(!s.open(crash_request).second);
        s.close();
    }
    std::size_t refused = 0;
    std::size_t harmless = 0;
    for (auto const& path : clean.paths()) {
        if (!path.ends_with(".wal")) continue;
        for (std::size_t offset = 0; offset < clean.bytes(path).size(); ++offset) {
            auto d = clean.clone();
            d.find(path)->damage(offset, std::byte{1} << (offset % 8));
            auto s = make_wal(crash_files{d});
            auto const [r, f] = s.open(crash_request);
            if (!f) {
                failure error;
                BOOST_TEST((facts_of(s, r, error) == h.states.back()),
                           path << " " << offset << ": a silent loss");
                ++harmless;
                continue;
            }
            ++refused;
            auto const says = f.text.find(path) == 0 && f.text.find("offset ") != std::string::npos;
            BOOST_TEST(says, f.text);
            if (f.code == errc::store_version) continue;
            BOOST_TEST(
                (f.code == errc::store_corrupt && f.text.find("log index ") != std::string::npos),
                f.text);
        }
    }
    std::cout << "wal: " << refused << " flipped bits refused, " << harmless
              << " behind the end harmless\n";
    BOOST_TEST(refused > 6000);
}

BOOST_AUTO_TEST_CASE(damage_of_the_last_batch_before_its_mark_costs_at_most_that_batch) {
    // What no log can tell from a torn tail; doc/contributing/formats/wal.md admits it.
    crash_disk clean;
    crash_history h;
    BOOST_REQUIRE(play_on(clean, crash_steps::everything, h));
    clean.kill();
    std::size_t refused = 0;
    std::size_t cost_a_batch = 0;
    for (auto const& path : clean.paths()) {
        if (!path.ends_with(".wal")) continue;
        for (std::size_t offset = 4096; offset < clean.bytes(path).size(); offset += 3) {
            auto d = clean.clone();
            d.find(path)->damage(offset, std::byte{0x80});
            auto s = make_wal(crash_files{d});
            auto const [r, f] = s.open(crash_request);
            failure error;
            auto const facts = f ? log_facts{} : facts_of(s, r, error);
            bool const lost = !f && facts == h.states[h.states.size() - 2];
            refused += bool{f};
            cost_a_batch += lost;
            BOOST_TEST((f || lost || facts == h.states.back()), path << " " << offset);
        }
    }
    BOOST_TEST(refused > 1000U);     // what lies below the mark
    BOOST_TEST(cost_a_batch > 10U);  // and what the page admits does happen
}

BOOST_AUTO_TEST_SUITE_END()
