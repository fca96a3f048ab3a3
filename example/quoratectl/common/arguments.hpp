// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/service/process/flags.hpp>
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

/// Options may appear anywhere; the other arguments are the command.
inline std::string parse_arguments(std::vector<std::string> const& words, own_options const& own,
                                   options& o) {
    // These apply even after a wrong argument, whose error is then printed as JSON.
    auto const has = [&](std::string_view word) { return std::ranges::count(words, word) != 0; };
    o.help = has("--help") || has("-h");
    o.version = has("--version");
    o.json = has("--json");
    if (o.help || o.version) return "";
    auto const store = [&o](std::string const& name, std::string const& value) {
        o.own[name] = value;
        return std::string{};
    };
    service::flag_table t;
    t.add({"--at", "LIST", "", std::bind_front(add_addresses, std::ref(o))});
    t.add({"--wait", "SECONDS", "", service::bounded_into(o.wait, 1, 86400)});
    t.add({"--rate", "MIB", "", service::bounded_into(o.rate, 1, 1'000'000)});
    t.add({"--json", "", "", service::assign_to(o.json, true)});
    t.add({"--once", "", "", service::assign_to(o.once, true)});
    for (auto const& name : own.with_value) t.add({name, "VALUE", "", store});
    for (auto const& name : own.flags)
        t.add({name, "", "", [&](auto const& given, auto const&) { return store(given, "yes"); }});
    t.add_words(o.words);
    if (auto bad = t.parse(words, o.help); !bad.empty()) return bad;
    return o.words.empty() ? "a command is missing; --help lists them" : "";
}

}  // namespace quoratectl

#endif
