// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_RECORD_FORMAT_HPP
#define QUORATE_LOG_STORES_DETAIL_RECORD_FORMAT_HPP

#include <algorithm>
#include <array>
#include <boost/endian/conversion.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/log_store.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>

/// The bytes of the write-ahead log, and nothing about files or meaning: segment header, batch
/// header, section header and the records that are no entries (those are encoded by entry.hpp and
/// lie in the log unmodified). The grammar is in doc/contributing/formats/wal.md.
///
/// In this batch, node 1 votes for itself in term 1 and appends the command `abc`:
///
///     d7 01 7c a8 1d ca 8b 0a  30 10 00 00 00 00 00 00   magic, position 4144
///     30 10 00 00 00 00 00 00  63 00 00 00 00 00 00 00   durable 4144, size 99
///     46 81 cc f7 0a 59 30 4c  00 00 00 00 6f 80 f5 9d   previous, body_crc, commit, crc
///     02 00 00 00 00 00 00 00  20 00 00 00 00 00 00 00   kind 2, size 32
///     01 00 00 00 00 00 00 00  01 00 00 00 00 00 00 00   term 1, node 1
///     11 11 11 11 11 11 11 11  22 22 22 22 22 22 22 22   store
///     01 00 00 00 00 00 00 00  23 00 00 00 00 00 00 00   kind 1, size 35
///     25 06 1f 0d 03 00 00 00  01 00 00 00 00 00 00 00   crc, length 3, term 1
///     01 00 00 00 00 00 00 00  02 00 00 00 00 00 00 00   index 1, command
///     61 62 63 00 00 00 00 00                            abc, padding
namespace quorate::inline v1::log_stores {

/// A place in the endless stream of batches; segments map it to files. Batches begin at multiples
/// of 8.
using stream_position = strong_number<struct stream_position_tag>;

constexpr stream_position operator+(stream_position p, std::uint64_t bytes) {
    return {p.value + bytes};
}
constexpr std::uint64_t operator-(stream_position a, stream_position b) {
    return a.value - b.value;
}

/// What the stream says up to some position. Each segment header repeats it. Otherwise a ballot,
/// fact, identity or start number would be gone once the segment is deleted in which it stands
/// (rule: truncation-is-a-record; Z58).
struct log_state {
    store_identity identity;
    start_number start;
    quorate::ballot ballot;
    log_index joined;  ///< as in recovered_log
    log_id base;       ///< the log begins behind it
    log_id last;       ///< base if the log is empty
    friend bool operator==(log_state const&, log_state const&) = default;
};

/// The state of the stream right before `at`, and the checksum of the batch that ends there.
struct checkpoint {
    stream_position at;
    std::uint32_t previous = 0;
    log_state state;
    friend bool operator==(checkpoint const&, checkpoint const&) = default;
};

/// What a segment begins with.
struct segment_header {
    std::uint64_t sequence = 0;  ///< higher than that of each segment made before
    checkpoint begin;            ///< where its first batch begins
    friend bool operator==(segment_header const&, segment_header const&) = default;
};

/// The header has a block of its own. So appending never rewrites the sectors that hold it, and a
/// crash meanwhile cannot damage it.
inline constexpr std::size_t segment_header_size = 4096;
inline constexpr std::uint64_t segment_magic = 0x6C61772E726F7571U;  // "quor.wal"
inline constexpr std::uint32_t format_version = 2;
/// It is read, and never written: an opening writes such a log anew. It differs in one record: a
/// truncation names only the index of the last entry that stays, and not its term.
inline constexpr std::uint32_t old_format_version = 1;

inline constexpr std::size_t batch_header_size = 48;
inline constexpr std::uint64_t batch_magic = 0x0A8BCA1DA87C01D7U;
inline constexpr std::size_t batch_alignment = 8;

/// Stands in front of the records of a batch.
struct batch_header {
    stream_position position;
    stream_position durable;  ///< the stream was known durable up to here when this was written
    std::uint64_t bytes = 0;  ///< of the sections behind it, without padding
    /// `crc` of the batch before. Without it an old batch, which the disk brings back, could be
    /// read behind a new one (rule: cut-tail-stays-cut; Z64).
    std::uint32_t previous = 0;
    std::uint32_t body_crc = 0;
    std::uint32_t crc = 0;  ///< of this header, continuing the seed of the store
    /// `pack_commit` of the log after this batch. Earlier releases write 0, and ignore it.
    std::uint32_t commit = 0;
    friend bool operator==(batch_header const&, batch_header const&) = default;

