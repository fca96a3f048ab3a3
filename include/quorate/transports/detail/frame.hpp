// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_FRAME_HPP
#define QUORATE_TRANSPORTS_DETAIL_FRAME_HPP

#include <algorithm>
#include <array>
#include <boost/endian/conversion.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/entry.hpp>
#include <quorate/errc.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/frame_size.hpp>
#include <quorate/transports/detail/wire.hpp>
#include <span>
#include <utility>
#include <variant>

/// A frame carries one parcel (doc/contributing/formats/wire.md). Layout, little-endian:
///
///     0  crc32c  u32   over [4, 24 + message) and, unless the frame is an append or a piece, over
///                      what lies beside the message
///     4  length  u32   bytes behind this header
///     8  version u16
///    10  kind    u8    of the message (wire.hpp), or cluster_bound, or piece
///    11  zero    u8
///    12  message u32   bytes of the encoded message
///    16  group   u64
///    24  message, then what lies beside it: the entries of an append, the command or the
///        result of a forward
///
/// Entries carry checksums of their own that are checked on receipt, so no byte is summed twice.
namespace quorate::inline v1::transports {

/// The only version of the protocol that this program speaks. The next one must be 8, because
/// hellos use 7 (`rule_version`).
inline constexpr std::uint16_t protocol_version = 6;
/// quorate 0.4 puts this version on frames that have the same bytes in `protocol_version`: each
/// `piece` and `cluster_bound`, and the messages about chunks that it queues before a handshake.
inline constexpr std::uint16_t early_frame_version = 2;

/// "From now on I belong to this cluster." A joiner says this over connections that it made before
/// it was bound, since their handshakes named no cluster. The message is the cluster's UUID, and
/// nothing lies beside it.
inline constexpr std::uint8_t cluster_bound_kind = 64;

/// "The next bytes of a large frame": they lie beside an empty message. Other frames come between
/// the pieces, so that a heartbeat does not wait for a large entry (outbox.hpp).
inline constexpr std::uint8_t piece_kind = 65;

/// The largest frame of a node that has named no cluster yet, in bytes. Such a node has nothing to
/// say but to which cluster it is bound (rule: strangers-cost-little).
inline constexpr std::size_t stranger_frame_bytes_max = 4096;

/// Header and message of a frame, which is all of it but what lies beside the message.
struct frame_head {
    std::array<std::byte, frame_head_max> bytes;
    std::size_t size = 0;

