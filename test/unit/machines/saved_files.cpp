// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a save of files reads and writes, and which changes it notices.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/log_stores/detail/sync_batch.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/detail/folder_stamps.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <random>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(machines_saved_files)

namespace {

namespace fs = std::filesystem;
using namespace quorate;

/// Links all files into a snapshot, and calls those immutable whose names end with ".sst".
struct linked_store {
    static constexpr bool loads_in_place = true;
    using command = int;
    void apply(command) {}
    static bool has_data() { return true; }
    static bool is_immutable_file(fs::path const& name) { return name.extension() == ".sst"; }
    fs::path staging_directory() const { return db.parent_path() / "staging"; }
    void save_files(fs::path const& folder) const {
        fs::copy(db, folder, fs::copy_options::create_hard_links | fs::copy_options::recursive);
    }
    void load_files(fs::path const& folder) const {
        fs::remove_all(db);
        fs::rename(folder, db);
    }

    fs::path db;
};
using folders = machines::folder_state<linked_store>;
using store = snapshot_stores::files_or_memory<log_stores::system_files>;

struct saving {
    saving() {
        fs::create_directory(machine.db);
        for (auto* const each : {&snapshots, &received}) {
#ifndef _WIN32  // where snapshots share no files
            each->link_ranges_with(driver::traits_of<linked_store>().linking);
#endif
            BOOST_REQUIRE(!each->open().second);
        }
    }

    /// Creates a new file with random bytes, which is older than any step of the clock.
    void create(std::string const& name, std::size_t size) {
        std::string bytes(size, ' ');
        std::ranges::generate(bytes, [&] { return static_cast<char>(random()); });
        fs::remove(machine.db / name);
        std::ofstream{machine.db / name, std::ios::binary} << bytes;
        fs::last_write_time(machine.db / name, long_ago);
    }
    /// Inverts a byte, and keeps the time of modification, as a failing disk would.
    void flip(fs::path const& name, std::streamoff at) const {
        auto const path = machine.db / name;
        auto const modified = fs::last_write_time(path);
        auto const mode = std::ios::in | std::ios::out | std::ios::binary;
        auto const byte = std::fstream{path, mode}.seekg(at).get();
        std::fstream{path, mode}.seekp(at).put(static_cast<char>(~byte));
        fs::last_write_time(path, modified);
    }

    /// On success, `newest` is the new snapshot.
    failure save(
        store& to, std::function<void()> const& before_packing = [] {}) {
        auto const frozen = folders::freeze(machine);
        before_packing();
        store::draft draft;
        BOOST_REQUIRE(!to.begin(testing::make_sample(++index, 0, chunk_bytes).head, draft));
        if (newest.at.index) draft.reuse_from(newest);
        auto const pack = [&](writer& out) { return driver::save_machine(frozen, out); };
        if (auto bad = driver::save_state(pack, draft, progress, &limit)) {
            to.abandon(draft);
            return bad;
        }
        reused.clear();
        for (std::uint32_t n = 0; n != newest.digest.chunks; ++n)
            reused += draft.has_reused(n) ? 'r' : '-';
        auto const [id, bad] = to.finish(draft);
        newest = id;
        return bad;
    }
    /// The digest of a snapshot for which everything is read.
    snapshot_digest plain_digest() {
        store in_memory{{}};
        BOOST_REQUIRE(!in_memory.open().second);
        auto const before = newest;
        BOOST_REQUIRE(!save(in_memory));
        return std::exchange(newest, before).digest;
    }
    errc verify(store& in) {
        store::source from;
        BOOST_REQUIRE(!in.pin(newest, from));
        return snapshot_stores::read_all(from, progress).code;
    }
    failure load(store& in) {
        store::source from;
        BOOST_REQUIRE(!in.pin(newest, from));
        auto const unpack = [&](reader& bytes, std::uint32_t version) {
            folders::load(machine, bytes, version);
            return failure{};
        };
        return driver::load_state(from, unpack, progress);
    }
    fs::path checksums_file() const {
        return home / "snapshots" / (snapshot_stores::to_file_name(newest) + ".sums.range");
    }

