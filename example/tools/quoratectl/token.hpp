// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_TOKEN_HPP
#define QUORATE_EXAMPLE_QUORATECTL_TOKEN_HPP

#include <sys/random.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/service/detail/port/access.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>
#include "common/ending.hpp"

/// Reads and makes the tokens of an access file.
namespace quoratectl {

/// Takes the token from plain text, which has either the token alone or its line of the access
/// file, and may have comments. Returns what is wrong, or an empty string. The message repeats no
/// word of the text, because any word may be the token.
inline std::string parse_token(std::string const& source, std::string_view text,
                               std::string& token) {
    auto const lines = service::lines_of(text);
    if (lines.empty()) return source + " has no token";
    if (lines.size() > 1) return source + " has several lines: keep only your own token in it";
    auto const& words = lines.front().words;
    if (words.size() != 1 && (words.size() != 4 || words[2] != "token"))
        return source + " must have one token, or the line NAME RIGHT token TOKEN";
    auto word = words.back();
    if ((word.front() == '"' || word.front() == '\'') && word.back() == word.front())
        word = word.substr(1, word.size() - 2);
    // The server's own check, which also keeps line ends out of the request.
    if (auto const bad = service::access_list{}.add({"name", "read", "token", word}); !bad.empty())
        return source + ": " + bad;
    token = word;
    return "";
}

/// The command `token NAME RIGHT`.
inline ending new_token(std::vector<std::string> const& words) {
    if (words.size() != 3 || !service::parse_right(words[2]))
        return fail(exit_code::wrong_arguments,
                    "usage: token NAME RIGHT, where RIGHT is read, write or admin");
    if (!service::is_user_name(words[1]))
        return fail(exit_code::wrong_arguments,
                    service::in_quotes(words[1]) +
                        " is not a name: use 1 to 64 ASCII characters, no blank and no leading #");
    std::array<unsigned char, 32> bytes{};
    if (::getentropy(bytes.data(), bytes.size()) != 0)
        return fail(exit_code::refused, "the system provides no random bytes: " +
                                            std::generic_category().message(errno));
    auto line = words[1] + " " + words[2] + " token ";
    for (auto const byte : bytes) line += quorate::codecs::hex_digits(byte, 2);
    return {.text = line};
}

}  // namespace quoratectl

#endif
