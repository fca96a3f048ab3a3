// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_INLINE_WORDS_HPP
#define QUORATE_EXAMPLE_KV_INLINE_WORDS_HPP

#include <cstdint>
#include <optional>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <vector>

/// The words of a command that a person types in a terminal: `SET greeting "say \"hello\""`. The
/// rules are those of Redis. Blanks separate words. Double quotes know \" \\ \n \r \t \b \a and
/// \x41, single quotes know \'. A closing quote ends its word.
namespace kv {

class inline_words {
public:
    explicit inline_words(std::string_view line) : rest_{line} {}

    /// Goes to the next word; false if there is none.
    bool find() {
        while (!rest_.empty() && is_blank(rest_.front())) rest_.remove_prefix(1);
        return !rest_.empty();
    }
    /// False if a quote is not closed, or if text stands right behind it.
    bool take(std::string& word) {
        while (!rest_.empty() && !is_blank(rest_.front())) {
            char const c = next();
            if (c == '"' || c == '\'') return take_quoted(c, word);
            word += c;
        }
        return true;
    }

private:
    static bool is_blank(char c) { return c == ' ' || ('\t' <= c && c <= '\r'); }

    char next() {
        char const c = rest_.front();
        rest_.remove_prefix(1);
        return c;
    }
    bool take_quoted(char quote, std::string& word) {
        while (!rest_.empty()) {
            char const c = next();
            if (c == quote) return rest_.empty() || is_blank(rest_.front());
            if (c != '\\' || rest_.empty()) word += c;
            else if (quote == '"') word += escaped();
            else word += rest_.front() == '\'' ? next() : c;
        }
        return false;
    }
    char escaped() {
        char const c = next();
        switch (c) {
            case 'n': return '\n';
            case 'r': return '\r';
            case 't': return '\t';
            case 'b': return '\b';
            case 'a': return '\a';
            case 'x': return hexadecimal().value_or(c);
            default: return c;
        }
    }
    std::optional<char> hexadecimal() {
        auto const value = quorate::service::parse_digits<std::uint8_t>(rest_.substr(0, 2), 16);
        if (!value || rest_.size() < 2) return std::nullopt;
        rest_.remove_prefix(2);
        return static_cast<char>(*value);
    }

    std::string_view rest_;
};

/// All words of the line; nothing if its quotes are not balanced.
inline std::optional<std::vector<std::string>> split_inline(std::string_view line) {
    std::vector<std::string> words;
    inline_words in{line};
    while (in.find())
        if (!in.take(words.emplace_back())) return std::nullopt;
    return words;
}

}  // namespace kv

#endif
