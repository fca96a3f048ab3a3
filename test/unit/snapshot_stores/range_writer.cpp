// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/snapshot_stores/detail/range_writer.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/testing/snapshot_store_suite.hpp>
#include <random>
#include <span>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(snapshot_stores_range_writer)

using namespace quorate;
using namespace quorate::testing;

namespace {

using store = snapshot_stores::files<crash_files>;

/// This disk has no links. After a rename too, neither the new name nor the bytes are synced.
bool move_file(crash_files& files, char const* from, std::string const& to) {
    return !files.rename(from, to);
}
std::optional<log_stores::file_stamp> same_stamp(crash_files& /*files*/,
                                                 std::string const& /*path*/) {
    return log_stores::file_stamp{};
}
store on(crash_disk& disk) {
    store s{{"d", crash_files{disk}}};
    s.link_ranges_with(
        &snapshot_stores::range_writer<crash_files, &move_file, &same_stamp>::functions);
    return s;
}
store opened(crash_disk& disk) {
    auto s = on(disk);
    BOOST_REQUIRE(!s.open().second);
    return s;
}

/// A state in chunks of 100 bytes, with ranges at these offsets and of these sizes.
struct marked_state : snapshot_sample {
    using places = std::vector<std::pair<std::uint64_t, std::uint64_t>>;

    explicit marked_state(places p = {{30, 250}, {300, 333}}, std::size_t bytes = 750)
        : snapshot_sample{make_sample(10, bytes)}, ranges{std::move(p)} {
        for (auto const& [at, size] : ranges) {
            writer out;
            out.bytes(std::as_bytes(std::span{"\xF1QRANGE\x8E", 8}));
            out.u64(size);
            std::ranges::copy(out.view(), state.data() + at - 16);
        }
    }
    failure receive(store& s) const {
        store::draft d;
        if (auto f = s.receive(head, id().digest, d)) return f;
        if (auto f = write_chunks(d, *this, chunks())) return f;
        return s.finish(d).second;
    }
    /// Writes the first chunks, and returns how many an earlier draft had left.
    std::uint32_t receive_some(store s, std::uint32_t count) const {
        store::draft d;
        BOOST_REQUIRE(!s.receive(head, id().digest, d));
        auto const found = d.chunks();
        BOOST_REQUIRE(!write_chunks(d, *this, count));
        return found;
    }
    failure save(store& s, crash_disk& disk) const {
        store::draft d;
        if (auto f = s.begin(head, d)) return f;
        for (auto const& [at, size] : ranges) {
            auto const path = "d/table" + std::to_string(at);
            disk.open_or_create(path)->write(0, bytes_view{state}.subspan(at, size));
            d.link_range(at, size, path.c_str());
        }
        if (auto f = write_chunks(d, *this, chunks())) return f;
        return s.finish(d).second;
    }

