// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_JSON_HPP
#define QUORATE_JSON_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <memory>
#include <quorate/codec.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/json/type_of.hpp>
#include <quorate/service/json/options.hpp>
#include <string>
#include <string_view>
#include <utility>

// The parser, the writer and the schemas. A program may compile them in one file (service/src.hpp).
#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/json/mapping.hpp>
#endif

/// Maps the types of the codec to and from JSON, without macros (doc/commands.md). The functions
/// share no state, and may be called from any thread. They throw only std::bad_alloc, and what the
/// functions of T throw.
///
/// They need Boost.JSON: link `quorate::service`, or include <boost/json/src.hpp> in one file.
namespace quorate::inline v1 {

/// Fails to compile, with the reason, unless T can be mapped to JSON. The functions of this header
/// call it, and you may call it in a `static_assert` under your own type.
template <class T>
consteval bool check_json() {
    if constexpr (codable<T>)
        static_assert(service::json_type_of<T>.depth <= service::json_depth_max,
                      "quorate json: the JSON of this type can be nested deeper than 32 levels, "
                      "which the parser rejects; flatten the type, or give a part of it its own "
                      "encode and decode functions");
    // JSON has the fields that the binary encoding omits.
    if constexpr (codable<T>) return true;
    else return check_codec<T>();
}

/// Formats a value as one line of UTF-8 JSON, without a trailing newline.
///
/// An alternative of a variant that is no class or enum has one of these names:
///
/// - Basic types are `bool`, `int8` to `uint64`, `float`, `double`, `string` and `bytes`.
/// - Durations use their unit (`nanoseconds` to `days`), or else `duration`. Time points use
///   `time_point`.
/// - Containers combine `list`, `array`, `set`, `map`, `tuple`, `optional` or `variant` with their
///   element types: `map_of_string_and_list_of_double`.
template <class T>
std::string to_json(T const& value, json_integers integers = json_integers::numbers) {
    static_assert(check_json<T>());
    if constexpr (codable<T>)
        return service::write_json(service::json_type_of<T>, std::addressof(value), integers);
    else return {};
}

/// Parses a value from UTF-8 text that contains exactly one JSON value. On failure, `value` is
/// unchanged.
///
/// Errors: request_invalid, or request_too_large beyond `limits`. The failure's text is one line
/// of UTF-8 that names the field and what was expected.
///
/// The text may begin with a byte order mark. As a key or an element of a set, a NaN counts as a
/// duplicate of any number. `limits` apply before memory is allocated; lower them if you parse for
/// many clients.
template <class T>
[[nodiscard]] failure from_json(std::string_view text, T& value, json_limits const& limits = {}) {
    static_assert(check_json<T>());
    failure bad;
    if constexpr (codable<T>) {
        auto const fresh = std::make_unique<T>();
        bad = service::read_json(text, service::json_type_of<T>, fresh.get(), limits);
        if (!bad) value = std::move(*fresh);
    }
    return bad;
}

/// Returns a JSON Schema (2020-12) of the texts that `from_json` accepts or `to_json` writes.
///
/// Pass `json_schema_for::output` or `output_text_integers` for the latter. Output schemas allow
/// unknown fields in structs, because a later release may add some. Input that matches its schema
/// is still rejected if it exceeds a limit or contains:
///
/// - a duplicate field, key or set element, such as `1` and `"1"`;
/// - an unpaired surrogate;
/// - bytes that a custom decoder rejects;
/// - a value that `is_known` rejects, if the enum is wider than 16 bits.
template <class T>
std::string json_schema(json_schema_for use = json_schema_for::input) {
    static_assert(check_json<T>());
    if constexpr (codable<T>) return service::write_json_schema(service::json_type_of<T>, use);
    else return {};
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