    static constexpr std::uint32_t chunk_bytes = 20'000;
    wal_test::temporary_directory directory;
    fs::path home{directory.path()};
    fs::file_time_type long_ago = fs::file_time_type::clock::now() - std::chrono::hours{1};
    linked_store machine{home / "db"};
    store snapshots{{(home / "snapshots").string(), {}}};
    store received{{(home / "received").string(), {}}};
    std::mt19937 random{1};
    work_progress progress;
    driver::save_limit limit;
    std::uint64_t index = 1;
    snapshot_id newest;
    std::string reused;  ///< for each chunk of the previous snapshot
};

}  // namespace

// (rule: saved-files-do-not-change)
BOOST_FIXTURE_TEST_CASE(a_file_that_changes_before_it_is_packed_fails_the_save, saving) {
    for (std::string const name : {"data", "data.sst"}) {
        auto const path = machine.db / name;
        auto const grows = [&] {
            std::ofstream{path, std::ios::app} << 'x';
            fs::last_write_time(path, long_ago);
        };
        auto const is_overwritten = [&] { std::fstream{path}.put('x'); };
        auto const is_removed = [&] { fs::remove(home / "staging/quorate-folder-0" / name); };
        auto const is_added = [&] { std::ofstream{home / "staging/quorate-folder-0/data2"} << 1; };
        using changes = std::vector<std::function<void()>>;
        for (auto const& change : changes{grows, is_overwritten, is_removed, is_added}) {
            create(name, 50'000);
            auto const bad = save(snapshots, change);
            BOOST_CHECK(bad.code == errc::machine_failed);
            BOOST_TEST(bad.text.find("changed afterwards") != bad.text.npos, bad.text);
        }
    }
    BOOST_TEST(fs::is_empty(home / "snapshots"));
    BOOST_TEST(!save(snapshots));
}

BOOST_FIXTURE_TEST_CASE(a_load_syncs_any_number_of_files, saving) {
    for (std::size_t n = 0; n != (2 * log_stores::sync_batch::open_files_max) + 1; ++n)
        create(std::to_string(n), n);
    BOOST_REQUIRE(!save(snapshots));
    BOOST_REQUIRE(!load(snapshots));
    BOOST_CHECK(plain_digest() == newest.digest);
}

BOOST_FIXTURE_TEST_CASE(a_limit_that_shrinks_ends_a_running_save, saving) {
    store::draft draft;
    BOOST_REQUIRE(!snapshots.begin(testing::make_sample(1, 0, 100).head, draft));
    auto const write = [&](writer& out) {
        for (int chunk = 0; chunk != 9; ++chunk) {
            limit.bytes_max = chunk == 3 ? 350 : 1000;
            out.bytes(std::vector<std::byte>(100));
        }
        return failure{};
    };
    BOOST_CHECK(driver::save_state(write, draft, progress, &limit).code == errc::store_full);
    BOOST_TEST(draft.chunks() == 3U);
    BOOST_TEST(limit.written == 300U);
}

#ifndef _WIN32
BOOST_FIXTURE_TEST_CASE(a_change_within_one_step_of_the_clock_is_noticed, saving) {
    create("data", 300'000);
    fs::create_hard_link(machine.db / "data", home / "link");
    auto const path = (machine.db / "data").string();
    machines::folder_stamps stamps{machine.db};
    stamps.checksum_recent_files(log_stores::stamp_of(path).value().modified);
    BOOST_TEST(stamps.changed_file() == "");
    flip("data", 299'999);
    BOOST_TEST(stamps.changed_file() == path);
}

BOOST_FIXTURE_TEST_CASE(only_written_bytes_count_for_the_limit, saving) {
    limit.bytes_max = 40'000;
    create("large.sst", 500'000);
    create("small1.sst", 15'000);
    create("small2.sst", 15'000);
    BOOST_TEST(!save(snapshots));
    BOOST_TEST((30'000U < limit.written && limit.written < 31'000U));
    create("small3.sst", 15'000);
    BOOST_CHECK(save(snapshots).code == errc::store_full);
}

// (rule: checksums-follow-the-file)
BOOST_FIXTURE_TEST_CASE(reused_checksums_are_right_at_any_offset, saving) {
    std::vector<std::size_t> const sizes{10, 4096, 19'999, 20'000, 20'001, 20'480, 40'960, 77'777};
    for (int round = 0; round != 60; ++round) {
        create(std::to_string(random() % 10) + ".sst", sizes[random() % sizes.size()]);
        create("0", random() % chunk_bytes);
        auto const previous = newest;
        BOOST_REQUIRE(!save(snapshots));
        if (20 <= round) BOOST_TEST(reused.find('r') != reused.npos);
        BOOST_REQUIRE(verify(snapshots) == errc::ok);
        BOOST_REQUIRE(plain_digest() == newest.digest);
        BOOST_REQUIRE(!snapshots.remove(previous));
    }
    BOOST_REQUIRE(!snapshots.remove(newest));
    BOOST_TEST(fs::is_empty(home / "snapshots"));
}

BOOST_FIXTURE_TEST_CASE(an_unchanged_file_is_not_read_and_its_damage_stays_visible, saving) {
    create("b.sst", 100'000);
    BOOST_REQUIRE(!save(snapshots));
    fs::rename(machine.db / "b.sst", machine.db / "c.sst");
    create("a", 1000);
    auto const intact = plain_digest();
    flip("c.sst", 30'000);
    BOOST_REQUIRE(!save(snapshots));
    BOOST_CHECK(newest.digest == intact);
    BOOST_CHECK(verify(snapshots) == errc::store_corrupt);
}

BOOST_FIXTURE_TEST_CASE(damage_where_a_chunk_ends_fails_the_save, saving) {
    create("a.sst", 100'000);
    BOOST_REQUIRE(!save(snapshots));
    flip("a.sst", 19'000);
    BOOST_CHECK(save(snapshots).code == errc::store_corrupt);
}

BOOST_FIXTURE_TEST_CASE(only_the_same_unchanged_file_is_reused, saving) {
    for (auto const* const name : {"a.sst", "b.sst", "c.sst"}) create(name, 50'000);
    BOOST_REQUIRE(!save(snapshots));
    create("a.sst", 50'000);  // with the same name, size and time
    BOOST_REQUIRE(!save(snapshots));
    BOOST_TEST(reused == "---rrrrr");
    BOOST_CHECK(verify(snapshots) == errc::ok);
    fs::last_write_time(machine.db / "c.sst", long_ago + std::chrono::minutes{1});
    BOOST_REQUIRE(!save(snapshots));
    BOOST_TEST(reused == "rrrrr---");
}

BOOST_FIXTURE_TEST_CASE(without_intact_checksums_a_file_is_read, saving) {
    create("a.sst", 50'000);
    BOOST_REQUIRE(!save(snapshots));
    for (bool const is_missing : {false, true}) {
        if (is_missing) fs::remove(checksums_file());
        else flip(checksums_file(), 40);
        BOOST_REQUIRE(!save(snapshots));
        BOOST_TEST(reused == "---");
        BOOST_CHECK(verify(snapshots) == errc::ok);
    }
}

BOOST_FIXTURE_TEST_CASE(a_received_file_is_reused_also_after_a_restart, saving) {
    create("a.sst", 50'000);
    BOOST_REQUIRE(!save(snapshots));
    store::source from;
    store::draft draft;
    BOOST_REQUIRE(!snapshots.pin(newest, from));
    BOOST_REQUIRE(!received.receive(from.head(), newest.digest, draft));
    auto const copy = [&](snapshot_chunk const& c) { return draft.write(c); };
    BOOST_REQUIRE(!snapshot_stores::read_all(from, progress, copy));
    BOOST_REQUIRE(!received.finish(draft).second);
    BOOST_REQUIRE(!received.open().second);
    BOOST_REQUIRE(!load(received));
    BOOST_REQUIRE(!save(received));
    BOOST_TEST(reused == "rrr");
    BOOST_CHECK(verify(received) == errc::ok);
}
#endif

BOOST_AUTO_TEST_SUITE_END()
