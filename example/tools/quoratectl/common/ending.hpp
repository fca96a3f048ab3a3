// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_ENDING_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_ENDING_HPP

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <quorate/service/detail/json/writer.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "link.hpp"

/// How a tool ends, and what it prints.
namespace quoratectl {

enum class exit_code : std::uint8_t { done = 0, refused = 1, wrong_arguments = 2, unknown = 3 };

struct ending {
    exit_code code = exit_code::done;
    std::string text{};     ///< the result, for people
    std::string error{};    ///< why the command failed
    json_fields fields{};   ///< more for --json; may be empty
    bool is_table = false;  ///< `fields` has all that `text` shows
};

inline ending fail(exit_code code, std::string why) { return {code, "", std::move(why)}; }

inline ending ending_of(answer a) {
    if (a.what == answer::kind::done)
        return {.text = std::move(a.text), .fields = std::move(a.fields)};
    auto const code = a.what == answer::kind::unknown ? exit_code::unknown : exit_code::refused;
    return {code, "", std::move(a.text), std::move(a.fields)};
}

/// Escapes each line for a terminal, and ends the last one.
inline std::string terminal_lines(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        auto const line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        out += printable_utf8(line) + "\n";
    }
    return out;
}

inline std::string json_of(ending const& e) {
    service::json_writer out;
    out.begin_object();
    if (e.fields) e.fields(out);
    if (!e.is_table && e.code == exit_code::done) out.field("text", e.text);
    if (!e.error.empty()) out.field("error", e.error);
    return out.end_object().take();
}

/// Returns the exit code.
inline int print(std::string const& program, ending const& e, bool as_json) {
    std::fputs((as_json ? json_of(e) : terminal_lines(e.text)).c_str(), stdout);
    std::fflush(stdout);
    if (!as_json && !e.error.empty())
        std::fputs(terminal_lines(program + ": " + e.error).c_str(), stderr);
    return static_cast<int>(e.code);
}

}  // namespace quoratectl

#endif
