// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HELP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HELP_HPP

#include <algorithm>
#include <quorate/service/detail/text/nearest_name.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <string_view>
#include "command_table.hpp"
#include "common/arguments.hpp"

/// The texts of --help. Pure.
namespace quoratectl {

inline constexpr std::string_view help_head =
    R"(quoratectl: operates a running cluster of a program that is built with quorate

Examples:
  export QUORATE_AT=10.0.0.1:7379        # the --client address of any server
  quoratectl members
  quoratectl --cacert authority.crt --token-file ann.token members    # with TLS and a token
  quoratectl replace 3 10.0.0.3:7479     # after server 3 was started empty, with --join
  quoratectl backup today.backup

Usage: quoratectl [OPTION]... COMMAND
       quoratectl COMMAND --help         # explains one command, with an example
)";

inline constexpr std::string_view exit_codes_text =
    "Exit codes: 0 (success); 1 (refused or failed); 2 (invalid arguments, token file or "
    "certificate file); 3 (the outcome is unknown: check 'members', or query the state, before you "
    "try again).";

/// What the command does, and the right that it needs, as one paragraph.
inline std::string description_of(command_row const& c) {
    auto text = concat({c.summary, ". ", c.details, c.details.empty() ? "" : " "});
    text.front() = service::upper(text.front());
    return text + (c.right.empty() ? "It needs no server."
                                   : concat({"It needs the right '", c.right, "'."}));
}

/// The flags below this heading; only those of `rows`, unless that is empty.
inline std::string flags_help(service::flag_table const& flags, std::string_view heading,
                              command_rows const& rows = {}) {
    auto out = concat({"\n", heading, ":\n"});
    for (auto const& f : flags.rows())
        if (f.group == heading &&
            (rows.empty() || (f.name != "--version" && is_flag_of(rows, f.name))))
            out += service::flag_paragraph(f);
    return out;
}

inline std::string general_help(service::flag_table const& flags) {
    auto out = concat({help_head, flags_help(flags, connection_heading)});
    for (auto const& t : topics) {
        out += concat({"\n", t.heading, ":\n"});
        for (auto const& c : command_table) {
            auto const usage = c.usage();  // only the command's own help explains 'force'
            if (c.under == t.id)
                out += service::help_paragraph(usage.substr(0, usage.find(" [force]")), c.summary);
        }
    }
    return concat({out, flags_help(flags, options_heading),
                   service::help_paragraph("--help", "this text"), "\n",
                   service::wrap_words(exit_codes_text)});
}

inline std::string command_help(service::flag_table const& flags, command_rows const& rows) {
    std::string out;
    bool needs_server = false;
    topic_row const* noted = nullptr;
    for (auto const* const c : rows) {
        bool const is_for_hosts = c->run_by == runner_kind::hosts;
        out += concat(
            {out.empty() ? "" : "\n",
             service::wrap_words(concat({is_for_hosts ? "Usage for hosts of many groups" : "Usage",
                                         ": quoratectl ", c->usage()})),
             "Example: quoratectl ", c->example, "\n\n", service::wrap_words(description_of(*c))});
        auto const* const t =
            std::ranges::find(topics, is_for_hosts ? topic::hosts : c->under, &topic_row::id);
        if (t != noted && !t->note.empty() && !c->arguments.empty())
            out += concat({"\n", service::wrap_words(t->note)});
        noted = t;
        needs_server = needs_server || !c->right.empty();
    }
    if (!needs_server) return out;
    return concat({out, flags_help(flags, connection_heading),
                   flags_help(flags, options_heading, rows), "\n",
                   service::wrap_words(exit_codes_text)});
}

inline std::string unknown_command(std::string_view typed) {
    service::nearest_name search{typed};
    for (auto const& c : command_table) search.consider(c.verb());
    auto const advice = search.best().empty() ? "--help lists them"
                                              : concat({"did you mean '", search.best(), "'?"});
    return concat({"unknown command ", service::in_quotes(typed), "; ", advice});
}

}  // namespace quoratectl

#endif
