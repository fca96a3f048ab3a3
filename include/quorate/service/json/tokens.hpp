// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_JSON_TOKENS_HPP
#define QUORATE_SERVICE_JSON_TOKENS_HPP

#include <cstddef>
#include <cstdint>
#include <string>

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
    std::string text;  ///< of a key or string, unescaped; of a number or boolean, as written
};

/// Objects and arrays may be nested this deep.
inline constexpr std::size_t json_depth_max = 32;

}  // namespace quorate::inline v1::service

#endif
