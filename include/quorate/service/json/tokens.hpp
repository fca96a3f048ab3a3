// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_JSON_TOKENS_HPP
#define QUORATE_SERVICE_JSON_TOKENS_HPP

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/error.hpp>
#include <boost/json/parse_options.hpp>
#include <boost/json/string_view.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/service/text/text_file.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Boost.JSON parses the syntax. Its document type would round numbers and drop repeated keys, so
/// this keeps a flat list of tokens, with numbers as they were written.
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

/// The handler for `boost::json::basic_parser`.
struct json_token_collector {
    using error_code = boost::system::error_code;
    using part = boost::json::string_view;
    using enum json_token::kind;
    // The size of the input bounds all of these.
    static constexpr std::size_t max_object_size = SIZE_MAX;
    static constexpr std::size_t max_array_size = SIZE_MAX;
    static constexpr std::size_t max_key_size = SIZE_MAX;
    static constexpr std::size_t max_string_size = SIZE_MAX;

    bool on_document_begin(error_code&) { return true; }
    bool on_document_end(error_code&) { return true; }
    bool on_object_begin(error_code&) { return add(begin_object); }
    bool on_object_end(std::size_t, error_code&) { return add(end_object); }
    bool on_array_begin(error_code&) { return add(begin_array); }
    bool on_array_end(std::size_t, error_code&) { return add(end_array); }
    bool on_key_part(part p, std::size_t, error_code&) { return append(p); }
    bool on_key(part p, std::size_t, error_code&) { return add(key, p); }
    bool on_string_part(part p, std::size_t, error_code&) { return append(p); }
    bool on_string(part p, std::size_t, error_code&) { return add(string, p); }
    bool on_number_part(part p, error_code&) { return append(p); }
    bool on_int64(std::int64_t, part p, error_code&) { return add(number, p); }
    bool on_uint64(std::uint64_t, part p, error_code&) { return add(number, p); }
    bool on_double(double, part p, error_code&) { return add(number, p); }
    bool on_bool(bool value, error_code&) { return add(boolean, value ? "true" : "false"); }
    bool on_null(error_code&) { return add(null); }
    bool on_comment_part(part, error_code&) { return true; }
    bool on_comment(part, error_code&) { return true; }

    bool append(part p) {
        pending.append(p.begin(), p.end());
        return true;
    }
    bool add(json_token::kind is, part last = {}) {
        append(last);
        tokens.push_back({is, std::exchange(pending, {})});
        return true;
    }

    std::vector<json_token> tokens;
    std::string pending;
};

/// Parses one JSON value, which may follow a byte order mark. Errors: request_invalid.
inline failure parse_json(std::string_view text, std::vector<json_token>& tokens) {
    if (is_utf16(text)) return {errc::request_invalid, "the body is UTF-16: send it as UTF-8"};
    text = as_typed(text);
    boost::json::parse_options options;
    options.max_depth = json_depth_max;
    boost::json::basic_parser<json_token_collector> parser{options};
    boost::system::error_code ec;
    auto const size = parser.write_some(false, text.data(), text.size(), ec);
    if (ec == boost::json::error::too_deep)
        return {errc::request_invalid,
                "the body is nested deeper than " + std::to_string(json_depth_max) + " levels"};
    if (!ec && size == text.size()) {
        tokens = std::move(parser.handler().tokens);
        return {};
    }
    auto const where = size >= text.size() ? "it ends too early"
                                           : "look at byte " + std::to_string(size + 1) + ", " +
                                                 in_quotes(text.substr(size, 24));
    return {errc::request_invalid, "the body is not valid JSON: " + where};
}

}  // namespace quorate::inline v1::service

#endif
