// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_SCHEMA_HPP
#define QUORATE_SERVICE_DETAIL_JSON_SCHEMA_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <quorate/service/detail/json/numbers.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/json/value_writer.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/json/options.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Generates JSON Schema 2020-12, the dialect of OpenAPI 3.1, from the descriptions of types. Pure.
namespace quorate::inline v1::service {

/// A regular expression for the decimals from 1 to `most`, without leading zeros.
[[gnu::cold]] inline std::string positive_pattern(std::uint64_t most) {
    auto const limit = std::to_string(most);
    std::string out = limit;
    if (limit.size() > 1) out += codecs::concat({"|[1-9][0-9]{0,", limit.size() - 2, "}"});
    // Those of the same length that first differ from the limit in digit i.
    for (std::size_t i = 0; i < limit.size(); ++i) {
        int const low = i == 0 ? 1 : 0;
        int const high = limit[i] - '0' - 1;
        if (low <= high)
            out += codecs::concat({"|", limit.substr(0, i), "[", low, "-", high, "][0-9]{",
                                   limit.size() - i - 1, "}"});
    }
    return out;
}

/// Matches exactly the strings that `integer_of_string` accepts.
inline std::string integer_pattern(json_range range) {
    auto const lowest = 0 - static_cast<std::uint64_t>(range.least);
    return codecs::concat({"^(0|", positive_pattern(range.most),
                           lowest == 0 ? "" : "|-(" + positive_pattern(lowest) + ")", ")$"});
}

/// Matches exactly what `to_base64` writes for so many bytes, or for `json_type::any_size`.
inline std::string base64_pattern(std::size_t size) {
    constexpr std::string_view tails[] = {
        "", "[A-Za-z0-9+/][AQgw]==", "[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]="};
    if (size == json_type::any_size)
        return codecs::concat({"^([A-Za-z0-9+/]{4})*(", tails[1], "|", tails[2], ")?$"});
    return codecs::concat({"^[A-Za-z0-9+/]{", size / 3 * 4, "}", tails[size % 3], "$"});
}

/// Collects the named schemas of a document. Structs, enums, types with the hook, numbers and
/// strings get names: `take` for input, `take-output` and `take-output-text`. If two different
/// schemas would get one name, the later one is `take-2`.
class json_components {
public:
    /// `prefix` is where the document has the components: "#/$defs/", or for OpenAPI
    /// "#/components/schemas/".
    explicit json_components(std::string prefix) : prefix_{std::move(prefix)} {}

    /// Returns the schema of the type as JSON, and adds the components to which it refers.
    std::string schema(json_type const& type, json_schema_for use) {
        use_ = use;
        return describe(type);
    }

    /// Adds a schema that describes no C++ type, and returns a reference to it.
    std::string add(std::string_view name, std::string const& schema) {
        use_ = json_schema_for::input;
        return named(name, schema);
    }

    /// Writes an object with all components.
    void write(json_writer& out) const {
        out.begin_object();
        for (auto const& c : components_) out.key(c.name).literal(c.schema);
        out.end_object();
    }

private:
    struct component {
        std::string name;
        std::string schema;
    };

    bool is_input() const { return use_ == json_schema_for::input; }
    json_integers integers() const {
        return use_ == json_schema_for::output_text_integers ? json_integers::text
                                                             : json_integers::numbers;
    }

