// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_HTML_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_HTML_HPP

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <quorate/service/detail/text/escape.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// Not constexpr: a call is a compiler error that names the mistake.
inline void html_pattern_needs_one_value_for_each_placeholder() {}

/// Markup that is known at compile time, with `Count` placeholders "{}". Each placeholder must be
/// in the content of an element or in a quoted attribute.
template <std::size_t Count>
struct html_pattern {
    consteval html_pattern(char const* literal) : text{literal} {
        std::size_t found = 0;
        for (std::size_t i = 1; i < text.size(); ++i)
            if (text[i - 1] == '{' && text[i] == '}') ++found;
        if (found != Count) html_pattern_needs_one_value_for_each_placeholder();
    }
    std::string_view text;
};

/// A piece of HTML or SVG. Markup can come only from a constant, and every string that is inserted
/// is escaped, so text from a peer or a user cannot become markup (rule: text-stays-text).
class html {
public:
    html() = default;
    /// Replaces each "{}" by the next value: a string, an integer, or another `html`.
    template <class... Values>
    explicit html(html_pattern<sizeof...(Values)> pattern, Values const&... values) {
        fill(pattern.text, {markup_of(values)...});
    }

    html& operator+=(html const& other) {
        markup_ += other.markup_;
        return *this;
    }
    bool empty() const { return markup_.empty(); }
    std::string const& markup() const { return markup_; }

private:
    static std::string markup_of(html const& piece) { return piece.markup_; }
    static std::string markup_of(std::string_view text) { return html_text(text); }
    static std::string markup_of(std::integral auto number) { return std::to_string(number); }

    void fill(std::string_view pattern, std::initializer_list<std::string> values) {
        for (auto const& value : values) {
            auto const at = pattern.find("{}");
            markup_.append(pattern.substr(0, at)).append(value);
            pattern.remove_prefix(at + 2);
        }
        markup_.append(pattern);
    }

    std::string markup_;
};

/// An item of a list of facts. `style` is "", "half" or "whole". `value` is what `html` can insert.
template <class Value>
html fact(char const* style, char const* name, Value const& value) {
    return html{"<div class='{}'><dt>{}</dt><dd>{}</dd></div>", style, name, value};
}

}  // namespace quorate::inline v1::service

#endif
