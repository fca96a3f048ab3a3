// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "seen_server.hpp"

/// The command line. Each function returns one line that says what is wrong, or an empty string.
namespace quoratectl {

struct options {
    std::vector<std::string> at;
    std::chrono::seconds wait{60};
    std::uint64_t rate = 0;          ///< of a backup, in MiB a second; 0 is no limit
    std::vector<std::string> words;  ///< the command and its arguments
    bool help = false;
    bool version = false;
    bool json = false;
    bool once = false;                       ///< `top` ends after one table
    std::map<std::string, std::string> own;  ///< those of `own_options` that were given

    bool is_command(std::string_view name) const {
        return !words.empty() && service::same_word(words.front(), name);
    }
    /// The value of one of the tool's own options; empty if it was not given.
    std::string value(std::string const& name) const {
        auto const found = own.find(name);
        return found == own.end() ? "" : found->second;
    }
};

/// The options that only one tool has.
struct own_options {
    std::vector<std::string> with_value;
    std::vector<std::string> flags{};
};

/// Appends a list of addresses. `source` is the option or variable that it comes from.
inline std::string add_addresses(options& o, std::string const& source, std::string_view list) {
    for (auto const address : service::split_list(list)) {
        if (auto bad = service::refuse_address(source, address); !bad.empty()) return bad;
        o.at.emplace_back(address);
    }
    return "";
}

inline std::string set_option(options& o, std::string const& name, std::string const& value) {
    if (name == "--at") return add_addresses(o, name, value);
    auto const number = service::parse_integer(value).value_or(0);
    if (name == "--rate") {
        if (number < 1 || number > 1'000'000)
            return "--rate: " + service::in_quotes(value) + " is no rate";
        o.rate = static_cast<std::uint64_t>(number);
    } else if (name == "--wait") {
        if (number < 1 || number > 86400)
            return "--wait: " + service::in_quotes(value) + " is no number of seconds";
        o.wait = std::chrono::seconds{number};
    } else {
        o.own[name] = value;
    }
    return "";
}

/// Options may appear anywhere; the other arguments are the command.
inline std::string parse_arguments(std::vector<std::string> const& words, own_options const& own,
                                   options& o) {
    auto const has = [](auto const& list, std::string_view word) {
        return std::ranges::count(list, word) != 0;
    };
    auto const unknown = [](std::string const& name) {
        return "unknown option " + service::in_quotes(name) + "; --help lists them";
    };
    o.help = has(words, "--help") || has(words, "-h");
    o.version = has(words, "--version");
    o.json = has(words, "--json");
    o.once = has(words, "--once");
    if (o.help || o.version) return "";
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto const& word = words[i];
        if (has(own.flags, word)) o.own[word] = "yes";
        if (word == "--json" || word == "--once" || has(own.flags, word)) continue;
        // A word processor turns two hyphens into a dash. The option would then be the command.
        if (word.starts_with("\u2013") || word.starts_with("\u2014")) return unknown(word);
        if (!word.starts_with("--")) {
            o.words.push_back(word);
            continue;
        }
        auto const equals = word.find('=');
        auto const name = word.substr(0, equals);
        if (has(own.flags, name)) return name + " takes no value";
        if (name != "--at" && name != "--wait" && name != "--rate" && !has(own.with_value, name))
            return unknown(name);
        bool const is_apart = equals == std::string::npos;
        if (is_apart && ++i == words.size()) return name + " needs a value";
        auto bad = set_option(o, name, is_apart ? words[i] : word.substr(equals + 1));
        if (!bad.empty()) return bad;
    }
    return o.words.empty() ? "a command is missing; --help lists them" : "";
}

}  // namespace quoratectl

#endif
