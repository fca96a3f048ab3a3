// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <quorate/backups/file.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <support/two_places.hpp>

/// Stores stay with the directory that they were given (rule: directory-is-fixed).
BOOST_AUTO_TEST_SUITE(log_stores_store_directory)

using namespace quorate;
using wal_test::two_places;
namespace fs = std::filesystem;
using system_log = log_stores::wal<log_stores::system_files>;
using system_snapshots = snapshot_stores::files<log_stores::system_files>;

namespace {

/// Appends entries that fill several segments of 8 KiB.
failure fill(system_log& log) {
    for (std::uint64_t i = 1; i <= 20; ++i) {
        log.append(testing::make_run(1, i, 1, 2000));
        if (auto f = wal_test::sync(log)) return f;
    }
    return {};
}

/// A backup that redirects the path of its target while it is read.
struct redirecting_source {
    snapshot_id const& id() const { return inner.id(); }
    snapshot_head const& head() const { return inner.head(); }
    failure read(std::uint32_t number, snapshot_chunk& out) {
        if (number == 0) places->redirect();
        return inner.read(number, out);
    }
    two_places* places;
    snapshot_stores::memory::source inner;
};

/// It gives paths its own meaning, as far as a store can know.
struct derived_system_files : log_stores::system_files {};
static_assert(log_stores::resolving_files<log_stores::system_files>);
static_assert(!log_stores::resolving_files<derived_system_files>);

}  // namespace

BOOST_AUTO_TEST_CASE(the_log_stays_when_its_path_leads_elsewhere) {
    for (auto const how : two_places::ways) {
        two_places places{how};
        system_log log{{.directory = places.name(), .segment_bytes = 8192}};
        BOOST_REQUIRE(!log.open(wal_test::make_it).second);
        places.redirect();
        auto const bad = fill(log);
        BOOST_TEST(!bad, bad.text);
        log.close();
        BOOST_TEST(fs::is_empty(places.second()));
        system_log again{{.directory = places.first()}};
        BOOST_TEST(again.open(wal_test::open_it).first.last.value == 20U);
    }
}

BOOST_AUTO_TEST_CASE(snapshots_stay_when_their_path_leads_elsewhere) {
    for (auto const how : two_places::ways) {
        two_places places{how};
        system_snapshots snapshots{{.directory = places.name() + "/not/made/yet/"}};
        places.redirect();
        BOOST_REQUIRE(!snapshots.open().second);
        BOOST_TEST(!testing::save_sample(snapshots, testing::make_sample(10, 250)).second);
        BOOST_TEST(fs::is_empty(places.second()));
        BOOST_TEST(!fs::is_empty(places.first() + "/not/made/yet"));
    }
}

BOOST_AUTO_TEST_CASE(a_backup_ends_where_it_began_and_replaces_no_file) {
    // The name is not ASCII: Windows must not read it in the code page of the process.
    std::string const name = "/s\xc3\xa4kerhet";
    for (auto const how : two_places::ways) {
        two_places places{how};
        snapshot_stores::memory store;
        redirecting_source from{&places, {}};
        BOOST_REQUIRE(!store.open().second);
        BOOST_REQUIRE(!testing::save_sample(store, testing::make_sample(10, 250)).second);
        BOOST_REQUIRE(!store.pin(store.list().back(), from.inner));
        work_progress progress;
        auto const bad = backups::write(from, places.name() + name, progress);
        BOOST_TEST(!bad, bad.text);
        BOOST_TEST(fs::is_empty(places.second()));
        BOOST_TEST(wal_test::says(backups::write(from.inner, places.first() + name, progress),
                                  errc::option_invalid, "already exists"));
    }
}

BOOST_AUTO_TEST_CASE(the_name_of_a_directory_may_end_with_a_slash) {
    two_places const places{two_places::way::working_directory};
    for (auto const& request : {wal_test::make_it, wal_test::open_it}) {
        auto const bad = system_log{{.directory = places.name() + "/"}}.open(request).second;
        BOOST_TEST(!bad, bad.text);
    }
}

#ifndef _WIN32
BOOST_AUTO_TEST_CASE(a_log_whose_directory_is_replaced_stops_and_says_why) {
    two_places const places{two_places::way::working_directory};
    system_log log{{.directory = places.name(), .segment_bytes = 8192}};
    BOOST_REQUIRE(!log.open(wal_test::make_it).second);
    fs::rename(places.first(), places.first() + ".old");
    fs::create_directory(places.first());
    BOOST_TEST(wal_test::says(fill(log), errc::store_io, "the log was moved or removed"));
    BOOST_TEST(fs::is_empty(places.first()));
}

BOOST_AUTO_TEST_CASE(a_log_does_not_go_on_in_a_copy_of_its_directory) {
    two_places const places{two_places::way::working_directory};
    system_log log{{.directory = places.name(), .segment_bytes = 8192}};
    BOOST_REQUIRE(!log.open(wal_test::make_it).second);
    fs::rename(places.first(), places.first() + ".old");
    fs::copy(places.first() + ".old", places.first());
    BOOST_TEST(wal_test::says(fill(log), errc::store_io, "the log was moved or removed"));
}
#endif

BOOST_AUTO_TEST_CASE(no_store_is_made_in_the_backup_of_a_host) {
    for (std::string const other : {"groups", "unfinished", "notes"}) {
        wal_test::temporary_directory const directory;
        for (auto const& name : {other, std::string{"group-7.backup"}})
            std::ofstream{directory.path() + "/" + name} << "x";
        system_log log{{.directory = directory.path()}};
        auto const bad = log.open(wal_test::make_it).second;
        BOOST_TEST((bad.code == (other == "notes" ? errc::ok : errc::store_foreign)), other);
        if (!bad) continue;
        BOOST_TEST(bad.text.find("--restore") != std::string::npos);
        BOOST_TEST(std::distance(fs::directory_iterator{directory.path()}, {}) == 2);
    }
}

BOOST_AUTO_TEST_SUITE_END()