    [[gnu::cold]] std::string describe(json_type const& type) {
        switch (type.form) {
            case json_form::boolean: return R"({"type":"boolean"})";
            case json_form::integer: return with_unit(type, integer(type));
            case json_form::enumeration: return named(type.name, enumeration(type));
            case json_form::floating: return with_unit(type, floating(type));
            case json_form::text:
                return named("string", any_of({R"({"type":"string"})", bytes(type)}));
            case json_form::bytes:
                return type.size == json_type::any_size ? named(type.name, bytes(type))
                                                        : bytes(type);
            case json_form::uuid:
                return matching(is_input() ? "^[0-9a-fA-F]{32}$" : "^[0-9a-f]{32}$");
            case json_form::object: return named(type.name, object(type.names, type.parts));
            case json_form::since: return describe(*type.parts[0]);
            case json_form::tuple: return tuple(type.parts);
            case json_form::array:
            case json_form::list:
            case json_form::set: return elements(type, describe(*type.parts[0]));
            case json_form::map: return map(type);
            case json_form::optional:
                return any_of({R"({"type":"null"})", wraps_its_value(type)
                                                         ? tuple(type.parts)
                                                         : describe(*type.parts[0])});
            case json_form::variant: break;
        }
        return variant(type);
    }

    /// Makes the schema a component, and returns a reference to it.
    [[gnu::cold]] std::string named(std::string_view type_name, std::string const& schema) {
        std::string stem;
        for (char const c : type_name) stem += is_json_name_character(c) ? c : '_';
        if (!is_input()) stem += integers() == json_integers::text ? "-output-text" : "-output";
        auto name = stem;
        for (int number = 2;; name = codecs::concat({stem, "-", number++})) {
            auto const found = std::ranges::find(components_, name, &component::name);
            if (found != components_.end() && found->schema != schema) continue;
            if (found == components_.end()) components_.push_back({name, schema});
            return json_writer{}
                .begin_object()
                .field("$ref", prefix_ + name)
                .end_object()
                .take_value();
        }
    }

    static json_writer begin(std::string_view json_kind) {
        json_writer out;
        out.begin_object().field("type", json_kind);
        return out;
    }
    static std::string end(json_writer& out) { return out.end_object().take_value(); }
    static std::string any_of(std::initializer_list<std::string_view> schemas) {
        json_writer out;
        out.begin_object().key("anyOf").begin_array();
        for (auto const schema : schemas) out.literal(schema);
        return end(out.end_array());
    }
    static std::string matching(std::string_view pattern) {
        return end(begin("string").field("pattern", pattern));
    }

    static std::string with_unit(json_type const& type, std::string const& schema) {
        if (type.unit_numerator == 0) return schema;
        std::string unit{json_unit_name(type.unit_numerator, type.unit_denominator)};
        if (unit == "duration")
            unit = codecs::concat(
                {"units of ", type.unit_numerator, "/", type.unit_denominator, " seconds"});
        if (type.name == "time_point") unit += " since the epoch of the clock";
        json_writer out;
        out.begin_object().field("description", unit);
        return end(out.key("allOf").begin_array().literal(schema).end_array());
    }

    std::string integer(json_type const& type) {
        auto const number = end(
            begin("integer").field("minimum", type.range.least).field("maximum", type.range.most));
        auto const text = matching(integer_pattern(type.range));
        auto const name = json_integer_name(type.range);
        if (is_input()) return named(name, any_of({number, text}));
        return named(name, is_written_as_text(type, integers()) ? text : number);
    }

    /// All numbers that the enum accepts, if it refuses some and they can be listed.
    static std::optional<std::vector<std::uint64_t>> known_values(json_type const& type) {
        if (type.size > 2) return std::nullopt;
        std::vector<std::uint64_t> known;
        bool refuses = false;
        for (auto n = type.range.least; n <= static_cast<std::int64_t>(type.range.most); ++n) {
            auto const bits = static_cast<std::uint64_t>(n);
            if (type.accepts(bits)) known.push_back(bits);
            else refuses = true;
        }
        return refuses ? std::optional{known} : std::nullopt;
    }
    [[gnu::cold]] std::string enumeration(json_type const& type) {
        auto const known = known_values(type);
        if (!known && type.names.empty()) return integer(type);
        json_writer out;
        out.begin_object().key("enum").begin_array();
        for (std::size_t i = 0; i < type.names.size(); ++i) {
            auto const earlier = type.values.first(i);
            bool const is_alias = std::ranges::find(earlier, type.values[i]) != earlier.end();
            if (type.accepts(type.values[i]) && (is_input() || !is_alias)) out.value(type.names[i]);
        }
        if (!known) return any_of({end(out.end_array()), integer(type)});
        for (auto const bits : *known) {
            auto const digits = integer_text(bits, type.range);
            if (is_input()) out.literal(digits).value(digits);
            else if (std::ranges::find(type.values, bits) == type.values.end()) out.literal(digits);
        }
        return end(out.end_array());
    }