    bytes_view view() const { return {bytes.data(), size}; }
};

struct frame_fields {
    std::uint8_t kind = 0;
    std::uint32_t message = 0;
    std::uint64_t group = 0;
};

namespace frame_detail {

/// Fills in header and checksum of a frame whose message is in its place in `head` already.
/// `beside_size` bytes will follow the head; `summed` is what of them the checksum covers.
inline void seal(frame_head& head, frame_fields const& f, std::size_t beside_size,
                 bytes_view summed) {
    using namespace boost::endian;
    auto* const p = reinterpret_cast<unsigned char*>(head.bytes.data());
    head.size = frame_header_size + f.message;
    store_little_u32(p + 4, static_cast<std::uint32_t>(f.message + beside_size));
    store_little_u16(p + 8, protocol_version);
    p[10] = f.kind;
    p[11] = 0;
    store_little_u32(p + 12, f.message);
    store_little_u64(p + 16, f.group);
    store_little_u32(
        p, codecs::crc32c(codecs::crc32c(0, {head.bytes.data() + 4, head.size - 4}), summed));
}

}  // namespace frame_detail

/// How many bytes of a parcel lie beside its message.
inline std::size_t beside_size(parcel const& p) {
    auto size = p.body.size();
    for (auto const& run : p.entries) size += run.bytes.size();
    return size;
}

/// Writes the head of the frame that carries `p`. The bytes of `p.entries` or `p.body` follow it as
/// they are.
inline void encode_head(frame_head& head, std::uint64_t group, parcel const& p) {
    auto const message_at = std::span{head.bytes}.subspan<frame_header_size, message_size_max>();
    auto const size = static_cast<std::uint32_t>(encode_message(message_at, p.message));
    frame_detail::seal(head, {message_kind(p.message), size, group}, beside_size(p), p.body.view());
}

inline void encode_cluster_bound(frame_head& head, std::uint64_t group, cluster_id c) {
    wire::put io{head.bytes.data() + frame_header_size};
    io(c.high);
    io(c.low);
    frame_detail::seal(head, {cluster_bound_kind, 16, group}, 0, {});
}

/// The head of a piece, behind which `size` bytes of a frame follow.
inline void encode_piece(frame_head& head, std::uint64_t group, std::size_t size) {
    frame_detail::seal(head, {piece_kind, 0, group}, size, {});
}

/// A whole frame whose checksum is right. `message` is a view of what was received. `beside` is a
/// slice of it, or a copy if it is small.
struct frame {
    std::uint8_t kind = 0;
    bytes_view message;   ///< valid until the reader is next touched
    shared_bytes beside;  ///< shares the receive buffer, unless it is small
    std::uint64_t group = 0;
};

/// May bytes lie beside this message? Beside an append lie entries.
inline bool takes_body(message const& m) {
    auto const* const result = std::get_if<messages::forward_reply>(&m.body);
    auto const* const chunk = std::get_if<messages::chunk_reply>(&m.body);
    return std::holds_alternative<messages::forward>(m.body) ||
           std::holds_alternative<messages::snapshot_offer>(m.body) ||
           (result && result->error == errc::ok) || (chunk && chunk->error == errc::ok);
}

/// The parcel of a frame. Total: nothing if the message does not decode, if an entry is damaged or
/// has a wrong index, or if bytes lie beside a message that takes none
/// (rule: impossible-messages-are-dropped).
inline std::optional<parcel> to_parcel(frame&& f) {
    auto m = decode_message(f.kind, f.message);
    if (!m) return std::nullopt;
    parcel p{*m, {}, {}, f.group};
    if (auto const* append = std::get_if<messages::append>(&p.message.body)) {
        if (append->count == 0)
            return f.beside.empty() ? std::optional{std::move(p)} : std::nullopt;
        auto run = check_run(next(append->prev.index), append->count, std::move(f.beside));
        if (!run) return std::nullopt;
        p.entries.push_back(std::move(*run));
        return p;
    }
    if (!takes_body(p.message) && !f.beside.empty()) return std::nullopt;
    p.body = std::move(f.beside);
    return p;
}

/// The cluster that a cluster_bound frame names. Total: nothing for another frame.
inline std::optional<cluster_id> to_cluster(frame const& f) {
    reader in{f.message};
    auto const c = in.uuid<cluster_id>();
    if (f.kind != cluster_bound_kind || !in.done() || !c || !f.beside.empty()) return std::nullopt;
    return c;
}

/// The part of a piece's attachment that has arrived.
struct piece_start {
    bytes_view bytes;         ///< valid until the reader is next touched
    std::size_t missing = 0;  ///< how many bytes of the attachment are still to come
};

/// Cuts a byte stream into frames. The caller reads into `prepare()`, says how much with `commit`,
/// and takes frames with `next` until there is none.
///
/// What lies beside a message shares the receive buffer and is not copied, unless it is small. When
/// the buffer is used up, only the incomplete tail moves to a new one. A frame larger than the
/// buffer gets a buffer of its own, at most twice as large as all that the reader has received. A
/// sender therefore cannot take much memory just by announcing a length
/// (rule: strangers-cost-little), and only the first large frames of a stream move to larger
/// buffers as they arrive.
class frame_reader {
public:
    struct bounds {
        std::uint64_t group = 0;
        std::size_t frame_bytes_max = frame_bytes_least;
        std::size_t read_bytes = std::size_t{128} << 10U;
    };

    explicit frame_reader(bounds const& b) : bounds_{b} {}
    /// From now on these bounds hold.
    void set_bounds(bounds const& b) { bounds_ = b; }
    /// Whether all that was received is in frames.
    bool is_empty() const { return begin_ == end_; }

    /// Room for the next bytes; never empty.
    std::span<std::byte> prepare() {
        auto const pending = end_ - begin_;
        if (pending == 0 && buffer_.unique() && begin_ != 0)
            begin_ = end_ = 0;  // no slice is held: start over
        auto const worth_a_read = pending + std::min(bounds_.read_bytes / 4, read_least);
        auto const useful = wanted_ == 0 ? worth_a_read
                            : affordable() == wanted_
                                ? wanted_
                                : std::min(wanted_, std::max(bounds_.read_bytes, worth_a_read));
        if (buffer_.size() - begin_ < useful || end_ == buffer_.size()) move_to_new_buffer(pending);
        return {data_ + end_, buffer_.size() - end_};
    }
    /// So many bytes were read into `prepare()`.
    void commit(std::size_t size) {
        end_ += size;
        received_ += size;
    }
    /// Copies as many of these bytes as fit into `prepare()`, commits them, and returns the rest.
    bytes_view copy_from(bytes_view bytes) {
        auto const room = prepare();
        auto const size = std::min(room.size(), bytes.size());
        std::memcpy(room.data(), bytes.data(), size);
        commit(size);
        return bytes.subspan(size);
    }
    /// Gives up the buffer. Precondition: `is_empty()`.
    void release_buffer() {
        buffer_ = {};
        data_ = nullptr;
        begin_ = end_ = 0;
    }

