// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMPLETION_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMPLETION_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/service/process/flags.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "command_table.hpp"

/// Completes a command line for a shell, without contacting a server. Pure.
namespace quoratectl {

/// packaging/bash/quoratectl is a copy, so that installing need not run the program.
inline constexpr std::string_view bash_completion =
    R"bash(# Completion for bash 4 or later, as `quoratectl completion bash` prints it.
_quoratectl() {
    local word program=${1/#\~/$HOME}
    COMPREPLY=()
    while IFS= read -r word; do
        if [[ $word == FILE ]]; then compopt -o default; else COMPREPLY+=("$word"); fi
    done < <("$program" --complete "${COMP_LINE:0:COMP_POINT}" 2>/dev/null)
}
complete -F _quoratectl quoratectl
)bash";

/// Splits at blanks that are neither quoted nor escaped. The last word is empty after a blank.
/// The words of bash are of no use, because it also splits HOST:PORT.
inline std::vector<std::string> shell_words(std::string_view line) {
    std::vector<std::string> words(1);
    char quote = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        char const c = line[i];
        if (c == '\\' && quote != '\'') words.back() += line.substr(++i, 1);
        else if (c == quote) quote = 0;
        else if (quote == 0 && (c == '\'' || c == '"')) quote = c;
        else if (quote != 0 || (c != ' ' && c != '\t')) words.back() += c;
        else if (!words.back().empty()) words.emplace_back();
    }
    return words;
}

/// The parts of a command's usage that may follow the typed words, such as "ID" or "to|from".
inline std::vector<std::string> next_parts(command_row const& c,
                                           std::span<std::string const> typed) {
    std::vector<std::string> parts;
    std::size_t required = 0;  // the parts so far that are not in brackets
    std::string keyword;       // the first part in the open brackets
    std::size_t distance = 0;  // from that keyword
    for (auto const& written : shell_words(c.usage())) {
        bool const opens = written.starts_with('[');
        auto const part = written.substr(0, written.find(']')).substr(opens ? 1 : 0);
        if (opens) {
            keyword = part;
            distance = 0;
            if (required <= typed.size()) parts.push_back(part);
        } else if (keyword.empty()) {
            if (required++ == typed.size()) parts.push_back(part);
        } else if (++distance < typed.size() && typed[typed.size() - distance] == keyword) {
            return {part};
        }
        if (written.find(']') != written.npos) keyword.clear();
    }
    return parts;
}

/// The keywords that may follow the words of a command, and "FILE" if a path may.
inline std::vector<std::string> next_words(std::span<std::string const> typed) {
    if (!typed.empty() && (typed[0] == "help" || typed[0] == "plan")) {
        typed = typed.subspan(1);
        while (typed.size() >= 3 && typed[0] == "zone") typed = typed.subspan(3);
    }
    std::vector<std::string> words;
    if (typed.empty())
        for (auto const& c : command_table) words.emplace_back(c.verb());
    bool const has_address = typed.size() > 2 && typed[2].find(':') != std::string::npos;
    for (auto const* const c : find_commands(typed)) {
        if (has_address && c->run_by == runner_kind::hosts) continue;
        for (auto part : next_parts(*c, typed)) {
            std::ranges::replace(part, '|', ' ');
            for (auto const& word : shell_words(part))
                if (word == "FILE" || word == "DIRECTORY") words.emplace_back("FILE");
                else if (service::upper(word[0]) != word[0]) words.push_back(word);
        }
    }
    return words;
}

/// The candidates for the last word of `line`, which begins with the program's name, one in each
/// line. The candidate "FILE" asks the shell for paths.
inline std::string completions(service::flag_table const& flags, std::string_view line) {
    auto const all = shell_words(line);
    auto const& last = all.back();
    std::vector<std::string> typed;
    service::flag const* needs_value = nullptr;
    for (std::size_t i = 1; i + 1 < all.size(); ++i) {
        auto const* const f = needs_value ? nullptr : flags.find(all[i]);
        if (!needs_value && !all[i].starts_with("--")) typed.push_back(all[i]);
        needs_value = f && !f->value.empty() ? f : nullptr;
    }
    if (auto const equals = last.find('='); !needs_value && equals != last.npos)
        needs_value = flags.find(last.substr(0, equals));
    if (needs_value) return needs_value->value == "FILE" ? "FILE\n" : "";

    auto words = next_words(typed);
    if (last.starts_with('-')) {
        words = {"--help"};
        for (auto const& f : flags.rows())
            if (typed.empty() || is_flag_of(find_commands(typed), f.name)) words.push_back(f.name);
    }
    std::string out;  // bash sorts the candidates, and removes duplicates
    for (auto const& word : words)
        if (word == "FILE" || word.starts_with(last)) out.append(word).push_back('\n');
    return out;
}

}  // namespace quoratectl

#endif
