// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_FLAGS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/text/nearest_name.hpp>
#include <quorate/service/process/flag.hpp>
#include <quorate/version.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// A command line as a table of flags, from which its parser and its help follow.
namespace quorate::inline v1::service {

/// What `--version` prints for a program that is released with quorate.
inline std::string version_line(std::string_view program) {
    return codecs::concat({program, " ", QUORATE_VERSION_STRING, "\n"});
}

/// Appends the words of `text` to the line `head`, in lines of at most 100 columns. They start at
/// column `indent`, below `head` if it leaves them no room.
[[gnu::cold]] inline std::string wrap_words(std::string_view text, std::string_view head = {},
                                            std::size_t indent = 0) {
    constexpr std::size_t columns = 100;
    std::string out{head};
    auto column = !head.empty() && head.size() + 2 > indent ? columns : head.size();
    while (!(text = trimmed(text)).empty()) {
        auto const word = text.substr(0, text.find_first_of(" \t\r\n"));
        text.remove_prefix(word.size());
        if (column > indent && column + 1 + word.size() > columns) {
            out += '\n';
            column = 0;
        }
        auto const blanks = column <= indent ? indent - column : 1;
        out.append(blanks, ' ').append(word);
        column += blanks + word.size();
    }
    out += '\n';
    return out;
}

/// `head`, and `text` in a column beside it, in lines of at most 100 columns.
[[gnu::cold]] inline std::string help_paragraph(std::string_view head, std::string_view text) {
    return wrap_words(text, codecs::concat({"  ", head}), 24);
}
/// The paragraph of one flag in the help.
[[gnu::cold]] inline std::string flag_paragraph(flag const& f) {
    return help_paragraph(trimmed(codecs::concat({f.name, " ", f.value})), f.help);
}

struct flag_row : flag {
    std::string_view group{};  ///< its heading in the help
    /// Of the flags with the same text here, one in a higher source overrides the others, unless
    /// the switch that one of them names in `combines_with` is on; see `server_settings`.
    std::string_view choice{};
    std::string_view combines_with{};
    std::string usual{};        ///< the default, if it is a constant
    bool is_directory = false;  ///< its reader is `directory_into`
    /// Optional, in place of `usual`. Returns the value once the options are complete.
    std::function<std::string()> completed{};
};

/// The flags of a program, in the order of its help.
class flag_table {
public:
    /// The flags that are added next go below this heading, which must outlive the table. The help
    /// has the headings in the order of their first calls, after the flags without a heading.
    [[gnu::cold]] void group(std::string_view heading) {
        group_ = heading;
        if (std::ranges::find(groups_, heading) == groups_.end()) groups_.push_back(heading);
    }
    /// Adds a flag, or replaces the one with the same name. The row is valid until the next call.
    [[gnu::cold]] flag_row& add(flag f) {
        auto const* const known = find(f.name);
        auto& row =
            known ? flags_[static_cast<std::size_t>(known - flags_.data())] : flags_.emplace_back();
        row = {std::move(f), group_};
        return row;
    }
    /// The same with less code at each call.
    [[gnu::cold]] flag_row& add(char const* name, char const* value, std::string_view text,
                                flag_reader read, flag_kind kind = flag_kind::setting) {
        return add({name, value, std::string{text}, std::move(read), {}, kind});
    }
    /// Adds `--version`. `is_wanted` must outlive the table.
    void add_version(bool& is_wanted) {
        add("--version", "", "prints the version", assign_to(is_wanted, true), flag_kind::action);
    }

    /// Null if there is no such flag.
    flag_row const* find(std::string_view name) const {
        for (auto const& f : flags_)
            if (f.name == name) return &f;
        return nullptr;
    }
    bool has(std::string_view name) const { return find(name) != nullptr; }
    std::vector<flag_row> const& rows() const { return flags_; }
    std::vector<std::string_view> const& groups() const { return groups_; }

    /// The flag that a mistyped name most likely means; empty if no flag is similar.
    [[gnu::cold]] std::string_view nearest(std::string_view typed) const {
        nearest_name search{typed};
        for (auto const& f : flags_) search.consider(f.name);
        return search.best();
    }
    /// The error for an unknown flag. Pass it without its value, which may be a secret.
    [[gnu::cold]] std::string unknown_option(std::string_view name) const {
        auto const meant = nearest(name);
        return codecs::concat({"unknown option ", in_quotes(name),
                               meant.empty() ? "; --help lists them" : "; did you mean ", meant,
                               meant.empty() ? "" : "?"});
    }

    /// Accepts positional words: the arguments that are neither flags nor their values, and all
    /// after `--`. The reader gets each with the name of the flag just before it, or an empty name.
    void add_words(flag_reader read) { read_word_ = std::move(read); }
    /// Appends those words to `out`, which must outlive the table.
    void add_words(std::vector<std::string>& out) {
        add_words([&out](std::string const&, std::string const& word) {
            out.push_back(word);
            return std::string{};
        });
    }

    /// Passes the arguments to the readers, up to the first error, `--help` or `-h`. A value is
    /// written as `--name value` or `--name=value`. Returns one line that says what is wrong, or an
    /// empty string.
    std::string parse(std::span<std::string const> arguments, bool& wants_help) const {
        std::vector<std::string_view> conflicts;
        std::string previous_flag;
        bool has_only_words = false;
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            auto const& word = arguments[i];
            wants_help = !has_only_words && (word == "--help" || word == "-h");
            if (wants_help) return "";
            auto const name = word.substr(0, word.find('='));
            auto const* const f = find(name);
            std::string error;
            if (read_word_ && word == "--" && !has_only_words) {
                has_only_words = true;
            } else if (has_only_words || (read_word_ && !f && !is_option(word))) {
                error = read_word_(std::exchange(previous_flag, ""), word);
            } else if (!f) {
                error = unknown_option(name);
            } else if (std::ranges::find(conflicts, f->conflict) != conflicts.end()) {
                error = f->conflict;
            } else {
                if (!f->conflict.empty()) conflicts.emplace_back(f->conflict);
                previous_flag = name;
                error = read_flag(*f, arguments, i);
            }
            if (!error.empty()) return error;
        }
        return "";
    }

    /// A paragraph for each flag and for `--help`, in lines of at most 100 columns.
    [[gnu::cold]] std::string help() const {
        std::string out;
        for (auto const heading : groups_) {
            bool needs_heading = !heading.empty();
            for (auto const& f : flags_) {
                if (f.group != heading) continue;
                if (std::exchange(needs_heading, false))
                    out += codecs::concat({out.empty() ? "" : "\n", heading, ":\n"});
                out += flag_paragraph(f);
            }
        }
        return out + help_paragraph("--help", "this text");
    }

private:
    /// A word processor turns two hyphens into an en or em dash.
    static bool is_option(std::string_view word) {
        return word.starts_with("--") || word.starts_with("\xE2\x80\x93") ||
               word.starts_with("\xE2\x80\x94");
    }
    /// Reads the flag at `at`, and advances `at` if the value is the next argument.
    static std::string read_flag(flag const& f, std::span<std::string const> all, std::size_t& at) {
        bool const has_equals = all[at] != f.name;
        if (f.value.empty()) return has_equals ? f.name + " takes no value" : f.read(f.name, "");
        if (has_equals) return f.read(f.name, all[at].substr(f.name.size() + 1));
        return ++at == all.size() ? f.name + " needs a value" : f.read(f.name, all[at]);
    }

    std::vector<flag_row> flags_;
    std::vector<std::string_view> groups_{std::string_view{}};
    std::string_view group_;
    flag_reader read_word_;
};

}  // namespace quorate::inline v1::service

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