    stream_position body() const { return position + batch_header_size; }
    stream_position body_end() const { return body() + bytes; }
};

/// How many bytes a body of so many takes: batches begin at multiples of batch_alignment.
constexpr std::uint64_t padded(std::uint64_t bytes) {
    return (bytes + batch_alignment - 1) / batch_alignment * batch_alignment;
}
inline stream_position end_of(batch_header const& h) { return h.body() + padded(h.bytes); }

enum class record_kind : std::uint32_t {
    entries = 1,
    ballot = 2,
    truncate_after = 3,
    bind_cluster = 4,
    start = 5,
    joined = 6,
    /// One of a base, which the next section of the two following kinds names.
    configuration = 7,
    compact_to = 8,
    reset_to = 9,
    filler = 10,  ///< zeros that move what follows to another page, or an embedded mark
};

inline constexpr std::size_t section_header_size = 16;
inline constexpr std::size_t embedded_mark_size = section_header_size + batch_header_size;

/// In bytes. A medium that fails loses at least so much at once, from a multiple of it on. A system
/// may write more at once (log_stores/files.hpp).
inline constexpr std::size_t file_page = 4096;
inline constexpr std::size_t record_size_max = 32;

/// A truncation in the old format has no more than an index.
inline constexpr std::size_t old_truncation_size = 8;

/// The size of a record that is no entry; nothing for a kind that has no fixed size or is not
/// known. Of a configuration it is the size of the index in front, of a filler nothing.
constexpr std::optional<std::size_t> record_size(record_kind k) {
    switch (k) {
        case record_kind::ballot: return 32;
        case record_kind::truncate_after: return 16;
        case record_kind::bind_cluster: return 16;
        case record_kind::start: return 8;
        case record_kind::joined: return 8;
        case record_kind::configuration: return 16;
        case record_kind::compact_to: return 16;
        case record_kind::reset_to: return 16;
        case record_kind::filler: return 0;
        case record_kind::entries: break;
    }
    return std::nullopt;
}

struct section_header {
    record_kind kind = record_kind::entries;
    std::uint64_t bytes = 0;
};

inline void encode_section(section_header const& s, std::byte* out) {
    auto* p = reinterpret_cast<unsigned char*>(out);
    boost::endian::store_little_u32(p, static_cast<std::uint32_t>(s.kind));
    boost::endian::store_little_u32(p + 4, 0);
    boost::endian::store_little_u64(p + 8, s.bytes);
}

inline std::optional<section_header> decode_section(bytes_view bytes) {
    reader in{bytes};
    auto const kind = static_cast<record_kind>(in.u32());
    auto const zero = in.u32();
    section_header const s{kind, in.u64()};
    auto const size = record_size(kind);
    auto const more = kind == record_kind::configuration ? entry_payload_max
                      : kind == record_kind::filler      ? 2 * file_page
                                                         : 0;
    auto const known = size ? *size <= s.bytes && s.bytes - *size <= more
                            : kind == record_kind::entries && s.bytes != 0;
    auto const is_old = kind == record_kind::truncate_after && s.bytes == old_truncation_size;
    if (!in.ok() || zero != 0 || !(known || is_old)) return std::nullopt;
    return s;
}

/// The checksum of each batch header of a store starts from this. So no batch of another store is
/// ever taken for one of this store, whether it lies in a file or in the payload of an entry.
inline std::uint32_t batch_seed(incarnation store) {
    writer out;
    out.uuid(store);
    return codecs::crc32c(0, out.view());
}

/// Writes the header to `out` and sets its `crc`. `seed`: see batch_seed().
inline void encode_batch(batch_header& h, std::uint32_t seed, std::byte* out) {
    using namespace boost::endian;
    auto* p = reinterpret_cast<unsigned char*>(out);
    store_little_u64(p, batch_magic);
    store_little_u64(p + 8, h.position.value);
    store_little_u64(p + 16, h.durable.value);
    store_little_u64(p + 24, h.bytes);
    store_little_u32(p + 32, h.previous);
    store_little_u32(p + 36, h.body_crc);
    store_little_u32(p + 40, h.commit);
    h.crc = codecs::crc32c(seed, {out, batch_header_size - 4});
    store_little_u32(p + 44, h.crc);
}

/// Nothing unless every field of the header is as it was written.
inline std::optional<batch_header> decode_batch(bytes_view bytes, std::uint32_t seed) {
    reader in{bytes};
    auto const magic = in.u64();
    batch_header h;
    h.position = in.number<stream_position>();
    h.durable = in.number<stream_position>();
    h.bytes = in.u64();
    h.previous = in.u32();
    h.body_crc = in.u32();
    h.commit = in.u32();
    h.crc = in.u32();
    if (!in.ok() || magic != batch_magic) return std::nullopt;
    if (codecs::crc32c(seed, bytes.first(batch_header_size - 4)) != h.crc) return std::nullopt;
    return h;
}

inline void encode_ballot(writer& out, ballot const& b) {
    out.number(b.term);
    out.number(b.voted_for.id);
    out.uuid(b.voted_for.store);
}
inline ballot decode_ballot(reader& in) {
    ballot b;
    b.term = in.number<term>();
    b.voted_for.id = in.number<node_id>();
    b.voted_for.store = in.uuid<incarnation>();
    return b;
}

inline void encode_log_id(writer& out, log_id id) {
    out.number(id.term);
    out.number(id.index);
}
inline log_id decode_log_id(reader& in) {
    auto const t = in.number<term>();
    return {t, in.number<log_index>()};
}

using segment_block = std::array<std::byte, segment_header_size>;

inline segment_block encode_segment(segment_header const& h) {
    writer out;
    out.u64(segment_magic);
    out.u32(format_version);
    out.u32(0);
    out.u64(h.sequence);
    out.number(h.begin.at);
    out.u32(h.begin.previous);
    out.u32(0);
    auto const& s = h.begin.state;
    out.number(s.identity.node);
    out.uuid(s.identity.store);
    out.uuid(s.identity.cluster);
    out.number(s.start);
    encode_ballot(out, s.ballot);
    out.number(s.joined);
    encode_log_id(out, s.base);
    encode_log_id(out, s.last);
    segment_block block{};
    std::memcpy(block.data(), out.view().data(), out.size());
    auto* crc = reinterpret_cast<unsigned char*>(block.data()) + 12;
    boost::endian::store_little_u32(crc, codecs::crc32c(0, block));
    return block;
}

enum class segment_verdict : std::uint8_t { ok, damaged, unknown_version };

/// Total: the block may hold anything. `version` is what it names, also if that is not known.
inline segment_verdict decode_segment(bytes_view block, segment_header& h, std::uint32_t& version) {
    reader in{block};
    auto const magic = in.u64();
    version = in.u32();
    auto const crc = in.u32();
    h.sequence = in.u64();
    h.begin.at = in.number<stream_position>();
    h.begin.previous = in.u32();
    static_cast<void>(in.u32());
    auto& s = h.begin.state;
    s.identity.node = in.number<node_id>();
    s.identity.store = in.uuid<incarnation>();
    s.identity.cluster = in.uuid<cluster_id>();
    s.start = in.number<start_number>();
    s.ballot = decode_ballot(in);
    s.joined = in.number<log_index>();
    s.base = decode_log_id(in);
    s.last = decode_log_id(in);
    if (!in.ok() || block.size() != segment_header_size || magic != segment_magic)
        return segment_verdict::damaged;
    auto const fits = [&](std::uint32_t number) {
        std::array<std::byte, 16> head{};
        std::ranges::copy(block.first(8), head.begin());
        boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(head.data()) + 8, number);
        return codecs::crc32c(codecs::crc32c(0, head), block.subspan(16)) == crc;
    };
    if (version == format_version || version == old_format_version)
        return fits(version) ? segment_verdict::ok : segment_verdict::damaged;
    // A later version may keep its checksum elsewhere. But if all else has the checksum of a known
    // version, the disk has changed the number.
    return fits(format_version) || fits(old_format_version) ? segment_verdict::damaged
                                                            : segment_verdict::unknown_version;
}

}  // namespace quorate::inline v1::log_stores

#endif
