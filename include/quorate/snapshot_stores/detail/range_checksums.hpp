// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_RANGE_CHECKSUMS_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_RANGE_CHECKSUMS_HPP

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_stores/detail/block_checksums.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Opens a file of a draft, which an interrupted transfer may have left.
template <class Files>
failure open_or_create(Files& files, std::string const& path, typename Files::file& out) {
    if (!files.open(path, log_stores::file_mode::update, out)) return {};
    return files.open(path, log_stores::file_mode::create, out);
}

/// Writes the `block_checksums` of a draft's ranges to a file beside it. A range whose file the
/// previous snapshot links too gets the checksums from there, and is not read
/// (rule: checksums-follow-the-file). If they are missing or damaged, nothing is reused.
template <class Files>
class range_checksums {
public:
    using stamp_function = std::optional<log_stores::file_stamp> (*)(Files&, std::string const&);

    /// `draft` is the path of the draft's file.
    range_checksums(Files const& files, stamp_function stamp, std::string draft)
        : files_{files}, stamp_{stamp}, draft_{std::move(draft)} {}

    /// Learns which files the previous snapshot links. Call it before the first `try_reuse`.
    void open_previous(std::string const& path, snapshot_id const& id) {
        file_source<Files> previous{files_, path, id};
        if (previous.open() || files_.open(path_for(path), log_stores::file_mode::read, old_file_))
            return;
        old_layout_.chunk_bytes = previous.head().chunk_bytes;
        old_ranges_ = previous.ranges();
        std::uint64_t place = 0;
        for (auto const& range : old_ranges_.all) {
            if (auto const stamp = stamp_(files_, range.path(path)))
                by_inode_[{stamp->device, stamp->inode}] = {range, place, stamp->modified};
            place += block_checksums::record_bytes(range.size);
        }
    }
    /// Whether the file of this new range is one of the previous snapshot, and unchanged. That
    /// snapshot holds a link to each of its files, so no other file can have their inodes.
    bool try_reuse(linked_range const& range) {
        auto const stamp = stamp_(files_, range.path(draft_));
        auto const found = stamp ? by_inode_.find({stamp->device, stamp->inode}) : by_inode_.end();
        if (found == by_inode_.end()) return false;
        auto const& old = found->second;
        if (old.range.size != range.size || !read_record(old)) return false;
        reused_[range.at] = old;
        old_reused_.insert(old.range.at);
        return true;
    }
    /// Whether this chunk of the previous snapshot has linked bytes, all of which are reused.
    bool has_reused(std::uint32_t chunk) const {
        auto const parts = old_ranges_.split(old_layout_, chunk, old_layout_.chunk_bytes);
        auto const is_covered = [&](chunk_parts::linked_part const& part) {
            return part.size == 0 || old_reused_.contains(part.range.at);
        };
        return parts.front.size + parts.back.size != 0 && is_covered(parts.front) &&
               is_covered(parts.back);
    }

    /// Takes each part of each range in turn, and continues `crc` over it. If the range is reused,
    /// `bytes` are ignored.
    failure add(chunk_parts::linked_part const& part, bytes_view bytes, std::uint32_t& crc) {
        if (part.size == 0) return {};
        if (part.offset == 0)
            if (auto f = begin_range(part.range)) return f;
        auto const before = prefix_;
        auto const end = part.offset + part.size;
        bool const is_last = end == part.range.size;
        if (!current_old_) current_.append(bytes);
        if (!current_old_ || is_last) prefix_ = current_.total();
        else if (auto f = read_prefix(end)) return f;
        crc = extend_crc(crc, before, prefix_, part.size);
        return is_last ? end_range(part.range) : failure{};
    }
    /// Gives the file the name that belongs to this snapshot.
    failure seal(std::string const& snapshot) {
        if (!has_file_) return {};
        if (auto f = files_.sync(file_)) return f;
        return files_.rename(path_for(draft_), path_for(snapshot));
    }

private:
    struct old_range {
        linked_range range;
        std::uint64_t place = 0;  ///< of its record
        std::uint64_t modified = 0;
    };

    /// With this suffix, every release removes the file together with its snapshot.
    static std::string path_for(std::string const& snapshot) {
        return codecs::concat({snapshot, ".sums", linked_range::suffix});
    }
    /// Returns nothing if the record is damaged, or the file was modified after it was written.
    std::optional<block_checksums> read_record(old_range const& old) {
        auto const size = static_cast<std::size_t>(block_checksums::record_bytes(old.range.size));
        if (read_part(files_, old_file_, old.place, size, buffer_)) return std::nullopt;
        return block_checksums::decode(buffer_, old.range, old.modified);
    }
    failure begin_range(linked_range const& range) {
        prefix_ = 0;
        current_ = {};
        auto const found = reused_.find(range.at);
        current_old_ = found == reused_.end() ? nullptr : &found->second;
        if (!current_old_) return {};
        current_path_ = range.path(draft_);
        auto record = read_record(*current_old_);
        if (!record)
            return {errc::store_io, current_path_ + ": cannot read its checksums; check the disk"};
        current_ = std::move(*record);
        return files_.open(current_path_, log_stores::file_mode::read, current_file_);
    }
    failure read_prefix(std::uint64_t end) {
        constexpr auto size = block_checksums::block_bytes;
        if (auto f = read_part(files_, current_file_, end - (end % size), size, buffer_)) return f;
        auto const prefix = current_.up_to(end, buffer_);
        if (!prefix) return {errc::store_corrupt, current_path_ + ": the linked file is damaged"};
        prefix_ = *prefix;
        return {};
    }
    failure end_range(linked_range const& range) {
        auto const place =
            std::exchange(place_, place_ + block_checksums::record_bytes(range.size));
        auto const stamp = stamp_(files_, range.path(draft_));
        if (!stamp) return {};
        if (!std::exchange(has_file_, true))
            if (auto f = open_or_create(files_, path_for(draft_), file_)) return f;
        writer record;
        current_.encode(record, range, current_old_ ? current_old_->modified : stamp->modified);
        auto const bytes = record.view();
        if (auto f = files_.write(file_, place, {&bytes, 1})) return f;
        constexpr auto step = file_draft<Files>::unsynced_bytes_max;
        return place / step == place_ / step ? failure{} : files_.sync(file_);
    }

    Files files_;
    stamp_function stamp_;
    std::string draft_;
    typename Files::file file_{};
    bool has_file_ = false;
    std::uint64_t place_ = 0;  ///< of the next record
    std::vector<std::byte> buffer_;

    // The previous snapshot:
    typename Files::file old_file_{};
    file_layout old_layout_{.chunk_bytes = 1};
    linked_ranges old_ranges_;
    std::map<std::pair<std::uint64_t, std::uint64_t>, old_range> by_inode_;
    std::map<std::uint64_t, old_range> reused_;  ///< by the offset in the new state
    std::set<std::uint64_t> old_reused_;         ///< their offsets in the previous state

    // The range that is being added:
    block_checksums current_;
    std::uint32_t prefix_ = 0;                ///< the checksum of the parts so far
    old_range const* current_old_ = nullptr;  ///< null unless it is reused
    std::string current_path_;
    typename Files::file current_file_{};
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
