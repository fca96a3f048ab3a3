// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_BINARY_HPP
#define QUORATE_CODECS_DETAIL_BINARY_HPP

#include <algorithm>
#include <bit>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <quorate/codecs/detail/contents.hpp>
#include <quorate/codecs/detail/encode_equally.hpp>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/detail/fields.hpp>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/codecs/detail/obstacles.hpp>
#include <quorate/codecs/detail/tree_walk.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/little_endian.hpp>
#include <quorate/detail/optional_members.hpp>
#include <ranges>
#include <span>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

/// The bytes of each kind of type: little-endian, of fixed width, without padding and without names
/// (doc/commands.md has the table). Reading is total: any bytes give a value or a failed reader.
namespace quorate::inline v1::codecs {

template <class T>
using unsigned_of =
    std::tuple_element_t<static_cast<std::size_t>(std::countr_zero(sizeof(T))),
                         std::tuple<std::uint8_t, std::uint16_t, std::uint32_t, std::uint64_t>>;

/// Whether the memory of a T is its encoding, and any bytes are a T, so that many can be copied at
/// once. A bool or an enum must be checked, and the compiler chooses the layout of a struct.
template <class T>
inline constexpr bool is_own_encoding =
    (sizeof(T) == 1 || std::endian::native == std::endian::little) &&
    (codable_integer<T> || codable_floating<T> || std::same_as<T, std::byte>);
template <class T, std::size_t Size>
inline constexpr bool is_own_encoding<std::array<T, Size>> =
    is_own_encoding<T> && sizeof(std::array<T, Size>) == Size * sizeof(T);

template <class T>
void write_scalar(writer& out, T value) {
    auto const little = little_endian(std::bit_cast<unsigned_of<T>>(value));
    out.bytes(std::as_bytes(std::span{&little, 1}));
}

template <class T>
T read_scalar(reader& in) {
    unsigned_of<T> little{};
    auto const part = in.bytes(sizeof little);
    if (!part.empty()) std::memcpy(&little, part.data(), sizeof little);
    return std::bit_cast<T>(little_endian(little));
}

/// Fills `to` piece by piece, so that the reader joins no second copy. A failed reader gives zeros.
inline void read_into(reader& in, std::span<std::byte> to) {
    while (!to.empty()) {
        auto const part = in.bytes(std::clamp<std::size_t>(in.rest().size(), 1, to.size()));
        if (part.empty()) return static_cast<void>(std::memset(to.data(), 0, to.size()));
        std::memcpy(to.data(), part.data(), part.size());
        to = to.subspan(part.size());
    }
}

/// Calls f(part...) with the fields of a pair, tuple or aggregate.
template <class T, class F>
void with_parts(T& value, F f) {
    if constexpr (codable_aggregate<std::remove_const_t<T>>)
        [&]<std::size_t... I>(std::index_sequence<I...>) {
            f(codecs::field_at<I>(value)...);
        }(std::make_index_sequence<shape<std::remove_const_t<T>>::parts::size>{});
    else std::apply(f, value);
}

template <class T>
void write(writer& out, T const& value);
template <class T>
void read(reader& in, T& value);

/// Resets the `since` fields of a value that come after this release.
template <class T>
void reset_later_fields(T& value, std::uint8_t release) {
    encoding_buffer buffer;
    filter_scope const written{buffer.out, {release, all_releases, release, true}};
    codecs::write(buffer.out, value);
    if (written->needed == release) return;
    reader in{buffer.out.view()};
    filter_scope const filter{in, {.release = release, .has_fields_of_0_3 = true}};
    codecs::read(in, value);
}

/// `T{}`, in which `since` fields are absent whatever their initializers say. It is therefore the
/// same value in every release.
template <class T>
T absent_value() {
    T value{};
    if constexpr (1 < contents_of<T>.newest_field) codecs::reset_later_fields(value, 1);
    return value;
}

/// Whether the value is `absent_value`, apart from the fields after this release.
template <class T>
bool is_default(T const& value, std::uint8_t release = all_releases) {
    if constexpr (shape<T>::is == kind::sequence) return value.empty();  // a new deque allocates
    else return codecs::encode_equally(value, absent_value<T>(), release);
}

/// An enum whose author says which values are known. `is_known` is found by argument-dependent
/// lookup.
template <class T>
concept checked_enum = requires(T& value) {
    { is_known(value) } -> std::same_as<bool>;
};

/// Whether decoding accepts this value of an enum.
template <class T>
bool is_accepted([[maybe_unused]] T value) {
    if constexpr (checked_enum<T>) {
        return is_known(value);
    } else {
        if constexpr (requires { is_known(value); })
            QUORATE_REFUSE(T, "quorate codec: is_known is ignored; it must return bool");
        return true;
    }
}

template <class T>
void write_enum(writer& out, T value) {
    if constexpr (checked_enum<T>)
        if (value != T{} && !is_known(value)) field_access::notes(out).has_invalid = true;
    codecs::write_scalar(out, value);
}

/// A count as u32, then the elements.
template <class Container>
void write_elements(writer& out, Container const& values) {
    using element = typename Container::value_type;
    field_access::write_length(out, values.size());
    if constexpr (deferral<Container>::is_possible)
        if (deferral<Container>::defer_elements(out, values)) return;
    if constexpr (is_own_encoding<element> && std::ranges::contiguous_range<Container>)
        out.bytes(std::as_bytes(std::span{values}));
    else if constexpr (shape<Container>::is == kind::map)
        for (tree_walk rows{values}; auto const* const row = rows.next();) {
            codecs::write(out, row->first);
            codecs::write(out, row->second);
        }
    else if constexpr (shape<Container>::is == kind::set)
        for (tree_walk keys{values}; auto const* const key = keys.next();) codecs::write(out, *key);
    else if constexpr (std::same_as<element, bool>)
        for (bool value : values) codecs::write(out, value);
    else
        for (auto const& value : values) codecs::write(out, value);
}

template <unsigned Release, class T>
void write_since(writer& out, since<Release, T> const& field) {
    auto& filter = field_access::filter(out);
    if (Release <= filter.release) codecs::write(out, *field);
    else if (filter.needed < Release && Release <= filter.noted_max &&
             !codecs::is_default(*field, filter.noted_max))
        filter.need(Release);
}
template <class T, bool WasEncoded>
void write_since(writer& out, added_field<T, WasEncoded> const& field) {
    if (WasEncoded && field_access::filter(out).has_fields_of_0_3)
        codecs::write_since<2, T>(out, field);
}

template <class T>
void write(writer& out, T const& value) {
    constexpr kind is = shape<T>::is;
    if constexpr (is == kind::boolean) out.u8(value ? 1 : 0);
    else if constexpr (is == kind::integer || is == kind::floating)
        codecs::write_scalar(out, value);
    else if constexpr (is == kind::enumeration) codecs::write_enum(out, value);
    else if constexpr (is == kind::string) out.text(value);
    else if constexpr (is == kind::sequence || is == kind::map || is == kind::set)
        codecs::write_elements(out, value);
    else if constexpr (is_own_encoding<T>) out.bytes(std::as_bytes(std::span{value}));
    else if constexpr (is == kind::array)
        for (auto const& element : value) codecs::write(out, element);
    else if constexpr (is == kind::optional) {
        out.u8(value ? 1 : 0);
        if (value) codecs::write(out, *value);
    } else if constexpr (is == kind::variant) {
        // A valueless variant gets an index that no variant has, so it is refused wherever it is
        // read.
        out.u8(value.valueless_by_exception() ? 255 : static_cast<std::uint8_t>(value.index()));
        if (value.valueless_by_exception()) field_access::notes(out).has_invalid = true;
        else std::visit([&](auto const& v) { codecs::write(out, v); }, value);
    } else if constexpr (is == kind::product)
        codecs::with_parts(value, [&](auto const&... part) { (codecs::write(out, part), ...); });
    else if constexpr (is == kind::duration)
        codecs::write_scalar<encoded_count<typename T::rep>>(out, value.count());
    else if constexpr (is == kind::time_point) codecs::write(out, value.time_since_epoch());
    else if constexpr (is == kind::since) codecs::write_since(out, value);
    else if constexpr (is == kind::hook) value.encode(out);
}

/// Reads a count of elements that take at least `least` bytes each. The reader fails if the bytes
/// behind the count cannot hold as many; otherwise a count from outside could claim any memory.
inline std::size_t read_count(reader& in, std::size_t least) {
    std::size_t const count = in.u32();
    if (count <= in.remaining() / std::max<std::size_t>(least, 1)) return count;
    in.fail();
    return 0;
}

template <class Sequence, class T = typename Sequence::value_type>
void read_sequence(reader& in, Sequence& values) {
    auto const count = read_count(in, least_size<T>());
    values.clear();
    if constexpr (is_own_encoding<T> && std::ranges::contiguous_range<Sequence>) {
        // `resize` writes zeros, which costs little while they stay in the CPU's cache.
        constexpr std::size_t step = std::max<std::size_t>(8192 / sizeof(T), 1);
        values.reserve(count);
        for (std::size_t at = 0; at < count && in.ok(); at += step) {
            values.resize(std::min(count, at + step));
            read_into(in, std::as_writable_bytes(std::span{values}.subspan(at)));
        }
    } else {
        // Reserves no more memory than there are bytes left. An element may be far larger in memory
        // than on the wire, so a count alone must not claim memory for all of them.
        if constexpr (requires { values.reserve(count); })
            values.reserve(std::min(count, in.remaining() / sizeof(T) + 1));
        for (std::size_t i = 0; i < count && in.ok(); ++i) {
            T value{};
            codecs::read(in, value);
            values.push_back(std::move(value));
        }
    }
}

/// Keys must ascend strictly. So one value has one encoding, and no element is silently dropped
/// because its key is there already.
template <class Container>
void read_ordered(reader& in, Container& values) {
    using key = typename Container::key_type;
    constexpr bool is_map = shape<Container>::is == kind::map;
    auto const count = read_count(in, least_size<key>());
    values.clear();
    // A comparator is not encoded, so a pointer to a function is null in a new container.
    if constexpr (std::is_pointer_v<typename Container::key_compare>)
        if (1 < count && values.key_comp() == nullptr) return in.fail();
    for (std::size_t i = 0; i < count && in.ok(); ++i) {
        key k{};
        codecs::read(in, k);
        if (!values.empty()) {
            auto const& last = *std::prev(values.end());
            bool ascending = false;
            if constexpr (is_map) ascending = values.key_comp()(last.first, k);
            else ascending = values.key_comp()(last, k);
            if (!ascending) return in.fail();
        }
        if constexpr (is_map)
            codecs::read(in, values.try_emplace(values.end(), std::move(k))->second);
        else values.insert(values.end(), std::move(k));
    }
}

template <class... T>
void read_alternative(reader& in, std::uint8_t index, std::variant<T...>& value) {
    bool const known = [&]<std::size_t... I>(std::index_sequence<I...>) {
        return ((I == index && (codecs::read(in, value.template emplace<I>()), true)) || ...);
    }(std::index_sequence_for<T...>{});
    if (!known) in.fail();
}

inline bool read_flag(reader& in) {
    auto const flag = in.u8();
    if (flag > 1) in.fail();
    return flag == 1;
}

/// A state may hold `T{}` although no code has chosen it: as a `since` field that was absent, or in
/// a new element of a map (rule: saved-states-load).
template <class T>
void read_enum(reader& in, T& value) {
    value = read_scalar<T>(in);
    if (in.ok() && !codecs::is_accepted(value) && (value != T{} || !field_access::reads_state(in)))
        in.fail();
}

/// The reader fails if the count does not fit into the duration's own type.
template <class Duration>
Duration read_duration(reader& in) {
    using rep = typename Duration::rep;
    auto const count = read_scalar<encoded_count<rep>>(in);
    Duration const value{static_cast<rep>(count)};
    if constexpr (sizeof(rep) < sizeof count)
        if (value.count() != count) in.fail();
    return value;
}

inline void read_user(reader& in, user& value) {
    value.name.assign(in.text());
    auto& count = field_access::names_read(in);
    if (!value.name.empty() && count != 255) ++count;
}

template <unsigned Release, class T>
void read_since(reader& in, since<Release, T>& field) {
    auto& filter = field_access::filter(in);
    if (filter.release < Release) {
        // The object may have been used before (rule: absent-fields-are-default).
        *field = absent_value<T>();
    } else {
        filter.need(Release);
        codecs::read(in, *field);
    }
}
template <class T, bool WasEncoded>
void read_since(reader& in, added_field<T, WasEncoded>& field) {
    auto const& filter = field_access::filter(in);
    if (WasEncoded && filter.has_fields_of_0_3) return codecs::read_since<2, T>(in, field);
    if (WasEncoded && 2 <= filter.release) field_access::skipped_field_of_0_3(in) = true;
    *field = codecs::absent_value<T>();
}

template <class T>
void read(reader& in, T& value) {
    constexpr kind is = shape<T>::is;
    if constexpr (is == kind::boolean) value = read_flag(in);
    else if constexpr (is == kind::integer || is == kind::floating) value = read_scalar<T>(in);
    else if constexpr (is == kind::enumeration) codecs::read_enum(in, value);
    else if constexpr (is == kind::string) value.assign(in.text());
    else if constexpr (is == kind::sequence) codecs::read_sequence(in, value);
    else if constexpr (is == kind::map || is == kind::set) codecs::read_ordered(in, value);
    else if constexpr (is_own_encoding<T>) read_into(in, std::as_writable_bytes(std::span{value}));
    else if constexpr (is == kind::array)
        for (auto& element : value) codecs::read(in, element);
    else if constexpr (is == kind::optional) {
        if (read_flag(in)) codecs::read(in, value.emplace());
        else value.reset();
    } else if constexpr (is == kind::variant) codecs::read_alternative(in, in.u8(), value);
    else if constexpr (std::same_as<T, user>) read_user(in, value);
    else if constexpr (is == kind::product)
        codecs::with_parts(value, [&](auto&... part) { (codecs::read(in, part), ...); });
    else if constexpr (is == kind::duration) value = read_duration<T>(in);
    else if constexpr (is == kind::time_point) value = T{read_duration<typename T::duration>(in)};
    else if constexpr (is == kind::since) codecs::read_since(in, value);
    else if constexpr (is == kind::release) in.fail();  // a marker is no command
    else if (auto decoded = T::decode(in)) value = *std::move(decoded);
    else in.fail();
}

}  // namespace quorate::inline v1::codecs

#endif
