// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_ACCESS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_ACCESS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The access file: who may use a port, and for what. Each line is one of
///
///     NAME RIGHT token TOKEN
///     NAME RIGHT certificate NAME-IN-THE-CERTIFICATE
///
/// A '#' begins a comment. A name may have several lines, so that a token can be replaced.
namespace quorate::inline v1::service {

/// A shorter token could be guessed. `quoratectl token` makes 64 hexadecimal digits.
inline constexpr std::size_t token_size_min = 32;
inline constexpr std::size_t token_size_max = 256;

struct access_entry {
    std::string name;
    right may = right::none;
    bool is_token = true;
    std::string credential;  ///< the token, or a name in a client certificate
    friend bool operator==(access_entry const&, access_entry const&) = default;
};

inline bool is_printable_word(std::string_view word) {
    return std::ranges::all_of(word, [](char c) { return '!' <= c && c <= '~'; });
}
/// Whether the text can be the name of a user.
inline bool is_user_name(std::string_view name) {
    return !name.empty() && name.size() <= 64 && !name.starts_with('#') && is_printable_word(name);
}

/// Compares in a time that depends only on the length of `given`. Each request runs this for each
/// token of the list, so it takes eight bytes at a time.
inline bool equals_secret(std::string_view given, std::string_view secret) {
    auto const other = given.size() == secret.size() ? secret : given;
    auto const word_at = [](std::string_view text, std::size_t at) {
        std::uint64_t word = 0;
        std::memcpy(&word, text.data() + at, sizeof word);
        return word;
    };
    std::uint64_t volatile differences = given.size() ^ secret.size();
    std::size_t at = 0;
    for (; at + 8 <= given.size(); at += 8)
        differences = differences | (word_at(given, at) ^ word_at(other, at));
    for (; at < given.size(); ++at)
        differences = differences | static_cast<unsigned char>(given[at] ^ other[at]);
    return differences == 0;
}

class access_list {
public:
    /// Null if no line has this token.
    access_entry const* find_token(std::string_view token) const {
        access_entry const* found = nullptr;
        for (auto const& e : entries_)
            if (e.is_token && equals_secret(token, e.credential)) found = &e;
        return found;
    }
    /// The line with the highest right among those for the names of a verified certificate. Null if
    /// there is none: the authority's signature alone gives no right
    /// (rule: certificates-give-no-right).
    access_entry const* find_certificate(std::span<std::string const> names) const {
        access_entry const* found = nullptr;
        for (auto const& e : entries_) {
            bool const is_named = std::ranges::find(names, e.credential) != names.end();
            if (!e.is_token && is_named && (!found || found->may < e.may)) found = &e;
        }
        return found;
    }
    std::span<access_entry const> entries() const { return entries_; }

    /// For a new text of the file that has a mistake. Removes each credential that the text lacks,
    /// and lowers the right of each that has a correct line with a lower one. Adds nothing.
    void revoke_missing(std::string_view text) {
        auto const lines = lines_of(text);
        for (auto& e : std::exchange(entries_, {})) {
            auto const line = std::ranges::find_if(
                lines, [&](text_line const& l) { return has_credential(l.words, e); });
            if (line == lines.end()) continue;
            if (access_list parsed; parsed.add(line->words).empty())
                e.may = std::min(e.may, parsed.entries_.front().may);
            entries_.push_back(std::move(e));
        }
    }

    /// Adds the words of a line. Returns what is wrong, or an empty string. The message repeats no
    /// word, because any word of a wrong line may be a token.
    std::string add(std::vector<std::string> const& words) {
        if (words.size() < 4 || (words[2] != "token" && words[2] != "certificate"))
            return "expected NAME RIGHT token TOKEN or NAME RIGHT certificate NAME; "
                   "quoratectl token prints such a line";
        if (!is_user_name(words[0]))
            return "the name must have at most 64 printable ASCII characters";
        auto const may = parse_right(words[1]);
        if (!may) return "the second word must be a right: read, write or admin";
        access_entry e{words[0], *may, words[2] == "token", words[3]};
        for (auto const& word : std::span{words}.subspan(4)) e.credential += " " + word;
        if (auto bad = refuse_credential(e); !bad.empty()) return bad;
        for (auto const& earlier : entries_) {
            if (earlier == e) return "";
            if (earlier.is_token == e.is_token && earlier.credential == e.credential)
                return "an earlier line has the same " + words[2] + ": remove one of the two";
        }
        entries_.push_back(std::move(e));
        return "";
    }

private:
    /// A token is recognized anywhere in a wrong line. A certificate's name might be a user's too.
    static bool has_credential(std::vector<std::string> const& words, access_entry const& e) {
        if (e.is_token) return std::ranges::find(words, e.credential) != words.end();
        std::string name;
        for (std::size_t i = 3; i < words.size(); ++i) name += (i == 3 ? "" : " ") + words[i];
        return name == e.credential;
    }
    static std::string refuse_credential(access_entry const& e) {
        auto const& text = e.credential;
        if (auto const odd = name_odd_character(text); !odd.empty() && e.is_token)
            return "the token contains " + odd + ": remove that character";
        if (text.starts_with('"') || text.starts_with('\'') || text.starts_with("\xE2\x80"))
            return "the token or certificate name begins with a quote: remove the quotes";
        bool const is_token = token_size_min <= text.size() && text.size() <= token_size_max &&
                              is_printable_word(text);
        if (is_token || !e.is_token) return "";
        return "a token must be one word of " + std::to_string(token_size_min) + " to " +
               std::to_string(token_size_max) + " ASCII characters; quoratectl token creates one";
    }

    std::vector<access_entry> entries_;
};

/// Parses the plain text of an access file. `name` is for the message. Errors: option_invalid.
inline failure parse_access(std::string const& name, std::string_view text, access_list& out) {
    access_list list;
    for (auto const& line : lines_of(text))
        if (auto const bad = list.add(line.words); !bad.empty())
            return {errc::option_invalid,
                    codecs::concat({name, ", line ", line.number, ": ", bad})};
    if (list.entries().empty())
        return {errc::option_invalid,
                name + " lists no users: add a line that quoratectl token NAME RIGHT prints"};
    out = std::move(list);
    return {};
}

/// The text of an access file that `read_access` has refused, if it can be read at all. Blocks.
inline std::optional<std::string> read_refused_access(std::string const& path) {
    std::error_code ec;
    std::string text;
    if (!std::filesystem::is_regular_file(codecs::to_path(path), ec) ||
        !read_text(path, text).empty())
        return std::nullopt;
    return text;
}

/// Reads an access file. Blocks. After an error, `out` is unchanged. Errors: option_invalid.
inline failure read_access(std::string const& path, access_list& out) {
    std::string text;
    if (auto bad = read_secret_text(path, text); !bad.empty())
        return {errc::option_invalid, std::move(bad)};
    return parse_access(path, text, out);
}

}  // namespace quorate::inline v1::service

#endif
