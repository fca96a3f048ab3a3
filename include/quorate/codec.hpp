// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODEC_HPP
#define QUORATE_CODEC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/binary.hpp>
#include <quorate/codecs/detail/contents.hpp>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/codecs/detail/obstacles.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/since.hpp>
#include <quorate/user.hpp>
#include <vector>

/// Turns typed values into bytes and back, without a codec written by the user: commands, results,
/// snapshots.
///
/// Supported: bool, integers, enums with a fixed underlying type, float, double, std::string,
/// vector, deque, array, optional, variant, pair, tuple, map, set, std::chrono durations and time
/// points, the library's ids, `since`, `user`, aggregates of these, and types that have the hook
///
///     void encode(quorate::writer&) const;
///     static std::optional<T> decode(quorate::reader&);  // total: nothing for bytes that are no T
///
/// A hook's bytes may lie between those of other values, and may arrive in pieces (`reader`). The
/// decoded value must own its data. `decode` may run at any time, and must change nothing else.
///
/// A type must be default-initializable, and must not contain itself except inside a hook. All
/// values of an enum are accepted unless argument-dependent lookup finds `bool is_known(E)`. The
/// encoding is little-endian, of fixed width and independent of memory layout. doc/commands.md has
/// the table, and says how a type evolves while old entries are in the log. Decoding is total: any
/// bytes give a value or a failed reader. A length is believed only when as many bytes are there;
/// otherwise damaged bytes could ask for all the memory.
namespace quorate::inline v1::codecs {

/// The first byte of a whole encoded value that sets no `since` field.
inline constexpr std::uint8_t codec_version = 1;

/// Precondition: `T` has no obstacle.
///
/// The encoding of a supported struct of the library depends neither on a program's releases nor on
/// the fields that the library adds (`unencoded` and `field_of_0_3`). Such a field would be `T{}`
/// after the struct has been sent or saved, so encoding a struct that has one does not compile.
template <class T>
consteval bool check_added_fields() {
#ifndef QUORATE_OMIT_ADDED_FIELDS
    static_assert(!contents_of<T>.has_added_field,
                  "quorate codec: the type shown here contains a struct of the library with fields "
                  "that are not encoded (codecs::added_field), and would arrive as T{}; copy what "
                  "you need into a struct of your own, or, to keep reading existing data, define "
                  "QUORATE_OMIT_ADDED_FIELDS (doc/changing_a_service.md)");
#endif
    return true;
}

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1 {

/// Can T be encoded and decoded?
///
/// The unit and the clock of a time point are part of its type; nodes distinguish custom clocks
/// only by their `static constexpr std::string_view name`. A saved state may hold an enum's zero
/// value even if `is_known` rejects it, because an absent field has that value. Decoding never
/// crashes, and allocates only in proportion to its input.
///
/// A node checks that each command decodes before it appends or forwards it. That costs one
/// decoding if the command has a hook or a comparator with state. Otherwise it takes at most one
/// comparison for each enum, variant and key.
template <class T>
concept codable = codecs::obstacle_to<T>() == codecs::obstacle::none;

/// Says in our words which field of T is in the way. `encode` and `decode` call it, and you may
/// call it under your own type.
template <class T>
consteval bool check_codec() {
    if constexpr (codable<T>) return codecs::check_added_fields<T>();
    else
        return codecs::report<decltype(codecs::find_obstacle<codecs::whole_value, 0, T>(
            codecs::type_list<>{}))>::made;
}

/// Appends the encoding of a value to `out`.
template <class T>
void encode(writer& out, T const& value) {
    static_assert(check_codec<T>());
    if constexpr (codable<T>) codecs::write(out, value);
}

/// Reads a value. If the bytes are no T, the reader has failed afterwards, and `value` means
/// nothing.
template <class T>
void decode(reader& in, T& value) {
    static_assert(check_codec<T>());
    if constexpr (codable<T>) codecs::read(in, value);
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

/// What `out(values...)` and `in(values...)` call. It has a name of its own, so that no user's
/// overload of `encode` can be called instead.
template <class T>
void put_typed(writer& out, T const& value) {
    quorate::encode(out, value);
}
template <class T>
void get_typed(reader& in, T& value) {
    quorate::decode(in, value);
}

/// Whether the encoding of `T` may depend on the release.
template <class T>
concept growing = codable<T> && contents_of<T>.may_grow();

/// Writes a whole value without its fields after the release `newest`. The first byte is the lowest
/// release that holds the rest (rule: values-name-their-release).
template <class T>
void write_whole(writer& out, T const& value, [[maybe_unused]] std::uint8_t newest) {
    if constexpr (growing<T>) {
        // The release is found by trial, and a writer that hands on pieces cannot take any back.
        auto nowhere = codecs::discarding_writer();
        auto& to = field_access::can_rewind(out) ? out : nowhere;
        auto const begin = to.size();
        filter_scope const filter{to, {.release = 0, .noted_max = newest}};
        while (filter->release < filter->needed) {
            filter->release = filter->needed;
            field_access::rewind(to, begin);
            to.u8(filter->release);
            codecs::write(to, value);
        }
        if (&to == &out) return;
        filter_scope const found{out, {filter->release}};
        out.u8(found->release);
        codecs::write(out, value);
    } else {
        out.u8(codec_version);
        quorate::encode(out, value);
    }
}

/// Reads the rest of a whole value, whose first byte is `release`. The reader fails unless the
/// value has a field of that release, so it fails for a release that this program does not know.
template <class T>
void read_whole(reader& in, std::uint8_t release, T& value) {
    if constexpr (growing<T>) {
        filter_scope const filter{in, {.release = release}};
        if (release != 0) codecs::read(in, value);
        if (filter->needed != release) in.fail();
    } else {
        if (release == codec_version) quorate::decode(in, value);
        else in.fail();
    }
}

/// Whether the bytes of a new reader, which must not come in pieces, are exactly one whole value.
/// If they are not, tries the encoding that quorate 0.3 gave the library's structs.
template <class T>
bool read_all(reader& in, T& value) {
    [[maybe_unused]] auto const bytes = in.rest();
    codecs::read_whole(in, in.u8(), value);
    if constexpr (growing<T>)
        if (!in.done() && field_access::skipped_field_of_0_3(in)) {
            in = reader{bytes};
            field_access::filter(in).has_fields_of_0_3 = true;
            codecs::read_whole(in, in.u8(), value);
        }
    return in.done();
}

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1 {

/// Writes a whole value: the lowest release that has all its `since` fields that are not `T{}`,
/// which is 1 if there is none, and then the value as that release encodes it.
template <class T>
void encode_value(writer& out, T const& value) {
    static_assert(check_codec<T>());
    codecs::write_whole(out, value, codecs::all_releases);
}
template <class T>
std::vector<std::byte> encode_value(T const& value) {
    writer out;
    quorate::encode_value(out, value);
    return {out.view().begin(), out.view().end()};
}

/// Reads a whole value. False unless `bytes` are exactly one, with nothing behind it; `value` means
/// nothing then.
template <class T>
bool decode_value(bytes_view bytes, T& value) {
    reader in{bytes};
    return codecs::read_all(in, value);
}
template <class T>
std::optional<T> decode_value(bytes_view bytes) {
    std::optional<T> value{std::in_place};
    if (!quorate::decode_value(bytes, *value)) value.reset();
    return value;
}

/// A hash of the structure of T, that is of kinds and nesting; the same for every compiler. Nodes
/// compare it in the handshake, so that no node gets commands that it would read otherwise. Two
/// types with one fingerprint have one encoding, but for hooks without a static `name`: what they
/// do is not seen here. It omits `since` fields, which the fingerprints of markers cover.
template <class T>
constexpr std::uint64_t fingerprint() {
    static_assert(check_codec<T>());
    codecs::fnv hash;
    hash.byte(codecs::codec_version);
    if constexpr (codable<T>) codecs::describe<T>(hash);
    return hash.value();
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

template <class... T>
constexpr auto fingerprints_of(type_list<T...>) {
    fnv hash;
    hash.byte(codec_version);
    hash.byte(static_cast<std::uint8_t>(kind::variant));
    std::array<std::uint64_t, sizeof...(T)> upto{};
    std::size_t count = 0;
    ((describe<T>(hash), upto[count++] = hash.value()), ...);
    return upto;
}

/// Of a variant: the fingerprints of its first alternative, of the first two, and so on. So two
/// programs can compare what both know, although one of them has more alternatives behind that. Any
/// other type has one fingerprint.
template <class T>
constexpr auto fingerprints_upto() {
    if constexpr (shape<T>::is == kind::variant)
        return codecs::fingerprints_of(typename shape<T>::parts{});
    else return std::array{quorate::fingerprint<T>()};
}

}  // namespace quorate::inline v1::codecs

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
