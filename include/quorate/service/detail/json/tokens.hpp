// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_TOKENS_HPP
#define QUORATE_SERVICE_DETAIL_JSON_TOKENS_HPP

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

/// A JSON text as a flat list of tokens, with numbers as they were written. parser.hpp makes it.
namespace quorate::inline v1::service {

struct json_token {
    enum class kind : std::uint8_t {
        begin_object,
        end_object,
        begin_array,
        end_array,
        key,
        string,
        number,
        boolean,
        null
    };
    kind is;
    std::string_view text;  ///< of a key or string, unescaped; of a number or boolean, as written
};

/// Tokens, and the characters to which they refer. Copies share the characters.
struct json_token_list {
    auto begin() const { return tokens.begin(); }
    auto end() const { return tokens.end(); }

    std::vector<json_token> tokens;
    std::shared_ptr<char[]> characters;
};

/// The tokens of the value with which `tokens` begins. Precondition: they contain all of it.
inline std::span<json_token const> first_value(std::span<json_token const> tokens) {
    using enum json_token::kind;
    std::size_t size = 0;
    for (std::size_t depth = 0; size == 0 || depth != 0; ++size) {
        auto const is = tokens[size].is;
        if (is == begin_object || is == begin_array) ++depth;
        if (is == end_object || is == end_array) --depth;
    }
    return tokens.first(size);
}

/// Calls `f(name, tokens of its value)` for each field, if the tokens are those of one object.
template <class F>
void for_each_field(std::span<json_token const> object, F f) {
    if (object.empty() || object.front().is != json_token::kind::begin_object) return;
    for (std::size_t at = 1; object[at].is == json_token::kind::key;) {
        auto const value = first_value(object.subspan(at + 1));
        f(object[at].text, value);
        at += 1 + value.size();
    }
}

/// Objects and arrays may be nested this deep.
inline constexpr std::size_t json_depth_max = 32;

}  // namespace quorate::inline v1::service

#endif
