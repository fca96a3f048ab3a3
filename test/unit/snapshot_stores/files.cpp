// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <list>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/testing/snapshot_store_suite.hpp>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>
#include <thread>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(snapshot_stores_files)

using namespace quorate;
using namespace quorate::testing;
using wal_test::temporary_directory;

namespace {

using small_store = snapshot_stores::files<crash_files>;
small_store on(crash_disk& d) { return small_store{{"d", crash_files{d}}}; }
using real_store = snapshot_stores::files<log_stores::system_files>;

struct unreadable_files : crash_files {
    static failure read(file const&, std::uint64_t, std::span<std::byte>, std::size_t&) {
        return {errc::store_io, "input/output error"};
    }
};

std::string path_of(snapshot_sample const& s) {
    return "d/" + snapshot_stores::to_file_name(s.id());
}
/// A sample that stands on this disk.
snapshot_sample saved_sample(crash_disk& d) {
    auto s = make_sample(10, 250);
    auto store = on(d);
    BOOST_TEST(!store.open().second);
    BOOST_TEST(!save_sample(store, s).second);
    return s;
}
/// Receives the sample up to this chunk. What the store finds of it first is in `found`.
small_store::draft receive(small_store& store, snapshot_sample const& s, std::uint32_t chunks,
                           std::uint32_t* found = nullptr) {
    small_store::draft d;
    BOOST_TEST(!store.receive(s.head, s.id().digest, d));
    if (found) *found = d.chunks();
    BOOST_TEST(!write_chunks(d, s, chunks));
    return d;
}

}  // namespace

BOOST_AUTO_TEST_CASE(snapshots_in_files_conform) {
    std::list<crash_disk> disks;
    for (auto const& finding : snapshot_store_suite([&] { return on(disks.emplace_back()); }))
        BOOST_ERROR(finding);
    std::list<temporary_directory> directories;
    auto const on_real_disk = [&] {
        return real_store{{directories.emplace_back().path() + "/log/snapshots", {}}};
    };
    for (auto const& finding : snapshot_store_suite(on_real_disk)) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_directory_that_was_removed_is_made_again) {
    temporary_directory const parent;
    auto const path = parent.path() + "/snapshots";
    real_store store{{path, {}}};
    BOOST_REQUIRE(!store.open().second);
    std::filesystem::remove_all(path);
    auto const received = make_sample(10, 250);
    {
        real_store::draft d;  // Windows cannot remove the directory while this is open
        BOOST_TEST(!store.receive(received.head, received.id().digest, d));
    }
    std::filesystem::remove_all(path);
    BOOST_TEST(!save_sample(store, make_sample(20, 250)).second);
    BOOST_TEST(real_store({path, {}}).open().first.whole.size() == 1U);
}

BOOST_AUTO_TEST_CASE(damage_of_any_byte_is_found_and_names_the_file) {
    crash_disk clean;
    auto const s = saved_sample(clean);
    auto const size = clean.bytes(path_of(s)).size();
    std::size_t left_out = 0;
    for (std::size_t at = 0; at < size; ++at) {
        auto d = clean.clone();
        d.find(path_of(s))->damage(at, std::byte{4});
        auto store = on(d);
        auto const [found, f] = store.open();
        BOOST_TEST(!f);
        auto const says = found.whole.empty() ? found.note : compare(store, s);
        BOOST_TEST(says.find(path_of(s) + ": ") != std::string::npos, at << ": " << says);
        BOOST_TEST(d.find(path_of(s)));  // for an operator to look at
        left_out += found.whole.empty() ? 1U : 0U;
    }
    BOOST_TEST(left_out > 100U);
    BOOST_TEST(left_out < size);  // a damaged chunk is found when it is read
}

