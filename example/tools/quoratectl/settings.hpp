// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_SETTINGS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_SETTINGS_HPP

#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/service/detail/client/trust.hpp>
#include <string>
#include <utility>
#include <vector>
#include "command_table.hpp"
#include "common/arguments.hpp"
#include "common/tls_files.hpp"
#include "flags.hpp"
#include "help.hpp"
#include "token.hpp"

namespace quoratectl {

/// How quoratectl proves who it is, whom it trusts, and which group it addresses.
struct credentials {
    std::string token{};            ///< empty if there is none
    service::any_client_tls tls{};  ///< empty without --cacert
    bool has_certificate = false;
    service::client_trust trust{};
    /// Addresses that are used as if they were in --at, although a host has named them.
    std::vector<service::server_address> learned{};
    group_id group{};  ///< none for a single node, and for a host as a whole
};

/// The values of QUORATE_AT, QUORATE_TOKEN and QUORATE_CACERT; empty if they are not set.
struct environment {
    std::string at{};
    std::string token{};
    std::string authorities{};
};

inline std::string read_token(options const& o, environment const& env, std::string& token) {
    auto const path = o.value("--token-file");
    if (path.empty())
        return env.token.empty() ? "" : parse_token("QUORATE_TOKEN", env.token, token);
    std::string text;
    if (auto const bad = service::read_text(path, text); !bad.empty())
        return "--token-file: " + bad;
    return parse_token("--token-file " + path, text, token);
}

/// Reads the files once for all connections. Asks for the password of an encrypted key.
inline std::string read_tls(options const& o, credentials& c) {
    for (auto const& [given, needed] :
         {std::pair{"--key", "--cert"}, {"--cert", "--cacert"}, {"--cert", "--key"}})
        if (o.own.contains(given) && !o.own.contains(needed))
            return std::string{needed} + " is needed with " + given;
    c.has_certificate = o.own.contains("--cert");
    c.tls = read_tls_files(o.value("--cacert"), o.value("--cert"), o.value("--key"));
    return c.tls.problem.text;
}

/// Reads the arguments, the environment and the files that they name. Returns one line that says
/// what is wrong, or an empty string.
inline std::string read_settings(std::vector<std::string> const& words, environment const& env,
                                 options& o, credentials& c) {
    auto bad = parse_arguments(words, flags_of(o), o);
    if (!bad.empty() || o.help || o.version) return bad;
    auto const rows = find_commands(o.words);
    if (rows.empty()) return unknown_command(o.words.front());
    for (std::string const name : {"--at-least", "--within", "--watch"})
        if (o.own.contains(name) && !o.is_command("query")) return name + " is only for query";
    if (rows.front()->right.empty()) return "";
    if (o.at.empty() && env.at.empty())
        return "--at is needed: give a server's client or admin address, or set QUORATE_AT";
    if (o.at.empty()) bad = add_addresses(o, "QUORATE_AT", service::as_typed(env.at));
    if (!bad.empty()) return bad;
    if (!env.authorities.empty()) o.own.try_emplace("--cacert", env.authorities);
    // An unset variable in `--cacert "$FILE"` must not turn TLS off.
    for (auto const& [name, value] : o.own)
        if (value.empty()) return name + " needs a value";
    c.group = parse_group(o.value("--group")).value_or(group_id{});
    if (!c.group && o.own.contains("--group"))
        return "--group: " + service::in_quotes(o.value("--group")) +
               " is not a group ID: give a number of 1 or more";
    c.trust = {o.own.contains("--cacert"), o.own.contains("--trust-network")};
    bad = read_token(o, env, c.token);
    return bad.empty() ? read_tls(o, c) : bad;
}

}  // namespace quoratectl

#endif
