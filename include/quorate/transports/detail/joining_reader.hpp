// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_JOINING_READER_HPP
#define QUORATE_TRANSPORTS_DETAIL_JOINING_READER_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <quorate/transports/detail/frame_size.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::transports {

/// A frame_reader that also joins pieces: `next` returns the large frames that they make up.
///
/// Once a piece's header has arrived, `prepare` returns room in the large frame's own buffer, so
/// the socket writes the bytes to where they stay. Only what arrives in the same read as a header
/// is copied. While pieces arrive, reads are cut short so that this is little.
class joining_reader {
public:
    /// Precondition, also of `set_bounds`: `read_bytes` is at least 256.
    explicit joining_reader(frame_reader::bounds const& b) : stream_{b}, joined_{for_joined(b)} {}
    void set_bounds(frame_reader::bounds const& b) {
        stream_.set_bounds(b);
        joined_.set_bounds(for_joined(b));
    }

    /// Room for the next bytes; never empty. Precondition: `next` has returned all frames.
    std::span<std::byte> prepare() {
        auto const room = missing_ == 0 ? stream_.prepare() : joined_.prepare();
        if (!expects_piece_) return room;
        room_ = room.first(std::min(room.size(), missing_ + lookahead));
        return room_;
    }
    /// So many bytes were read into `prepare()`.
    void commit(std::size_t size) {
        if (missing_ == 0) {
            expects_piece_ = false;
            return stream_.commit(size);
        }
        auto const of_piece = std::min(size, missing_);
        // `stream_` is empty, and so has room for a quarter of its `read_bytes` at least.
        if (of_piece != size) stream_.copy_from(room_.subspan(of_piece, size - of_piece));
        joined_.commit(of_piece);
        missing_ -= of_piece;
        has_grown_ = true;
    }

    /// The next frame that is no piece. If there is none, `error()` says why, as in frame_reader.
    std::optional<frame> next() {
        if (std::exchange(has_ended_, false)) joined_.release_buffer();
        if (std::exchange(has_grown_, false))
            if (auto whole = take_joined(missing_)) return whole;
        while (missing_ == 0 && error() == errc::ok) {
            auto f = stream_.next();
            if (f && f->kind != piece_kind) return f;
            auto const piece =
                f ? piece_start{f->beside.view(), 0} : stream_.take_incomplete_piece();
            if (!piece) break;
            if (auto whole = join(*piece)) return whole;
        }
        return std::nullopt;
    }

    errc error() const {
        if (is_overrun_) return errc::frame_corrupt;
        return stream_.error() != errc::ok ? stream_.error() : joined_.error();
    }

private:
    /// How far a read goes past the end of a piece, in bytes: enough for the headers of the next
    /// piece and of the frame that it begins.
    static constexpr std::size_t lookahead = 64;
    static_assert(2 * frame_header_size <= lookahead);

    /// A large frame begins in a small buffer, until its length is known.
    static frame_reader::bounds for_joined(frame_reader::bounds b) {
        b.read_bytes = 4 * lookahead;
        return b;
    }

    std::optional<frame> join(piece_start piece) {
        expects_piece_ = true;
        missing_ = piece.missing;
        while (!piece.bytes.empty() && error() == errc::ok) {
            piece.bytes = joined_.copy_from(piece.bytes);
            if (auto whole = take_joined(piece.bytes.size() + missing_)) return whole;
        }
        return std::nullopt;
    }
    /// The large frame, if complete. It must end with its piece, which has `rest` bytes left.
    std::optional<frame> take_joined(std::size_t rest) {
        auto whole = joined_.next();
        if (!whole) return whole;
        has_ended_ = rest == 0 && joined_.is_empty();
        is_overrun_ = !has_ended_;
        return has_ended_ ? std::move(whole) : std::nullopt;
    }

    frame_reader stream_;
    frame_reader joined_;         ///< gets the attachments of the pieces
    std::span<std::byte> room_;   ///< of the last `prepare` while a piece was expected
    std::size_t missing_ = 0;     ///< bytes of the current piece that have not arrived
    bool expects_piece_ = false;  ///< the last bytes were of a piece, so the next ones may be, too
    bool has_grown_ = false;      ///< `joined_` has bytes that `next` has not seen
    bool has_ended_ = false;      ///< `next` has just returned a large frame
    bool is_overrun_ = false;     ///< a piece went on after the end of its frame
};

}  // namespace quorate::inline v1::transports

#endif