// (rule: whole-or-no-snapshot)
BOOST_AUTO_TEST_CASE(a_file_that_was_cut_or_grew_is_no_snapshot) {
    crash_disk whole;
    auto const s = saved_sample(whole);
    auto const bytes = whole.bytes(path_of(s));
    for (std::size_t size = 0; size <= bytes.size() + 1; ++size) {
        crash_disk d;
        auto content = bytes;
        content.resize(size);
        d.make_directory("d");
        d.open_or_create(path_of(s))->write(0, content);
        auto store = on(d);
        auto const found = store.open().first;
        BOOST_TEST(found.whole.size() == (size == bytes.size() ? 1U : 0U), size);
        BOOST_TEST(found.note.starts_with(path_of(s)) == (size != bytes.size()));
    }
}

BOOST_AUTO_TEST_CASE(a_file_that_was_found_damaged_goes_when_a_newer_one_is_whole) {
    crash_disk d;
    auto const s = saved_sample(d);
    d.find(path_of(s))->damage(0);
    auto store = on(d);
    BOOST_TEST(store.open().first.is_damaged);
    BOOST_TEST(!save_sample(store, make_sample(9, 250)).second);
    BOOST_TEST(d.find(path_of(s)));  // the older one does not stand for it
    BOOST_TEST(!save_sample(store, make_sample(11, 250)).second);
    BOOST_TEST(!d.find(path_of(s)));
    BOOST_TEST(store.list().size() == 2U);
}

BOOST_AUTO_TEST_CASE(the_same_state_saved_again_replaces_a_damaged_file) {
    crash_disk d;
    auto store = on(d);
    auto const s = make_sample(10, 250);
    BOOST_TEST(!store.open().second);
    BOOST_TEST(!save_sample(store, s).second);
    d.find(path_of(s))->damage(150);
    BOOST_TEST(compare(store, s) != "");
    BOOST_TEST(!save_sample(store, s).second);
    BOOST_TEST(compare(store, s) == "");
    BOOST_TEST(store.list().size() == 1U);
    BOOST_TEST(d.paths().size() == 1U);
    d.lose_power([](std::size_t) { return false; });
    auto after = on(d);
    BOOST_TEST(!after.open().second);
    BOOST_TEST(compare(after, s) == "");
}

// The log may need that file, although this run of the node does not know it.
BOOST_AUTO_TEST_CASE(a_file_that_cannot_be_read_is_not_removed) {
    for (std::uint64_t n = 0;; ++n) {
        crash_disk d;
        auto const s = saved_sample(d);
        snapshot_stores::files<unreadable_files> store{{"d", unreadable_files{crash_files{d}}}};
        auto const [found, bad] = store.open();
        BOOST_REQUIRE(!bad && found.whole.empty() && !found.is_damaged);
        BOOST_TEST(!store.remove(s.id()));  // as for a part of it
        BOOST_TEST(d.find(path_of(s)));

        d.fail_at = d.changes + n;
        auto const is_saved = !save_sample(store, s).second;
        BOOST_TEST(d.find(path_of(s)), "after a failure of change " << n);
        if (!is_saved) continue;
        d.fail_at = crash_disk::never;
        BOOST_TEST(!store.remove(s.id()));
        BOOST_TEST(!d.find(path_of(s)));
        return;
    }
}

// On a full disk nothing else would free what was begun.
BOOST_AUTO_TEST_CASE(a_snapshot_that_fails_leaves_no_bytes) {
    auto const s = make_sample(10, 250);
    std::size_t failures = 0;
    for (bool const half : {false, true})
        for (std::uint64_t n = 0;; ++n) {
            crash_disk d;
            auto store = on(d);
            BOOST_TEST(!store.open().second);
            d.fail_at = d.changes + n;
            d.fail_halfway = half;
            d.fail_with = errc::store_full;
            if (!save_sample(store, s).second) break;
            ++failures;
            BOOST_TEST(d.paths().empty(), "change " << n);
            BOOST_TEST(!save_sample(store, s).second);
        }
    BOOST_TEST(failures > 10U);
}

