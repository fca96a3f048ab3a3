// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_WRITER_HPP
#define QUORATE_SERVICE_DETAIL_JSON_WRITER_HPP

#include <concepts>
#include <cstddef>
#include <optional>
#include <quorate/observers/detail/text.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// Writes JSON in one line. Any bytes may be given as text: the result is always valid JSON, which
/// the serializer of Boost.JSON does not promise (rule: text-stays-text).
class json_writer {
public:
    json_writer& begin_object() { return open('{'); }
    json_writer& end_object() { return close('}'); }
    json_writer& begin_array() { return open('['); }
    json_writer& end_array() { return close(']'); }
    /// Begins a member of an object; its value follows.
    json_writer& key(std::string_view name) {
        value(name);
        out_ += ':';
        needs_comma_ = false;
        return *this;
    }

    json_writer& value(std::string_view text) {
        begin_value();
        observers::append_json_string(out_, text);
        return *this;
    }
    json_writer& value(char const* text) { return value(std::string_view{text}); }
    json_writer& value(std::nullptr_t) { return literal("null"); }
    template <std::integral T>
    json_writer& value(T v) {
        if constexpr (std::same_as<T, bool>) return literal(v ? "true" : "false");
        else return literal(std::to_string(v));
    }
    /// Null if it is empty.
    template <class T>
    json_writer& value(std::optional<T> const& v) {
        return v ? value(*v) : value(nullptr);
    }

    template <class T>
    json_writer& field(std::string_view name, T const& v) {
        return key(name).value(v);
    }
    /// Null if the text is empty.
    json_writer& text_or_null(std::string_view name, std::string_view text) {
        return text.empty() ? field(name, nullptr) : field(name, text);
    }

    /// A value that is JSON already. It must not come from a user or a peer.
    json_writer& literal(std::string_view text) {
        begin_value();
        out_ += text;
        return *this;
    }

    /// The text, with a line end.
    std::string take() { return take_value() + "\n"; }
    /// The text, without a line end.
    std::string take_value() { return std::move(out_); }

private:
    void begin_value() {
        if (std::exchange(needs_comma_, true)) out_ += ',';
    }
    json_writer& open(char bracket) {
        literal({&bracket, 1});
        needs_comma_ = false;
        return *this;
    }
    json_writer& close(char bracket) {
        out_ += bracket;
        needs_comma_ = true;
        return *this;
    }

    std::string out_;
    bool needs_comma_ = false;
};

}  // namespace quorate::inline v1::service

#endif
