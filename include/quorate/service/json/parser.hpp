// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_JSON_PARSER_HPP
#define QUORATE_SERVICE_JSON_PARSER_HPP

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/error.hpp>
#include <boost/json/parse_options.hpp>
#include <boost/json/string_view.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/json/tokens.hpp>
#include <quorate/service/text/escape.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/service/text/text_file.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Boost.JSON parses the syntax. Its document type would round numbers and drop repeated keys, so
/// this keeps a flat list of tokens.
namespace quorate::inline v1::service {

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
    bool on_object_begin(error_code& ec) { return add(ec, begin_object); }
    bool on_object_end(std::size_t, error_code& ec) { return add(ec, end_object); }
    bool on_array_begin(error_code& ec) { return add(ec, begin_array); }
    bool on_array_end(std::size_t, error_code& ec) { return add(ec, end_array); }
    bool on_key_part(part p, std::size_t, error_code&) { return append(p); }
    bool on_key(part p, std::size_t, error_code& ec) { return add(ec, key, p); }
    bool on_string_part(part p, std::size_t, error_code&) { return append(p); }
    bool on_string(part p, std::size_t, error_code& ec) { return add(ec, string, p); }
    bool on_number_part(part p, error_code&) { return append(p); }
    bool on_int64(std::int64_t, part p, error_code& ec) { return add(ec, number, p); }
    bool on_uint64(std::uint64_t, part p, error_code& ec) { return add(ec, number, p); }
    bool on_double(double, part p, error_code& ec) { return add(ec, number, p); }
    bool on_bool(bool value, error_code& ec) { return add(ec, boolean, value ? "true" : "false"); }
    bool on_null(error_code& ec) { return add(ec, null); }
    bool on_comment_part(part, error_code&) { return true; }
    bool on_comment(part, error_code&) { return true; }

    bool append(part p) {
        pending.append(p.begin(), p.end());
        return true;
    }
    bool add(error_code& ec, json_token::kind is, part last = {}) {
        if (tokens.size() == tokens_max) {
            ec = boost::json::error::array_too_large;
            return false;
        }
        append(last);
        tokens.push_back({is, std::exchange(pending, {})});
        return true;
    }

    std::vector<json_token> tokens;
    std::string pending;
    std::size_t tokens_max = SIZE_MAX;
};

/// Names the usual mistake, if any, for which the parser stops between `before` and `rest`.
inline std::string_view json_syntax_hint(std::string_view before, std::string_view rest) {
    if (rest.starts_with("NaN") || rest.starts_with("Infinity"))
        return "; write NaN and the infinities as strings";
    if (rest.starts_with("//") || rest.starts_with("/*")) return "; JSON has no comments";
    if (rest.starts_with('\'')) return "; JSON has only double quotes";
    if (trimmed(before).ends_with(',') && (rest.starts_with('}') || rest.starts_with(']')))
        return "; remove the comma before it";
    return "";
}

/// Parses one JSON value, which may follow a byte order mark. Errors: request_invalid, and
/// request_too_large for more than `tokens_max` tokens.
inline failure parse_json(std::string_view text, std::vector<json_token>& tokens,
                          std::size_t tokens_max = SIZE_MAX) {
    if (is_utf16(text)) return {errc::request_invalid, "the body is UTF-16: send it as UTF-8"};
    text = as_typed(text);
    boost::json::parse_options options;
    options.max_depth = json_depth_max;
    boost::json::basic_parser<json_token_collector> parser{options};
    parser.handler().tokens_max = tokens_max;
    boost::system::error_code ec;
    auto const size = parser.write_some(false, text.data(), text.size(), ec);
    if (ec == boost::json::error::too_deep)
        return {errc::request_invalid,
                "the body is nested deeper than " + std::to_string(json_depth_max) + " levels"};
    if (ec == boost::json::error::array_too_large)
        return {errc::request_too_large, "the body has more than " + std::to_string(tokens_max) +
                                             " values, keys and brackets: send it in parts"};
    if (!ec && size == text.size()) {
        tokens = std::move(parser.handler().tokens);
        return {};
    }
    if (auto const valid = utf8_prefix_size(text); valid != text.size())
        return {errc::request_invalid, "the body is not valid JSON: byte " +
                                           std::to_string(valid + 1) +
                                           " is not UTF-8; send it as UTF-8"};
    if (size >= text.size())
        return {errc::request_invalid, "the body is not valid JSON: it ends too early"};
    return {errc::request_invalid,
            "the body is not valid JSON: look at byte " + std::to_string(size + 1) + ", " +
                in_quotes(text.substr(size, 24)) +
                std::string{json_syntax_hint(text.substr(0, size), text.substr(size))}};
}

}  // namespace quorate::inline v1::service

#endif
