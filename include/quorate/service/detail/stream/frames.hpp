// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_FRAMES_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_FRAMES_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>

/// The frames of the binary stream between a client and a server
/// (doc/contributing/formats/stream.md). Pure.
namespace quorate::inline v1::service {

/// The path and the `Upgrade` field of the HTTP request that begins a stream.
inline constexpr std::string_view stream_path = "/v1/stream";
inline constexpr std::string_view stream_protocol = "quorate/1";

/// messages.hpp has the body of each kind. A server rejects a kind that it does not know, and a
/// client ignores one.
enum class frame_kind : std::uint8_t {
    hello = 1,
    ping = 2,
    open_session = 3,
    close_session = 4,
    write = 5,
    read = 6,
    watch = 7,
    cancel = 8,
    // From the server.
    view = 64,
    reply = 65,
};

struct frame_head {
    static constexpr std::size_t bytes = 21;

    std::uint32_t size = 0;     ///< of the body, in bytes
    std::uint64_t request = 0;  ///< chosen by the client, and repeated in the answer
    frame_kind kind{};
    std::uint64_t group = 0;  ///< 0: the only group of a single node, or a host itself
    friend bool operator==(frame_head const&, frame_head const&) = default;
};

/// A request as its client knows it. Its answer repeats both fields.
struct request_label {
    std::uint64_t number = 0;  ///< unique in its connection, whatever the group is
    group_id group{};
    // For the server's metrics.
    std::size_t route = 0;
    std::chrono::steady_clock::time_point received_at{};
    /// The client's results and answers have no fields after this release. Only a request over HTTP
    /// has `all_releases`.
    std::uint8_t release = codecs::all_releases;
};

inline bytes_view bytes_of(std::string_view text) { return std::as_bytes(std::span{text}); }
inline std::string_view chars_of(bytes_view bytes) {
    return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
}

/// Appends frames to a string. It keeps its memory from one frame to the next.
class frame_writer {
public:
    /// `Message` is one of messages.hpp. Precondition: its body has fewer than 2^32 bytes.
    template <class Message>
    void append(std::string& out, std::uint64_t request, Message const& m,
                std::uint64_t group = 0) {
        fields_.clear();
        bytes_view const payload = m.write(fields_);
        head_.clear();
        head_.u32(static_cast<std::uint32_t>(fields_.size() + payload.size()));
        head_.u64(request);
        head_.u8(static_cast<std::uint8_t>(Message::kind));
        head_.u64(group);
        out.append(chars_of(head_.view())).append(chars_of(fields_.view()));
        out.append(chars_of(payload));
    }

private:
    writer head_;
    writer fields_;
};

/// Cuts the bytes of a connection into frames. Its user sees each head before the body is
/// collected, and either waits for the `body` or calls `pop` at once. The rest of a body that was
/// popped is discarded as it arrives, so a frame that is refused takes no memory.
class frame_reader {
public:
    /// Invalidates the result of `body`.
    void receive(std::string_view bytes) {
        auto const skipped = std::min(to_skip_, bytes.size());
        to_skip_ -= skipped;
        remove_popped();
        input_.append(bytes_of(bytes.substr(skipped)));
    }
    /// Memory for the rest of the next frame's body and a little more, so that a socket can store
    /// it in place; it may be empty. Call `commit` next. Invalidates the result of `body`.
    std::span<std::byte> room(std::size_t body_bytes) {
        assert(frame_head::bytes <= buffered());
        remove_popped();
        auto const present = std::min(body_bytes, buffered() - frame_head::bytes);
        auto const all = input_.room();
        return all.first(std::min(all.size(), body_bytes - present + read_bytes_max));
    }
    /// So many bytes were stored in `room`.
    void commit(std::size_t size) { input_.commit(size); }
    /// The head of the next frame, once it has arrived.
    std::optional<frame_head> head() const {
        if (buffered() < frame_head::bytes) return std::nullopt;
        reader in{input_.view().subspan(begin_)};
        return frame_head{in.u32(), in.u64(), frame_kind{in.u8()}, in.u64()};
    }
    /// The body of that frame, once it has arrived. It is valid until the next `receive`.
    std::optional<bytes_view> body(frame_head const& head) const {
        assert(frame_head::bytes <= buffered());
        if (buffered() - frame_head::bytes < head.size) return std::nullopt;
        return input_.view().subspan(begin_ + frame_head::bytes, head.size);
    }
    /// Removes that frame, whether or not its body has arrived.
    void pop(frame_head const& head) {
        assert(frame_head::bytes <= buffered());
        begin_ += frame_head::bytes;
        auto const present = std::min<std::size_t>(head.size, buffered());
        begin_ += present;
        to_skip_ = head.size - present;
    }
    /// The bytes that were received and not popped.
    std::size_t buffered() const { return input_.size() - begin_; }
    /// The size of the buffer, in bytes.
    std::size_t capacity() const { return input_.capacity(); }
    /// Sizes the buffer for the next frame, whose body has this size; growing would take up to
    /// twice as much. Invalidates the result of `body`.
    void fit(std::size_t body_bytes) {
        // A head alone must not cause an allocation that may fail.
        if (body_bytes > fitted_bytes_max) return;
        auto const needed = frame_head::bytes + body_bytes + read_bytes_max;
        if (needed <= capacity() && capacity() <= std::max(needed, kept_bytes_max) + read_bytes_max)
            return;
        remove_popped();
        input_.reallocate(std::max(needed, buffered()), slack_bytes_max);
    }
    /// Frees the memory that a large frame has left. Invalidates the result of `body`.
    void trim() {
        if (input_.capacity() <= kept_bytes_max || buffered() > kept_bytes_max / 2) return;
        remove_popped();
        input_.reallocate(buffered(), 0);
    }

private:
    static constexpr std::size_t kept_bytes_max = 64U << 10U;
    static constexpr std::size_t read_bytes_max = 16U << 10U;  ///< may follow the end of a frame
    static constexpr std::size_t fitted_bytes_max = 128U << 20U;
    /// Of a reused buffer. The budget for arriving bodies does not count it.
    static constexpr std::size_t slack_bytes_max = 3U << 10U;

    void remove_popped() { input_.remove_prefix(std::exchange(begin_, 0)); }

    codecs::byte_buffer input_;
    std::size_t begin_ = 0;
    std::size_t to_skip_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
