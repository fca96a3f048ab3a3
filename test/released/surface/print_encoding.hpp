// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_RELEASED_SURFACE_PRINT_ENCODING_HPP
#define QUORATE_TEST_RELEASED_SURFACE_PRINT_ENCODING_HPP

#include <cstdio>
#include <quorate/codec.hpp>
#include <quorate/machines/detail/signatures.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <quorate/state_machine.hpp>
#include <string>
#include <string_view>
#include <variant>

// The records depend on the sample values, so the rules of `fill` must never change.
namespace surface {

/// Sets every part of a value. A field's value depends on its name, so that the bytes also change
/// if two fields of one type are swapped.
template <class T>
void fill(T& value, unsigned seed);

inline unsigned mix(unsigned seed, std::string_view name) {
    for (char const c : name) seed = (seed * 31 + static_cast<unsigned char>(c)) % 127;
    return seed + 1;
}

template <class T, std::size_t... I>
void fill_fields(T& value, [[maybe_unused]] unsigned seed, std::index_sequence<I...> /*fields*/) {
    (fill(boost::pfr::get<I>(value), mix(seed, quorate::service::stored_field_name<T, I>.view())),
     ...);
}

template <class T>
void fill(T& value, unsigned seed) {
    using quorate::codecs::kind;
    constexpr auto is = quorate::codecs::shape<T>::is;
    if constexpr (is == kind::boolean || is == kind::enumeration) value = static_cast<T>(seed % 2);
    else if constexpr (std::is_arithmetic_v<T> || is == kind::duration)
        value = static_cast<T>(seed);
    else if constexpr (is == kind::time_point) value = T{typename T::duration{seed}};
    else if constexpr (is == kind::string) value = std::to_string(seed);
    else if constexpr (is == kind::optional) fill(value.emplace(), seed);
    else if constexpr (is == kind::variant) fill(value.template emplace<0>(), seed);
    else if constexpr (is == kind::array) fill(value.front(), seed);
    else if constexpr (is == kind::sequence || is == kind::set) {
        typename T::value_type element{};
        fill(element, seed);
        value = T{element};
    } else if constexpr (is == kind::map) {
        fill(value[{}], seed);
    } else if constexpr (requires { typename T::second_type; }) {
        fill(value.first, seed);
        fill(value.second, seed + 1);
    } else if constexpr (is == kind::product) {
        fill_fields(value, seed, std::make_index_sequence<boost::pfr::tuple_size_v<T>>{});
    }
    // A field that the library has added stays unset. The other types have their own encodings,
    // and encodings.cpp has values for them.
}

template <class T, std::size_t... I>
void print_fields(std::index_sequence<I...> /*fields*/) {
    (std::printf("field %zu: %s\n", I, quorate::service::stored_field_name<T, I>.characters.data()),
     ...);
}

/// Prints hexadecimal bytes. "00*7" is seven zeros.
inline void print_bytes(char const* name, std::vector<std::byte> const& bytes, bool decodes) {
    std::printf("%s:", name);
    for (std::size_t i = 0; i < bytes.size();) {
        auto const first = i;
        while (i < bytes.size() && bytes[i] == bytes[first]) ++i;
        std::printf(" %02x", static_cast<unsigned>(bytes[first]));
        if (i - first > 1) std::printf("*%zu", i - first);
    }
    std::puts(decodes ? "" : " (does not decode)");
}

template <class T>
void print_value(char const* name, T const& value) {
    auto const bytes = quorate::encode_value(value);
    T decoded{};
    print_bytes(name, bytes,
                quorate::decode_value(bytes, decoded) && quorate::encode_value(decoded) == bytes);
}

inline void print_fingerprint(char const* name, std::uint64_t fingerprint) {
    std::printf("%s: %016llx\n", name, static_cast<unsigned long long>(fingerprint));
}

template <class T>
struct put {
    T value;
};
/// Has a `T` in its command, its result and its state.
template <class T, class... Marker>
struct keeper {
    using command = std::variant<put<T>, Marker...>;
    T apply(put<T> const& p) { return kept = p.value; }
    T kept;
};

template <class Machine>
void print_machine(char const* name) {
    static_assert(quorate::check_state_machine<Machine>());
    print_fingerprint(name, quorate::machines::signature_fingerprints<Machine, true>.back());
}

/// A struct must mean the same in each release of a program.
template <class T>
void print_in_machines() {
    print_machine<keeper<T>>("without markers");
    print_machine<keeper<T, quorate::release<2>>>("with release 2");
    quorate::codecs::fnv of_0_3;  // directories of 0.3 have this fingerprint
    quorate::codecs::describe<T>(of_0_3, 2, true);
    print_fingerprint("in release 2 of 0.3", of_0_3.value());
}

template <class T>
void print_type(char const* name) {
    std::printf("[%s]\n", name);
    print_fingerprint("fingerprint", quorate::fingerprint<T>());
    if constexpr (quorate::codecs::codable_aggregate<T>) {
        print_fields<T>(std::make_index_sequence<boost::pfr::tuple_size_v<T>>{});
        constexpr auto has = quorate::codecs::contents_of<T>;
        if constexpr (has.users == 0 && !has.has_marker) print_in_machines<T>();
    }
    if constexpr (!quorate::codecs::hooked<T>) {
        T value{};
        fill(value, 1);
        print_value("bytes", value);
    }
}

template <class T>
void print_sample(char const* name, T const& value) {
    std::printf("[%s]\n", name);
    print_fingerprint("fingerprint", quorate::fingerprint<T>());
    print_value("bytes", value);
}

}  // namespace surface

#define PRINT_TYPE(...) surface::print_type<quorate::__VA_ARGS__>(#__VA_ARGS__)
#define PRINT_VALUE(...) surface::print_value(#__VA_ARGS__, quorate::__VA_ARGS__)

#endif
