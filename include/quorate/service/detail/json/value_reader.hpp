// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_VALUE_READER_HPP
#define QUORATE_SERVICE_DETAIL_JSON_VALUE_READER_HPP

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/json/numbers.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/text/base64.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads tokens into a value, by the description of its type (doc/commands.md has the table). Pure.
namespace quorate::inline v1::service {

/// Each private function that returns a bool returns false after an error, and nothing is read
/// after that. The tokens are balanced, so `at_` stays in range. The type bounds the recursion.
class json_value_reader {
    using enum json_token::kind;

public:
    /// The tokens are those of one whole JSON value, and must outlive this. See `json_limits`.
    json_value_reader(std::span<json_token const> tokens, std::size_t value_bytes_max,
                      bool is_lenient = false)
        : tokens_{tokens},
          bytes_max_{value_bytes_max},
          bytes_left_{value_bytes_max},
          is_lenient_{is_lenient} {}

    /// Call it once. After an error, the value is valid but unspecified. Errors: request_invalid,
    /// request_too_large.
    failure read_whole(json_type const& type, void* value) {
        if (read(type, value)) return {};
        if (path_.starts_with('.')) path_.erase(0, 1);
        return {error_.code, (path_.empty() ? "the body" : path_) + ": " + error_.text};
    }

private:
    /// What a set or map allocates for an element, besides the element.
    static constexpr std::size_t node_bytes = 48;

    bool read(json_type const& type, void* value) {
        if (!allocate(type.empty_memory, 1)) return false;
        switch (type.form) {
            case json_form::boolean: return read_boolean(type, value);
            case json_form::integer:
            case json_form::enumeration: return read_integer(type, value);
            case json_form::floating: return read_floating(type, value);
            case json_form::text:
            case json_form::bytes: return read_bytes(type, value);
            case json_form::uuid: return read_uuid(type, value);
            case json_form::object: return read_object(type, value);
            case json_form::since: return read_part(type, value, 1);
            case json_form::tuple: return read_tuple(type, value);
            case json_form::array:
            case json_form::list:
            case json_form::set: return read_elements(type, value);
            case json_form::map: return read_map(type, value);
            case json_form::optional: return read_optional(type, value);
            case json_form::variant: break;
        }
        return read_variant(type, value);
    }

    bool read_boolean(json_type const& type, void* value) {
        if (token().is != boolean) return expected("true or false");
        type.set_number(value, token().text == "true" ? 1 : 0);
        return advance();
    }

    bool read_integer(json_type const& type, void* value) {
        std::optional<std::uint64_t> bits;
        if (token().is == number) bits = integer_of_number(token().text, type.range);
        if (token().is == string) {
            auto const index = index_of(type, token().text);
            bits = index ? type.values[*index] : integer_of_string(token().text, type.range);
        }
        bool const is_enum = type.form == json_form::enumeration;
        if (bits && (!is_enum || type.accepts(*bits))) {
            type.set_number(value, *bits);
            return advance();
        }
        if (bits) return expected("a known value of " + std::string{type.name});
        if (!type.names.empty()) return expected("one of " + listed(type));
        return expected(codecs::concat(
            {"an integer from ", std::to_string(type.range.least), " to ", type.range.most}));
    }

    bool read_floating(json_type const& type, void* value) {
        floating_format const format{type.size};
        std::optional<std::uint64_t> bits;
        if (token().is == number) bits = floating_of_number(token().text, format);
        if (token().is == string) bits = floating_of_name(token().text, format);
        if (!bits)
            return expected(
                codecs::concat({"a number that fits a ", format.is_float ? "float" : "double",
                                R"(, "NaN", "Infinity" or "-Infinity")"}));
        type.set_number(value, *bits);
        return advance();
    }

    bool read_bytes(json_type const& type, void* value) {
        bool const is_text = type.form == json_form::text;
        if (is_text && token().is == string) return store(type, value, token().text) && advance();
        if (token().is != begin_object || count() != 1 || tokens_[at_ + 1].text != "base64")
            return expected(is_text ? R"(a string or {"base64": "..."})" : R"({"base64": "..."})");
        at_ += 2;
        auto const bytes = from_canonical_base64(token().text);
        if (token().is != string || !bytes)
            return expected("standard base64 with padding and without line breaks");
        at_ += 2;
        return store(type, value, *bytes);
    }
    bool store(json_type const& type, void* value, std::string_view bytes) {
        if (!allocate(bytes.size(), 1)) return false;
        if (type.set_bytes(value, bytes)) return true;
        if (type.size == json_type::any_size)
            return fail(codecs::concat({"the bytes are not a valid ", type.name}));
        return fail(codecs::concat({"expected ", type.size, " bytes, got ", bytes.size()}));
    }

