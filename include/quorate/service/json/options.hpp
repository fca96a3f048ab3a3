// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_JSON_OPTIONS_HPP
#define QUORATE_SERVICE_JSON_OPTIONS_HPP

#include <cstddef>
#include <cstdint>

namespace quorate::inline v1 {

/// How `to_json` writes integers of 64 bits. Smaller ones are always numbers.
enum class json_integers : std::uint8_t {
    numbers,
    text,  ///< as strings, because JavaScript rounds numbers above 2^53
};

/// The limits on the input of `from_json`. A text that exceeds one fails with request_too_large.
struct json_limits {
    std::size_t text_bytes_max = 16U << 20U;
    /// Values, keys and brackets. Each takes about 24 bytes while the text is read.
    std::size_t tokens_max = 1U << 20U;
    /// What the containers and strings of the value may allocate. A hook bounds its own memory.
    std::size_t value_bytes_max = 64U << 20U;
    /// Skips unknown fields, and leaves missing ones at their defaults, so that the texts of other
    /// versions of a program can be read. A misspelled field is then not noticed.
    bool lenient = false;
};

/// Which texts a JSON Schema describes.
enum class json_schema_for : std::uint8_t {
    input,                 ///< those that `from_json` accepts
    output,                ///< those that `to_json` writes
    output_text_integers,  ///< those that `to_json` writes with `json_integers::text`
};

}  // namespace quorate::inline v1

#endif
