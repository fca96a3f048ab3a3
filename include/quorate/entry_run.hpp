// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ENTRY_RUN_HPP
#define QUORATE_ENTRY_RUN_HPP

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/detail/little_endian.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <utility>

/// A log entry has one encoding, which the leader that appends it makes once. These bytes are the
/// record in the write-ahead log, the form on the wire, and what a follower writes. Layout,
/// little-endian:
///
///     0  crc32c u32     over bytes [4, 32 + length)
///     4  length u32     bytes of payload
///     8  term   u64 16  index  u64
///    24  kind   u8, then 7 bytes that are zero
///    32  payload
namespace quorate::inline v1 {

enum class entry_kind : std::uint8_t {
    blank = 1,          ///< a new leader's first entry (Raft 8); no payload
    command = 2,        ///< a command of the state machine
    configuration = 3,  ///< a membership::configuration
};

constexpr bool is_known(entry_kind k) {
    return k == entry_kind::blank || k == entry_kind::command || k == entry_kind::configuration;
}

inline constexpr std::size_t entry_header_size = 32;

/// In bytes. No payload may be larger, whatever the options say. A length is checked against this
/// before memory is taken; otherwise a damaged length could ask for all memory.
inline constexpr std::size_t entry_payload_max = 64U << 20U;

/// The fields in front of an entry's payload.
struct entry_header {
    std::uint32_t crc = 0;
    std::uint32_t length = 0;
    quorate::term term;
    log_index index;
    entry_kind kind = entry_kind::blank;

    friend bool operator==(entry_header const&, entry_header const&) = default;
    std::size_t encoded_size() const { return entry_header_size + length; }
    log_id id() const { return {term, index}; }
};

/// One decoded entry. The payload is valid as long as the bytes from which it was decoded.
struct entry_view {
    entry_header header;
    bytes_view payload;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

/// A number as it stands in an entry.
template <class T>
T load_little(std::byte const* at) {
    T stored = 0;
    std::memcpy(&stored, at, sizeof stored);
    return little_endian(stored);
}
template <class T>
void store_little(std::byte* at, T number) {
    number = little_endian(number);
    std::memcpy(at, &number, sizeof number);
}

/// Reads the fields of the header that stands here, unchecked.
inline entry_header load_entry_header(std::byte const* at) {
    return {.crc = load_little<std::uint32_t>(at),
            .length = load_little<std::uint32_t>(at + 4),
            .term = {load_little<std::uint64_t>(at + 8)},
            .index = {load_little<std::uint64_t>(at + 16)},
            .kind = static_cast<entry_kind>(load_little<std::uint64_t>(at + 24))};
}

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1 {

/// Consecutive entries, encoded back to back in one shared buffer. Invariant: count != 0 unless
/// bytes are empty, the first entry has index `first`, and each next one the next index.
struct entry_run {
    log_index first;
    std::uint32_t count = 0;
    shared_bytes bytes;

    log_index last() const { return {first.value + count - 1}; }
};

/// Calls `f(entry_view)` for each entry of a run. Precondition: its bytes were checked before, on
/// receipt or recovery.
template <class F>
void for_each_entry(entry_run const& run, F&& f) {
    auto const* at = run.bytes.view().data();
    for (std::uint32_t i = 0; i < run.count; ++i) {
        // Not by peek_entry: to copy the header out of its `optional` takes longer than all the
        // rest of this loop.
        entry_view e{codecs::load_entry_header(at), {}};
        e.payload = {at + entry_header_size, e.header.length};
        at += e.header.encoded_size();
        f(std::as_const(e));
    }
}

}  // namespace quorate::inline v1

#endif
