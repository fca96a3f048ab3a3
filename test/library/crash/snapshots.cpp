// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/testing/snapshot_store_crash_suite.hpp>
#include <string>
#include <string_view>
#include <utility>

BOOST_AUTO_TEST_SUITE(crash_snapshots)

using namespace quorate;
using namespace quorate::testing;

namespace {

enum class flaw {
    none,
    never_syncs,
    forgets_the_directory,
    renames_before_sync,  // the file gets its name before its bytes are durable
    leaves_the_unfinished,
    removes_nothing,
    hides_damage,
    keeps_damaged_copy,
    loses_draft_in_shortage,
    returns_damage,
};

/// The files of a store with one flaw: what the store does not do, its disk does not see.
struct flawed_files : crash_files {
    flaw what = flaw::none;

    static inline file* put_off = nullptr;  // a sync that comes behind that of the directory

    failure make_directory(std::string const& path) {
        put_off = nullptr;  // of a run that died
        return crash_files::make_directory(path);
    }
    failure open(std::string const& path, log_stores::file_mode mode, file& out) {
        put_off = nullptr;  // of a draft that was given up
        return crash_files::open(path, mode, out);
    }
    failure sync(file& f) {
        if (what == flaw::renames_before_sync) put_off = &f;
        bool const now = what != flaw::never_syncs && what != flaw::renames_before_sync;
        return now ? crash_files::sync(f) : failure{};
    }
    failure sync_directory(std::string const& path) {
        if (what == flaw::forgets_the_directory) return {};
        auto const f = crash_files::sync_directory(path);
        auto* const late = std::exchange(put_off, nullptr);
        return f || !late ? f : crash_files::sync(*late);
    }
    failure remove(std::string const& path) {
        bool const stays = what == flaw::removes_nothing ||
                           (what == flaw::leaves_the_unfinished && path.ends_with(".tmp"));
        return stays ? failure{} : crash_files::remove(path);
    }
};

struct flawed_store : snapshot_stores::files<flawed_files> {
    using base = snapshot_stores::files<flawed_files>;
    struct source : base::source {
        flaw what = flaw::none;
        failure read(std::uint32_t number, snapshot_chunk& out) {
            auto const f = base::source::read(number, out);
            return what == flaw::returns_damage ? failure{} : f;
        }
    };

    flawed_store(crash_files disk, flaw w) : base{{"d", {disk, w}}}, what{w} {}
    std::pair<found_snapshots, failure> open() {
        auto result = base::open();
        if (what == flaw::hides_damage) result.first = {list(), result.first.parts, {}, false};
        return result;
    }
    failure pin(snapshot_id const& id, source& out) {
        out.what = what;
        return base::pin(id, out);
    }
    std::pair<snapshot_id, failure> finish(draft& d) {
        for (auto const& id : list())
            if (what == flaw::keeps_damaged_copy && id == d.id()) {
                abandon(d);
                return {id, {}};
            }
        if (d.path().empty()) return {{}, {errc::store_io, "no draft"}};
        auto result = base::finish(d);
        if (what == flaw::loses_draft_in_shortage) abandon(d);
        return result;
    }

    flaw what;
};

struct make_store {
    flaw what = flaw::none;
    flawed_store operator()(crash_files files) const { return {files, what}; }
};

std::string found(flaw what) {
    strike_scope scope;
    scope.second_crashes = false;
    std::string all;
    for (auto const& finding : snapshot_store_crash_suite(make_store{what}, scope))
        all += finding + "\n";
    BOOST_TEST_MESSAGE(all);
    return all;
}
bool contains(std::string const& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

}  // namespace

// (rule: whole-or-no-snapshot)
BOOST_AUTO_TEST_CASE(snapshots_in_files_pass_the_kit) {
    crash_counts counts;
    for (auto const& finding : snapshot_store_crash_suite(make_store{}, {}, &counts))
        BOOST_ERROR(finding);
    BOOST_TEST(counts.states() > 830U);
    std::cout << "snapshots: " << counts.states() << " crash states: " << counts.power_losses
              << " power losses at " << counts.changes << " changes (" << counts.sampled_points
              << " with more subsets than were tried), " << counts.kills << " kills, "
              << counts.failures << " failures, " << counts.second_crashes
              << " crashes in the opening after a crash\n";
}

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    using enum flaw;
    BOOST_TEST(contains(found(never_syncs), "a finished snapshot is gone after the crash: "));
    BOOST_TEST(
        contains(found(forgets_the_directory), "a finished snapshot is gone after the crash: "));
    BOOST_TEST(
        contains(found(renames_before_sync), "open: lists an incomplete snapshot: power lost "));
    BOOST_TEST(contains(found(leaves_the_unfinished),
                        "remove: files still take disk space when all snapshots are removed: "));
    BOOST_TEST(contains(found(removes_nothing), "remove: a removed snapshot is still listed: "));
    BOOST_TEST(contains(found(hides_damage), "open: must set is_damaged"));
    BOOST_TEST(contains(found(keeps_damaged_copy), "must replace a damaged copy"));
    BOOST_TEST(contains(found(loses_draft_in_shortage), "repeated after store_shortage"));
    BOOST_TEST(contains(found(returns_damage), "read: returned damaged data"));
}

BOOST_AUTO_TEST_CASE(a_draft_that_is_given_up_leaves_nothing_on_the_disk) {
    crash_disk disk;
    snapshot_stores::files<crash_files> store{{"d", crash_files{disk}}};
    BOOST_REQUIRE(!store.open().second);
    auto const sample = make_sample(10, 250);
    decltype(store)::draft d;
    BOOST_REQUIRE(!store.begin(sample.head, d));
    BOOST_REQUIRE(!write_chunks(d, sample, 1));
    BOOST_TEST(disk.paths().size() == 1U);
    store.abandon(d);
    BOOST_TEST(disk.paths().size() == 0U);
}

// Z47: it may be left over from an earlier transfer.
BOOST_AUTO_TEST_CASE(what_is_received_does_not_begin_with_the_last_chunk) {
    crash_disk disk;
    snapshot_stores::files<crash_files> store{{"d", crash_files{disk}}};
    BOOST_REQUIRE(!store.open().second);
    auto const sample = make_sample(10, 250);
    decltype(store)::draft d;
    BOOST_REQUIRE(!store.receive(sample.head, sample.id().digest, d));
    BOOST_TEST((d.write(sample.chunk(2)).code == errc::store_corrupt));
    BOOST_TEST(!write_chunks(d, sample, 3));
    BOOST_TEST(!store.finish(d).second);
}

BOOST_AUTO_TEST_CASE(a_snapshot_that_is_read_is_not_removed) {
    crash_disk disk;
    snapshot_stores::files<crash_files> store{{"d", crash_files{disk}}};
    BOOST_REQUIRE(!store.open().second);
    auto const [id, bad] = save_sample(store, make_sample(10, 250));
    BOOST_REQUIRE(!bad);
    {
        decltype(store)::source reader;
        BOOST_REQUIRE(!store.pin(id, reader));
        BOOST_TEST(!store.remove(id));
        BOOST_TEST(store.list().size() == 1U);
    }
    BOOST_TEST(!store.remove(id));
    BOOST_TEST(store.list().size() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
