// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <vector>

// Which segments of a write-ahead log go, when, and what a log says whose beginning has gone.
BOOST_AUTO_TEST_SUITE(log_stores_compaction)

using namespace quorate;
using namespace quorate::testing;

namespace {

constexpr open_request make_it{open_mode::create_if_missing, {1}, {3, 4}};

/// A log of small segments on a disk of its own, and what it must hold.
struct small_log {
    using store = log_stores::wal<crash_files>;

    crash_disk disk;
    std::optional<store> s;
    log_facts facts;

    explicit small_log(std::uint64_t segment_bytes = 16384) : segment_bytes_{segment_bytes} {
        open();
    }

    /// Starts on the same disk, and compares what is found.
    void open() {
        disk.kill();
        s.emplace(store::options{.directory = "d",
                                 .segment_bytes = segment_bytes_,
                                 .memory_bytes_max = 0,
                                 .files = crash_files{disk}});
        auto const [r, f] = s->open(make_it);
        BOOST_REQUIRE_MESSAGE(!f, f.text);
        failure error;
        BOOST_TEST(facts_of(*s, r, error) == facts);
        BOOST_TEST(error.text == "");
        // Nothing was torn here. What an old segment left behind the log is no tear.
        BOOST_TEST(r.note == "");
    }
    failure sync() {
        s->begin_sync();
        auto f = s->sync();
        if (!f) s->end_sync();
        return f;
    }
    void maintain() {
        while (s->is_maintenance_due()) BOOST_REQUIRE(!s->maintain());
    }
    /// Appends one entry without a sync.
    void stage(std::uint64_t term, std::size_t payload) {
        auto const run = make_run(term, next(facts.last()).value, 1, payload);
        s->append(run);
        facts.append(run);
    }
    void append(std::uint64_t term, std::uint32_t count, std::size_t payload = 5000) {
        for (; count != 0; --count) {
            stage(term, payload);
            BOOST_REQUIRE(!sync());
        }
    }
    void truncate_after(std::uint64_t last) {
        s->truncate_after({last});
        facts.truncate_after({last});
    }
    void compact_to(std::uint64_t at) {
        auto const base = make_base(facts.id_at({at}));
        s->compact_to(base);
        facts.compact_to(base);
    }
    std::vector<std::string> segments() const {
        auto all = disk.paths();
        std::erase_if(all, [](auto const& path) { return !path.ends_with(".wal"); });
        return all;
    }
    /// Syncs with nothing staged, with a vote between them, since a second mark says nothing new.
    void be_idle(int times) {
        for (; times != 0; --times) {
            s->save_ballot(facts.ballot = {{++term_}, {}});
            BOOST_REQUIRE(!sync());
            BOOST_REQUIRE(!sync());
        }
    }

private:
    std::uint64_t segment_bytes_;
    std::uint64_t term_ = 100;
};

}  // namespace

BOOST_AUTO_TEST_CASE(compacted_segments_go_the_oldest_first_where_no_client_waits) {
    small_log log;
    log.append(1, 20);
    auto const before = log.segments();
    BOOST_REQUIRE(before.size() >= 10U);
    log.compact_to(18);
    log.s->save_ballot(log.facts.ballot = {{2}, {}});
    BOOST_REQUIRE(!log.sync());
    // The record is durable, but nothing says so yet. And a client may wait.
    BOOST_TEST(log.segments() == before);
    log.s->save_ballot(log.facts.ballot = {{3}, {}});
    BOOST_REQUIRE(!log.sync());
    BOOST_TEST(log.segments() == before);
    for (std::size_t gone = 1; gone <= 3; ++gone) {
        log.be_idle(1);
        BOOST_TEST(log.segments().front() == before[gone]);
    }
    // A busy log has no such moments. It loses a segment whenever it begins one.
    log.append(3, 20);
    auto const left = log.segments();
    BOOST_TEST(left.front() > before[before.size() - 3]);
    log.open();
}

// A log that was held back for a member, or replaced by a snapshot, may leave a hundred of them.
BOOST_AUTO_TEST_CASE(an_idle_log_loses_all_segments_that_are_over) {
    small_log log;
    log.append(1, 20);
    log.compact_to(18);
    log.be_idle(2);
    BOOST_TEST(log.segments().size() > 8U);
    log.maintain();
    BOOST_TEST(log.segments().size() <= 3U);
    log.open();
}

// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_segment_stays_until_a_mark_shows_that_its_end_is_durable) {
    small_log log;
    log.append(1, 20);
    auto const before = log.segments();
    // Both records go to the segment that this sync begins.
    log.compact_to(18);
    log.append(1, 1, 9000);
    BOOST_TEST(log.segments().size() == before.size() + 1);
    BOOST_TEST(log.segments().front() == before.front());
    BOOST_REQUIRE(!log.sync());
    // The mark has begun a segment too, and each new one removes an old one.
    BOOST_TEST(log.segments().size() == before.size());
    BOOST_TEST(log.segments().front() == before[2]);
}

// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_crash_undoes_no_removal_but_the_last) {
    small_log log;
    log.append(1, 20);
    log.compact_to(18);
    BOOST_REQUIRE(!log.sync());
    log.be_idle(3);
    for (std::size_t kept = 0; kept <= log.disk.unsynced(); ++kept) {
        auto d = log.disk.clone();
        d.lose_power([kept](std::size_t i) { return i == kept; });
        small_log::store s{{.directory = "d", .segment_bytes = 16384, .files = crash_files{d}}};
        BOOST_TEST(s.open(make_it).second.text == "");
    }
}

BOOST_AUTO_TEST_CASE(opening_removes_all_that_is_compacted) {
    small_log log;
    log.append(1, 20);
    log.compact_to(19);
    BOOST_REQUIRE(!log.sync());
    log.open();
    BOOST_TEST(log.segments().size() <= 2U);
    log.append(2, 3);
    log.open();
}

// (rule: base-keeps-its-configuration)
BOOST_AUTO_TEST_CASE(the_configuration_at_the_base_outlives_the_segment_in_which_it_was_noted) {
    small_log log;
    log.append(1, 10);
    log.compact_to(10);
    BOOST_REQUIRE(!log.sync());
    auto const noted = log.segments().back();
    // Nothing but votes from now on: no later compaction says it again.
    log.be_idle(150);
    auto const left = log.segments();
    BOOST_TEST((std::ranges::find(left, noted) == left.end()));
    BOOST_TEST(left.size() <= 2U);
    log.open();
}

// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_new_segment_does_not_know_the_base_at_once) {
    small_log log;
    log.append(1, 2, 100);
    log.compact_to(2);
    BOOST_REQUIRE(!log.sync());
    auto const first = log.segments().back();
    for (std::uint64_t term = 2; log.segments().back() == first; ++term) {
        log.s->save_ballot(log.facts.ballot = {{term}, {}});
        BOOST_REQUIRE(!log.sync());
    }
    log.open();
}

// The segment that becomes the first one says that the replaced entries stand before it.
BOOST_AUTO_TEST_CASE(what_a_truncation_replaced_need_not_be_there) {
    small_log log;
    log.append(1, 12, 700);
    while (log.segments().size() < 4) log.append(1, 1, 700);
    auto const last = log.facts.last();
    log.truncate_after(last.value - 3);
    log.append(2, 4, 700);
    log.compact_to(last.value - 3);
    BOOST_REQUIRE(!log.sync());
    log.open();
    BOOST_TEST(log.segments().size() <= 2U);
    log.append(3, 1);
    log.open();
}

BOOST_AUTO_TEST_CASE(a_reader_goes_on_behind_a_segment_that_has_gone) {
    small_log log;
    log.append(1, 20, 700);
    auto const first = log.segments().front();
    for (std::uint64_t at = 2; at < 20; ++at) {
        entry_runs out;
        // The reader remembers where it stopped.
        BOOST_REQUIRE(!log.s->read({at - 1}, 1, 5000, out));
        log.compact_to(at);
        BOOST_REQUIRE(!log.sync());
        log.be_idle(2);
        out.clear();
        auto const f = log.s->read({at + 1}, 2, 5000, out);
        BOOST_TEST(f.text == "");
        BOOST_REQUIRE(out.size() == 1U);
        BOOST_TEST(out[0].first.value == at + 1);
    }
    BOOST_TEST(log.segments().front() > first);
}

namespace {

/// A log whose front was cut. A segment that was freed is a spare now.
struct log_with_spare : small_log {
    log_with_spare() {
        append(1, 20);
        compact_to(18);
        BOOST_REQUIRE(!sync());
        be_idle(1);
        BOOST_TEST(s->is_maintenance_due());
        maintain();
        spare = disk.find("d/next.spare");
        BOOST_REQUIRE(spare);
    }
    decltype(disk.find("")) spare{};
};

}  // namespace

