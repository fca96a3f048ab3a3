// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_SNAPSHOT_STORE_SUITE_HPP
#define QUORATE_TESTING_SNAPSHOT_STORE_SUITE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

/// Checks what every snapshot store must do. The result is a list of findings; an empty list is
/// good. There is no test framework inside, so any framework can print the list.
///
///     auto findings =
///         quorate::testing::snapshot_store_suite([] { return my_store{fresh_directory()}; });
///
/// The callable gives a fresh, empty store each time. The suite opens a store again, to see what it
/// keeps. For crashes see snapshot_store_crash_suite.hpp.
namespace quorate::inline v1::testing {

/// Drives one fresh store as a node does, and notes what it does wrong.
template <snapshot_store Store>
class snapshot_store_probe {
public:
    using draft = typename Store::draft;
    using source = typename Store::source;

    snapshot_store_probe(Store& under_test, std::string name, finding_list& findings)
        : store{under_test}, name_{std::move(name)}, findings_{findings} {}

    void expect(bool good, char const* what) {
        findings_.expect(good, "snapshot store, in the test of " + name_ + ": " + what);
    }
    found_snapshots open() {
        auto [found, f] = store.open();
        expect(!f, ("open: must succeed, but failed: " + f.text).c_str());
        if (f) end_scenario();
        expect(found.whole == store.list(), "open: must report the same snapshots as list");
        return std::move(found);
    }
    void save(snapshot_sample const& s) {
        auto const [id, f] = save_sample(store, s);
        expect(!f, "finish: must succeed");
        expect(id == s.id(),
               "finish: must return the snapshot's last log entry (term, index) and its chunks' "
               "digest");
        expect(compare(store, s).empty(),
               "a snapshot opened with pin() must read back as it was written");
    }
    draft receive(snapshot_sample const& s, std::uint32_t chunks) {
        draft d;
        expect(!store.receive(s.head, s.id().digest, d), "receive: must succeed");
        expect(d.chunks() <= chunks, "receive: must not report chunks that were never written");
        expect(!write_chunks(d, s, chunks), "write: must accept the next chunk");
        return d;
    }
    bool has(snapshot_id const& id) {
        auto const all = store.list();
        return std::ranges::find(all, id) != all.end();
    }

