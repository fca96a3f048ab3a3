// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_READER_HPP
#define QUORATE_CODECS_READER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/detail/little_endian.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <vector>

namespace quorate::inline v1 {

class reader;

namespace codecs {
template <class T>
void get_typed(reader&, T&);  // defined by codec.hpp

/// Who gives a reader the next piece of what was written.
struct piece_giver {
    void* self = nullptr;
    /// Valid until the next call. Empty if the next piece cannot be had.
    bytes_view (*next)(void* self) = nullptr;
    std::uint64_t left = 0;  ///< the bytes of all pieces that are to come
    /// Optional. The path of an immutable file with exactly the next `size` of the `remaining`
    /// bytes, or null. It is valid until the next call.
    char const* (*find_file)(void* self, std::uint64_t remaining, std::uint64_t size) = nullptr;
};
}  // namespace codecs

/// Reads what a writer wrote. Reading is total: a read past the end, or `fail()`, makes the reader
/// fail for good, and every read of a failed reader gives zero or nothing. So a decoder reads
/// everything and asks `ok()` once. A length is believed only if as many bytes are there; otherwise
/// a length from outside could claim any memory.
///
/// The bytes must outlive the reader and the views that `bytes` and `text` give: nothing is copied.
/// But if they come in pieces, such a view is valid until the next read only, and a copy of the
/// reader must not be read.
class reader {
public:
    explicit reader(bytes_view data) : rest_{data} {}
    explicit reader(codecs::piece_giver from) : pieces_{pieces{from, {}}} {}

    std::uint8_t u8() { return get<std::uint8_t>(); }
    std::uint32_t u32() { return codecs::little_endian(get<std::uint32_t>()); }
    std::uint64_t u64() { return codecs::little_endian(get<std::uint64_t>()); }
    bytes_view bytes(std::size_t size) {
        if (size > rest_.size()) return across_pieces(size);
        auto const part = rest_.first(size);
        rest_ = rest_.subspan(size);
        return part;
    }
    /// A length as u32 and then as many characters, of which the result is a view.
    std::string_view text() {
        auto const part = bytes(u32());
        return {reinterpret_cast<char const*>(part.data()), part.size()};
    }
    template <class Number>
    Number number() {
        return Number{u64()};
    }
    template <class Uuid>
    Uuid uuid() {
        auto const high = u64();
        return Uuid{high, u64()};
    }

    /// Typed values, one after the other. Needs `codec.hpp`, which defines get_typed.
    template <class... T>
    void operator()(T&... values) {
        (codecs::get_typed(*this, values), ...);
    }

    bool ok() const { return !failed_; }
    /// Nothing failed and nothing is left. A decoder of a whole value ends with this question;
    /// otherwise it would accept a value with other bytes behind it.
    bool done() const { return ok() && remaining() == 0; }
    std::size_t remaining() const {
        return rest_.size() +
               (pieces_.empty() ? 0 : static_cast<std::size_t>(pieces_[0].from.left));
    }
    /// What is here and was not read. More may come if the bytes come in pieces.
    bytes_view rest() const { return rest_; }
    /// For a decoder that has read bytes that are no lawful value.
    void fail() {
        failed_ = true;
        rest_ = {};
        if (!pieces_.empty()) pieces_[0].from.left = 0;
    }

private:
    friend codecs::field_access;

    template <class T>
    T get() {
        T v{};
        auto const part = bytes(sizeof(T));
        if (!part.empty()) std::memcpy(&v, part.data(), sizeof(T));
        return v;
    }

    /// Precondition: this piece has fewer bytes.
    [[gnu::noinline]] bytes_view across_pieces(std::size_t size) {
        if (remaining() < size) fail();
        if (!ok()) return {};
        auto& joined = pieces_[0].joined;
        joined.clear();
        while (joined.size() < size) {
            if (rest_.empty() && !take_piece()) return {};
            auto const part = rest_.first(std::min(rest_.size(), size - joined.size()));
            rest_ = rest_.subspan(part.size());
            if (part.size() == size) return part;
            joined.insert(joined.end(), part.begin(), part.end());
        }
        return joined;
    }
    bool take_piece() {
        auto& from = pieces_[0].from;
        rest_ = from.next(from.self);
        if (rest_.empty() || from.left < rest_.size()) return fail(), false;
        from.left -= rest_.size();
        return true;
    }

    struct pieces {
        codecs::piece_giver from;
        std::vector<std::byte> joined;  ///< the last value that lay in several pieces
    };

    bytes_view rest_;             // of this piece
    std::vector<pieces> pieces_;  // one, or none if all bytes are here
    bool failed_ = false;
    codecs::field_filter fields_;
    [[maybe_unused]] std::uint8_t names_read_ = 0;  // only codecs::field_access uses it
    [[maybe_unused]] bool reads_state_ = false;     // likewise
    [[maybe_unused]] bool skipped_field_of_0_3_ = false;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
