// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_MESSAGE_JSON_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_MESSAGE_JSON_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/service/detail/admin/payloads.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/type_of.hpp>
#include <quorate/service/detail/json/value_writer.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <span>
#include <string>
#include <string_view>

/// Writes the structs of payloads.hpp, with the code of `to_json`. Pure.
namespace quorate::inline v1::service {

using json_tokens = std::span<json_token const>;

/// The header field by which a request names the only node or host that may execute it.
inline constexpr char const* server_field = "Target-Node-ID";

/// Whether the field is an empty optional.
inline bool is_null(json_type const& type, void const* field) {
    bool is_empty = type.form == json_form::optional;
    if (is_empty) type.each(field, [&](std::size_t, void const*) { return is_empty = false; });
    return is_empty;
}

/// Writes the fields into an open object. If `omits(name)`, an empty field is absent, and not null.
template <class Message, class Omits>
json_writer& write_fields(json_writer& out, Message const& m, Omits omits) {
    auto const& type = json_type_of<Message>;
    type.each(&m, [&](std::size_t i, void const* field) {
        if (is_null(*type.parts[i], field) && omits(type.names[i])) return true;
        json_value_writer{out.key(type.names[i]), json_integers::numbers, true}.write(
            *type.parts[i], field);
        return true;
    });
    return out;
}
inline bool omit_nulls(std::string_view) { return true; }

template <class Message>
json_writer& write_object(json_writer& out, Message const& m) {
    json_value_writer{out, json_integers::numbers, true}.write(json_type_of<Message>, &m);
    return out;
}

inline payloads::text text_or_null(std::string_view text) {
    return text.empty() ? std::nullopt : payloads::text{text};
}
/// Null for an id or a count that is zero.
inline payloads::number number_or_null(std::uint64_t n) {
    return n == 0 ? std::nullopt : payloads::number{n};
}

}  // namespace quorate::inline v1::service

#endif