    bool read_uuid(json_type const& type, void* value) {
        auto const text = token().text;
        if (token().is != string || text.size() != 32 ||
            text.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos)
            return expected("a string of 32 hexadecimal digits");
        auto const read_half = [&](std::size_t index, void* half) {
            std::uint64_t bits = 0;
            std::from_chars(text.data() + 16 * index, text.data() + 16 * (index + 1), bits, 16);
            type.parts[index]->set_number(half, bits);
            return true;
        };
        return type.fill(value, 0, read_half) && type.fill(value, 1, read_half) && advance();
    }

    /// Reads field or alternative `n`, or the `n` values of an optional.
    bool read_part(json_type const& type, void* value, std::size_t n) {
        return type.fill(value, n, [&](std::size_t index, void* part) {
            return read(*type.parts[index], part);
        });
    }

    bool read_object(json_type const& type, void* value) {
        if (token().is != begin_object) return expected("an object");
        std::vector<bool> seen(type.names.size());
        for (advance(); token().is == key;) {
            auto const index = index_of(type, token().text);
            if (!index && is_lenient_) {
                at_ += 1 + first_value(tokens_.subspan(at_ + 1)).size();
                continue;
            }
            if (!index)
                return fail("unknown field " + in_quotes(token().text) + "; expected " +
                            (listed(type).empty() ? "no fields" : "one of " + listed(type)));
            if (seen[*index]) return fail("is given twice") || within(type.names[*index]);
            seen[*index] = true;
            advance();
            if (!read_part(type, value, *index)) return within(type.names[*index]);
        }
        for (std::size_t i = 0; i < seen.size(); ++i) {
            auto const& field = *type.parts[i];
            if (seen[i] || is_lenient_ || field.is_hidden) continue;
            if (field.form != json_form::optional && field.form != json_form::since)
                return fail("is missing") || within(type.names[i]);
            // Absent means null or T{}, even if the field has a default member initializer.
            type.fill(value, i, [&](std::size_t, void* part) { return read_part(field, part, 0); });
        }
        return advance();
    }

    bool read_variant(json_type const& type, void* value) {
        if (token().is != begin_object || count() != 1)
            return expected("an object with exactly one of the fields " + listed(type));
        advance();
        auto const index = index_of(type, token().text);
        if (!index)
            return fail("unknown alternative " + in_quotes(token().text) + "; expected one of " +
                        listed(type));
        advance();
        return read_part(type, value, *index) ? advance() : within(type.names[*index]);
    }

    bool read_optional(json_type const& type, void* value) {
        if (token().is == null) return read_part(type, value, 0) && advance();
        if (!wraps_its_value(type)) return read_part(type, value, 1);
        if (token().is != begin_array || count() != 1)
            return expected("null or an array of 1 element");
        advance();
        return read_part(type, value, 1) ? advance() : within(std::size_t{0});
    }

    bool enter_array_of(std::size_t size) {
        if (token().is == begin_array && count() == size) return advance();
        return expected("an array of " + counted(size, "element"));
    }
    bool read_tuple(json_type const& type, void* value) {
        if (!enter_array_of(type.parts.size())) return false;
        for (std::size_t i = 0; i < type.parts.size(); ++i)
            if (!read_part(type, value, i)) return within(i);
        return advance();
    }

    bool read_elements(json_type const& type, void* value) {
        auto const& element = *type.parts[0];
        auto size = type.size;
        if (type.form == json_form::array) {
            if (!enter_array_of(size)) return false;
        } else {
            if (token().is != begin_array) return expected("an array");
            size = count();
            if (!allocate(size, element.memory + (type.form == json_form::set ? node_bytes : 0)))
                return false;
            advance();
        }
        std::size_t begun = 0;
        auto const read_one = [&](std::size_t, void* part) { return ++begun, read(element, part); };
        if (type.fill(value, size, read_one)) return advance();
        if (!error_) fail("equals an earlier element of the set");
        return within(begun - 1);
    }