// The page is what other programs are written from.
BOOST_AUTO_TEST_CASE(the_page_of_the_format_shows_the_bytes_of_a_file) {
    std::ifstream page{QUORATE_TEST_DIR "/../doc/contributing/formats/snapshot.md"};
    std::vector<std::byte> shown;
    for (std::string line; std::getline(page, line);) {
        // "    <offset>  <bytes>   <words>"
        if (!line.starts_with("    0000")) continue;
        BOOST_TEST(std::stoul(line.substr(4, 6), nullptr, 16) == shown.size());
        std::istringstream bytes{line.substr(12, line.find("   ", 12) - 12)};
        for (std::string b; bytes >> b;)
            shown.push_back(static_cast<std::byte>(std::stoul(b, nullptr, 16)));
    }
    auto const text = [](std::string_view t) { return std::as_bytes(std::span{t}); };
    snapshot_sample s;
    s.head = {{{{3}, {42}}, {{{{2}, {1}}, shared_bytes::copy_of(text("conf"))}}},
              {0x1111111111111111U, 0x2222222222222222U},
              0x0807060504030201U,
              1,
              4};
    s.state = {text("abcdef").begin(), text("abcdef").end()};
    crash_disk d;
    auto store = on(d);
    BOOST_TEST(!store.open().second);
    BOOST_TEST(!save_sample(store, s).second);
    BOOST_TEST(path_of(s) == "d/3-42-6-2-1141309666.snp");
    BOOST_TEST((d.bytes(path_of(s)) == shown));
}

BOOST_AUTO_TEST_CASE(a_newer_format_is_named) {
    crash_disk d;
    auto const s = make_sample(10, 250);
    auto store = on(d);
    BOOST_TEST(!store.open().second);
    BOOST_TEST(!save_sample(store, s).second);
    auto const file = d.find(path_of(s));
    file->write(8, std::vector<std::byte>{std::byte{9}});
    small_store::source from;
    // All else is of this version.
    auto f = store.pin(s.id(), from);
    BOOST_TEST((f.code == errc::store_corrupt));
    BOOST_TEST(f.text == path_of(s) + ": the header is damaged");

    std::vector<std::byte> checksum{file->seen().begin() + 16, file->seen().begin() + 20};
    for (auto& b : checksum) b = ~b;
    file->write(16, checksum);
    f = store.pin(s.id(), from);
    BOOST_TEST((f.code == errc::store_version));
    BOOST_TEST(f.text == path_of(s) +
                             ": format version 9 is not supported (this program reads versions "
                             "1 and 2); "
                             "use the program that wrote it");
}

// Whatever a crash or a bad disk makes of a part, the rest is asked for, and the whole is right.
BOOST_AUTO_TEST_CASE(a_damaged_part_is_received_to_its_end) {
    crash_disk clean;
    auto const s = make_sample(10, 350);
    {
        auto store = on(clean);
        BOOST_TEST(!store.open().second);
        static_cast<void>(receive(store, s, 3));
    }
    auto const part = path_of(s) + ".part";
    auto const bytes = clean.bytes(part);
    std::vector<std::size_t> starts(3);  // by the number of chunks that were found
    auto const try_with = [&](std::vector<std::byte> const& content) {
        crash_disk d;
        d.make_directory("d");
        d.open_or_create(part)->write(0, content);
        auto store = on(d);
        BOOST_TEST((store.open().first.parts == std::vector{s.id()}));
        std::uint32_t found = 9;
        auto draft = receive(store, s, 4, &found);
        ++starts.at(found);
        BOOST_TEST(!store.finish(draft).second);
        BOOST_TEST(compare(store, s) == "");
    };
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        auto damaged = bytes;
        damaged[i] ^= std::byte{4};
        try_with(damaged);
        damaged.resize(i);
        try_with(damaged);
    }
    for (auto const count : starts) BOOST_TEST(count > 0U);
}

