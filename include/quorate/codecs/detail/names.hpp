// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_NAMES_HPP
#define QUORATE_CODECS_DETAIL_NAMES_HPP

#include <array>
#include <concepts>
#include <cstddef>
#include <memory>
#include <quorate/codecs/detail/fields.hpp>
#include <string_view>
#include <type_traits>

/// The names of types, fields and enumerators, taken from the signature that the compiler gives an
/// instance of a function template. All of it runs at compile time.
namespace quorate::inline v1::codecs {

template <class T>
consteval auto signature_with_type() {
#if defined(_MSC_VER) && !defined(__clang__)
    return std::string_view{__FUNCSIG__};
#else
    return std::string_view{__PRETTY_FUNCTION__};
#endif
}

/// `Owner` keeps Visual C++ from merging the instances for fields of different types.
template <class Owner, auto Address>
consteval auto signature_with_field() {
#if defined(_MSC_VER) && !defined(__clang__)
    std::string_view const signature{__FUNCSIG__};
    return signature.substr(0, signature.rfind(">(void)"));
#else
    std::string_view signature{__PRETTY_FUNCTION__};
    if (signature.ends_with(">()")) signature.remove_suffix(3);  // g++ -fno-pretty-templates
    return signature.substr(0, signature.find_last_not_of(")}]") + 1);
#endif
}

constexpr bool is_identifier_character(char c) {
    return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') || c == '_' ||
           c == '$' || static_cast<unsigned char>(c) >= 0x80;
}

/// The identifier with which the text ends; empty if it ends otherwise.
constexpr std::string_view last_identifier(std::string_view text) {
    auto begin = text.size();
    while (begin != 0 && is_identifier_character(text[begin - 1])) --begin;
    return text.substr(begin);
}

/// "put" of "shop::put<int>". Empty for a type without a name, which compilers spell in brackets.
constexpr std::string_view unqualified_name(std::string_view type) {
    while (type.ends_with(' ')) type.remove_suffix(1);
    for (int depth = 0; !type.empty() && (depth != 0 || type.back() == '>');) {
        depth += type.back() == '>' ? 1 : type.back() == '<' ? -1 : 0;
        type.remove_suffix(1);
    }
    return last_identifier(type);
}

/// The whole name, as this compiler spells it.
template <class T>
consteval std::string_view find_qualified_name() {
    constexpr std::string_view known = "double";
    constexpr auto probe = signature_with_type<double>();
    constexpr auto begin = probe.rfind(known);
    auto const signature = signature_with_type<T>();
    return signature.substr(begin, signature.size() + known.size() - probe.size());
}
template <class T>
consteval std::string_view find_type_name() {
    return unqualified_name(find_qualified_name<T>());
}

/// Storage for a T that is never constructed; only the addresses of its fields are used. Unlike an
/// `extern T`, it also works for local types and those of unnamed namespaces.
template <class T>
union unconstructed {
    constexpr unconstructed() : nothing{} {}
    constexpr ~unconstructed() {}
    char nothing;
    T object;
};
// Neither form takes room in the program. g++ would emit the second, and clang refuses the first.
#if defined(__GNUC__) && !defined(__clang__)
template <class T>
inline constexpr unconstructed<T> unconstructed_instance{};
#else
template <class T>
inline unconstructed<T> const unconstructed_instance{};
#endif

/// Clang before 18 takes the address of a field as a template argument only inside a class.
template <class Field>
struct field_address {
    Field const* address;
};

template <class T, std::size_t Index>
consteval std::string_view find_field_name() {
    constexpr auto* address =
        std::addressof(codecs::field_at<Index>(unconstructed_instance<T>.object));
#if defined(_MSC_VER) && !defined(__clang__)
    return last_identifier(signature_with_field<T, address>());
#else
    using field = field_type<Index, T>;
    return last_identifier(signature_with_field<T, field_address<field>{address}>());
#endif
}

/// Empty if the value has no name, which compilers spell as a cast.
template <class Enum, Enum Value>
consteval std::string_view find_enumerator_name() {
    auto const signature = signature_with_field<Enum, Value>();
    auto const name = last_identifier(signature);
    bool const is_number = !name.empty() && '0' <= name.front() && name.front() <= '9';
    return is_number || signature[signature.size() - name.size() - 1] == ')' ? "" : name;
}

// Without names, a start would not notice that fields or enumerators were swapped.
struct name_probe {
    enum class values : int { first_value = 1 };
    int first_field;
};
static_assert(find_type_name<name_probe>() == "name_probe" &&
                  find_field_name<name_probe, 0>() == "first_field" &&
                  find_enumerator_name<name_probe::values, name_probe::values{1}>() ==
                      "first_value",
              "quorate codec: this compiler does not show the names of types and fields in the "
              "signature of a function; remove the flag that changes __PRETTY_FUNCTION__, or use "
              "g++ or clang");

/// A copy of a name, so that the whole signature does not become part of the program.
template <std::size_t Size>
struct stored_name {
    constexpr stored_name() = default;
    constexpr explicit stored_name(std::string_view name) {
        for (std::size_t i = 0; i < Size; ++i) characters[i] = name[i];
    }
    constexpr std::string_view view() const { return {characters.data(), Size}; }

    std::array<char, Size + 1> characters{};
};

/// The name of a class or enum, without namespaces and template arguments.
template <class T>
inline constexpr stored_name<find_type_name<T>().size()> stored_type_name{find_type_name<T>()};

template <class T>
inline constexpr stored_name<find_qualified_name<T>().size()> stored_qualified_name{
    find_qualified_name<T>()};

template <class T, std::size_t Index>
inline constexpr stored_name<find_field_name<T, Index>().size()> stored_field_name{
    find_field_name<T, Index>()};

template <class Enum, Enum Value>
inline constexpr stored_name<find_enumerator_name<Enum, Value>().size()> stored_enumerator_name{
    find_enumerator_name<Enum, Value>()};

/// A type that chooses its name by a static member. A field called `json_name` is only data.
template <class T>
concept has_json_name = requires {
    { T::json_name } -> std::convertible_to<std::string_view>;
    requires std::is_pointer_v<decltype(&T::json_name)>;
};

}  // namespace quorate::inline v1::codecs

#endif
