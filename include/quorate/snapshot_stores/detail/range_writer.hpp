// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_RANGE_WRITER_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_RANGE_WRITER_HPP

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/snapshot_stores/detail/range_checksums.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// In a state, this and a size (u64) announce bytes that a receiver should keep in a range file.
/// It is only a hint: the snapshot has the same bytes if other data imitates the marker, or if the
/// end of a chunk hides it.
inline constexpr std::string_view range_marker = "\xF1QRANGE\x8E";

/// The part of `file_draft` that writes linked ranges. `Link(files, from, to)` makes a hard link,
/// and returns whether it could. `Stamp(files, path)` is `log_stores::stamp_of` for these files.
template <class Files, auto Link, auto Stamp>
class range_writer {
    using draft = file_draft<Files>;
    /// A power failure costs a transfer at most so many chunks, whose heads were not synced.
    static constexpr std::uint32_t unsynced_heads_max = 64;

    static range_checksums<Files>& checksums(draft& d) {
        if (!d.checksums_)
            d.checksums_ = {new range_checksums<Files>{d.files_, Stamp, d.path_},
                            [](range_checksums<Files>* made) { delete made; }};
        return *d.checksums_;
    }
    static void reuse_from(draft& d, snapshot_id const& previous) {
        checksums(d).open_previous(directory_of(d) + "/" + to_file_name(previous), previous);
    }
    static bool has_reused(draft const& d, std::uint32_t chunk) {
        return d.checksums_ && d.checksums_->has_reused(chunk);
    }

    static failure link(draft& d, std::uint64_t at, std::uint64_t size, char const* from,
                        link_result& out) {
        if (!d.ranges_.add(at, size, d.layout_, ~std::uint64_t{0})) return {};
        auto const path = d.ranges_.all.back().path(d.path_);
        if (!Link(d.files_, from, path)) {
            d.ranges_.all.pop_back();
            return {};
        }
        bool const is_reused = checksums(d).try_reuse(d.ranges_.all.back());
        out = is_reused ? link_result::reused : link_result::linked;
        if (is_reused) return {};  // the previous snapshot has synced it
        typename Files::file linked;
        if (auto f = d.files_.open(path, log_stores::file_mode::read, linked)) return f;
        return d.files_.sync(linked);
    }

    static failure write(draft& d, bytes_view head, snapshot_chunk const& c) {
        auto parts = d.ranges_.split(d.layout_, c.number, c.bytes.size());
        bool const is_received = d.order_.promised().has_value();
        if (is_received) {
            add_announced(d, c.bytes.subspan(parts.front.size), parts);
            if (auto f = write_part(d, parts.front, c.bytes.first(parts.front.size))) return f;
            if (auto f = write_part(d, parts.back, c.bytes.last(parts.back.size))) return f;
        }
        std::uint32_t crc = 0;
        if (auto f = add_checksums(d, parts, c.bytes, crc)) return f;
        assert(crc == c.checksum);
        if (auto f = d.put(parts.place, head, middle_of(parts, c.bytes))) return f;
        return is_received && (c.number + 1) % unsynced_heads_max == 0 ? d.sync() : failure{};
    }
    static failure write_reused(draft& d, snapshot_chunk& c) {
        auto const parts = d.ranges_.split(d.layout_, c.number, c.bytes.size());
        if (auto f = add_checksums(d, parts, c.bytes, c.checksum)) return f;
        writer head;
        encode_chunk_head(head, c);
        return d.put(parts.place, head.view(), middle_of(parts, c.bytes));
    }
    static bytes_view middle_of(chunk_parts const& parts, bytes_view chunk) {
        return chunk.subspan(parts.front.size, parts.middle_size);
    }
    /// Passes the linked parts to `range_checksums`, and continues `crc` over the whole chunk.
    static failure add_checksums(draft& d, chunk_parts const& parts, bytes_view chunk,
                                 std::uint32_t& crc) {
        if (auto f = checksums(d).add(parts.front, chunk.first(parts.front.size), crc)) return f;
        crc = codecs::crc32c(crc, middle_of(parts, chunk));
        return checksums(d).add(parts.back, chunk.last(parts.back.size), crc);
    }
    /// Adds the range that the middle part of the next chunk announces, and updates `parts`.
    static bool add_announced(draft& d, bytes_view middle, chunk_parts& parts) {
        std::string_view const text{reinterpret_cast<char const*>(middle.data()), middle.size()};
        auto const end = d.order_.digest().bytes + parts.front.size + middle.size();
        // Files that are too small for a range have a marker too.
        for (auto at = text.find(range_marker); at != text.npos;
             at = text.find(range_marker, at + 1)) {
            reader in{middle.subspan(at + range_marker.size())};
            auto const size = in.u64();
            if (!in.ok() ||
                !d.ranges_.add(end - in.remaining(), size, d.layout_, promised(d).bytes))
                continue;
            parts = d.ranges_.split(d.layout_, d.chunks(), parts.front.size + parts.middle_size);
            return true;
        }
        return false;
    }
    static failure write_part(draft& d, chunk_parts::linked_part const& part, bytes_view bytes) {
        if (bytes.empty()) return {};
        if (part.offset == 0) {
            if (auto f = open_or_create(d.files_, part.range.path(d.path_), d.range_file_))
                return f;
            if (auto f = d.files_.sync_directory(directory_of(d))) return f;
        }
        if (auto f = d.files_.write(d.range_file_, part.offset, {&bytes, 1})) return f;
        auto const end = part.offset + bytes.size();
        constexpr auto step = draft::unsynced_bytes_max;
        bool const is_due = end == part.range.size || part.offset / step != end / step;
        return is_due ? d.files_.sync(d.range_file_) : failure{};
    }

    static failure read_next(draft& d, std::vector<std::byte>& out) {
        auto const size = size_of(d.chunks(), promised(d), d.layout_.chunk_bytes);
        auto parts = d.ranges_.split(d.layout_, d.chunks(), size);
        auto const middle = parts.place + chunk_head_size;
        if (auto f = read_part(d.files_, d.file_, middle, parts.middle_size, out)) return f;
        // The range counts only once the chunk is verified and written again.
        if (add_announced(d, out, parts)) d.ranges_.all.pop_back();
        auto const bad = read_chunk_parts(d.files_, d.file_, d.path_, parts, out);
        return bad.code == errc::store_corrupt ? failure{} : bad;
    }

    /// The range files get their names before the snapshot does (rule: whole-or-no-snapshot).
    static failure seal(draft& d, writer& table) {
        auto const directory = directory_of(d);
        auto const snapshot = directory + "/" + to_file_name(d.id());
        for (auto const& range : d.ranges_.all) {
            if (auto f = d.files_.rename(range.path(d.path_), range.path(snapshot))) return f;
            table.u64(range.at);
            table.u64(range.size);
        }
        if (auto f = checksums(d).seal(snapshot)) return f;
        table.u32(static_cast<std::uint32_t>(d.ranges_.all.size()));
        auto bad = d.ranges_.all.empty() ? failure{} : d.files_.sync_directory(directory);
        if (bad.code == errc::store_shortage) bad.code = errc::store_io;  // it cannot be repeated
        return bad;
    }

    static snapshot_digest promised(draft const& d) {
        return d.order_.promised().value_or(snapshot_digest{});
    }
    static std::string directory_of(draft const& d) {
        return d.path_.substr(0, d.path_.rfind('/'));
    }

public:
    static constexpr range_functions<Files> functions{&reuse_from,   &has_reused, &link, &write,
                                                      &write_reused, &read_next,  &seal};
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
