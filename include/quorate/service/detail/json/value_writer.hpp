// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_VALUE_WRITER_HPP
#define QUORATE_SERVICE_DETAIL_JSON_VALUE_WRITER_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/service/detail/json/numbers.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/text/base64.hpp>
#include <quorate/service/detail/text/escape.hpp>
#include <quorate/service/json/options.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>

/// Writes a value as JSON, by the description of its type (doc/commands.md has the table).
namespace quorate::inline v1::service {

/// Whether `to_json` writes this integer or enum as a string.
inline bool is_written_as_text(json_type const& type, json_integers integers) {
    return integers == json_integers::text && type.size == 8;
}

class json_value_writer {
public:
    /// `out` must outlive this. `is_for_people`: a string stays a string even if it is not UTF-8,
    /// and loses its invalid bytes.
    json_value_writer(json_writer& out, json_integers integers, bool is_for_people = false)
        : out_{out}, integers_{integers}, is_for_people_{is_for_people} {}

    void write(json_type const& type, void const* value) {
        switch (type.form) {
            case json_form::boolean: out_.value(type.get_number(value) != 0); break;
            case json_form::integer:
            case json_form::enumeration: write_integer(type, type.get_number(value)); break;
            case json_form::floating: write_floating(type, type.get_number(value)); break;
            case json_form::text:
            case json_form::bytes: write_bytes(type, type.get_bytes(value)); break;
            case json_form::uuid: write_uuid(type, value); break;
            case json_form::object:
            case json_form::variant: write_members(type, value); break;
            case json_form::tuple:
            case json_form::array:
            case json_form::list:
            case json_form::set: write_elements(type, value); break;
            case json_form::since:
                type.each(value, [&](std::size_t, void const* part) {
                    write(*type.parts[0], part);
                    return true;
                });
                break;
            case json_form::map: write_map(type, value); break;
            case json_form::optional: write_optional(type, value); break;
        }
    }

private:
    static bool is_utf8(std::string_view text) { return utf8_prefix_size(text) == text.size(); }

    void write_integer(json_type const& type, std::uint64_t bits) {
        for (std::size_t i = 0; i < type.values.size(); ++i)
            if (type.values[i] == bits) return static_cast<void>(out_.value(type.names[i]));
        auto const digits = integer_text(bits, type.range);
        if (is_written_as_text(type, integers_)) out_.value(digits);
        else out_.literal(digits);
    }

    void write_floating(json_type const& type, std::uint64_t bits) {
        floating_format const format{type.size};
        if (format.is_finite(bits)) out_.literal(floating_text(bits, format));
        else out_.value(floating_name(bits, format));
    }
    void write_bytes(json_type const& type, std::string_view bytes) {
        if (type.form == json_form::text && (is_for_people_ || is_utf8(bytes))) out_.value(bytes);
        else out_.begin_object().field("base64", to_base64(bytes)).end_object();
    }
    void write_uuid(json_type const& type, void const* value) {
        incarnation id;
        type.each(value, [&](std::size_t index, void const* half) {
            (index == 0 ? id.high : id.low) = type.parts[index]->get_number(half);
            return true;
        });
        out_.value(id ? to_text(id) : std::string(32, '0'));
    }
    void write_members(json_type const& type, void const* value) {
        out_.begin_object();
        type.each(value, [&](std::size_t index, void const* part) {
            auto const& member = *type.parts[index];
            if (member.is_hidden || (member.form == json_form::since && !member.get_number(part)))
                return true;
            out_.key(type.names[index]);
            write(member, part);
            return true;
        });
        out_.end_object();
    }
    void write_elements(json_type const& type, void const* value) {
        out_.begin_array();
        type.each(value, [&](std::size_t index, void const* part) {
            write(*type.parts[index], part);
            return true;
        });
        out_.end_array();
    }
    void write_optional(json_type const& type, void const* value) {
        bool is_empty = true;
        type.each(value, [&](std::size_t, void const* part) {
            is_empty = false;
            if (wraps_its_value(type)) write_elements(type, value);
            else write(*type.parts[0], part);
            return true;
        });
        if (is_empty) out_.value(nullptr);
    }
    void write_map(json_type const& type, void const* value) {
        auto const& key_type = *type.parts[0];
        bool is_object = key_type.form == json_form::text;
        if (is_object)
            type.each(value, [&](std::size_t index, void const* part) {
                return is_object = index == 1 || is_utf8(key_type.get_bytes(part));
            });
        is_object ? out_.begin_object() : out_.begin_array();
        type.each(value, [&](std::size_t index, void const* part) {
            if (!is_object && index == 0) out_.begin_array();
            if (is_object && index == 0) out_.key(key_type.get_bytes(part));
            else write(*type.parts[index], part);
            if (!is_object && index == 1) out_.end_array();
            return true;
        });
        is_object ? out_.end_object() : out_.end_array();
    }

    json_writer& out_;
    json_integers integers_;
    bool is_for_people_;
};

}  // namespace quorate::inline v1::service

#endif
