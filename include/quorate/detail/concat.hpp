// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_CONCAT_HPP
#define QUORATE_DETAIL_CONCAT_HPP

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace quorate::inline v1::codecs {

/// What `concat` puts together: characters, which it refers to, or a number.
class text_part {
public:
    text_part(char const* text) : text_part{std::string_view{text}} {}
    text_part(std::string const& text) : text_part{std::string_view{text}} {}
    text_part(std::string_view text)
        : text_{text.empty() ? "" : text.data()}, value_{text.size()} {}
    /// Not negative.
    template <std::integral Number>
    text_part(Number number) : value_{static_cast<std::uint64_t>(number)} {}

    void append_to(std::string& out) const {
        if (text_) out.append(text_, value_);
        else out += std::to_string(value_);
    }

private:
    char const* text_ = nullptr;  ///< none: a number
    std::uint64_t value_;         ///< it, or the size of the text
};

/// One text of these parts. Reports and errors are put together by it, and not by a chain of `+`:
/// the compiler unfolds each link of such a chain, which is four times the code.
[[gnu::cold]] inline std::string concat(std::initializer_list<text_part> parts) {
    std::string out;
    for (text_part const& part : parts) part.append_to(out);
    return out;
}

}  // namespace quorate::inline v1::codecs

#endif
