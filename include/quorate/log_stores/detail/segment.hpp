// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_SEGMENT_HPP
#define QUORATE_LOG_STORES_DETAIL_SEGMENT_HPP

#include <algorithm>
#include <array>
#include <boost/config.hpp>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::log_stores {

/// The name of a segment's file. It says where the segment belongs even if its header cannot be
/// read: `<sequence>-<stream position of its first batch>.wal`, both with 16 hexadecimal digits.
struct segment_name {
    std::uint64_t sequence = 0;
    stream_position base;
    friend bool operator==(segment_name const&, segment_name const&) = default;
};

inline constexpr std::string_view segment_suffix = ".wal";
inline constexpr std::string_view unfinished_suffix = ".wal.tmp";
inline constexpr std::string_view aside_suffix = ".damaged";  // see store_directory.hpp
inline constexpr std::string_view spare_name = "next.spare";  // see spare_segment.hpp

inline std::string to_file_name(segment_name const& n) {
    return codecs::concat({codecs::hex_digits(n.sequence, 16), "-",
                           codecs::hex_digits(n.base.value, 16), segment_suffix});
}

/// Nothing unless to_file_name() would give exactly this name.
inline std::optional<segment_name> parse_file_name(std::string_view name) {
    segment_name n;
    if (name.size() != 33 + segment_suffix.size()) return {};
    auto const hex = [](std::string_view digits, std::uint64_t& v) {
        auto const end = digits.data() + digits.size();
        auto const r = std::from_chars(digits.data(), end, v, 16);
        return r.ec == std::errc{} && r.ptr == end;
    };
    if (!hex(name.substr(0, 16), n.sequence) || !hex(name.substr(17, 16), n.base.value)) return {};
    if (to_file_name(n) != name) return {};
    return n;
}

/// Of all segments of a directory the ones that count, oldest first. A later segment replaces what
/// earlier ones say from its base on, since recovery writes the tail that it found to a new
/// segment. So an earlier segment that begins at this base or behind says nothing any more, and
/// what was cut stays cut (rule: cut-tail-stays-cut).
inline std::vector<segment_name> effective_segments(std::vector<segment_name> all) {
    std::ranges::sort(all, std::ranges::greater{}, &segment_name::sequence);
    std::vector<segment_name> kept;
    for (auto const& n : all)
        if (kept.empty() || n.base < kept.back().base) kept.push_back(n);
    std::ranges::reverse(kept);
    return kept;
}

/// Reads the stream through one buffer of view_max bytes, however long the stream is. Of each
/// segment it sees the part up to the base of the next one. Used on the blocking side only.
template <class Files>
class stream_reader {
public:
    static constexpr std::size_t view_max = 64U << 10U;

    stream_reader() = default;
    stream_reader(Files const& files, std::string directory)
        : files_{files}, directory_{std::move(directory)} {}

    std::vector<segment_name> const& segments() const { return segments_; }
    /// Reads these segments from now on: effective ones, ascending. Forgets an error.
    void set_segments(std::vector<segment_name> s) {
        segments_ = std::move(s);
        close();
        error_ = {};
    }
    /// Adds a new segment, which replaces everything from its base on.
    void add_segment(segment_name const& n) {
        while (!segments_.empty() && segments_.back().base >= n.base) segments_.pop_back();
        segments_.push_back(n);
        close();
    }
    /// Lets go of the oldest segment, so that its file can be removed and its space is free.
    /// Precondition: there is another one.
    void drop_oldest() {
        segments_.erase(segments_.begin());
        close();
    }
    /// Drops what is buffered, since the newest segment was written to.
    void forget() {
        window_ = {};
        grown_ = true;
    }

