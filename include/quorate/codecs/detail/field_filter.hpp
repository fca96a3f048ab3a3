// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_FIELD_FILTER_HPP
#define QUORATE_CODECS_DETAIL_FIELD_FILTER_HPP

#include <cstddef>
#include <cstdint>

namespace quorate::inline v1::codecs {

/// A number above every release.
inline constexpr std::uint8_t all_releases = 255;

/// Which `since` fields a writer or reader includes. By default, it includes all.
struct field_filter {
    /// The fields of later releases are not in the bytes.
    std::uint8_t release = all_releases;
    /// A writer notes an omitted field in `needed` only up to this release.
    std::uint8_t noted_max = 0;
    /// Of a writer: the latest release of an omitted field that was not `T{}`. Of a reader: the
    /// latest release of a field that it has read.
    std::uint8_t needed = 1;
    /// Whether a `field_of_0_3` counts as a `since<2, T>`. Inner scopes inherit this.
    bool has_fields_of_0_3 = false;

    constexpr void need(std::uint32_t later) {
        if (needed < later) needed = static_cast<std::uint8_t>(later);
    }
};

/// What a writer has noticed while a state was saved.
struct save_notes {
    bool wants_omitted = false;  ///< the caller asks for `has_omitted`, which takes time
    bool has_omitted = false;    ///< a field of a later release was set, and is not in the bytes
    bool has_invalid = false;    ///< a value was written that a reader would refuse
    bool has_oversized = false;  ///< a string or container was too long for its u32 length
};

/// The library's access to the private parts of a writer or reader.
struct field_access {
    template <class WriterOrReader>
    static field_filter& filter(WriterOrReader& stream) {
        return stream.fields_;
    }
    template <class Writer>
    static save_notes& notes(Writer& out) {
        return out.notes_;
    }
    /// Writes the length of a string or container.
    template <class Writer>
    static void write_length(Writer& out, std::size_t length) {
        auto const written = static_cast<std::uint32_t>(length);
        if (written != length) out.notes_.has_oversized = true;
        out.u32(written);
    }
    /// Whether the bytes are a saved state, and not a value from a client or a peer.
    template <class Reader>
    static bool& reads_state(Reader& in) {
        return in.reads_state_;
    }
    /// Whether the reader has left out a `field_of_0_3` that quorate 0.3 would have read.
    template <class Reader>
    static bool& skipped_field_of_0_3(Reader& in) {
        return in.skipped_field_of_0_3_;
    }
    /// How many `user` values with a name the reader has read, up to 255.
    template <class Reader>
    static std::uint8_t& names_read(Reader& in) {
        return in.names_read_;
    }
    template <class Writer>
    static auto const& taker(Writer const& out) {
        return out.to_;
    }
    /// See `piece_taker::announce_file`.
    template <class Writer>
    static bool announce_file(Writer& out, std::uint64_t size, char const* path) {
        return out.to_.announce_file && out.to_.announce_file(out.to_.self, out.size(), size, path);
    }
    /// See `piece_giver::find_file`.
    template <class Reader>
    static char const* find_file(Reader& in, std::uint64_t size) {
        if (in.pieces_.empty()) return nullptr;
        auto const& from = in.pieces_[0].from;
        return from.find_file ? from.find_file(from.self, in.remaining(), size) : nullptr;
    }
    /// Whether the writer keeps all that it has written, and so can take it back.
    template <class Writer>
    static bool can_rewind(Writer const& out) {
        return out.to_.take == nullptr;
    }
    /// Takes back the bytes that have not been handed on, except for the first `size`.
    template <class Writer>
    static void rewind(Writer& out, std::size_t size) {
        out.out_.truncate(size);
    }
};

/// Gives a writer or reader another filter, for the lifetime of this object.
class filter_scope {
public:
    template <class WriterOrReader>
    filter_scope(WriterOrReader& stream, field_filter inner)
        : filter_{field_access::filter(stream)}, outer_{filter_} {
        filter_ = inner;
        filter_.has_fields_of_0_3 = inner.has_fields_of_0_3 || outer_.has_fields_of_0_3;
    }
    filter_scope(filter_scope const&) = delete;
    filter_scope& operator=(filter_scope const&) = delete;
    ~filter_scope() { filter_ = outer_; }

    field_filter* operator->() const { return &filter_; }

private:
    field_filter& filter_;
    field_filter outer_;
};

}  // namespace quorate::inline v1::codecs

#endif