// Z63: a failed sync loses bytes that the cache still shows. If the next run only looked at them,
// its own sync would not write them, and a power loss would take them from a finished snapshot.
// (rule: found-is-not-durable)
BOOST_AUTO_TEST_CASE(what_is_found_of_a_part_is_written_again) {
    crash_disk d;
    auto const chunk = snapshot_stores::chunk_bytes_max;
    auto const s = make_sample(10, 9 * std::size_t{chunk} + 5, chunk);
    {
        auto store = on(d);
        BOOST_TEST(!store.open().second);
        auto draft = receive(store, s, 7);
        d.fail_at = d.changes + 1;  // a write, and then the sync of 8 MiB
        BOOST_TEST((draft.write(s.chunk(7)).code == errc::store_io));
        BOOST_TEST((draft.write(s.chunk(7)).code == errc::store_io));  // it is final
    }
    d.kill();
    auto store = on(d);
    BOOST_TEST(!store.open().second);
    std::uint32_t found = 0;
    auto draft = receive(store, s, 10, &found);
    BOOST_TEST(found == 8U);
    BOOST_TEST(!store.finish(draft).second);
    d.lose_power([](std::size_t) { return false; });
    auto after = on(d);
    BOOST_TEST((after.open().first.whole == std::vector{s.id()}));
    BOOST_TEST(compare(after, s) == "");
    BOOST_TEST(d.largest_read <= chunk + snapshot_stores::chunk_head_size);
}

namespace {

/// Lacks a descriptor when a directory is synced.
struct short_files : crash_files {
    int* shortages = nullptr;
    failure sync_directory(std::string const& path) {
        if (*shortages == 0) return crash_files::sync_directory(path);
        --*shortages;
        return {errc::store_shortage, path + ": too many open files"};
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_draft_waits_while_the_system_is_short_of_descriptors) {
    crash_disk d;
    int shortages = 0;
    snapshot_stores::files<short_files> store{{"d", {crash_files{d}, &shortages}}};
    BOOST_TEST(!store.open().second);
    auto const s = make_sample(10, 250);
    decltype(store)::draft draft;
    BOOST_TEST(!store.begin(s.head, draft));
    BOOST_TEST(!write_chunks(draft, s, 3));
    shortages = 2;
    for (int i = 0; i < 2; ++i) {
        BOOST_TEST((store.finish(draft).second.code == errc::store_shortage));
        BOOST_TEST(store.list().empty());
    }
    BOOST_TEST((store.finish(draft) == std::pair{s.id(), failure{}}));
    d.lose_power([](std::size_t) { return false; });
    BOOST_TEST((on(d).open().first.whole == std::vector{s.id()}));
}

BOOST_AUTO_TEST_CASE(the_store_touches_no_file_of_others) {
    temporary_directory const dir;
    log_stores::system_files files;
    for (auto const* name : {"/1-2.wal", "/notes.txt", "/x.part", "/1.wal.tmp"}) {
        log_stores::system_files::file f;
        BOOST_TEST(!files.open(dir.path() + name, log_stores::file_mode::create, f));
    }
    real_store store{{dir.path(), {}}};
    auto const [found, f] = store.open();
    BOOST_TEST(!f);
    BOOST_TEST(found.note == "");
    BOOST_TEST(found.parts.empty());
    std::vector<std::string> names;
    BOOST_TEST(!files.list(dir.path(), names));
    BOOST_TEST(names.size() == 4U);
}

BOOST_AUTO_TEST_CASE(a_transfer_runs_beside_the_store) {
    temporary_directory const dir;
    real_store store{{dir.path(), {}}};
    BOOST_TEST(!store.open().second);
    auto const s = make_sample(10, 900);
    BOOST_TEST(!save_sample(store, s).second);
    real_store::source from;
    BOOST_TEST(!store.pin(s.id(), from));
    std::size_t wrong = 0;
    std::thread transfer{[&wrong, &s, own = std::move(from)]() mutable {
        for (std::uint32_t i = 0; i < 2000; ++i) {
            snapshot_chunk c;
            auto const bad = own.read(i % 9, c) || c.checksum != s.chunk(i % 9).checksum;
            wrong += bad ? 1U : 0U;
        }
        own = {};
    }};
    for (std::uint64_t i = 11; i < 30; ++i) {
        BOOST_TEST(!save_sample(store, make_sample(i, 500)).second);
        BOOST_TEST(!store.remove(s.id()));
    }
    transfer.join();
    BOOST_TEST(wrong == 0U);
    BOOST_TEST(!store.remove(s.id()));
    BOOST_TEST(store.list().size() == 19U);
}

BOOST_AUTO_TEST_SUITE_END()
