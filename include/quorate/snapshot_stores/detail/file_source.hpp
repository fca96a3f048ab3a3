// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_FILE_SOURCE_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_FILE_SOURCE_HPP

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Reads `size` bytes into `out`, or as many as the file has from there on.
template <class Files>
failure read_part(Files& files, typename Files::file const& file, std::uint64_t offset,
                  std::size_t size, std::vector<std::byte>& out) {
    std::size_t got = 0;
    out.resize(size);
    auto f = files.read(file, offset, out, got);
    out.resize(f ? 0 : got);
    return f;
}

/// Reads the header that precedes the chunks, from the first byte on. `read_next(size, bytes)`
/// replaces `bytes` by the next ones. `path` is for the text of a failure.
template <class ReadNext>
failure read_head(ReadNext read_next, std::string const& path, snapshot_head& out,
                  file_layout& layout, bool may_be_linked = false) {
    auto const damaged = [&](char const* why) {
        return failure{errc::store_corrupt, codecs::concat({path, ": ", why})};
    };
    std::vector<std::byte> bytes;
    if (auto f = read_next(prefix_size, bytes)) return f;
    bool const is_linked = reader{bytes}.u64() == linked_snapshot_magic;
    if (is_linked && !may_be_linked)
        return damaged("this snapshot needs the files beside it; use a backup instead");
    auto const prefix = decode_prefix(bytes, is_linked ? linked_snapshot_magic : snapshot_magic);
    if (!prefix) return damaged("not a snapshot or backup, or its header is damaged");
    if (auto f = read_next(prefix->size, bytes)) return f;
    auto head = decode_head(*prefix, bytes);
    // The checksum of a later version begins with another number. So if all else is of this
    // version, the disk has changed the number, and others can repair what is lost.
    if (!head && !is_known_format(prefix->format))
        return {
            errc::store_version,
            codecs::concat({path, ": format version ", prefix->format,
                            " is not supported (this program reads versions ", snapshot_format,
                            " and ", typed_snapshot_format, "); use the program that wrote it"})};
    if (!head || prefix->format != format_of(*head)) return damaged("the header is damaged");
    out = std::move(*head);
    layout = {prefix_size + prefix->size, out.chunk_bytes, is_linked};
    return {};
}

/// The same from a file.
template <class Files>
failure read_head(Files& files, typename Files::file const& file, std::string const& path,
                  snapshot_head& out, file_layout& layout) {
    std::uint64_t offset = 0;
    auto const read_next = [&](std::size_t size, std::vector<std::byte>& bytes) {
        return read_part(files, file, std::exchange(offset, offset + size), size, bytes);
    };
    return snapshot_stores::read_head(read_next, path, out, layout, true);
}

/// What all sources of one file share. The store sees by its count whether there are any.
struct file_pin : boost::intrusive_ref_counter<file_pin> {};

/// An open snapshot file. It reads one chunk at a time.
template <class Files>
class file_source {
public:
    file_source() = default;
    /// Without an id it may be any snapshot: `open` learns from the file which one it is.
    file_source(Files const& files, std::string path, snapshot_id const& id = {})
        : files_{files}, path_{std::move(path)}, id_{id} {}

    /// For the store. Opens the file and checks what stands around the chunks. So a file that was
    /// cut, or is another one's, is found at once, and a damaged chunk when it is read.
    failure open() {
        if (auto f = files_.open(path_, log_stores::file_mode::read, file_)) return f;
        if (auto f = read_head(files_, file_, path_, head_, layout_)) return f;
        if (id_.at.index && head_.base.at != id_.at) return damaged("the header is damaged");
        std::uint64_t size = 0;
        if (auto f = files_.size(file_, size)) return f;
        if (!id_.at.index)
            if (auto f = identify(size)) return f;
        auto foot = layout_.foot_of(id_.digest);
        if (layout_.is_linked)
            if (auto f = read_ranges(size, foot)) return f;
        if (!is_lawful(id_.digest, layout_.chunk_bytes) || size != foot + foot_size)
            return damaged(
                codecs::concat({"the file is truncated or damaged: it has ", size, " bytes"}));
        if (auto f = read_part(files_, file_, foot, foot_size, buffer_)) return f;
        return decode_foot(buffer_) == id_.digest ? failure{} : damaged("the footer is damaged");
    }
    void hold(boost::intrusive_ptr<file_pin> pin) { pin_ = std::move(pin); }