    bool read_map(json_type const& type, void* value) {
        auto const& key_type = *type.parts[0];
        bool const has_text_keys = key_type.form == json_form::text;
        bool const is_object = has_text_keys && token().is == begin_object;
        if (!is_object && token().is != begin_array)
            return expected(has_text_keys ? "an object" : "an array of [key, value] pairs");
        auto const size = count();
        if (!allocate(size, key_type.memory + type.parts[1]->memory + node_bytes)) return false;
        advance();
        std::size_t begun = 0;
        std::string_view name;
        auto const read_member = [&](std::size_t index, void* part) {
            if (index == 1) return read(*type.parts[1], part);
            name = token().text;
            return store(key_type, part, name) && advance();
        };
        auto const read_pair = [&](std::size_t index, void* part) {
            if (index == 0 && (++begun, !enter_array_of(2))) return false;
            if (!read(*type.parts[index], part)) return within(index);
            return index == 0 || advance();
        };
        if (is_object ? type.fill(value, size, read_member) : type.fill(value, size, read_pair))
            return advance();
        if (!error_) fail("the key is given twice");
        return is_object ? prepend("[" + in_quotes(name) + "]") : within(begun - 1);
    }

    json_token const& token() const { return tokens_[at_]; }
    bool advance() { return ++at_, true; }
    /// The number of elements or members of the array or object that begins at the present token.
    std::size_t count() const {
        std::size_t values = 0;
        for (std::size_t i = at_ + 1, depth = 1; depth != 0; ++i) {
            auto const is = tokens_[i].is;
            if (is == end_array || is == end_object) --depth;
            else if (depth == 1 && is != key) ++values;
            if (is == begin_array || is == begin_object) ++depth;
        }
        return values;
    }

    /// Accounts for memory before it is taken: the four bytes "null" can produce a large element.
    bool allocate(std::size_t elements, std::size_t bytes_each) {
        if (elements <= bytes_left_ / bytes_each) return bytes_left_ -= elements * bytes_each, true;
        error_ = {errc::request_too_large,
                  codecs::concat({"the value would take more than ", bytes_max_,
                                  " bytes of memory: send it in parts"})};
        return false;
    }

    static bool is_offered(json_type const& type, std::size_t name) {
        return type.form == json_form::enumeration || !type.parts[name]->is_hidden;
    }
    static std::optional<std::size_t> index_of(json_type const& type, std::string_view name) {
        auto const found = std::ranges::find(type.names, name);
        if (found == type.names.end()) return std::nullopt;
        auto const index = static_cast<std::size_t>(found - type.names.begin());
        return is_offered(type, index) ? std::optional{index} : std::nullopt;
    }
    static std::string listed(json_type const& type) {
        constexpr std::size_t shown_max = 32;
        std::string list;
        for (std::size_t i = 0; i < std::min(type.names.size(), shown_max); ++i)
            if (type.form == json_form::enumeration ? type.accepts(type.values[i])
                                                    : is_offered(type, i))
                list.append(list.empty() ? "" : ", ").append(type.names[i]);
        return type.names.size() > shown_max ? list + ", ..." : list;
    }
    static std::string counted(std::size_t n, std::string_view thing) {
        return codecs::concat({n, " ", thing, n == 1 ? "" : "s"});
    }
    std::string describe_token() const {
        if (token().is == begin_object) return "an object with " + counted(count(), "field");
        if (token().is == begin_array) return "an array of " + counted(count(), "element");
        if (token().is == string) return "the string " + in_quotes(token().text);
        if (token().is == number) return "the number " + in_quotes(token().text);
        return token().is == null ? "null" : std::string{token().text};
    }

    bool fail(std::string text) {
        error_ = {errc::request_invalid, std::move(text)};
        return false;
    }
    bool expected(std::string const& what) {
        return fail(codecs::concat({"expected ", what, ", got ", describe_token()}));
    }
    // The path is built only after an error, from the inside out.
    bool prepend(std::string const& step) { return path_ = step + path_, false; }
    bool within(std::string_view field) { return prepend(codecs::concat({".", field})); }
    bool within(std::size_t index) { return prepend(codecs::concat({"[", index, "]"})); }

    std::span<json_token const> tokens_;
    std::size_t at_ = 0;
    std::size_t bytes_max_;
    std::size_t bytes_left_;
    bool is_lenient_;
    failure error_;
    std::string path_;
};

}  // namespace quorate::inline v1::service

#endif
