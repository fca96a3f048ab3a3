// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_TEXT_FILE_HPP
#define QUORATE_EXAMPLE_KV_TEXT_FILE_HPP

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <boost/locale/encoding_utf.hpp>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <istream>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>
#include "odd_characters.hpp"

/// Text that people write. The programs that save it add what nobody sees: a byte order mark,
/// carriage returns, two bytes for each character. A file must mean the same with and without that.
namespace kv {

/// Whether the text begins as UTF-16 does. Windows calls that "Unicode", and its PowerShell writes
/// it.
inline bool is_utf16(std::string_view text) {
    return text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
}

/// UTF-8 of such a text; empty if that is damaged.
inline std::string from_utf16(std::string_view text) {
    bool const is_little = text.front() == '\xFF';
    std::u16string units;
    for (std::size_t i = 2; i + 1 < text.size(); i += 2) {
        auto const low = static_cast<unsigned char>(text[is_little ? i : i + 1]);
        auto const high = static_cast<unsigned char>(text[is_little ? i + 1 : i]);
        units += static_cast<char16_t>(high << 8U | low);
    }
    try {
        return boost::locale::conv::utf_to_utf<char>(units, boost::locale::conv::stop);
    } catch (boost::locale::conv::conversion_error const&) {
        return "";
    }
}

/// Makes it UTF-8 without a byte order mark, and '\n' its only line end. Gives what is wrong;
/// empty if nothing is.
inline std::string make_plain(std::string& text) {
    if (is_utf16(text) && (text = from_utf16(text)).empty())
        return "this is no text, or damaged: save it as UTF-8";
    if (text.starts_with("\uFEFF")) text.erase(0, 3);
    if (text.ends_with('\x1A')) text.pop_back();  // so DOS ended a text
    boost::replace_all(text, "\r\n", "\n");
    std::ranges::replace(text, '\r', '\n');
    auto const zero = text.find('\0');
    if (zero == std::string::npos) return "";
    auto const line = 1 + std::count(text.begin(), text.begin() + static_cast<long>(zero), '\n');
    return "line " + std::to_string(line) +
           ": has a zero byte, so the file is damaged, or no UTF-8: save it as that";
}

/// Appends what is left of the stream; false if it cannot be read to its end.
inline bool read_rest(std::istream& in, std::string& text) {
    std::array<char, 65536> part;
    do {
        in.read(part.data(), part.size());
        text.append(part.data(), static_cast<std::size_t>(in.gcount()));
    } while (in);
    return !in.bad();
}

/// Reads a whole file that people write. Gives one line that says what is wrong; empty if nothing
/// is. (A stream of libc++ takes a failure for the end of the file.)
inline std::string read_text(std::string const& path, std::string& text) {
    constexpr std::size_t bytes_max = 1U << 20U;
    constexpr auto close = [](std::FILE* file) { std::fclose(file); };
    std::unique_ptr<std::FILE, decltype(close)> const file{std::fopen(path.c_str(), "rbe")};
    text.resize(bytes_max + 1);
    auto const size = file ? std::fread(text.data(), 1, text.size(), file.get()) : 0;
    if (!file || std::ferror(file.get()) != 0)
        return "cannot read " + path + ": " + std::generic_category().message(errno);
    text.resize(size);
    if (text.size() > bytes_max) return path + " has more than 1 MiB";
    auto const wrong = make_plain(text);
    return wrong.empty() ? "" : path + ": " + wrong;
}

/// What a line says, and which it is, from 1.
struct text_line {
    std::size_t number = 0;
    std::vector<std::string> words;
};

/// The lines that say something. A word that begins with '#' begins a comment.
inline std::vector<text_line> lines_of(std::string_view text) {
    std::vector<text_line> lines;
    std::istringstream in{with_plain_blanks(text)};
    std::size_t number = 0;
    for (std::string line; std::getline(in, line);) {
        text_line found{++number, {}};
        std::istringstream words{line};
        for (std::string word; words >> word && !word.starts_with('#');)
            found.words.push_back(std::move(word));
        if (!found.words.empty()) lines.push_back(std::move(found));
    }
    return lines;
}

}  // namespace kv

#endif
