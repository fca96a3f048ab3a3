// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_TYPE_HPP
#define QUORATE_SERVICE_DETAIL_JSON_TYPE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/service/json/options.hpp>
#include <span>
#include <string>
#include <string_view>

/// Describes a C++ type to the code that reads JSON, writes JSON and generates schemas. That code
/// knows no user's type, so a program compiles it once, and all three follow one description.
namespace quorate::inline v1::service {

enum class json_form : std::uint8_t {
    boolean,
    integer,  ///< also ids, and durations and time points with an integer count
    enumeration,
    floating,
    text,
    bytes,  ///< also a type with the hook
    uuid,
    object,
    since,  ///< it has the JSON of its part; `get_number` is 0 if that is `T{}`, and may be omitted
    // The name of each of the following is completed by the names of its parts.
    tuple,
    array,
    list,
    set,
    map,
    optional,
    variant,
};

/// Refers to a function that gets a part of a value, with the index of its type in
/// `json_type::parts`, and returns whether to continue. The function must outlive this.
template <class Pointer>
class json_visitor {
public:
    template <class F>
    json_visitor(F const& f)
        : function_{&f}, call_{[](void const* function, std::size_t index, Pointer part) -> bool {
              return (*static_cast<F const*>(function))(index, part);
          }} {}
    bool operator()(std::size_t index, Pointer part) const { return call_(function_, index, part); }

private:
    void const* function_;
    bool (*call_)(void const*, std::size_t, Pointer);
};

/// A number travels through this description as 64 bits: an integer extended by its sign, or the
/// bits of a float or double.
struct json_range {
    std::int64_t least = 0;
    std::uint64_t most = 0;
};

/// `json_type_of<T>` (type_of.hpp) is the description of T. Each `void*` points to a T.
struct json_type {
    static constexpr std::size_t any_size = SIZE_MAX;

    json_form form{};
    bool is_hidden = false;  ///< as a field or alternative, JSON lacks it: a `user` or a marker
    std::string_view name{};
    std::size_t memory = 0;        ///< sizeof(T)
    std::size_t empty_memory = 0;  ///< what a container allocates without elements
    std::size_t depth = 0;         ///< how deep its JSON can be nested
    std::size_t size = any_size;   ///< elements of an array; bytes of a number in the codec
    std::span<json_type const* const> parts{};
    std::span<std::string_view const> names{};  ///< of fields, alternatives or enumerators
    std::span<std::uint64_t const> values{};    ///< of enumerators
    json_range range{};
    /// Of a duration or time point: one unit is `unit_numerator / unit_denominator` seconds.
    std::intmax_t unit_numerator = 0;
    std::intmax_t unit_denominator = 0;

    std::uint64_t (*get_number)(void const*) = nullptr;
    void (*set_number)(void*, std::uint64_t) = nullptr;
    /// Whether the enum accepts this number of its range.
    bool (*accepts)(std::uint64_t) = nullptr;
    std::string (*get_bytes)(void const*) = nullptr;
    /// False if the bytes are no value of the type.
    bool (*set_bytes)(void*, std::string_view) = nullptr;
    /// Visits the fields, the elements, each key and then its value, or the present alternative.
    void (*each)(void const*, json_visitor<void const*> const&) = nullptr;
    /// Visits field `n`; or makes and visits alternative `n`; or replaces the content of a
    /// container, optional or `since` by `n` elements, and visits each. False if the visitor
    /// returned false, or if a key is repeated.
    bool (*fill)(void*, std::size_t n, json_visitor<void*> const&) = nullptr;
};

constexpr std::string_view json_integer_name(json_range range) {
    if (range.most <= UINT8_MAX) return range.least < 0 ? "int8" : "uint8";
    if (range.most <= UINT16_MAX) return range.least < 0 ? "int16" : "uint16";
    if (range.most <= UINT32_MAX) return range.least < 0 ? "int32" : "uint32";
    return range.least < 0 ? "int64" : "uint64";
}

constexpr std::string_view json_unit_name(std::intmax_t numerator, std::intmax_t denominator) {
    if (numerator == 1 && denominator == 1'000'000'000) return "nanoseconds";
    if (numerator == 1 && denominator == 1'000'000) return "microseconds";
    if (numerator == 1 && denominator == 1'000) return "milliseconds";
    if (denominator == 1 && numerator == 1) return "seconds";
    if (denominator == 1 && numerator == 60) return "minutes";
    if (denominator == 1 && numerator == 3'600) return "hours";
    if (denominator == 1 && numerator == 86'400) return "days";
    return "duration";
}

/// An optional inside an optional is put into an array, so that the two nulls stay apart.
constexpr bool wraps_its_value(json_type const& optional) {
    return optional.parts[0]->form == json_form::optional;
}

// These are templates only so that a program can compile them once, in service/src.hpp. They are
// defined in mapping.hpp; quorate/json.hpp documents them.

template <class = void>
failure read_json(std::string_view text, json_type const& type, void* value,
                  json_limits const& limits);
template <class = void>
std::string write_json(json_type const& type, void const* value, json_integers integers);
template <class = void>
std::string write_json_schema(json_type const& type, json_schema_for use);

}  // namespace quorate::inline v1::service

#endif
