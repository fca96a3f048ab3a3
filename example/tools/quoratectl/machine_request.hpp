// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_MACHINE_REQUEST_HPP
#define QUORATE_EXAMPLE_QUORATECTL_MACHINE_REQUEST_HPP

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <string>
#include <string_view>
#include "common/arguments.hpp"

/// The arguments of `propose` and `query`. Each function returns one line that says what is wrong,
/// or an empty string.
namespace quoratectl {

struct machine_request {
    std::string path{};
    std::string parameter{};  ///< of a query, with its '?'; may be empty
    std::string body{};       ///< as the user wrote it: only the server interprets it
};

inline std::string read_standard_input(std::string& text) {
    constexpr std::size_t bytes_max = 1U << 20U;
    text.resize(bytes_max + 1);
    text.resize(std::fread(text.data(), 1, text.size(), stdin));
    if (std::ferror(stdin) != 0) return "cannot read the standard input";
    if (text.size() > bytes_max) return "the standard input has more than 1 MiB: send smaller JSON";
    auto const wrong = service::make_plain(text);
    return wrong.empty() ? "" : "the standard input: " + wrong;
}

inline std::string read_body(std::string const& word, std::string& body) {
    body = word;
    auto bad = word == "-"             ? read_standard_input(body)
               : word.starts_with('@') ? service::read_text(word.substr(1), body)
                                       : "";
    // The server would read {}, and a failed step of a script would run a command.
    if (bad.empty() && service::trimmed(body).empty())
        return "the JSON is empty: write {} if it has no fields";
    return bad;
}

/// Whether a single argument is the name of a command or query, and not its JSON.
inline bool is_name(std::string_view word) {
    return !word.empty() && service::is_identifier_character(word.front()) &&
           !service::parse_integer(word.substr(0, 1)) && word != "true" && word != "false" &&
           word != "null";
}

inline std::string percent_encoded(std::string_view name) {
    using quorate::codecs::letter_case;
    std::string out;
    for (char const c : name) {
        auto const byte = static_cast<unsigned char>(c);
        if (service::is_json_name_character(c)) out += c;
        else out.append("%").append(quorate::codecs::hex_digits(byte, 2, letter_case::upper));
    }
    return out;
}

inline std::string read_parameter(options const& o, std::string& parameter) {
    auto const position = o.value("--at-least");
    auto const age = o.value("--within");
    if (!position.empty() && !age.empty()) return "give either --at-least or --within";
    if (!position.empty()) parameter = "?at_least=" + percent_encoded(position);
    if (age.empty()) return "";
    std::uint32_t milliseconds = 0;
    auto bad = service::duration_into(milliseconds, 0, UINT32_MAX)("--within", age);
    parameter = "?within=" + std::to_string(milliseconds);
    return bad;
}

inline std::string read_machine_request(options const& o, machine_request& request) {
    auto const& words = o.words;
    if (words.size() < 2 || words.size() > 3)
        return words[0] + " takes NAME and JSON; put the JSON in single quotes";
    bool const has_name = words.size() == 3 || is_name(words[1]);
    if (has_name && words[1].empty()) return "the name of the command or query is empty";
    request.path = o.is_command("query") ? "/v1/queries" : "/v1/commands";
    if (has_name) request.path += "/" + percent_encoded(words[1]);
    if (auto bad = read_parameter(o, request.parameter); !bad.empty()) return bad;
    return read_body(has_name && words.size() == 2 ? "{}" : words.back(), request.body);
}

}  // namespace quoratectl

#endif
