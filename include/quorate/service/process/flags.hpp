// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_FLAGS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/service/text/words.hpp>
#include <quorate/types.hpp>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// A command line as a table of flags, to which the library and a program both add.
namespace quorate::inline v1::service {

/// Takes a flag's name and value. Returns one line that says what is wrong, or an empty string.
using flag_reader = std::function<std::string(std::string const&, std::string const&)>;

struct flag {
    std::string name;   ///< with its dashes
    std::string value;  ///< what the help calls its value, such as "FILE"; empty if it takes none
    std::string help;   ///< one paragraph, without line breaks
    flag_reader read;   ///< called each time the flag is given
    /// Flags with the same text here exclude each other and themselves. The text is the error.
    std::string conflict{};
};

// The readers below refer to `out`, which must outlive them.

/// Stores the value as it is.
inline flag_reader value_into(std::string& out) {
    return [&out](std::string const&, std::string const& value) {
        out = value;
        return std::string{};
    };
}
/// Stores the value, which must not contain control characters.
inline flag_reader text_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        if (std::ranges::any_of(value, is_control))
            return name + ": " + in_quotes(value) + " must not contain control characters";
        out = value;
        return std::string{};
    };
}
/// Stores a decimal from `min` to `max`, which `Number` must be able to hold. For a duration, the
/// decimal counts its units.
template <class Number>
flag_reader bounded_into(Number& out, std::uint64_t min, std::uint64_t max = UINT64_MAX) {
    return [&out, min, max](std::string const& name, std::string const& value) {
        auto const number = parse_digits(value);
        if (!number || *number < min || max < *number) {
            auto const range = max == UINT64_MAX
                                   ? "of " + std::to_string(min) + " or more"
                                   : "from " + std::to_string(min) + " to " + std::to_string(max);
            return name + ": " + in_quotes(value) + " is not a number " + range;
        }
        out = static_cast<Number>(*number);
        return std::string{};
    };
}
/// Stores a decimal from 0 to 100,000,000.
inline flag_reader number_into(std::uint32_t& out) { return bounded_into(out, 0, 100'000'000); }
/// Stores a decimal from 0 to 2^63 - 1.
inline flag_reader large_number_into(std::uint64_t& out) { return bounded_into(out, 0, INT64_MAX); }
/// Appends the log indexes of a list such as "12,15".
inline flag_reader indexes_into(std::vector<log_index>& out) {
    return [&out](std::string const& name, std::string const& value) {
        for (auto const part : split_list(value)) {
            auto const number = parse_integer(part);
            if (!number || *number < 1)
                return name + ": " + in_quotes(part) +
                       " is not a log index; give a list such as 12,15";
            out.push_back({static_cast<std::uint64_t>(*number)});
        }
        return std::string{};
    };
}
/// For a flag without a value: stores `to`.
template <class T>
flag_reader assign_to(T& out, T to) {
    return [&out, to](std::string const&, std::string const&) {
        out = to;
        return std::string{};
    };
}

/// The flags of a program, in the order of its help.
class flag_table {
public:
    /// Adds a flag, or replaces the one with the same name.
    void add(flag f) {
        auto const known = std::ranges::find(flags_, f.name, &flag::name);
        if (known == flags_.end()) flags_.push_back(std::move(f));
        else *known = std::move(f);
    }

    bool has(std::string_view name) const {
        for (flag const& f : flags_)
            if (f.name == name) return true;
        return false;
    }

    /// The flag with this name, until the table changes. Precondition: there is one.
    flag& at(std::string_view name) { return *std::ranges::find(flags_, name, &flag::name); }

    /// Removes the flag with this name, if there is one.
    void remove(std::string_view name) {
        std::erase_if(flags_, [name](flag const& f) { return f.name == name; });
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
            auto const f = std::ranges::find(flags_, name, &flag::name);
            std::string error;
            if (read_word_ && word == "--" && !has_only_words) {
                has_only_words = true;
            } else if (has_only_words || (read_word_ && f == flags_.end() && !is_option(word))) {
                error = read_word_(std::exchange(previous_flag, ""), word);
            } else if (f == flags_.end()) {
                // Without its value, which may be a secret.
                error = "unknown option " + in_quotes(name) + "; --help lists them";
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
    std::string help() const {
        std::string out;
        for (auto const& f : flags_)
            out += paragraph(f.value.empty() ? f.name : f.name + " " + f.value, f.help);
        return out + paragraph("--help", "this text");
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
    static std::string paragraph(std::string const& head, std::string const& text) {
        constexpr std::size_t indent = 23;  // each word is preceded by one more blank
        constexpr std::size_t columns = 100;
        std::string out;
        std::string line = "  " + head + " ";
        auto const end_line = [&] {
            out += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
            line.assign(indent, ' ');
        };
        if (line.size() > indent) end_line();
        line.resize(indent, ' ');
        std::istringstream words{text};
        for (std::string word; words >> word;) {
            if (line.size() > indent && line.size() + 1 + word.size() > columns) end_line();
            line += " " + word;
        }
        end_line();
        return out;
    }

    std::vector<flag> flags_;
    flag_reader read_word_;
};

}  // namespace quorate::inline v1::service

#endif
