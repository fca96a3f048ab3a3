// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_LINKED_RANGES_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_LINKED_RANGES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Bytes of a state that are not in the snapshot's file, but in a *range file* beside it, which a
/// state machine can share through a hard link (doc/contributing/formats/snapshot.md).
struct linked_range {
    std::uint64_t at = 0;  ///< in the state
    std::uint64_t size = 0;
    std::uint64_t linked_before = 0;  ///< the sizes of all earlier ranges

    static constexpr std::string_view suffix = ".range";

    std::string path(std::string const& snapshot) const {
        return codecs::concat({snapshot, ".", at, suffix});
    }
    /// The name of the snapshot's file; empty unless `name` is that of a range file.
    static std::string_view owner_of(std::string_view name) {
        if (!name.ends_with(suffix) || name.find(file_suffix) == name.npos) return {};
        name.remove_suffix(suffix.size());
        return name.substr(0, name.rfind('.'));
    }
};

/// Where the bytes of a chunk are. No range is shorter than a chunk, so there are three parts at
/// most: in a range, in the snapshot's file, and in the next range.
struct chunk_parts {
    struct linked_part {
        linked_range range;
        std::uint64_t offset = 0;  ///< in the range
        std::size_t size = 0;
    };
    linked_part front;
    linked_part back;
    std::uint64_t place = 0;  ///< of the chunk's head and middle part, in the snapshot's file
    std::size_t middle_size = 0;
};

/// The ranges of one snapshot, in ascending order. Each `layout` is a `file_layout`; as templates,
/// the functions cost little in the many source files that never call them.
struct linked_ranges {
    static constexpr std::size_t count_max = 1U << 16U;

    std::uint64_t bytes() const {
        return all.empty() ? 0 : all.back().linked_before + all.back().size;
    }
    /// Returns false, and adds nothing, unless this range may follow the others.
    bool add(std::uint64_t at, std::uint64_t size, auto const& layout, std::uint64_t state_bytes) {
        if (size < layout.chunk_bytes || state_bytes < size || state_bytes - size < at ||
            all.size() == count_max || (!all.empty() && at < all.back().at + all.back().size))
            return false;
        all.push_back({at, size, bytes()});
        return true;
    }
    chunk_parts split(auto const& layout, std::uint32_t chunk, std::size_t size) const {
        auto const begin = std::uint64_t{chunk} * layout.chunk_bytes;
        auto const* const end = all.data() + all.size();
        auto const* const next = std::partition_point(
            all.data(), end, [&](linked_range const& r) { return r.at <= begin; });
        chunk_parts parts;
        parts.place = layout.place_of(chunk);
        if (next != all.data()) {
            auto const& range = next[-1];
            auto const offset = std::min(range.size, begin - range.at);
            auto const count = std::min<std::uint64_t>(size, range.size - offset);
            parts.front = {range, offset, static_cast<std::size_t>(count)};
            parts.place -= range.linked_before + offset;
        }
        if (next != end && next->at < begin + size)
            parts.back = {*next, 0, static_cast<std::size_t>(begin + size - next->at)};
        parts.middle_size = size - parts.front.size - parts.back.size;
        return parts;
    }

    std::vector<linked_range> all;
};

/// A snapshot is damaged if one of its range files is missing, but not if it is only unreadable.
template <class Files>
failure open_range(Files& files, std::string const& snapshot, linked_range const& range,
                   typename Files::file& out) {
    auto const path = range.path(snapshot);
    auto bad = files.open(path, log_stores::file_mode::read, out);
    auto const slash = path.rfind('/');
    std::vector<std::string> names;
    if (bad && !files.list(slash == path.npos ? "." : path.substr(0, slash), names) &&
        std::ranges::find(names, path.substr(slash + 1)) == names.end())
        bad.code = errc::store_corrupt;
    return bad;
}

/// Reads a chunk with its head, for `decode_chunk`. `out` is empty if bytes are missing.
template <class Files>
failure read_chunk_parts(Files& files, typename Files::file const& file, std::string const& path,
                         chunk_parts const& parts, std::vector<std::byte>& out) {
    out.resize(chunk_head_size + parts.front.size + parts.middle_size + parts.back.size);
    std::span<std::byte> rest{out};
    failure bad;
    auto const read = [&](typename Files::file const& from, std::uint64_t at, std::size_t size) {
        std::size_t got = 0;
        if (!bad && size != 0) bad = files.read(from, at, rest.first(size), got);
        rest = rest.subspan(got);
    };
    auto const read_linked = [&](chunk_parts::linked_part const& part) {
        typename Files::file from;
        if (!bad && part.size != 0) bad = open_range(files, path, part.range, from);
        read(from, part.offset, part.size);
    };
    read(file, parts.place, chunk_head_size);
    read_linked(parts.front);
    read(file, parts.place + chunk_head_size, parts.middle_size);
    read_linked(parts.back);
    if (!rest.empty()) out.clear();
    return bad;
}

}  // namespace quorate::inline v1::snapshot_stores

#endif
