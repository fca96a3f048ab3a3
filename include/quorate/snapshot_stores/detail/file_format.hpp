// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_FILE_FORMAT_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_FILE_FORMAT_HPP

#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>

/// The bytes of a snapshot file, and nothing about files: a head, checked chunks, a foot. A file
/// without its foot is no snapshot. doc/contributing/formats/snapshot.md has the layout.
namespace quorate::inline v1::snapshot_stores {

inline constexpr std::uint64_t snapshot_magic = 0x706E732E726F7571U;  // "quor.snp"
/// Of a file with linked ranges. It never leaves its node.
inline constexpr std::uint64_t linked_snapshot_magic = 0x6B6E6C2E726F7571U;  // "quor.lnk"
inline constexpr std::uint32_t snapshot_format = 1;
/// The format of a file whose head has `state_types`.
inline constexpr std::uint32_t typed_snapshot_format = 2;
/// The magic, the format, the size of the head that follows, and the head's checksum.
inline constexpr std::size_t prefix_size = 20;
/// In bytes. A size is checked against it before memory is taken.
inline constexpr std::size_t head_bytes_max = 1U << 20U;
/// The size of a chunk and its checksum.
inline constexpr std::size_t chunk_head_size = 8;
/// A chunk without bytes, the digest, and a checksum.
inline constexpr std::size_t foot_size = chunk_head_size + 20;

struct file_prefix {
    std::uint32_t format = 0;
    std::uint32_t size = 0;  ///< of the head
    std::uint32_t checksum = 0;
};
/// Nothing if these bytes do not begin a snapshot file.
inline std::optional<file_prefix> decode_prefix(bytes_view bytes,
                                                std::uint64_t magic = snapshot_magic) {
    reader in{bytes};
    bool const known = in.u64() == magic;
    file_prefix p{.format = in.u32(), .size = in.u32(), .checksum = in.u32()};
    if (!in.done() || !known || head_bytes_max < p.size) return std::nullopt;
    return p;
}

constexpr bool is_known_format(std::uint32_t format) {
    return format == snapshot_format || format == typed_snapshot_format;
}
inline std::uint32_t format_of(snapshot_head const& h) {
    return h.state_types.empty() ? snapshot_format : typed_snapshot_format;
}
/// Each format after the first seeds it with its number. An earlier release can then tell a newer
/// file from a damaged one.
inline std::uint32_t head_checksum(std::uint32_t format, bytes_view body) {
    return codecs::crc32c(format == snapshot_format ? 0 : format, body);
}

/// With its prefix.
inline void encode_head(writer& out, snapshot_head const& h, std::uint64_t magic = snapshot_magic) {
    writer body;
    h.encode(body);
    out.u64(magic);
    out.u32(format_of(h));
    out.u32(static_cast<std::uint32_t>(body.size()));
    out.u32(head_checksum(format_of(h), body.view()));
    out.bytes(body.view());
}
/// Total: nothing unless this is the head that the prefix speaks of. Its `format` is not checked.
inline std::optional<snapshot_head> decode_head(file_prefix const& p, bytes_view body) {
    if (body.size() != p.size) return std::nullopt;
    reader in{body};
    auto h = snapshot_head::decode(in);
    if (!h || !in.done() || head_checksum(format_of(*h), body) != p.checksum) return std::nullopt;
    return h;
}

/// What stands in front of the bytes of a chunk.
inline void encode_chunk_head(writer& out, snapshot_chunk const& c) {
    out.u32(static_cast<std::uint32_t>(c.bytes.size()));
    out.u32(c.checksum);
}
/// Total: nothing unless these are the bytes of a whole chunk, with what stands in front of them.
inline std::optional<snapshot_chunk> decode_chunk(std::uint32_t number, bytes_view all) {
    reader in{all};
    auto const size = in.u32();
    snapshot_chunk c{.number = number, .checksum = in.u32(), .bytes = in.bytes(size)};
    if (!in.done() || size == 0 || codecs::crc32c(0, c.bytes) != c.checksum) return std::nullopt;
    return c;
}

inline void encode_foot(writer& out, snapshot_digest const& d) {
    encode_chunk_head(out, {});
    writer body;
    body.u64(d.bytes);
    body.u32(d.chunks);
    body.u32(d.checksum);
    out.bytes(body.view());
    out.u32(codecs::crc32c(0, body.view()));
}
/// Total: nothing unless these are the last bytes of a whole snapshot.
inline std::optional<snapshot_digest> decode_foot(bytes_view bytes) {
    if (bytes.size() != foot_size) return std::nullopt;
    auto const body = bytes.subspan(chunk_head_size, foot_size - chunk_head_size - 4);
    reader in{bytes};
    bool const begins = in.u64() == 0;
    snapshot_digest d;
    d.bytes = in.u64();
    d.chunks = in.u32();
    d.checksum = in.u32();
    if (!begins || in.u32() != codecs::crc32c(0, body)) return std::nullopt;
    return d;
}

/// Where the chunks of a file stand. All but the last have one size, so each place is computed.
struct file_layout {
    std::uint64_t head_size = 0;  ///< with the prefix
    std::uint32_t chunk_bytes = 0;
    bool is_linked = false;  ///< if so, `linked_ranges` corrects the places

    std::uint64_t place_of(std::uint32_t chunk) const {
        return head_size + std::uint64_t{chunk} * (chunk_head_size + chunk_bytes);
    }
    std::uint64_t foot_of(snapshot_digest const& d) const {
        return head_size + std::uint64_t{d.chunks} * chunk_head_size + d.bytes;
    }
};

/// `<term>-<index>-<bytes>-<chunks>-<checksum>.snp`, all decimal. So a list of the names says which
/// snapshots there are.
inline constexpr std::string_view file_suffix = ".snp";
/// Behind such a name: the part of a snapshot that another node sends.
inline constexpr std::string_view part_suffix = ".part";
/// The name of a state that this node is saving ends so. It means nothing after a restart.
inline constexpr std::string_view unfinished_suffix = ".snp.tmp";

inline std::string to_file_name(snapshot_id const& id) {
    return codecs::concat({id.at.term.value, "-", id.at.index.value, "-", id.digest.bytes, "-",
                           id.digest.chunks, "-", id.digest.checksum, file_suffix});
}
/// Nothing unless to_file_name() would give exactly this name.
inline std::optional<snapshot_id> parse_file_name(std::string_view name) {
    std::array<std::uint64_t, 5> n{};
    auto const* at = name.data();
    auto const* const end = at + name.size();
    for (auto& number : n) {
        at = std::from_chars(at, end, number).ptr;
        if (at != end) ++at;
    }
    snapshot_id const id{
        {{n[0]}, {n[1]}},
        {n[2], static_cast<std::uint32_t>(n[3]), static_cast<std::uint32_t>(n[4])}};
    if (to_file_name(id) != name) return std::nullopt;
    return id;
}

}  // namespace quorate::inline v1::snapshot_stores

#endif
