// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_FRAME_HPP
#define QUORATE_RAW_DETAIL_FRAME_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/transports/detail/wire.hpp>
#include <vector>

/// What the messages, records and snapshot headers of a raw node share
/// (doc/contributing/formats/raw_node.md).
namespace quorate::inline v1::raw {

enum class frame_type : std::uint8_t { message = 'M', record = 'R', snapshot = 'S' };

inline constexpr std::uint8_t format_version = 1;

/// Writes fields of fixed size in one piece, which is much faster than one by one.
template <class... Fields>
void write_fields(writer& out, Fields const&... fields) {
    std::array<std::byte, (sizeof(Fields) + ...)> buffer{};
    transports::wire::put put{buffer.data()};
    (put(fields), ...);
    out.bytes({buffer.data(), put.at});
}

/// Also writes the first fields of the body. Returns the offset for `end_frame`.
template <class... Fields>
std::size_t begin_frame(writer& out, frame_type type, Fields const&... fields) {
    auto const offset = out.size();
    write_fields(out, static_cast<std::uint8_t>(type), format_version, fields...);
    return offset;
}

/// Appends the checksum, and returns it.
inline std::uint32_t end_frame(writer& out, std::size_t offset) {
    auto const checksum = codecs::crc32c(0, out.view().subspan(offset));
    out.u32(checksum);
    return checksum;
}

struct frame {
    std::uint8_t version = 0;
    std::uint32_t checksum = 0;
    bytes_view body;
};

/// Nothing if the bytes are damaged, or of another type. All versions keep this frame, so that a
/// newer record is never mistaken for a torn one.
inline std::optional<frame> open_frame(bytes_view bytes, frame_type type) {
    if (bytes.size() < 6 || bytes[0] != static_cast<std::byte>(type)) return std::nullopt;
    auto const covered = bytes.first(bytes.size() - 4);
    auto const checksum = codecs::load_little<std::uint32_t>(bytes.last(4).data());
    if (codecs::crc32c(0, covered) != checksum) return std::nullopt;
    return frame{static_cast<std::uint8_t>(bytes[1]), checksum, covered.subspan(2)};
}

inline member_id read_member(reader& in) { return {in.number<node_id>(), in.uuid<incarnation>()}; }

/// Frames that wait for `flush`, each with a number. Its memory is reused.
class frame_queue {
public:
    std::size_t size() const { return batches_[waiting_].items.size(); }

    /// Write a frame here, and then call `push`.
    writer& buffer() { return batches_[waiting_].bytes; }
    void push(std::uint64_t number) {
        batches_[waiting_].items.push_back({number, buffer().size()});
    }

    /// Calls `f(number, bytes)` for each frame, and returns their total size. What `f` pushes waits
    /// for the next call.
    template <class F>
    std::size_t drain(F f) {
        auto& leaving = batches_[waiting_];
        if (leaving.items.empty()) return 0;
        waiting_ ^= 1U;
        std::size_t begin = 0;
        for (auto const& [number, end] : leaving.items) {
            f(number, leaving.bytes.view().subspan(begin, end - begin));
            begin = end;
        }
        leaving.items.clear();
        leaving.bytes.clear();
        if (size() == 0) waiting_ ^= 1U;  // that buffer is still in the processor's cache
        return begin;
    }

    /// Frees the memory unless a frame waits. Must not be called during `drain`.
    void shrink() {
        if (size() == 0) batches_ = {};
    }

private:
    struct item {
        std::uint64_t number = 0;
        std::size_t end = 0;
    };
    struct batch {
        writer bytes;
        std::vector<item> items;
    };
    std::array<batch, 2> batches_;
    std::size_t waiting_ = 0;  // the other batch is empty, except during `drain`
};

}  // namespace quorate::inline v1::raw

#endif
