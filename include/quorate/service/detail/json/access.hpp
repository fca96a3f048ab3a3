// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_ACCESS_HPP
#define QUORATE_SERVICE_DETAIL_JSON_ACCESS_HPP

#include <bit>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

/// The functions of a `json_type`. They are the only code that is compiled for each user's type.
namespace quorate::inline v1::service {

template <class T>
inline constexpr bool is_strong_number = false;
template <class Tag>
inline constexpr bool is_strong_number<strong_number<Tag>> = true;
template <class T>
inline constexpr bool is_strong_uuid = false;
template <class Tag>
inline constexpr bool is_strong_uuid<strong_uuid<Tag>> = true;

/// The arithmetic value inside an enum, an id or a time. A plain char counts as unsigned, so that
/// its JSON is the same on all hosts.
template <class T>
constexpr auto plain_number(T value) {
    constexpr auto is = codecs::shape<T>::is;
    if constexpr (is == codecs::kind::enumeration)
        return service::plain_number(static_cast<std::underlying_type_t<T>>(value));
    else if constexpr (is == codecs::kind::duration) return service::plain_number(value.count());
    else if constexpr (is == codecs::kind::time_point)
        return service::plain_number(value.time_since_epoch());
    else if constexpr (is_strong_number<T>) return value.value;
    else if constexpr (std::same_as<T, char>) return static_cast<unsigned char>(value);
    else return value;
}
template <class T>
using plain_number_of = decltype(service::plain_number(T{}));

template <class T>
constexpr std::uint64_t number_bits(T value) {
    using plain = plain_number_of<T>;
    if constexpr (std::floating_point<plain>)
        return std::bit_cast<codecs::unsigned_of<plain>>(service::plain_number(value));
    else return static_cast<std::uint64_t>(service::plain_number(value));
}

template <class T>
T number_from_bits(std::uint64_t bits) {
    constexpr auto is = codecs::shape<T>::is;
    if constexpr (is == codecs::kind::enumeration)
        return T{static_cast<std::underlying_type_t<T>>(bits)};
    else if constexpr (is == codecs::kind::duration)
        return T{number_from_bits<typename T::rep>(bits)};
    else if constexpr (is == codecs::kind::time_point)
        return T{number_from_bits<typename T::duration>(bits)};
    else if constexpr (is == codecs::kind::floating)
        return std::bit_cast<T>(static_cast<codecs::unsigned_of<T>>(bits));
    else if constexpr (is_strong_number<T>) return T{bits};
    else return static_cast<T>(bits);
}

template <class T>
std::uint64_t get_json_number(void const* value) {
    return service::number_bits(*static_cast<T const*>(value));
}
template <class T>
void set_json_number(void* value, std::uint64_t bits) {
    *static_cast<T*>(value) = number_from_bits<T>(bits);
}
/// Asks the codec, so that JSON lets no value into the log that a node would refuse to decode.
template <class Enum>
bool accepts_json_number(std::uint64_t bits) {
    auto const little = codecs::little_endian(bits);
    reader in{std::as_bytes(std::span{&little, 1})};
    Enum value{};
    codecs::read_enum(in, value);
    return in.ok();
}

template <class Since>
std::uint64_t is_json_field_set(void const* value) {
    return codecs::is_default(**static_cast<Since const*>(value)) ? 0 : 1;
}

template <class T>
std::string get_json_bytes(void const* value) {
    auto const& v = *static_cast<T const*>(value);
    writer out;
    bytes_view bytes;
    if constexpr (codecs::hooked<T>) v.encode(out), bytes = out.view();
    else if constexpr (requires { v.data(); }) bytes = std::as_bytes(std::span{v.data(), v.size()});
    else {
        for (auto const byte : v) out(byte);
        bytes = out.view();
    }
    return std::string{std::string_view{reinterpret_cast<char const*>(bytes.data()), bytes.size()}};
}
template <class T>
bool set_json_bytes(void* value, std::string_view bytes) {
    auto& v = *static_cast<T*>(value);
    if constexpr (codecs::hooked<T>) {
        reader in{std::as_bytes(std::span{bytes})};
        codecs::read(in, v);
        return in.done();
    } else {
        if constexpr (codecs::shape<T>::is != codecs::kind::array) {
            v.resize(bytes.size());
            v.shrink_to_fit();  // the memory of a default member initializer is not accounted for
        }
        if (v.size() != bytes.size()) return false;
        if constexpr (!requires { v.data(); })
            for (std::size_t i = 0; i != bytes.size(); ++i)
                v[i] = static_cast<typename T::value_type>(bytes[i]);
        else if constexpr (codecs::least_size<T>() != 0)
            if (!bytes.empty()) std::memcpy(v.data(), bytes.data(), bytes.size());
        return true;
    }
}

template <class T>
void each_json_part(void const* value, json_visitor<void const*> const& visit) {
    using enum codecs::kind;
    constexpr auto is = codecs::shape<T>::is;
    auto const& v = *static_cast<T const*>(value);
    if constexpr (is == since) {
        visit(0, std::addressof(*v));
    } else if constexpr (is == product || is == release) {
        codecs::with_parts(v, [&](auto const&... part) {
            [[maybe_unused]] std::size_t index = 0;
            static_cast<void>((visit(index++, std::addressof(part)) && ...));
        });
    } else if constexpr (is == variant) {
        [&]<std::size_t... Index>(std::index_sequence<Index...>) {
            static_cast<void>(
                ((v.index() == Index && visit(Index, std::get_if<Index>(&v))) || ...));
        }(std::make_index_sequence<std::variant_size_v<T>>{});
    } else if constexpr (is == optional) {
        if (v.has_value()) visit(0, std::addressof(*v));
    } else if constexpr (is == map) {
        for (auto const& [key, mapped] : v)
            if (!visit(0, std::addressof(key)) || !visit(1, std::addressof(mapped))) return;
    } else if constexpr (std::same_as<typename T::value_type, bool>) {
        for (bool const element : v)
            if (!visit(0, &element)) return;
    } else {
        for (auto const& element : v)
            if (!visit(0, std::addressof(element))) return;
    }
}

template <class Container>
bool add_json_element(Container& values, json_visitor<void*> const& visit) {
    constexpr auto is = codecs::shape<Container>::is;
    if constexpr (is == codecs::kind::map) {
        typename Container::key_type key{};
        if (!visit(0, std::addressof(key))) return false;
        auto const [at, is_new] = values.try_emplace(std::move(key));
        return is_new && visit(1, std::addressof(at->second));
    } else {
        typename Container::value_type element{};
        if (!visit(0, std::addressof(element))) return false;
        if constexpr (is == codecs::kind::set) return values.insert(std::move(element)).second;
        else return values.push_back(std::move(element)), true;
    }
}

template <class T>
bool fill_json_parts(void* value, std::size_t n, json_visitor<void*> const& visit) {
    using enum codecs::kind;
    constexpr auto is = codecs::shape<T>::is;
    auto& v = *static_cast<T*>(value);
    if constexpr (is == since) {
        *v = codecs::absent_value<typename T::value_type>();
        return n == 0 || visit(0, std::addressof(*v));
    } else if constexpr (is == product || is == release) {
        void* field = nullptr;
        codecs::with_parts(v, [&](auto&... part) {
            void* const fields[] = {std::addressof(part)..., nullptr};
            field = fields[n];
        });
        return visit(n, field);
    } else if constexpr (is == variant) {
        return [&]<std::size_t... Index>(std::index_sequence<Index...>) {
            return ((n == Index && visit(n, std::addressof(v.template emplace<Index>()))) || ...);
        }(std::make_index_sequence<std::variant_size_v<T>>{});
    } else if constexpr (is == optional) {
        if (n == 0) v.reset();
        return n == 0 || visit(0, std::addressof(v.emplace()));
    } else if constexpr (is == array) {
        for (auto& element : v)
            if (!visit(0, std::addressof(element))) return false;
        return true;
    } else {
        v.clear();
        if constexpr (is == sequence) {
            v.shrink_to_fit();  // the memory of a default member initializer is not accounted for
            if constexpr (requires { v.reserve(n); }) v.reserve(n);
        }
        for (std::size_t i = 0; i < n; ++i)
            if (!service::add_json_element(v, visit)) return false;
        return true;
    }
}

}  // namespace quorate::inline v1::service

#endif