    [[gnu::cold]] std::string floating(json_type const& type) {
        // The bound of a float is the largest number of 17 digits that is not rounded to infinity.
        constexpr std::string_view of_float =
            R"({"type":"number","minimum":-3.4028235677973366e38,)"
            R"("maximum":3.4028235677973366e38})";
        constexpr std::string_view of_double =
            R"({"type":"number","minimum":-1.7976931348623157e308,)"
            R"("maximum":1.7976931348623157e308})";
        return named(type.size == 4 ? "float" : "double",
                     any_of({type.size == 4 ? of_float : of_double,
                             R"({"enum":["NaN","Infinity","-Infinity"]})"}));
    }

    static std::string bytes(json_type const& type) {
        auto out = begin("object");
        out.key("properties").begin_object();
        out.key("base64").literal(matching(base64_pattern(type.size))).end_object();
        out.key("required").begin_array().value("base64").end_array();
        return end(out.field("additionalProperties", false));
    }

    /// An optional field of a struct may be absent from input, and a `since` field also from
    /// output. A later release may add fields to output.
    [[gnu::cold]] std::string object(std::span<std::string_view const> names,
                                     std::span<json_type const* const> fields,
                                     bool is_alternative = false) {
        auto out = begin("object");
        out.key("properties").begin_object();
        for (std::size_t i = 0; i < names.size(); ++i)
            if (!fields[i]->is_hidden) out.key(names[i]).literal(describe(*fields[i]));
        out.end_object().key("required").begin_array();
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (fields[i]->is_hidden || fields[i]->form == json_form::since) continue;
            if (is_alternative || !is_input() || fields[i]->form != json_form::optional)
                out.value(names[i]);
        }
        out.end_array();
        if (is_alternative || is_input()) out.field("additionalProperties", false);
        return end(out);
    }
    std::string variant(json_type const& type) {
        json_writer out;
        out.begin_object().key("oneOf").begin_array();
        for (std::size_t i = 0; i < type.parts.size(); ++i)
            if (!type.parts[i]->is_hidden)
                out.literal(object(type.names.subspan(i, 1), type.parts.subspan(i, 1), true));
        return end(out.end_array());
    }

    std::string tuple(std::span<json_type const* const> parts) {
        auto out = begin("array");
        if (!parts.empty()) {
            out.key("prefixItems").begin_array();
            for (auto const* const part : parts) out.literal(describe(*part));
            out.end_array();
        }
        return end(out.field("minItems", parts.size()).field("maxItems", parts.size()));
    }
    static std::string elements(json_type const& type, std::string const& element) {
        auto out = begin("array");
        out.key("items").literal(element);
        if (type.form == json_form::array)
            out.field("minItems", type.size).field("maxItems", type.size);
        else if (type.form != json_form::list) out.field("uniqueItems", true);
        return end(out);
    }
    std::string map(json_type const& type) {
        auto pairs = elements(type, tuple(type.parts));
        if (type.parts[0]->form != json_form::text) return pairs;
        auto out = begin("object");
        out.key("additionalProperties").literal(describe(*type.parts[1]));
        return any_of({end(out), pairs});
    }

    std::string prefix_;
    json_schema_for use_ = json_schema_for::input;
    std::vector<component> components_;
};

}  // namespace quorate::inline v1::service

#endif