    snapshot_id const& id() const { return id_; }
    snapshot_head const& head() const { return head_; }
    failure read(std::uint32_t number, snapshot_chunk& out) {
        auto const name = codecs::concat({"chunk ", number});
        if (id_.digest.chunks <= number) return damaged("there is no " + name);
        auto const size = chunk_head_size + size_of(number, id_.digest, layout_.chunk_bytes);
        auto const parts = ranges_.split(layout_, number, size - chunk_head_size);
        if (auto f = layout_.is_linked ? read_chunk_parts(files_, file_, path_, parts, buffer_)
                                       : read_part(files_, file_, parts.place, size, buffer_))
            return f;
        auto const chunk = buffer_.size() == size ? decode_chunk(number, buffer_) : std::nullopt;
        if (!chunk) return damaged(name + " is damaged");
        out = *chunk;
        return {};
    }
    linked_ranges const& ranges() const { return ranges_; }
    /// The path of a file with exactly these bytes of the state; empty if there is none.
    std::string range_path(std::uint64_t at, std::uint64_t size) const {
        for (auto const& range : ranges_.all)
            if (range.at == at && range.size == size) return range.path(path_);
        return {};
    }

private:
    /// Reads the table before the foot, checks the range files' sizes, and corrects `foot`.
    [[gnu::cold]] failure read_ranges(std::uint64_t file_size, std::uint64_t& foot) {
        constexpr auto invalid = "the file is truncated, or its table of ranges is damaged";
        auto const end = file_size - foot_size - 4;  // a head is longer than that
        if (auto f = read_part(files_, file_, end, 4, buffer_)) return f;
        std::size_t const count = reader{buffer_}.u32();
        if (linked_ranges::count_max < count || end < 16 * count) return damaged(invalid);
        if (auto f = read_part(files_, file_, end - 16 * count, 16 * count, buffer_)) return f;
        ranges_.all.clear();
        for (reader in{buffer_}; in.remaining() != 0;) {
            auto const at = in.u64();
            if (!ranges_.add(at, in.u64(), layout_, id_.digest.bytes)) return damaged(invalid);
            auto const& range = ranges_.all.back();
            typename Files::file linked;
            std::uint64_t size = 0;
            if (auto f = open_range(files_, path_, range, linked)) return f;
            if (auto f = files_.size(linked, size)) return f;
            if (size != range.size) return damaged(range.path(path_) + " has the wrong size");
        }
        foot = foot - ranges_.bytes() + 16 * count + 4;
        return {};
    }
    /// Learns from a foot where the file ends which snapshot this is.
    failure identify(std::uint64_t size) {
        if (size < foot_size) return damaged("the file is truncated");
        if (auto f = read_part(files_, file_, size - foot_size, foot_size, buffer_)) return f;
        auto const digest = decode_foot(buffer_);
        if (!digest) return damaged("the file is truncated, or its footer is damaged");
        id_ = {head_.base.at, *digest};
        return {};
    }
    failure damaged(std::string const& why) const {
        return {errc::store_corrupt, codecs::concat({path_, ": ", why})};
    }

    Files files_{};
    typename Files::file file_{};
    std::string path_;
    snapshot_id id_;
    snapshot_head head_;
    file_layout layout_;
    linked_ranges ranges_;
    std::vector<std::byte> buffer_;
    boost::intrusive_ptr<file_pin> pin_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
