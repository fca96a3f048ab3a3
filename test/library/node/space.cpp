// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: limits-reject-before-the-append)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/admin/readiness.hpp>
#include <string>
#include <variant>
#include <vector>
#include "node_cluster.hpp"

/// Nodes whose disks run low, and whose logs have a limit.
BOOST_AUTO_TEST_SUITE(node_space)

using namespace quorate_test;
using quorate::disk_level;

namespace {

/// A command adds so many bytes to the state, or removes them.
struct pile {
    using command = std::int64_t;
    using result = void;
    void apply(command n) { bytes.resize(static_cast<std::size_t>(std::ssize(bytes) + n), 'x'); }
    static bool frees_space(command n) { return n < 0; }
    void save(quorate::writer& out) const { out(bytes); }
    void load(quorate::reader& in) { in(bytes); }
    std::string bytes;
};

constexpr std::uint64_t mebibyte = 1U << 20U;
constexpr std::uint64_t limit = 2000;

/// A base class, so that the lines outlive the nodes.
struct notices {
    std::vector<std::string> lines;
    int chunks_sent = 0;
};
struct piles : notices, basic_cluster<test_policies, pile> {
    piles() {
        for (std::uint64_t id = 1; id <= 3; ++id) {
            auto o = options(id, *this);
            o.observer.lines = &lines;
            o.transport.on_send = [this](quorate::parcel const& p) {
                auto const* const r = std::get_if<quorate::messages::chunk_reply>(&p.message.body);
                if (r && r->number < r->snapshot.digest.chunks) ++chunks_sent;
            };
            make(id, std::move(o));
        }
        BOOST_REQUIRE(bootstrap());
    }
    error_code write(std::uint64_t at, std::int64_t n) {
        outcome_of_call<void> one;
        (*this)[at].async_propose(n, one.handler());
        BOOST_REQUIRE(until([&] { return one.calls != 0; }));
        return one.ec;
    }
    std::size_t read(std::uint64_t at) {
        outcome_of_call<std::size_t> one;
        (*this)[at].async_read([](pile const& m) { return m.bytes.size(); }, one.handler());
        BOOST_REQUIRE(until([&] { return one.calls != 0; }));
        return one.ec ? 0 : one.value;
    }
    error_code take_snapshot(std::uint64_t at) {
        outcome_of_call<quorate::snapshot_report> taken;
        (*this)[at].async_take_snapshot(taken.handler());
        BOOST_REQUIRE(until([&] { return taken.calls != 0; }));
        return taken.ec;
    }
    /// Waits until the node has measured it, and has told its leader.
    void leave_free(std::uint64_t id, std::uint64_t bytes) {
        disk(id).space = {bytes, 10'000 * mebibyte};
        pass(1300ms);
    }
    void leave_all_free(std::uint64_t bytes) {
        for (std::uint64_t id = 1; id <= 3; ++id) disk(id).space = {bytes, 10'000 * mebibyte};
        pass(1500ms);
    }
    /// The follower misses this write, and will need a snapshot once it is connected again.
    void write_past(std::uint64_t lagging, std::int64_t n) {
        auto const at = leader();
        isolate(lagging);
        for (auto const change : {n, std::int64_t{0}}) {
            BOOST_REQUIRE(!write(at, change));
            BOOST_REQUIRE(!take_snapshot(at));
        }
    }
    bool has_said(char const* text) const {
        return std::ranges::any_of(
            lines, [&](std::string const& line) { return line.find(text) != std::string::npos; });
    }
};

}  // namespace

// (rule: full-disks-are-spared)
BOOST_AUTO_TEST_CASE(low_disks_warn_and_then_reject_all_writes_but_those_that_free_space) {
    piles c;
    c.leave_all_free(400 * mebibyte);
    BOOST_TEST(c.has_said("will soon reject writes"));
    BOOST_TEST(!c.write(1, 10));

    c.leave_all_free(200 * mebibyte);
    for (std::uint64_t id = 1; id <= 3; ++id) {
        BOOST_TEST((c[id].status().disk.level == disk_level::full));
        BOOST_TEST(c.write(id, 1) == error_code{errc::store_full});
        BOOST_TEST(!c.write(id, -1));
    }
    BOOST_TEST(c.read(c.follower()) == 7U);
    BOOST_TEST(!c.take_snapshot(1));

    c.leave_all_free(10 * mebibyte);
    BOOST_TEST(c.write(c.leader(), -1) == error_code{errc::store_full});
    auto const leader = c.leader();
    c.destroy(leader);
    auto const other = leader % 3 + 1;
    BOOST_TEST(c.until([&] { return c.read(other) == 7U; }));  // a new leader's entry commits
    c.leave_all_free(1000 * mebibyte);
    BOOST_TEST(!c.write(other, 1));
}

BOOST_AUTO_TEST_CASE(a_member_with_a_full_disk_does_not_lead_and_lags_until_it_has_room) {
    for (bool const is_leader : {true, false}) {
        piles c;
        auto const low = is_leader ? c.leader() : c.follower();
        c.leave_free(low, 200 * mebibyte);
        c.pass(500ms);
        auto const leader = c.leader();
        BOOST_REQUIRE(leader != low);
        auto const last = c[low].status().last_index;
        c.disk(leader).log_limit = limit;
        for (int i = 0; i < 100; ++i) BOOST_REQUIRE(!c.write(i % 2 == 0 ? leader : low, 1));
        BOOST_TEST(c.read(low) == 0U);  // rejected
        c[leader].async_transfer_leadership({6 - leader - low}, [](auto&&...) {});
        c.pass(500ms);
        BOOST_TEST(c.leader() == 6 - leader - low);
        BOOST_TEST(c[low].status().last_index.value == last.value);
        BOOST_TEST(last.value < c[leader].status().base.value);
        c.leave_free(low, 1000 * mebibyte);
        BOOST_TEST(c.read(low) == 100U);
    }
}

// (rule: full-members-take-smaller-snapshots)
BOOST_AUTO_TEST_CASE(a_full_member_gets_only_a_snapshot_that_fits_and_is_smaller) {
    piles c;
    auto const leader = c.leader();
    auto const low = c.follower();
    auto const change_and_compact = [&](std::int64_t n) {
        for (auto const change : {n, std::int64_t{0}}) {
            BOOST_REQUIRE(!c.write(leader, change));
            BOOST_REQUIRE(!c.take_snapshot(leader));
        }
        c.pass(1300ms);
    };
    BOOST_REQUIRE(!c.write(low, 8000));
    BOOST_REQUIRE(!c.take_snapshot(low));
    c.leave_free(low, 200 * mebibyte);
    auto const last = c[low].status().last_index;
    change_and_compact(-100);
    BOOST_TEST(c[low].status().last_index.value == last.value);

    c.leave_free(low, 64 * mebibyte + 1000);  // nearly exhausted
    change_and_compact(-6900);
    BOOST_TEST(c[low].status().last_index.value == last.value);

    // The old snapshot is all that keeps it full.
    c.leave_free(low, 256 * mebibyte + 4000);
    BOOST_REQUIRE(!c.write(leader, 1));
    c.pass(1300ms);
    BOOST_TEST((c[low].status().disk.level < disk_level::full));
    BOOST_TEST(c.read(low) == 1001U);
}

// (rule: copies-reserve-their-bytes)
BOOST_AUTO_TEST_CASE(a_snapshot_that_does_not_fit_is_refused_before_it_is_sent) {
    piles c;
    auto const small = c.follower();
    c.disk(small).space = {20'000, 24'000};
    c.write_past(small, 24'000);
    c.pass(1300ms);
    c.reconnect(small);
    c.pass(30s);
    BOOST_TEST(c.chunks_sent == 0);
    BOOST_TEST(quorate::service::why_not_ready(c[small].status())
                   .starts_with("no snapshot was received: the disk lacks 1 MiB"));
    auto const refusals = std::ranges::count_if(
        c.lines, [](std::string const& line) { return line.starts_with("no snapshot was"); });
    BOOST_TEST(refusals == 4);  // after pauses of 3, 6 and 12 s
    c.leave_free(small, 1000 * mebibyte);
    c.pass(3s);
    BOOST_TEST(c.chunks_sent != 0);
    BOOST_TEST(c.until([&] { return !c[small].status().snapshots.failure; }));
    BOOST_TEST(c.read(small) == 24'000U);
}

BOOST_AUTO_TEST_CASE(a_save_is_judged_by_its_true_size) {
    piles c;
    auto const at = c.leader();
    auto const save_on_exhausted_disk = [&](std::int64_t change) {
        c.leave_all_free(1000 * mebibyte);
        BOOST_REQUIRE(!c.write(at, change));
        c.leave_all_free(2000);
        return c.take_snapshot(at);
    };
    auto const refusal = save_on_exhausted_disk(4000);
    BOOST_TEST(refusal == error_code{errc::store_full});
    BOOST_TEST(quorate::message_of(refusal).starts_with("the disk lacks 1 MiB"));
    c.leave_all_free(1000 * mebibyte);
    BOOST_REQUIRE(c.until([&] { return 4000 < c[at].status().snapshots.bytes; }));
    BOOST_TEST(!save_on_exhausted_disk(-3000));
}

BOOST_AUTO_TEST_CASE(leaders_whose_disks_fill_in_turn_keep_handing_over) {
    piles c;
    for (int turn = 0; turn < 24; ++turn) {
        auto const low = c.leader();
        c.leave_free(low, 200 * mebibyte);
        c.pass(500ms);
        BOOST_REQUIRE(c.leader() != low);
        c.leave_free(low, 1000 * mebibyte);
    }
}

BOOST_AUTO_TEST_CASE(calls_for_entries_that_a_full_member_lacks_complete) {
    piles c;
    auto const low = c.follower();
    c.leave_free(low, 200 * mebibyte);
    BOOST_REQUIRE(!c.write(c.leader(), 1));
    outcome_of_call<std::size_t> read;
    c[low].async_read([](pile const& m) { return m.bytes.size(); },
                      quorate::at_least{c[c.leader()].seen()}, read.handler());
    error_code watched;
    c[low].async_changes(c[low].seen(), quorate::confirm_after{10ms},
                         [&](error_code ec, auto&&) { watched = ec; });
    BOOST_TEST(c.until([&] { return read.calls != 0 && watched; }));
    BOOST_TEST(read.ec == error_code{errc::queue_full});
    BOOST_TEST(watched == error_code{errc::queue_full});
    for (auto const& ec : {read.ec, watched})
        BOOST_TEST(quorate::message_of(ec).starts_with("this node's disk is full"));
}

BOOST_AUTO_TEST_CASE(an_exhausted_member_gets_no_backlog_while_another_member_is_down) {
    piles c;
    auto const leader = c.leader();
    auto const low = c.follower();
    c.leave_free(low, 10 * mebibyte);
    auto const last = c[low].status().last_index;
    BOOST_REQUIRE(!c.write(leader, 5));
    c.destroy(6 - leader - low);
    c.pass(2100ms);
    BOOST_TEST(c[low].status().last_index.value == last.value);
    BOOST_TEST(c.read(leader) == 5U);
    c.leave_free(low, 1000 * mebibyte);
    BOOST_TEST(!c.write(leader, 1));
}

BOOST_AUTO_TEST_CASE(a_full_disk_that_the_quorum_needs_catches_up_and_takes_deletions) {
    piles c;
    auto const leader = c.leader();
    auto const low = c.follower();
    c.leave_free(low, 200 * mebibyte);
    BOOST_TEST(!c.write(leader, 5));
    c.destroy(6 - leader - low);
    c.pass(2100ms);
    BOOST_TEST(c.write(leader, 1) == error_code{errc::store_full});
    BOOST_TEST(!c.write(leader, -1));
    BOOST_TEST(c.read(low) == 4U);
}

BOOST_AUTO_TEST_CASE(the_disk_keeps_room_for_a_snapshot_and_is_not_measured_per_write) {
    piles c;
    auto const leader = c.leader();
    auto const before = c.disk(leader).measurements;
    for (int i = 0; i < 20; ++i) BOOST_REQUIRE(!c.write(leader, 200));
    BOOST_TEST(c.disk(leader).measurements <= before + 1);
    BOOST_REQUIRE(!c.take_snapshot(leader));
    c.leave_free(leader, 256 * mebibyte + 3000);
    BOOST_TEST((c[leader].status().disk.level == disk_level::full));
}

// (rule: compaction-comes-first)
BOOST_AUTO_TEST_CASE(a_full_disk_keeps_one_snapshot_which_shrinks_with_the_state) {
    piles c;
    auto const low = c.follower();
    for (int i = 0; i < 2; ++i) {
        BOOST_REQUIRE(!c.write(low, 500));
        BOOST_REQUIRE(!c.take_snapshot(low));
    }
    c.leave_all_free(200 * mebibyte);
    BOOST_REQUIRE(!c.write(low, -990));
    c.pass(1300ms);
    auto const kept = c.disk(low).snapshots.list();
    BOOST_REQUIRE(kept.size() == 1U);
    BOOST_TEST(kept.front().digest.bytes < 100U);
    BOOST_TEST(c.disk(low).kept.bytes() == 0U);
}

// (rule: damaged-snapshot-is-replaced)
BOOST_AUTO_TEST_CASE(the_log_is_not_compacted_up_to_a_snapshot_that_cannot_be_read) {
    piles c;
    auto const low = c.follower();
    BOOST_REQUIRE(!c.write(low, 1));
    BOOST_REQUIRE(!c.take_snapshot(low));
    c.disk(low).snapshots.unreadable = {errc::store_corrupt, "damaged"};
    c.disk(low).space = {200 * mebibyte, 10'000 * mebibyte};
    BOOST_REQUIRE(c.until([&] { return c.has_said("damaged"); }));
    BOOST_TEST(!c[low].status().base);
    BOOST_TEST(c.until([&] { return c[low].status().base == c[low].status().applied; }));
}

BOOST_AUTO_TEST_CASE(a_log_stays_below_its_limit_although_the_state_is_larger) {
    piles c;
    for (std::uint64_t id = 1; id <= 3; ++id) c.disk(id).log_limit = limit;
    std::uint64_t longest = 0;
    BOOST_REQUIRE(!c.write(c.leader(), 2 * limit));
    for (int i = 0; i < 100; ++i) {
        BOOST_REQUIRE(!c.write(c.leader(), 1));
        for (std::uint64_t id = 1; id <= 3; ++id)
            longest = std::max(longest, c.disk(id).kept.bytes());
    }
    BOOST_TEST(longest < limit);
}

BOOST_AUTO_TEST_CASE(a_leader_that_cannot_compact_rejects_writes_until_it_can) {
    piles c;
    auto const leader = c.leader();
    c.disk(leader).log_limit = limit;
    c.disk(leader).snapshots.refuses = {errc::store_io, "no disk"};
    std::vector<outcome_of_call<void>> burst(100);
    for (auto& one : burst) c[leader].async_propose(1, one.handler());
    c.pass(100ms);
    BOOST_TEST(!burst.front().ec);
    BOOST_TEST(burst.back().ec == error_code{errc::queue_full});
    BOOST_TEST(c.disk(leader).kept.bytes() < limit + 100);
    BOOST_TEST(c.write(c.follower(), -1) == error_code{errc::queue_full});
    c.disk(leader).snapshots.refuses = {};
    BOOST_TEST(c.until([&] { return !c.write(leader, 1); }));
}

// (rule: stuck-snapshots-lose-their-turn)
BOOST_AUTO_TEST_CASE(a_leader_that_keeps_failing_to_compact_hands_over) {
    piles c;
    auto const stuck = c.leader();
    c.disk(stuck).log_limit = limit;
    c.disk(stuck).snapshots.refuses = {errc::store_io, "no disk"};
    BOOST_REQUIRE(c.until([&] { return c.write(stuck, 1) == error_code{errc::queue_full}; }));
    c.pass(5s);
    BOOST_REQUIRE(c.leader() != stuck);
    BOOST_TEST(!c.write(c.leader(), 1));
}

BOOST_AUTO_TEST_CASE(a_follower_that_cannot_compact_lags_and_the_others_go_on) {
    piles c;
    auto const slow = c.follower();
    c.disk(slow).log_limit = limit;
    c.disk(slow).snapshots.refuses = {errc::store_io, "no disk"};
    for (int i = 0; i < 120; ++i) BOOST_REQUIRE(!c.write(c.leader(), 1));
    BOOST_TEST(c.disk(slow).kept.bytes() < 2 * limit);
    c.disk(slow).snapshots.refuses = {};
    BOOST_TEST(c.read(slow) == 120U);
}

BOOST_AUTO_TEST_CASE(logs_that_are_far_above_their_limit_at_the_start_recover) {
    piles c;
    for (int i = 0; i < 100; ++i) BOOST_REQUIRE(!c.write(c.leader(), 1));
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();
    for (std::uint64_t id = 1; id <= 3; ++id) {
        c.disk(id).log_limit = limit / 2;
        c.make(id);
        c[id].async_open([](error_code, quorate::start_report const&) {});
    }
    bool is_written = false;
    BOOST_REQUIRE(c.until([&] { return is_written = is_written || !c.write(1, 1); }));
    for (std::uint64_t id = 1; id <= 3; ++id) {
        BOOST_TEST(c.read(id) == 101U);
        BOOST_TEST(c.disk(id).kept.bytes() < limit / 2);
    }
}

BOOST_AUTO_TEST_SUITE_END()