    /// The next frame. If there is none, `error()` says why: `ok` means that more bytes are needed,
    /// and anything else that the stream is broken for good.
    std::optional<frame> next() {
        wanted_ = 0;
        bytes_view const seen{data_ + begin_, end_ - begin_};
        if (error_ != errc::ok || seen.size() < frame_header_size) return std::nullopt;
        auto const* p = reinterpret_cast<unsigned char const*>(seen.data());
        auto const length = std::size_t{boost::endian::load_little_u32(p + 4)};
        auto const message = std::size_t{boost::endian::load_little_u32(p + 12)};
        if (length > bounds_.frame_bytes_max - frame_header_size)
            return fail(errc::frame_too_large);
        auto const version = boost::endian::load_little_u16(p + 8);
        if ((version != protocol_version && version != early_frame_version) || p[11] != 0 ||
            message > std::min(length, message_size_max))
            return fail(errc::frame_corrupt);
        auto const size = frame_header_size + length;
        if (seen.size() < size) {
            wanted_ = size;
            return std::nullopt;
        }
        // The entries of an append and the frame in a piece have checksums of their own.
        bool const is_sealed = p[10] == wire::kind_of<messages::append>() || p[10] == piece_kind;
        if (auto const code = verify(seen.first(is_sealed ? frame_header_size + message : size));
            code != errc::ok)
            return fail(code);
        frame f{p[10], seen.subspan(frame_header_size, message),
                beside_bytes(message, length - message), boost::endian::load_little_u64(p + 16)};
        begin_ += size;
        return f;
    }

    /// If `next` has just stopped at an incomplete piece, removes it from the stream and returns
    /// what has arrived of it. The caller must then read its missing bytes to another place.
    std::optional<piece_start> take_incomplete_piece() {
        bytes_view const seen{data_ + begin_, end_ - begin_};
        if (wanted_ == 0 || seen[10] != std::byte{piece_kind}) return std::nullopt;
        auto const* p = reinterpret_cast<unsigned char const*>(seen.data());
        auto const head = frame_header_size + boost::endian::load_little_u32(p + 12);
        if (seen.size() < head) return std::nullopt;
        if (auto const code = verify(seen.first(head)); code != errc::ok) return fail(code);
        begin_ = end_;
        return piece_start{seen.subspan(head), std::exchange(wanted_, 0) - seen.size()};
    }

    errc error() const { return error_; }

private:
    /// In bytes; less room than this is not worth a system call.
    static constexpr std::size_t read_least = 16U << 10U;

    /// What lies beside a message: a slice of the buffer, or a copy if it is small. An entry may
    /// stay in memory for long. If a small one were a slice, it would keep the whole buffer alive,
    /// heartbeats and all, which may be a thousand times its own size.
    shared_bytes beside_bytes(std::size_t message, std::size_t size) const {
        auto const at = begin_ + frame_header_size + message;
        if (size < bounds_.read_bytes / 8) return shared_bytes::copy_of({data_ + at, size});
        return buffer_.slice(at, size);
    }
    /// Checks a frame's checksum and group. `summed` ends where the checksum's range ends.
    errc verify(bytes_view summed) const {
        auto const* p = reinterpret_cast<unsigned char const*>(summed.data());
        if (codecs::crc32c(0, summed.subspan(4)) != boost::endian::load_little_u32(p))
            return errc::frame_corrupt;
        bool const is_ours = boost::endian::load_little_u64(p + 16) == bounds_.group;
        return is_ours || bounds_.group == any_group ? errc::ok : errc::wrong_group;
    }
    /// How much memory the incomplete frame may have now, in bytes.
    std::size_t affordable() const {
        return static_cast<std::size_t>(std::min<std::uint64_t>(wanted_, 2 * received_));
    }
    std::nullopt_t fail(errc code) {
        error_ = code;
        return std::nullopt;
    }

    // `data_` is taken while the buffer has one owner, as mutable_data demands. Later, writes
    // through it touch only bytes that no slice covers yet, so what a slice shows never changes.
    void move_to_new_buffer(std::size_t pending) {
        auto fresh = shared_bytes::allocate(std::max(bounds_.read_bytes, affordable()));
        auto* const data = fresh.mutable_data();
        if (pending != 0) std::memcpy(data, data_ + begin_, pending);
        buffer_ = std::move(fresh);
        data_ = data;
        begin_ = 0;
        end_ = pending;
    }

    bounds bounds_;
    shared_bytes buffer_;
    std::byte* data_ = nullptr;   ///< the buffer's first byte
    std::size_t begin_ = 0;       ///< where the bytes begin that are in no frame yet
    std::size_t end_ = 0;         ///< where the received bytes end
    std::size_t wanted_ = 0;      ///< size of the frame that is incomplete, once known
    std::uint64_t received_ = 0;  ///< all bytes that were ever committed
    errc error_ = errc::ok;
};

}  // namespace quorate::inline v1::transports

#endif
