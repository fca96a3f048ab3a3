// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_PARSER_HPP
#define QUORATE_SERVICE_DETAIL_JSON_PARSER_HPP

#include <algorithm>
#include <boost/assert.hpp>
#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/error.hpp>
#include <boost/json/parse_options.hpp>
#include <boost/json/string_view.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>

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

    json_token_collector(std::size_t text_size, std::size_t most_tokens)
        : read{{}, std::shared_ptr<char[]>{new char[text_size]}},
          room{read.characters.get(), text_size},
          tokens_max{most_tokens} {
        // Enough for a list of numbers. Growing would cost more than the parsing.
        read.tokens.reserve(std::min(tokens_max, text_size / 2 + 2));
    }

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
        BOOST_ASSERT(p.size() <= room.size() - pending);  // no escape is shorter than its character
        std::copy(p.begin(), p.end(), room.data() + pending);
        pending += p.size();
        return true;
    }
    bool add(error_code& ec, json_token::kind is, part last = {}) {
        if (read.tokens.size() == tokens_max) {
            ec = boost::json::error::array_too_large;
            return false;
        }
        append(last);
        auto& token = read.tokens.emplace_back();
        token.is = is;
        token.text = {room.data(), pending};
        room = room.subspan(std::exchange(pending, 0));
        return true;
    }

    json_token_list read;
    std::span<char> room;     ///< the characters after those of the last token
    std::size_t pending = 0;  ///< how many of them the next token has so far
    std::size_t tokens_max;
};

/// Says why the text cannot be JSON in UTF-8, if its first bytes show that. Empty otherwise.
inline std::string_view foreign_encoding(std::string_view text) {
    auto const zeros = std::ranges::count(text.substr(0, 4), '\0');
    if (text.starts_with("\x1F\x8B"))
        return "the body is compressed with gzip: send it uncompressed";
    if (is_utf16(text) || (zeros == 2 && text.size() >= 4))
        return "the body is UTF-16: send it as UTF-8";
    return "";
}

/// Whether the text ends with one of "\ud800" to "\udbff".
inline bool ends_with_leading_surrogate(std::string_view text) {
    if (text.size() < 6) return false;
    text.remove_prefix(text.size() - 6);
    return same_word(text.substr(0, 3), "\\ud") && text.find_first_of("89abAB", 3) == 3;
}

/// Names the usual mistake, if any, for which the parser stops between `before` and `rest`.
inline std::string_view json_syntax_hint(boost::system::error_code const& ec,
                                         std::string_view before, std::string_view rest) {
    using boost::json::error;
    constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";
    auto const word = rest.substr(0, rest.find_first_not_of(letters));
    if (ec == error::exponent_overflow) return "; the exponent is too large";
    if (ec == error::illegal_leading_surrogate || ec == error::illegal_trailing_surrogate ||
        ends_with_leading_surrogate(before))
        return "; this is half of a surrogate pair";
    if (word == "NaN" || word == "Infinity") return "; write NaN and the infinities as strings";
    if (rest.starts_with("//") || rest.starts_with("/*")) return "; JSON has no comments";
    if (rest.starts_with("```")) return "; remove the Markdown code fence";
    if (rest.starts_with('\'')) return "; JSON has only double quotes";
    if (trimmed(before).ends_with(',') && (rest.starts_with('}') || rest.starts_with(']')))
        return "; remove the comma before it";
    if (word.empty() || word.size() == rest.size()) return "";
    if (rest[word.size()] == ':') return "; names need double quotes, which a shell may remove";
    return rest[word.size()] == '=' ? "; send a JSON object, not a form" : "";
}

/// Parses one JSON value, which may follow a byte order mark. Errors: request_invalid, and
/// request_too_large for more than `tokens_max` tokens.
inline failure parse_json(std::string_view text, json_token_list& tokens,
                          std::size_t tokens_max = SIZE_MAX, unsigned depth_max = json_depth_max) {
    if (auto const why = foreign_encoding(text); !why.empty())
        return {errc::request_invalid, std::string{why}};
    auto const* const first = text.data();
    text = as_typed(text);
    boost::json::parse_options options;
    options.max_depth = depth_max;
    boost::json::basic_parser<json_token_collector> parser{options, text.size(), tokens_max};
    boost::system::error_code ec;
    auto const size = parser.write_some(false, text.data(), text.size(), ec);
    if (ec == boost::json::error::too_deep)
        return {errc::request_invalid,
                "the body is nested deeper than " + std::to_string(depth_max) + " levels"};
    if (ec == boost::json::error::array_too_large)
        return {errc::request_too_large, "the body has more than " + std::to_string(tokens_max) +
                                             " values, keys and brackets: send it in parts"};
    if (!ec && size == text.size()) {
        tokens = std::move(parser.handler().read);
        return {};
    }
    auto const refusal = [](std::string const& why) {
        return failure{errc::request_invalid, "the body is not valid JSON: " + why};
    };
    auto const byte = [&](std::size_t at) {
        return "byte " + std::to_string(text.substr(at).data() - first + 1);
    };
    auto const& read = parser.handler().read.tokens;
    auto const field = !read.empty() && read.back().is == json_token::kind::key
                           ? " in the field " + in_quotes(read.back().text)
                           : "";
    if (auto const valid = utf8_prefix_size(text); valid != text.size())
        return refusal(byte(valid) + " is not UTF-8; send it as UTF-8");
    if (size >= text.size()) return refusal("it ends too early");
    // A later line end is not the cause, and `in_quotes` would point it out.
    auto const shown = text.substr(size, 24);
    return refusal("look at " + byte(size) + field + ", " +
                   in_quotes(shown.substr(0, shown.find_first_of("\r\n", 1))) +
                   std::string{json_syntax_hint(ec, text.substr(0, size), text.substr(size))});
}

}  // namespace quorate::inline v1::service

#endif
