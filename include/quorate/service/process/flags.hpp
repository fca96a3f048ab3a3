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

/// Stores the value, which must not contain control characters.
inline flag_reader text_into(std::string& out) {
    return [&out](std::string const& name, std::string const& value) {
        if (std::ranges::any_of(value, is_control))
            return name + ": " + in_quotes(value) + " is no name";
        out = value;
        return std::string{};
    };
}
/// Stores a decimal from 0 to 100,000,000.
inline flag_reader number_into(std::uint32_t& out) {
    return [&out](std::string const& name, std::string const& value) {
        constexpr std::int64_t most = 100'000'000;
        auto const number = parse_integer(value);
        if (!number || *number < 0 || most < *number)
            return name + ": " + in_quotes(value) + " is no number from 0 to " +
                   std::to_string(most);
        out = static_cast<std::uint32_t>(*number);
        return std::string{};
    };
}
/// Stores a decimal from 0 to 2^63 - 1.
inline flag_reader large_number_into(std::uint64_t& out) {
    return [&out](std::string const& name, std::string const& value) {
        auto const number = parse_integer(value);
        if (!number || *number < 0)
            return name + ": " + in_quotes(value) + " is not a number from 0 to 2^63 - 1";
        out = static_cast<std::uint64_t>(*number);
        return std::string{};
    };
}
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

    /// Passes the arguments to the readers, up to the first error, `--help` or `-h`. Returns one
    /// line that says what is wrong, or an empty string.
    std::string parse(std::span<std::string const> arguments, bool& wants_help) const {
        std::vector<std::string_view> conflicts;
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            auto const& name = arguments[i];
            wants_help = name == "--help" || name == "-h";
            if (wants_help) return "";
            auto const f = std::ranges::find(flags_, name, &flag::name);
            if (f == flags_.end())
                return "unknown option " + in_quotes(name) + "; --help lists them";
            if (std::ranges::find(conflicts, f->conflict) != conflicts.end()) return f->conflict;
            if (!f->conflict.empty()) conflicts.emplace_back(f->conflict);
            bool const has_value = !f->value.empty();
            if (has_value && ++i == arguments.size()) return name + " needs a value";
            if (auto error = f->read(name, has_value ? arguments[i] : ""); !error.empty())
                return error;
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
};

}  // namespace quorate::inline v1::service

#endif