    Store& store;

private:
    std::string name_;
    finding_list& findings_;
};

/// One scenario each; `P` is a snapshot_store_probe.
namespace snapshot_store_cases {

template <class P>
void contents(P p) {
    p.expect(p.open().whole.empty(), "a new store must be empty");
    // Newest first: the order of the list is that of the log, not that of the calls.
    std::vector<snapshot_sample> const all{make_sample(100, 250), make_sample(30, 300),
                                           make_sample(20, 1), make_sample(10, 0)};
    for (auto const& s : all) p.save(s);
    auto const found = p.open().whole;
    p.expect(found.size() == all.size() && std::ranges::is_sorted(found),
             "list: must return all snapshots, the newest last");
    for (auto const& s : all)
        p.expect(compare(p.store, s).empty(), "a snapshot must be unchanged after reopening");
    typename P::source from;
    snapshot_chunk c;
    p.expect(!p.store.pin(all[0].id(), from) && from.read(3, c).code == errc::store_corrupt,
             "read: a chunk after the last must fail with store_corrupt");
    p.expect(p.store.pin(make_sample(50, 9).id(), from).code == errc::store_not_found,
             "pin: opening a missing snapshot for reading must fail with store_not_found");
}

template <class P>
void drafts(P p) {
    static_cast<void>(p.open());
    auto const s = make_sample(10, 250);
    typename P::draft d;
    p.expect(!p.store.begin(s.head, d) && snapshot_stores::is_same(d.head(), s.head),
             "begin: the new, unfinished snapshot must have the metadata (head) that was passed");
    auto const refuses = [&](snapshot_chunk const& c, char const* what) {
        auto const before = d.chunks();
        p.expect(d.write(c).code == errc::store_corrupt && d.chunks() == before, what);
    };
    refuses(s.chunk(1), "write: a chunk out of order must fail with store_corrupt");
    auto damaged = s.chunk(0);
    damaged.checksum ^= 1;
    refuses(damaged, "write: a damaged chunk must fail with store_corrupt");
    refuses({0, 0, {}}, "write: an empty chunk must fail with store_corrupt");
    refuses(make_sample(10, 101, 101).chunk(0),
            "write: an oversized chunk must fail with store_corrupt");
    p.expect(!write_chunks(d, s, 3), "write: must accept the right chunk after a wrong one");
    auto more = s.chunk(2);
    more.number = 3;
    refuses(more,
            "write: only the last chunk may be short, so a chunk after it must fail with "
            "store_corrupt");
    p.expect(p.store.list().empty(), "list: must not return a snapshot before finish");
    p.store.abandon(d);
    p.expect(!p.store.begin(s.head, d) && !write_chunks(d, s, 1),
             "begin: must work after an unfinished snapshot was abandoned");
    d = {};
    auto const found = p.open();
    p.expect(found.whole.empty() && found.parts.empty(),
             "open: must not report a snapshot that was started with begin but never finished");
    p.save(s);
}

template <class P>
void pins(P p) {
    static_cast<void>(p.open());
    auto const s = make_sample(10, 250);
    auto const id = s.id();
    p.save(s);
    p.save(make_sample(20, 250));
    {
        typename P::source one;
        typename P::source other;
        p.expect(!p.store.pin(id, one) && !p.store.pin(id, other),
                 "pin: must let two readers open the same snapshot at once");
        other = {};
        p.expect(!p.store.remove(id) && p.has(id),
                 "remove: must not delete a snapshot that a reader has open");
        p.expect(compare(p.store, s).empty(),
                 "remove: must leave a snapshot intact while a reader has it open");
        p.save(s);
        p.expect(!p.store.remove(id) && p.has(id),
                 "remove: must not delete a snapshot that a reader has open, even if the same "
                 "state was saved again");
    }
    p.expect(!p.store.remove(id) && !p.has(id),
             "remove: must delete a snapshot once no reader has it open");
    p.expect(!p.store.remove(id), "remove: must succeed if the snapshot is already gone");
    p.expect(p.open().whole == std::vector{make_sample(20, 250).id()},
             "remove: after one of two snapshots was removed, open must list only the other");
}

template <class P>
void transfers(P p) {
    static_cast<void>(p.open());
    auto const s = make_sample(10, 450);
    auto const id = s.id();
    static_cast<void>(p.receive(s, 2));
    p.expect(p.store.list().empty(), "list: must not return a partly received snapshot");
    p.expect(p.open().parts == std::vector{id}, "open: must report a partly received snapshot");
    {
        typename P::draft resumed;
        p.expect(!p.store.receive(s.head, id.digest, resumed) && resumed.chunks() != 0,
                 "receive: must keep the chunks of an earlier attempt");
    }
    auto d = p.receive(s, 3);
    p.expect(d.write(s.chunk(2)).code == errc::store_corrupt && d.chunks() == 3,
             "write: a repeated chunk must fail with store_corrupt");
    p.expect(!write_chunks(d, s, 5), "receive: must resume where it stopped");
    p.expect(p.store.finish(d) == std::pair{id, failure{}}, "finish: must work after receive");
    p.expect(compare(p.store, s).empty(), "receive: the snapshot must contain what was written");
    auto const found = p.open();
    p.expect(found.whole == std::vector{id} && found.parts.empty(),
             "finish: must leave the snapshot, and no partial one");
}

template <class P>
void bad_transfers(P p) {
    static_cast<void>(p.open());
    auto const s = make_sample(10, 250);
    auto const promised = s.id().digest;
    typename P::draft d;
    for (auto const& wrong : {snapshot_digest{250, 2, 1}, snapshot_digest{250, 4, 1},
                              snapshot_digest{0, ~0U, 1}, snapshot_digest{~0ULL, 3, 1}})
        p.expect(p.store.receive(s.head, wrong, d).code == errc::store_corrupt,
                 "receive: snapshot metadata with inconsistent sizes must fail with store_corrupt");
    auto const lie = snapshot_digest{250, 3, promised.checksum ^ 1};
    p.expect(!p.store.receive(s.head, lie, d) && !write_chunks(d, s, 3) &&
                 p.store.finish(d).second.code == errc::store_corrupt,
             "finish: a digest that differs from the announced one must fail with store_corrupt");
    p.expect(p.open().parts.empty(), "finish: must discard a snapshot with the wrong digest");
    d = p.receive(s, 2);
    p.expect(p.store.finish(d).second.code == errc::store_corrupt && p.store.list().empty(),
             "finish: must fail with store_corrupt if chunks are missing");
    d = p.receive(s, 2);
    p.store.abandon(d);
    p.expect(p.open().parts.empty(), "abandon: must remove a partly received snapshot");
    static_cast<void>(p.receive(s, 1));
    p.expect(!p.store.remove(s.id()) && p.open().parts.empty(),
             "remove: must remove a partly received snapshot");
    static_cast<void>(p.receive(s, 2));
    auto other = s;
    other.head.version = 4;
    auto const fresh = p.receive(other, 0);
    p.expect(
        fresh.chunks() == 0,
        "receive: must restart at chunk 0 if the metadata differs from the partial snapshot's");
}

/// Another node may use the largest chunks, whatever this store prefers.
template <class P>
void full_head(P p) {
    static_cast<void>(p.open());
    constexpr std::uint64_t large = std::uint64_t{1} << 40U;
    constexpr auto chunk_bytes = snapshot_stores::chunk_bytes_max;
    auto s = make_sample(large, chunk_bytes + 1, chunk_bytes);
    s.head.base = make_base(s.head.base.at);
    s.head.taken_at = 0;
    s.head.payload_bytes = large;
    s.head.state_types = s.head.base.configurations[0].payload;
    typename P::draft d;
    p.expect(!p.store.receive(s.head, s.id().digest, d) && !write_chunks(d, s, 2) &&
                 !p.store.finish(d).second && !p.open().whole.empty() &&
                 compare(p.store, s).empty(),
             "must keep chunks of 1 MiB and every field of the head; use snapshot_head::encode");
    static_cast<void>(p.store.remove(s.id()));
}

/// A node saves while it receives, and sends to several members. The bytes of two nodes may differ
/// at the same entry.
template <class P>
void interleaving(P p) {
    static_cast<void>(p.open());
    auto const own = make_sample(10, 250);
    auto other = own;
    std::ranges::reverse(other.state);
    typename P::draft saved;
    p.expect(!p.store.begin(own.head, saved) && !write_chunks(saved, own, 1),
             "begin: must succeed");
    auto received = p.receive(other, 2);
    auto reused = own;
    p.expect(!write_chunks(saved, reused, 2), "write: must accept the next chunk");
    std::ranges::fill(reused.state, std::byte{});
    p.expect(!write_chunks(saved, own, 3) && !p.store.finish(saved).second &&
                 !write_chunks(received, other, 3) && !p.store.finish(received).second,
             "finish: must work for two drafts that were written at the same time");
    p.expect(compare(p.store, own).empty() && compare(p.store, other).empty(),
             "write must copy its bytes, and snapshots of one entry with different digests must be "
             "kept apart");
    typename P::source first;
    typename P::source second;
    snapshot_chunk a;
    snapshot_chunk b;
    p.expect(!p.store.pin(own.id(), first) && !p.store.pin(own.id(), second) && !first.read(0, a) &&
                 !second.read(1, b) && std::ranges::equal(a.bytes, own.chunk(0).bytes),
             "read: must not change the bytes that another source returned");
}

}  // namespace snapshot_store_cases

/// Runs every scenario on a store of its own.
template <class Make>
std::vector<std::string> snapshot_store_suite(Make make) {
    using store = decltype(make());
    static_assert(check_snapshot_store<store>());
    using probe = snapshot_store_probe<store>;
    finding_list found;
    auto const on_fresh = [&](char const* name, void (*scenario)(probe)) {
        auto s = make();
        probe p{s, name, found};
        auto const thrown = testing::run_scenario([&] { scenario(p); });
        p.expect(thrown.empty(), thrown.c_str());
    };
    on_fresh("saving and listing", snapshot_store_cases::contents<probe>);
    on_fresh("unfinished snapshots", snapshot_store_cases::drafts<probe>);
    on_fresh("removal of snapshots that pin() holds open", snapshot_store_cases::pins<probe>);
    on_fresh("receiving", snapshot_store_cases::transfers<probe>);
    on_fresh("receiving invalid snapshots", snapshot_store_cases::bad_transfers<probe>);
    on_fresh("large values", snapshot_store_cases::full_head<probe>);
    on_fresh("several drafts and sources", snapshot_store_cases::interleaving<probe>);
    if constexpr (snapshot_stores::has_static_chunk_bytes<store>)
        found.expect(
            0 < store::chunk_bytes && store::chunk_bytes <= snapshot_stores::chunk_bytes_max,
            "snapshot store: chunk_bytes must be between 1 and 1 MiB");
    return found.findings;
}

}  // namespace quorate::inline v1::testing

#endif
