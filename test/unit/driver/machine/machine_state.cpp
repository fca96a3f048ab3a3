// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <programs/kv/store.hpp>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/recording.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/sim/detail/registers.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_machine_machine_state)

using namespace quorate;

namespace {

work_progress progress;  // of all; nobody looks at it here

template <class Machine, class Draft>
failure save_into(Machine const& m, Draft& to, work_progress& p) {
    return driver::save_state([&](writer& out) { return driver::save_machine(m, out); }, to, p);
}
template <class Source, class Machine>
failure load_from(Source& from, Machine& fresh, work_progress& p) {
    auto const load = [&](reader& in, std::uint32_t v) {
        return driver::load_machine(fresh, in, v);
    };
    return driver::load_state(from, load, p);
}

snapshot_head head(std::uint32_t chunk_bytes, std::uint32_t version = 0) {
    auto h = testing::make_sample(10, 0, chunk_bytes).head;
    h.version = version;
    return h;
}
template <class Machine>
std::vector<std::byte> bytes_of(Machine const& m) {
    writer out;
    m.save(out);
    return {out.view().begin(), out.view().end()};
}
template <class Store, class Machine>
snapshot_id saved(Store& store, Machine const& m, std::uint32_t chunk_bytes) {
    typename Store::draft d;
    BOOST_TEST(!store.begin(head(chunk_bytes, machines::version_of<Machine>()), d));
    BOOST_TEST(!save_into(m, d, progress));
    auto const [id, f] = store.finish(d);
    BOOST_TEST(!f);
    return id;
}
template <class Store, class Machine>
failure loaded(Store& store, snapshot_id const& id, Machine& fresh) {
    typename Store::source from;
    BOOST_TEST(!store.pin(id, from));
    return load_from(from, fresh, progress);
}

/// There and back through both stores, in chunks of several sizes.
template <class Machine>
void check(Machine const& m) {
    auto const bytes = bytes_of(m);
    for (std::uint32_t const size : {1U, 7U, 100U, 1U << 20U}) {
        snapshot_stores::memory in_memory;
        testing::crash_disk disk;
        snapshot_stores::files<testing::crash_files> in_files{{"d", testing::crash_files{disk}}};
        BOOST_TEST(!in_files.open().second);
        auto const through = [&](auto& store) {
            auto const id = saved(store, m, size);
            BOOST_TEST(id.digest.bytes == bytes.size());
            BOOST_TEST(id.digest.chunks == (bytes.size() + size - 1) / size);
            Machine fresh;
            BOOST_TEST(loaded(store, id, fresh).text == "");
            BOOST_TEST((bytes_of(fresh) == bytes));
        };
        through(in_memory);
        through(in_files);
    }
}

/// Saves ten numbers, and loads so many, or something else.
struct loader {
    using command = int;
    int numbers = 10;
    bool throws = false;
    void save(writer& out) const {
        for (std::uint64_t i = 0; i < 10; ++i) out.u64(i);
        if (throws) throw std::runtime_error{"no more"};
    }
    void load(reader& in) {
        if (throws) throw 5;
        for (int i = 0; i < numbers; ++i) static_cast<void>(in.u64());
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(real_machines_come_back) {
    kv::store store;
    check(store);
    store.apply(kv::set_value{"k", "v"});
    store.apply(kv::set_value{"long", std::string(3000, 'x')});
    store.apply(kv::add_number{"n", 5});
    check(store);
    sim::registers registers;
    for (std::uint8_t i = 0; i < 20; ++i)
        registers.apply({static_cast<std::uint8_t>(i % 8), {}, i, "f"});
    check(registers);
}

BOOST_AUTO_TEST_CASE(a_large_value_lies_in_several_chunks) {
    kv::store store;
    for (auto const* key : {"a", "b", "c"})
        store.apply(kv::set_value{key, std::string((1U << 20U) + 77, *key)});
    snapshot_stores::memory snapshots;
    auto const id = saved(snapshots, store, snapshot_stores::chunk_bytes_max);
    BOOST_TEST(id.digest.chunks == 4U);
    kv::store fresh;
    BOOST_TEST(!loaded(snapshots, id, fresh));
    BOOST_TEST((bytes_of(fresh) == bytes_of(store)));
}

BOOST_AUTO_TEST_CASE(a_machine_that_reads_less_or_more_than_was_saved_is_refused) {
    snapshot_stores::memory snapshots;
    auto const id = saved(snapshots, loader{}, 16);
    loader less{9};
    loader more{11};
    loader right{10};
    auto const at = std::string{"the snapshot at index 10 of term 1: the state machine's load "};
    BOOST_TEST(
        (loaded(snapshots, id, less) ==
         failure{errc::machine_failed, at + "does not read 8 of the 80 bytes that were saved"}));
    BOOST_TEST(
        (loaded(snapshots, id, more) ==
         failure{errc::machine_failed,
                 at + "reads more than the 80 bytes that were saved, or rejects them as invalid"}));
    BOOST_TEST(!loaded(snapshots, id, right));
}

BOOST_AUTO_TEST_CASE(what_a_machine_throws_is_a_failure) {
    snapshot_stores::memory snapshots;
    snapshot_stores::memory::draft d;
    BOOST_TEST(!snapshots.begin(head(16), d));
    loader bad{10, true};
    auto const f = save_into(bad, d, progress);
    BOOST_TEST((f.code == errc::machine_failed));
    BOOST_TEST(f.text == "the state machine threw while it saved its state: no more");
    auto const id = saved(snapshots, loader{}, 16);
    BOOST_TEST(loaded(snapshots, id, bad).text ==
               "the state machine threw while it loaded a state: an exception that is not a "
               "std::exception");
}

namespace {

/// A number, which took four bytes in version 1 and takes eight in version 2.
struct grown {
    using command = int;
    static constexpr std::uint32_t snapshot_version = 2;
    void save(writer& out) const { out.u64(number); }
    void load(reader& in) { number = in.u64(); }
    void load(reader& in, std::uint32_t) { number = in.u32(); }
    std::uint64_t number = 7;
};
struct of_version_1 {
    using command = int;
    static constexpr std::uint32_t snapshot_version = 1;
    void save(writer& out) const { out.u32(5); }
    void load(reader& in) { static_cast<void>(in.u32()); }
};

/// A draft of a user: it takes two chunks.
struct small_draft {
    snapshot_head const& head() const { return of; }
    std::uint32_t chunks() const { return taken; }
    failure write(snapshot_chunk const&) {
        ++calls;
        if (taken == 2) return {errc::store_full, "two are enough"};
        ++taken;
        return {};
    }
    snapshot_head of;
    std::uint32_t taken = 0;
    int calls = 0;
};

}  // namespace

// A machine writes on, since a writer cannot be stopped.
BOOST_AUTO_TEST_CASE(what_a_machine_writes_behind_a_failure_is_dropped) {
    small_draft d{head(16)};
    BOOST_TEST((save_into(loader{}, d, progress) == failure{errc::store_full, "two are enough"}));
    BOOST_TEST(d.calls == 3);
}

BOOST_AUTO_TEST_CASE(a_store_that_fails_in_the_middle_ends_the_save) {
    testing::crash_disk disk;
    snapshot_stores::files<testing::crash_files> store{{"d", testing::crash_files{disk}}};
    BOOST_TEST(!store.open().second);
    decltype(store)::draft d;
    BOOST_TEST(!store.begin(head(16), d));
    disk.fail_at = disk.changes + 2;
    disk.fail_with = errc::store_full;
    BOOST_TEST((save_into(loader{}, d, progress).code == errc::store_full));
    BOOST_TEST(disk.changes == disk.fail_at + 1);  // nothing was written behind the failure
    BOOST_TEST(d.chunks() == 2U);
    store.abandon(d);
    BOOST_TEST(saved(store, loader{}, 16).digest.chunks == 5U);
}

BOOST_AUTO_TEST_CASE(a_damaged_chunk_ends_the_load_and_names_the_file) {
    testing::crash_disk disk;
    snapshot_stores::files<testing::crash_files> store{{"d", testing::crash_files{disk}}};
    BOOST_TEST(!store.open().second);
    auto const id = saved(store, loader{}, 16);
    auto const path = "d/" + snapshot_stores::to_file_name(id);
    disk.find(path)->damage(disk.bytes(path).size() - snapshot_stores::foot_size - 1);
    loader fresh;
    BOOST_TEST(
        (loaded(store, id, fresh) == failure{errc::store_corrupt, path + ": chunk 4 is damaged"}));
}

BOOST_AUTO_TEST_CASE(an_older_version_is_loaded_by_who_knows_it_and_refused_by_others) {
    snapshot_stores::memory snapshots;
    auto const first = saved(snapshots, of_version_1{}, 16);
    auto const second = saved(snapshots, grown{}, 16);
    grown now;
    BOOST_TEST(!loaded(snapshots, first, now));
    BOOST_TEST(now.number == 5U);
    BOOST_TEST(!loaded(snapshots, second, now));
    BOOST_TEST(now.number == 7U);
    of_version_1 old;
    BOOST_TEST((loaded(snapshots, second, old) ==
                failure{errc::store_version,
                        "the snapshot at index 10 of term 1: the saved state has version 2, but "
                        "this program's state machine has snapshot_version 1; run a program that "
                        "can load it"}));
    loader without_version;
    BOOST_TEST((loaded(snapshots, first, without_version).code == errc::store_version));
}

// Each chunk is unharmed, and they are not those of this state.
BOOST_AUTO_TEST_CASE(chunks_of_another_state_are_refused) {
    testing::crash_disk disk;
    snapshot_stores::files<testing::crash_files> store{{"d", testing::crash_files{disk}}};
    BOOST_TEST(!store.open().second);
    auto const id = saved(store, loader{}, 80);
    std::vector<std::byte> const other(80, std::byte{1});
    writer chunk;
    snapshot_stores::encode_chunk_head(chunk, {0, codecs::crc32c(0, other), other});
    chunk.bytes(other);
    auto const path = "d/" + snapshot_stores::to_file_name(id);
    auto const end = disk.bytes(path).size() - snapshot_stores::foot_size;
    disk.find(path)->write(end - chunk.size(), chunk.view());
    loader fresh;
    BOOST_TEST(
        (loaded(store, id, fresh) ==
         failure{errc::store_corrupt,
                 "the snapshot at index 10 of term 1: its content does not match its checksum"}));
}

#if SIZE_MAX > UINT32_MAX
// Its length would be written as 0, so the snapshot could replace the log, and never be loaded.
BOOST_AUTO_TEST_CASE(a_container_that_is_too_long_for_its_length_fails_the_save) {
    /// Claims a size, but yields no element, so that the test needs no memory.
    struct claimed : std::deque<int> {
        explicit claimed(std::size_t size) : length{size} {}
        std::size_t size() const { return length; }
        std::size_t length;
    };
    struct state {
        void save(writer& out) const { codecs::write_elements(out, values); }
        claimed values;
    };
    auto const save = [](std::size_t length, bool is_frozen) {
        state const s{claimed{length}};
        codecs::recorder frozen{{}};
        s.save(frozen.out());
        writer out;
        return is_frozen ? driver::save_machine(frozen.take(), out) : driver::save_machine(s, out);
    };
    for (bool const is_frozen : {false, true}) {
        BOOST_TEST(!save(UINT32_MAX, is_frozen));
        BOOST_TEST(save(std::size_t{1} << 32U, is_frozen).text.find("2^32") != std::string::npos);
    }
}
#endif

BOOST_AUTO_TEST_SUITE_END()
