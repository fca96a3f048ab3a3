// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_ENTRY_CURSOR_HPP
#define QUORATE_LOG_STORES_DETAIL_ENTRY_CURSOR_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/entry.hpp>
#include <quorate/log_stores/detail/batch_walk.hpp>
#include <quorate/log_stores/detail/log_image.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::log_stores {

/// Goes through the entries of a log in the order of their index, each in its newest version. The
/// stream also holds entries that a truncation replaced. The index says where to leave them for the
/// newer ones. Stream and index must outlive the cursor.
template <class Stream>
class entry_cursor {
public:
    entry_cursor(Stream& stream, position_index const& index, std::uint32_t seed)
        : stream_{stream}, index_{index}, seed_{seed}, batch_{index.last_batch()} {}

    /// Goes to entry i; false if it is not there, or is damaged.
    bool seek(log_index i) {
        auto const* start = index_.find(i, next_place_);
        if (!start || !enter(*start)) return false;
        for (auto index = start->index; index <= i; ++index.value)
            if (!step(index)) return false;
        return true;
    }
    /// Goes to the entry behind this one; false if it is damaged.
    bool next() {
        auto const index = header().index + 1;
        if (index != next_place_) return step(index);
        auto const* known = index_.find(index, next_place_);
        return known && enter(*known) && step(index);
    }
    entry_header const& header() const { return walk_->entry(); }
    /// Where the cursor is, or where it could not go on.
    stream_position at() const { return walk_ ? walk_->place().at : sought_; }
    /// The place behind this entry, from which another cursor may go on.
    log_place following() const { return walk_->following(); }

    /// The header of the batch that the cursor is in.
    batch_header const& batch() const { return *batch_; }

    /// Appends the entry's bytes to `out`; false if they are damaged.
    bool copy(std::vector<std::byte>& out) {
        auto const begin = out.size();
        auto const whole = for_pieces(
            stream_, at(), header().encoded_size(),
            [&](bytes_view bytes) { out.insert(out.end(), bytes.begin(), bytes.end()); });
        return whole && codecs::checked_entry_size(bytes_view{out}.subspan(begin)) != 0;
    }

private:
    bool enter(log_place const& p) {
        if (!leave_for(p.batch)) return false;
        walk_.emplace(stream_, *batch_, p);
        return true;
    }
    /// Ends the walk and gets the header of the batch at p; false if it is damaged. A header that
    /// is known is not read again, because that would move the stream's window back.
    bool leave_for(stream_position p) {
        sought_ = p;
        walk_.reset();
        if (!batch_ || batch_->position != p)
            batch_ = decode_batch(stream_.at(p, batch_header_size), seed_);
        if (batch_ && batch_->position != p) batch_.reset();
        return batch_.has_value();
    }
    /// Goes to the next entry of the stream; false unless that has this index.
    bool step(log_index index) {
        for (;;) {
            while (walk_->next())
                if (walk_->kind() == record_kind::entries) return walk_->entry().index == index;
            if (walk_->bad() || !leave_for(end_of(*batch_))) return false;
            walk_.emplace(stream_, *batch_);
        }
    }

    Stream& stream_;
    position_index const& index_;
    std::uint32_t seed_;
    log_index next_place_;    // the index at which to enter another place, if any
    stream_position sought_;  // the batch that was entered last, or should have been
    std::optional<batch_header> batch_;
    std::optional<batch_walk<Stream>> walk_;
};

}  // namespace quorate::inline v1::log_stores

#endif
