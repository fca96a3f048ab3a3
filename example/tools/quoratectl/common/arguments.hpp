// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_ARGUMENTS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "seen_server.hpp"

/// The command line. Each function returns one line that says what is wrong, or an empty string.
namespace quoratectl {

struct options {
    std::vector<std::string> at;
    std::chrono::seconds wait{60};
    std::uint64_t rate = 0;  ///< of a backup, in bytes a second; 0 is no limit
    /// Groups that are changed at a time. Each takes one of an admin port's 64 connections.
    std::size_t parallel = 32;
    std::vector<std::string> words;  ///< the command and its arguments
    bool help = false;
    bool version = false;
    bool json = false;
    bool once = false;                       ///< `top` ends after one table
    std::map<std::string, std::string> own;  ///< the other flags that were given

    bool is_command(std::string_view name) const {
        return !words.empty() && service::same_word(words.front(), name);
    }
    /// The value of one of the tool's own options; empty if it was not given.
    std::string value(std::string const& name) const {
        auto const found = own.find(name);
        return found == own.end() ? "" : found->second;
    }
};

/// Stores the flag's value in `o.own`.
inline service::flag_reader own_value(options& o) {
    return [&o](std::string const& name, std::string const& value) {
        o.own[name] = value;
        return std::string{};
    };
}
/// The same for a flag without a value.
inline service::flag_reader own_switch(options& o) {
    return [&o](std::string const& name, std::string const&) { return own_value(o)(name, "yes"); };
}

/// Appends a list of addresses. `source` is the option or variable that it comes from.
inline std::string add_addresses(options& o, std::string const& source, std::string_view list) {
    for (auto const address : service::split_list(list)) {
        if (auto bad = service::refuse_address(source, address); !bad.empty()) return bad;
        o.at.emplace_back(address);
    }
    return "";
}

inline constexpr std::string_view connection_heading = "Connecting";
inline constexpr std::string_view options_heading = "Options";

/// The flags of both tools, with the help of quoratectl. `o` must outlive the table.
inline service::flag_table shared_flags(options& o) {
    constexpr std::uint64_t mebibyte = 1U << 20U;
    service::flag_table t;
    t.group(connection_heading);
    t.add("--at", "HOST:PORT,...",
          "the servers' --client addresses, or their admin ports; one is enough to find the other "
          "members (default: $QUORATE_AT)",
          std::bind_front(add_addresses, std::ref(o)));
    t.add("--cacert", "FILE",
          "use TLS, and trust the certificate authorities in FILE (default: $QUORATE_CACERT). A "
          "server's certificate must name the host in its address",
          own_value(o));
    t.add("--cert", "FILE", "present this client certificate; needs --cacert and --key",
          own_value(o));
    t.add("--key", "FILE", "the private key of --cert", own_value(o));
    t.group(options_heading);
    t.add("--json", "", "print one JSON object", service::assign_to(o.json, true));
    t.add("--wait", "TIME",
          "wait this long for the result, such as 90s or 5m; a bare number is seconds (default: "
          "60). A change that was sent gets at least 10s",
          service::duration_into<std::chrono::seconds>(o.wait, 1, 86400));
    t.add("--rate", "SIZE",
          "download a backup at SIZE per second at most, such as 500K or 1G; a bare number is MiB",
          service::amount_into(o.rate, {service::dimension::bytes, mebibyte / 16,
                                        mebibyte * mebibyte, 1, mebibyte}));
    t.add("--once", "", "end 'top' after one table", service::assign_to(o.once, true));
    t.add_words(o.words);
    return t;
}

/// Flags may appear anywhere; the other arguments are the command. `flags` must refer to `o`.
inline std::string parse_arguments(std::vector<std::string> words, service::flag_table const& flags,
                                   options& o) {
    // These apply even after a wrong argument, whose error is then printed as JSON.
    o.help = std::erase(words, "--help") + std::erase(words, "-h") != 0;
    o.version = std::erase(words, "--version") != 0;
    o.json = std::ranges::count(words, std::string_view{"--json"}) != 0;
    bool ignored = false;
    auto bad = flags.parse(words, ignored);
    if (o.help || o.version) return "";
    if (!bad.empty()) return bad;
    return o.words.empty() ? "a command is missing; --help lists them" : "";
}

}  // namespace quoratectl

#endif