// (rule: spares-are-older)
BOOST_AUTO_TEST_CASE(a_segment_that_was_freed_becomes_the_next_one) {
    log_with_spare log;
    while (log.disk.find("d/next.spare")) log.append(1, 1, 500);
    BOOST_TEST(log.disk.find(log.segments().back()) == log.spare);
    log.append(1, 1, 500);
    log.disk.lose_power([](std::size_t) { return false; });
    log.open();
}

// The log is never idle, so no maintenance removes what its syncs leave.
BOOST_AUTO_TEST_CASE(syncs_that_span_several_segments_do_not_accumulate_files) {
    small_log log;
    auto const write_rounds = [&](int rounds) {
        for (; rounds != 0; --rounds) {
            if (log.facts.last().value != 0) log.compact_to(log.facts.last().value);
            for (int i = 0; i < 3; ++i) log.stage(1, 1U << 20U);  // each fills a batch
            BOOST_REQUIRE(!log.sync());
        }
        return log.segments().size();
    };
    auto const files = write_rounds(3);
    BOOST_TEST(write_rounds(6) == files);
    log.disk.lose_power([](std::size_t) { return false; });
    log.open();
}

// No segment can go until a later sync shows that the compaction is durable. Hosts compact so.
BOOST_AUTO_TEST_CASE(syncs_that_begin_a_segment_and_compact_do_not_accumulate_files) {
    small_log log;
    auto const write_rounds = [&](int rounds) {
        for (; rounds != 0; --rounds) {
            log.append(1, 2, 10);
            log.stage(1, 10'000);
            log.compact_to(log.facts.last().value - 1);
            BOOST_REQUIRE(!log.sync());
        }
        return log.segments().size();
    };
    auto const files = write_rounds(3);
    BOOST_TEST(write_rounds(20) == files);
    log.disk.lose_power([](std::size_t) { return false; });
    log.open();
}

BOOST_AUTO_TEST_CASE(a_log_that_compacts_in_every_sync_does_not_accumulate_files) {
    small_log log;
    log.append(1, 2);
    for (int i = 0; i < 40; ++i) {
        log.stage(1, 10'000);
        log.compact_to(log.facts.last().value - 1);
        BOOST_REQUIRE(!log.sync());
    }
    BOOST_TEST(log.segments().size() <= 8U);
    log.disk.lose_power([](std::size_t) { return false; });
    log.open();
}

// All batches have one size, so old ones stand right where the next new one will.
BOOST_AUTO_TEST_CASE(an_old_batch_behind_the_log_does_not_count) {
    small_log log;
    int reused = 0;
    decltype(log.disk.find("")) spare{};
    for (int i = 0; i < 300; ++i) {
        auto const previous = log.segments().back();
        log.append(1, 1, 1000);
        if (i % 10 == 9) log.compact_to(log.facts.last().value - 3);
        auto const last = log.segments().back();
        reused += last != previous && log.disk.find(last) == spare ? 1 : 0;
        if (auto const now = log.disk.find("d/next.spare")) spare = now;
        auto d = log.disk.clone();
        d.lose_power([](std::size_t) { return false; });
        small_log::store s{{.directory = "d", .segment_bytes = 16384, .files = crash_files{d}}};
        auto const [found, f] = s.open(make_it);
        BOOST_TEST(f.text == "");
        BOOST_TEST((found.last == log.facts.last()));
    }
    BOOST_TEST(reused == 24);
}

// The unsynced end of the log was there as long as the system ran, and the opening wrote it to the
// spare, with marks. Both the end and the new name of the spare were lost. What the marks say is
// not true any more, so nothing of that may be left in a file that is used again.
// (rule: spares-are-older)
BOOST_AUTO_TEST_CASE(an_opening_that_lost_its_power_leaves_no_mark_in_the_spare) {
    small_log log{65536};
    log.append(1, 30);
    log.compact_to(28);
    BOOST_REQUIRE(!log.sync());
    log.be_idle(1);
    log.maintain();
    BOOST_REQUIRE(log.disk.find("d/next.spare"));
    log.s->append(make_run(1, next(log.facts.last()).value, 1, 20000));
    log.disk.crash_at = log.disk.changes + 1;  // written, but not synced
    BOOST_TEST((log.sync().code != errc::ok));
    log.disk.kill();
    auto const open = [](crash_disk& d) {
        small_log::store s{{.directory = "d", .segment_bytes = 65536, .files = crash_files{d}}};
        return s.open(make_it).second.text;
    };
    bool is_over = false;
    for (std::uint64_t n = 0; !is_over; ++n) {
        auto d = log.disk.clone();
        d.changes = 0;
        d.crash_at = n;
        open(d);
        is_over = !d.dead;
        d.lose_power([](std::size_t) { return false; });
        for (int start = 0; start < 3; ++start) BOOST_TEST(open(d) == "", "change " << n);
    }
}

// An opening begins a segment. If it took space for that, no log could be opened on a full disk,
// and none could be cut there.
BOOST_AUTO_TEST_CASE(an_opening_begins_its_segment_in_the_spare) {
    log_with_spare log;
    log.open();
    BOOST_TEST(log.disk.find(log.segments().back()) == log.spare);
    BOOST_TEST(!log.disk.find("d/next.spare"));
    log.append(2, 1, 500);
    log.disk.lose_power([](std::size_t) { return false; });
    log.open();
}

// The segment that replaces it has the same base. So an old batch would stand at its right
// place there, behind the right one.
// (rule: spares-are-older)
BOOST_AUTO_TEST_CASE(a_segment_that_an_opening_replaced_is_no_spare) {
    small_log log;
    log.append(1, 2);
    auto const old = log.disk.find(log.segments().back());
    log.open();
    BOOST_TEST(!log.s->is_maintenance_due());
    for (auto const& path : log.disk.paths()) BOOST_TEST(log.disk.find(path) != old);
}

// A crash undoes the removal of a segment that was replaced. It must not count again when the one
// that replaced it has gone.
// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_segment_that_was_replaced_goes_before_the_one_that_replaced_it) {
    small_log log{1U << 20U};
    log.append(1, 1);
    log.open();
    // So much that the next opening does not replace this segment, too.
    log.append(2, 3, 100000);
    log.disk.lose_power([](std::size_t) { return false; });
    BOOST_TEST(log.segments().size() == 2U);
    log.open();
    log.append(3, 1);
    log.compact_to(5);
    log.append(3, 1);
    log.open();
    log.be_idle(1);
    BOOST_TEST(log.segments().size() == 1U);
    log.open();
}

// (rule: lost-is-not-compacted)
BOOST_AUTO_TEST_CASE(a_segment_that_is_lost_is_told_from_one_that_was_compacted) {
    small_log log;
    log.append(1, 20);
    log.compact_to(9);
    BOOST_REQUIRE(!log.sync());
    log.s->close();
    log.open();
    log.s->close();
    auto const segments = log.segments();
    BOOST_REQUIRE(segments.size() > 4U);
    for (std::size_t k = 0; k + 1 < segments.size(); ++k) {
        auto d = log.disk.clone();
        crash_files files{d};
        BOOST_REQUIRE(!files.remove(segments[k]));
        small_log::store s{{.directory = "d", .segment_bytes = 16384, .files = files}};
        auto const f = s.open(make_it).second;
        BOOST_TEST((f.code == errc::store_corrupt), f.text);
        if (k != 0) continue;
        BOOST_TEST(f.text == segments[1] +
                                 ": offset 4096 (log index 10): the segment files before this one "
                                 "are missing (see doc/repair.md)");
    }
}

BOOST_AUTO_TEST_CASE(a_directory_that_cannot_be_synced_ends_the_log_but_a_shortage_does_not) {
    for (auto const code : {errc::store_shortage, errc::store_io}) {
        small_log log;
        log.append(1, 20);
        log.compact_to(17);
        BOOST_REQUIRE(!log.sync());
        auto const before = log.segments();
        // A filler, zeros ahead and the mark are written and synced. Then a segment would go.
        log.disk.fail_at = log.disk.changes + 4;
        log.disk.fail_with = code;
        auto const f = log.sync();
        BOOST_TEST(log.segments() == before);
        BOOST_TEST((f.code == (code == errc::store_io ? code : errc::ok)), f.text);
        BOOST_TEST((log.s->sync() == f));
        log.open();
    }
}

BOOST_AUTO_TEST_SUITE_END()
