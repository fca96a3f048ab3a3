// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_SNAPSHOT_SAMPLE_HPP
#define QUORATE_TESTING_DETAIL_SNAPSHOT_SAMPLE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Small snapshots that are known byte for byte, for the kits of snapshot stores.
namespace quorate::inline v1::testing {

struct snapshot_sample {
    snapshot_head head;
    std::vector<std::byte> state;

    std::uint32_t chunks() const {
        return static_cast<std::uint32_t>((state.size() + head.chunk_bytes - 1) / head.chunk_bytes);
    }
    snapshot_chunk chunk(std::uint32_t n) const {
        auto const from = std::size_t{n} * head.chunk_bytes;
        auto const size = std::min<std::size_t>(head.chunk_bytes, state.size() - from);
        auto const bytes = bytes_view{state}.subspan(from, size);
        return {n, codecs::crc32c(0, bytes), bytes};
    }
    snapshot_id id() const {
        snapshot_stores::digest_builder all;
        for (std::uint32_t n = 0; n < chunks(); ++n) all.add(chunk(n));
        return {head.base.at, all.digest()};
    }
};

/// The state behind the entry `index`. No byte is zero: a lost sector, which reads as zeros, must
/// show.
inline snapshot_sample make_sample(std::uint64_t index, std::size_t bytes,
                                   std::uint32_t chunk_bytes = 100) {
    snapshot_sample s;
    auto const configuration = std::vector<std::byte>(30, std::byte{7});
    s.head.base = {{{1 + index / 100}, {index}},
                   {{{{1}, {1 + index / 2}}, shared_bytes::copy_of(configuration)}}};
    s.head.cluster = {5, 6};
    s.head.taken_at = 8;
    s.head.version = 3;
    s.head.chunk_bytes = chunk_bytes;
    for (std::size_t i = 0; i < bytes; ++i)
        s.state.push_back(static_cast<std::byte>(1 + (index * 31 + i) % 251));
    return s;
}

/// Writes the chunks that the draft lacks, up to `end`.
template <class Draft>
failure write_chunks(Draft& d, snapshot_sample const& s, std::uint32_t end) {
    for (std::uint32_t n = d.chunks(); n < end; ++n)
        if (auto f = d.write(s.chunk(n))) return f;
    return {};
}

template <class Store>
std::pair<snapshot_id, failure> save_sample(Store& store, snapshot_sample const& s) {
    typename Store::draft d;
    if (auto f = store.begin(s.head, d)) return {{}, std::move(f)};
    if (auto f = write_chunks(d, s, s.chunks())) {
        store.abandon(d);
        return {{}, std::move(f)};
    }
    auto result = store.finish(d);
    if (result.second.code == errc::store_shortage) store.abandon(d);
    return result;
}

/// How `compare` begins if the store gives other bytes and no failure.
inline constexpr std::string_view silently_wrong = "wrong ";

/// Reads the snapshot that the store has under the sample's name. Says what is wrong with it; empty
/// if nothing is.
template <class Store>
std::string compare(Store& store, snapshot_sample const& s) {
    auto const id = s.id();
    typename Store::source from;
    if (auto const f = store.pin(id, from)) return "the snapshot cannot be opened: " + f.text;
    if (from.id() != id || !snapshot_stores::is_same(from.head(), s.head))
        return "wrong head: the snapshot's metadata differs from what was written";
    // From the last to the first, since a transfer may ask for any.
    for (auto n = s.chunks(); n-- != 0;) {
        snapshot_chunk c;
        if (auto const f = from.read(n, c)) return "a chunk cannot be read: " + f.text;
        auto const wanted = s.chunk(n);
        if (c.number != n || c.checksum != wanted.checksum ||
            !std::ranges::equal(c.bytes, wanted.bytes))
            return "wrong bytes: they differ from what was written";
    }
    return {};
}

}  // namespace quorate::inline v1::testing

#endif
