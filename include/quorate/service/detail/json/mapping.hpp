// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_MAPPING_HPP
#define QUORATE_SERVICE_DETAIL_JSON_MAPPING_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/json/parser.hpp>
#include <quorate/service/detail/json/schema.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/json/value_reader.hpp>
#include <quorate/service/detail/json/value_writer.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/json/options.hpp>
#include <string>
#include <string_view>

/// Defines the functions that type.hpp declares.
namespace quorate::inline v1::service {

template <class>
failure read_json(std::string_view text, json_type const& type, void* value,
                  json_limits const& limits) {
    if (text.size() > limits.text_bytes_max)
        return {errc::request_too_large,
                codecs::concat({"the body has ", text.size(), " bytes, and the limit is ",
                                limits.text_bytes_max, ": send it in parts"})};
    json_token_list tokens;
    auto bad = parse_json(text, tokens, limits.tokens_max);
    json_value_reader in{tokens, limits.value_bytes_max, limits.lenient};
    if (!bad) bad = in.read_whole(type, value);
    bad.text = codecs::printable_utf8(bad.text);
    return bad;
}

template <class>
std::string write_json(json_type const& type, void const* value, json_integers integers) {
    json_writer out;
    json_value_writer{out, integers}.write(type, value);
    return out.take_value();
}

template <class>
std::string write_json_schema(json_type const& type, json_schema_for use) {
    json_components components{"#/$defs/"};
    json_writer out;
    out.begin_object().field("$schema", "https://json-schema.org/draft/2020-12/schema");
    out.key("allOf").begin_array().literal(components.schema(type, use)).end_array();
    components.write(out.key("$defs"));
    return out.end_object().take_value();
}

}  // namespace quorate::inline v1::service

#endif