    /// The header of segment k, as it stands in front of its batches.
    bytes_view header(std::size_t k) { return read(k, 0, segment_header_size, {}); }
    /// Bytes of the stream from p on; fewer than asked for only where the segment ends, or after an
    /// error. Valid until the next call that reads. Precondition: size <= view_max.
    bytes_view at(stream_position p, std::size_t size) {
        // Most calls stay in the window. They must not cost a search for the segment.
        auto const skip = p - begin_;
        if (skip <= window_.size() && size <= window_.size() - skip)
            return window_.subspan(static_cast<std::size_t>(skip), size);
        return move_window(p, size);
    }
    /// How many bytes follow p in its segment.
    std::uint64_t available(stream_position p) {
        auto const k = segment_of(p);
        if (k + 1 < segments_.size()) return segments_[k + 1].base - p;
        if (!select(k)) return 0;
        auto const offset = segment_header_size + (p - segments_[k].base);
        return offset < size_ ? size_ - offset : 0;
    }
    /// The first place from p on, in the segment of p, that may have anything but zeros.
    stream_position skip_hole(stream_position p) {
        if constexpr (requires { files_.next_data(file_, std::uint64_t{}); }) {
            auto const room = available(p);
            auto const k = segment_of(p);
            if (room == 0 || !select(k)) return p;
            auto const offset = segment_header_size + (p - segments_[k].base);
            auto const hole = files_.next_data(file_, offset) - offset;
            return p + std::min(hole, room) / batch_alignment * batch_alignment;
        }
        return p;
    }
    /// The operation that the system refused, if any; all views are empty from then on.
    failure const& error() const { return error_; }
    /// Gives the error and forgets it, so that reading may go on.
    failure take_error() { return std::exchange(error_, {}); }
    std::string path_of(std::size_t k) const {
        return codecs::concat({directory_, "/", to_file_name(segments_[k])});
    }
    /// The segment whose part of the stream has p.
    std::size_t segment_of(stream_position p) const {
        auto const above = std::ranges::upper_bound(segments_, p, {}, &segment_name::base);
        return static_cast<std::size_t>(above - segments_.begin()) -
               (above == segments_.begin() ? 0U : 1U);
    }
    /// "file: offset N", for people.
    std::string describe(stream_position p) const {
        auto const k = segment_of(p);
        return codecs::concat(
            {path_of(k), ": offset ", segment_header_size + (p - segments_[k].base)});
    }

private:
    static constexpr std::size_t none = static_cast<std::size_t>(-1);

    void close() {
        open_ = none;
        file_ = {};
        window_ = {};
    }
    bool select(std::size_t k) {
        if (error_) return false;
        if (open_ == k && !grown_) return true;
        if (open_ != k) error_ = files_.open(path_of(k), file_mode::read, file_);
        if (!error_) error_ = files_.size(file_, size_);
        open_ = error_ ? none : k;
        grown_ = false;
        return !error_;
    }
    /// Does what `at` does, by a window that begins at p. It reuses bytes of the old window.
    BOOST_NOINLINE bytes_view move_window(stream_position p, std::size_t size) {
        auto const k = segment_of(p);
        auto const there = std::min<std::uint64_t>(view_max, available(p));
        auto const skip = std::min<std::uint64_t>(p - begin_, window_.size());
        window_ =
            read(k, segment_header_size + (p - segments_[k].base), static_cast<std::size_t>(there),
                 window_.subspan(static_cast<std::size_t>(skip)));
        begin_ = p;
        return window_.first(std::min(size, window_.size()));
    }
    /// Replaces what is buffered. `known`: a part of the buffer with the bytes from `offset` on.
    bytes_view read(std::size_t k, std::uint64_t offset, std::size_t size, bytes_view known) {
        window_ = {};
        if (!select(k)) return {};
        buffer_.resize(view_max);
        auto const kept = std::min(known.size(), size);
        if (kept != 0) std::memmove(buffer_.data(), known.data(), kept);
        std::size_t got = 0;
        error_ =
            files_.read(file_, offset + kept, std::span{buffer_}.first(size).subspan(kept), got);
        return bytes_view{buffer_}.first(error_ ? 0 : kept + got);
    }

    Files files_{};
    std::string directory_;
    std::vector<segment_name> segments_;  // effective ones, ascending
    typename Files::file file_{};
    std::size_t open_ = none;  // which segment `file_` is
    std::uint64_t size_ = 0;   // of that file
    bool grown_ = false;       // size_ may be out of date
    std::vector<std::byte> buffer_;
    bytes_view window_;      // what buffer_ holds of the stream
    stream_position begin_;  // of window_
    failure error_;
};

/// Zeros to write. Nobody changes them, but as a constant they would stand in the program's file.
inline std::array<std::byte, 64U << 10U> zero_block{};

/// Writes zeros to [begin, end) of a file.
template <class Files>
failure write_zeros(Files& files, typename Files::file& file, std::uint64_t begin,
                    std::uint64_t end) {
    while (begin < end) {
        std::array<bytes_view, 16> parts{};
        std::uint64_t bytes = 0;
        for (auto& part : parts) {
            auto const left = std::min<std::uint64_t>(zero_block.size(), end - begin - bytes);
            part = bytes_view{zero_block}.first(static_cast<std::size_t>(left));
            bytes += left;
        }
        if (auto f = files.write(file, begin, parts)) return f;
        begin += bytes;
    }
    return {};
}

