// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_TEXT_TEXT_FILE_HPP
#define QUORATE_NODE_DETAIL_TEXT_TEXT_FILE_HPP

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <istream>
#include <memory>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

/// Text files that people write. Editors add invisible things to them: a byte order mark, carriage
/// returns, two bytes for each character. A file must mean the same with and without those.
namespace quorate::inline v1::service {

/// Whether the text begins with a byte order mark of UTF-16, as the output of PowerShell does.
inline bool is_utf16(std::string_view text) {
    return text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
}

/// Converts UTF-16 with a byte order mark to UTF-8. Empty if a surrogate lacks its partner.
inline std::string from_utf16(std::string_view text) {
    bool const is_little = text.front() == '\xFF';
    std::u16string units;
    bool needs_low_surrogate = false;
    for (std::size_t i = 2; i + 1 < text.size(); i += 2) {
        auto const low = static_cast<unsigned char>(text[is_little ? i : i + 1]);
        auto const high = static_cast<unsigned char>(text[is_little ? i + 1 : i]);
        if (((high & 0xFCU) == 0xDC) != needs_low_surrogate) return "";
        needs_low_surrogate = (high & 0xFCU) == 0xD8;
        units += static_cast<char16_t>(high << 8U | low);
    }
    // This is the only conversion of the standard library that is not deprecated.
    return needs_low_surrogate ? "" : codecs::from_path(std::filesystem::path{units});
}

/// Converts the text to UTF-8 without a byte order mark, with '\n' as its only line end. Returns
/// what is wrong, or an empty string.
inline std::string make_plain(std::string& text) {
    if (is_utf16(text) && (text = from_utf16(text)).empty())
        return "the file is damaged or is not text: save it as UTF-8";
    if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
    if (text.ends_with('\x1A')) text.pop_back();  // the end-of-file mark of DOS
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i)
        if (text[i] != '\r') plain += text[i];
        else if (text[i + 1] != '\n') plain += '\n';
    text = std::move(plain);
    auto const zero = text.find('\0');
    if (zero == std::string::npos) return "";
    auto const line = 1 + std::ranges::count(std::string_view{text}.substr(0, zero), '\n');
    return "line " + std::to_string(line) +
           ": has a zero byte, so the file is damaged or is not UTF-8: save it as UTF-8";
}

/// Appends the rest of the stream. False if it cannot be read to its end.
inline bool read_rest(std::istream& in, std::string& text) {
    std::array<char, 65536> part;
    do {
        in.read(part.data(), part.size());
        text.append(part.data(), static_cast<std::size_t>(in.gcount()));
    } while (in);
    return !in.bad();
}

/// Null after an error, which is in errno. Child processes do not inherit the file.
inline std::FILE* open_for_reading(std::string const& path) {
#ifdef _WIN32
    return ::_wfopen(codecs::to_path(path).c_str(), L"rbN");
#else
    return std::fopen(path.c_str(), "rbe");
#endif
}

/// Reads a text file of at most 1 MiB and makes it plain. Returns one line that says what is wrong,
/// or an empty string. (A stream of libc++ would take a read error for the end of the file.)
inline std::string read_text(std::string const& path, std::string& text) {
    constexpr std::size_t bytes_max = 1U << 20U;
    constexpr auto close = [](std::FILE* file) { std::fclose(file); };
    text.resize(bytes_max + 1);
    std::unique_ptr<std::FILE, decltype(close)> const file{open_for_reading(path)};
    auto const size = file ? std::fread(text.data(), 1, text.size(), file.get()) : 0;
    if (!file || std::ferror(file.get()) != 0)
        return "cannot read " + path + ": " + std::generic_category().message(errno);
    text.resize(size);
    if (text.size() > bytes_max)
        return path + " has more than 1 MiB, which is the limit: is it the right file?";
    auto const wrong = make_plain(text);
    return wrong.empty() ? "" : path + ": " + wrong;
}

/// The same for a file with secrets, which is refused if all users have access to it
/// (rule: secrets-are-private). Its group may read it, so that a server need not own it. On
/// Windows, permissions are not checked.
inline std::string read_secret_text(std::string const& path, std::string& text) {
    std::error_code ec;
    auto const status = std::filesystem::status(codecs::to_path(path), ec);
    if (!std::filesystem::is_regular_file(status))
        return path + " is not a file" + (ec ? ": " + ec.message() : "");
#ifndef _WIN32
    using std::filesystem::perms;
    if ((status.permissions() & perms::others_all) != perms::none)
        return path + " is open to other users of this host: chmod 600 " + path +
               ", or 640 if its group is the server's";
#endif
    return read_text(path, text);
}

/// The words of a line, and its number from 1.
struct text_line {
    std::size_t number = 0;
    std::vector<std::string> words;
};

/// Splits the text into lines and words, without blank lines. A word that begins with '#' begins a
/// comment.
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

}  // namespace quorate::inline v1::service

#endif