    places ranges;
};

auto snapshot_files(crash_disk const& disk) {
    return std::ranges::count_if(disk.paths(),
                                 [](std::string const& p) { return !p.starts_with("d/table"); });
}

/// The snapshot is intact or absent, can be received, and leaves no file when it is removed.
void check_recovery(crash_disk disk, marked_state const& m, bool must_exist) {
    auto s = on(disk);
    auto const [found, bad] = s.open();
    BOOST_REQUIRE_MESSAGE(!bad && !found.is_damaged, found.note);
    BOOST_REQUIRE(!must_exist || !found.whole.empty());
    if (found.whole.empty() && found.parts.empty()) BOOST_REQUIRE(snapshot_files(disk) == 0);
    if (found.whole.empty()) BOOST_REQUIRE(!m.receive(s));
    disk.lose_power([](std::size_t) { return false; });
    auto restarted = opened(disk);
    BOOST_REQUIRE_EQUAL(compare(restarted, m), "");
    BOOST_REQUIRE(!restarted.remove(m.id()));
    BOOST_REQUIRE(snapshot_files(disk) == 0);
}
void check_crashes(crash_disk& disk, marked_state const& m, bool must_exist) {
    disk.kill();
    check_recovery(disk.clone(), m, must_exist);
    auto const items = disk.unsynced();
    for (std::size_t one = 0; one <= items; ++one)
        for (bool const survives : {false, true}) {
            auto copy = disk.clone();
            copy.lose_power([&](std::size_t i) { return (i == one) == survives; });
            check_recovery(std::move(copy), m, must_exist);
        }
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_store_that_links_conforms) {
    std::list<crash_disk> disks;
    for (auto const& finding : snapshot_store_suite([&] { return on(disks.emplace_back()); }))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_range_is_stored_once_wherever_it_begins) {
    for (std::uint64_t at = 100; at != 200; ++at)
        for (bool const is_received : {false, true}) {
            marked_state const m{{{at, 1000}}, at + 1000 + (at % 2 * 50)};
            crash_disk disk;
            auto s = opened(disk);
            BOOST_REQUIRE(!(is_received ? m.receive(s) : m.save(s, disk)));
            BOOST_REQUIRE_EQUAL(compare(s, m), "");
            if (is_received && 100 < at && at < 116) continue;  // the marker is in two chunks
            auto const path = "d/" + snapshot_stores::to_file_name(m.id());
            BOOST_REQUIRE(snapshot_files(disk) == 3);
            BOOST_TEST(disk.bytes(path).size() < 600U);
            BOOST_TEST(std::ranges::equal(disk.bytes(path + "." + std::to_string(at) + ".range"),
                                          bytes_view{m.state}.subspan(at, 1000)));
        }
}

BOOST_AUTO_TEST_CASE(data_that_imitates_markers_is_resumed_and_arrives_unchanged) {
    for (unsigned seed = 0; seed != 300; ++seed) {
        std::mt19937 random{seed};
        marked_state::places places{{16 + (random() % 735), ~std::uint64_t{0}}};
        for (int i = 0; i != 8; ++i) places.emplace_back(16 + (random() % 735), random() % 300);
        marked_state const m{places};
        crash_disk disk;
        m.receive_some(opened(disk), seed % 9);
        BOOST_REQUIRE_EQUAL(m.receive_some(opened(disk), 0), seed % 9);
        check_recovery(std::move(disk), m, false);
    }
}

// (rule: whole-or-no-snapshot)
BOOST_AUTO_TEST_CASE(a_fault_at_any_step_leaves_all_or_nothing) {
    marked_state const m;
    for (auto const fault : {&crash_disk::crash_at, &crash_disk::fail_at, &crash_disk::shortage_at})
        for (std::string const action : {"save", "receive", "replace", "remove"})
            for (std::uint64_t step = 0;; ++step) {
                BOOST_TEST_INFO_SCOPE(action << ", step " << step);
                crash_disk disk;
                auto s = opened(disk);
                if (action == "replace" || action == "remove") BOOST_REQUIRE(!m.receive(s));
                auto const at = disk.*fault = disk.changes + step;
                bool must_exist = false;
                if (action == "remove") static_cast<void>(s.remove(m.id()));
                else if (action == "receive") must_exist = !m.receive(s);
                else must_exist = !m.save(s, disk) || action == "replace";
                check_crashes(disk, m, must_exist);
                if (disk.changes <= at) break;
            }
}

BOOST_AUTO_TEST_CASE(a_transfer_resumes_inside_a_range_after_a_power_failure) {
    marked_state m{{{30, 3'000'000}}, 3'000'100};
    m.head.chunk_bytes = 20'000;
    crash_disk disk;
    m.receive_some(opened(disk), 130);
    disk.lose_power([](std::size_t) { return false; });
    BOOST_TEST(m.receive_some(opened(disk), 0) >= 100U);
}

BOOST_AUTO_TEST_CASE(a_part_without_links_is_received_again) {
    marked_state const m;
    crash_disk disk;
    disk.make_directory("d");
    m.receive_some(store{{"d", crash_files{disk}}}, m.chunks());
    check_recovery(std::move(disk), m, false);
}

BOOST_AUTO_TEST_CASE(damage_of_any_byte_or_file_is_found) {
    marked_state const m;
    crash_disk intact;
    auto first = opened(intact);
    BOOST_REQUIRE(!m.receive(first));
    BOOST_REQUIRE(snapshot_files(intact) == 4);
    for (auto const& path : intact.paths()) {
        if (path.ends_with(".sums.range")) continue;  // only a later save reads it
        auto const size = intact.bytes(path).size();
        for (std::size_t at = 0; at != size; ++at) {
            auto disk = intact.with_flipped_bit(path, at);
            auto s = opened(disk);
            auto const found = compare(s, m);
            BOOST_TEST((!found.empty() && !found.starts_with(silently_wrong)), path << " " << at);
        }
        auto disk = intact.clone();
        disk.find(path)->write(size, m.state);
        BOOST_TEST(on(disk).open().first.is_damaged);
        BOOST_REQUIRE(!disk.remove(path));
        BOOST_TEST(on(disk).open().first.is_damaged == path.ends_with(".range"));
    }
}

BOOST_AUTO_TEST_CASE(a_small_file_does_not_hide_the_next_range) {
    marked_state const m{{{20, 10}, {50, 600}}};
    crash_disk disk;
    auto s = opened(disk);
    BOOST_REQUIRE(!m.receive(s));
    BOOST_TEST(snapshot_files(disk) == 3);
}

BOOST_AUTO_TEST_CASE(a_range_that_cannot_be_opened_is_not_damaged) {
    struct refusing : crash_files {
        static failure open(std::string const&, log_stores::file_mode, file&) {
            return {errc::store_io, "permission denied"};
        }
    };
    crash_disk disk;
    disk.make_directory("d");
    disk.open_or_create("d/1.snp.30.range");
    refusing files{crash_files{disk}};
    refusing::file out;
    BOOST_CHECK(snapshot_stores::open_range(files, "d/1.snp", {30}, out).code == errc::store_io);
}

BOOST_AUTO_TEST_SUITE_END()