/// How much of a file may be lost at once.
template <class Files>
std::size_t page_of() {
    if constexpr (requires { Files::page_bytes(); })
        return std::max<std::size_t>(file_page, Files::page_bytes());
    return file_page;
}

/// Writes one segment's file. It writes zeros ahead of small batches, since a data sync of one that
/// overwrites such space costs half as much: there is no extent to convert and no size to record.
/// But the sync that follows writes the zeros, too, so they come in small portions. A large batch
/// costs less without them.
template <class Files>
class segment_writer {
public:
    segment_writer() = default;
    segment_writer(Files const& files, std::uint64_t segment_bytes)
        : files_{files}, segment_bytes_{segment_bytes} {}

    /// A writer for the next segment, without a file yet.
    segment_writer next() const { return {files_, segment_bytes_}; }
    failure create(std::string const& path, segment_header const& h) {
        typename Files::file file;
        auto f = files_.open(path, file_mode::create, file);
        return f ? f : reuse(std::move(file), 0, h);
    }
    /// Begins the segment in a file whose first bytes, so many, are there already and do not count.
    failure reuse(typename Files::file file, std::uint64_t written, segment_header const& h) {
        file_ = std::move(file);
        offset_ = 0;
        written_ = written;
        auto const block = encode_segment(h);
        std::array<bytes_view, 1> const parts{block};
        return write(parts, block.size());
    }
    /// Adds so many bytes to the segment. The parts begin with its last `repeated` bytes.
    failure write(std::span<bytes_view const> parts, std::uint64_t bytes,
                  std::uint64_t repeated = 0) {
        auto f = files_.write(file_, offset_ - repeated, parts);
        if (f) return f;
        offset_ += bytes;
        return offset_ > written_ && bytes < large_batch ? zero_ahead() : failure{};
    }
    failure sync() { return files_.sync(file_); }
    void renamed(std::string to) {
        if constexpr (requires { file_.renamed(std::move(to)); }) file_.renamed(std::move(to));
    }
    /// Can a batch of so many bytes be added without making the segment larger than it should be?
    bool fits(std::uint64_t bytes) const { return offset_ + bytes <= segment_bytes_ - unused_; }
    /// Ends this segment early, by an amount that depends on the node's id modulo 8. Starting a
    /// segment takes several syncs. If members do that at different entries, the others can commit
    /// meanwhile.
    void stagger(node_id node) {
        constexpr std::uint64_t unit = 64U << 10U;  // segments below 1 MiB keep their size
        unused_ = node.value % 8 * (segment_bytes_ / 16 / unit * unit);
    }
    /// Are the next bytes of the file, so many, there already?
    bool overwrites(std::uint64_t bytes) const { return offset_ + bytes <= written_; }
    /// For a direct write: the file, where the next batch goes, and that it stands there now.
    typename Files::file& file() { return file_; }
    std::uint64_t offset() const { return offset_; }
    void advance(std::uint64_t bytes) { offset_ += bytes; }
    /// How far it is to the next page of the file.
    std::size_t to_next_page() const {
        auto const page = page_of<Files>();
        return (page - offset_ % page) % page;
    }
    /// Has it no batch yet?
    bool empty() const { return offset_ <= segment_header_size; }
    void close() { file_ = {}; }

private:
    static constexpr std::uint64_t large_batch = 32U << 10U;
    static constexpr std::uint64_t portion_max = 128U << 10U;

    failure zero_ahead() {
        auto const chunk = std::clamp<std::uint64_t>(segment_bytes_ / 16, 512, portion_max);
        auto const end = std::min(std::max(segment_bytes_, offset_), (offset_ / chunk + 1) * chunk);
        written_ = end;
        return write_zeros(files_, file_, offset_, end);
    }

    Files files_{};
    std::uint64_t segment_bytes_ = 0;
    std::uint64_t unused_ = 0;  // of segment_bytes_, in this segment
    typename Files::file file_{};
    std::uint64_t offset_ = 0;   // where the next batch goes
    std::uint64_t written_ = 0;  // up to here are batches, old ones, or zeros
};

}  // namespace quorate::inline v1::log_stores

#endif
