// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_COMMANDS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <variant>
#include "../service_layer.hpp"
#include "client_commands.hpp"
#include "read_commands.hpp"
#include "resp.hpp"
#include "write_commands.hpp"

/// The table of commands: name, arity, and what a request becomes.
namespace kv {

/// About the node: node_commands.hpp.
enum class node_command : std::uint8_t {
    info,
    save,
    save_behind,
    last_save,
    backup,
    members,
    metrics,
    changes,
    shutdown
};
/// Asks who the client is: log_in.hpp.
struct log_in {};
/// Ends the connection at once. What it has asked for and did not begin yet is never done.
struct disconnect {};

/// SESSION, and ONCE before a command that changes keys.
enum class session_command : std::uint8_t { begin, once };

/// Begins and ends what EXEC makes one entry of the log of.
enum class transaction_command : std::uint8_t { multi, exec, discard };

/// Which words of a request are keys, the name being word 0.
enum class key_words : std::uint8_t {
    none,  ///< a command on keys depends on all of them
    first,
    all,
    pairs,  ///< each other word: a value follows
};

struct command_spec {
    std::string_view name;
    int arity;  ///< number of words, the name included; negative: at least so many
    std::variant<local_handler, read_handler, write_handler, transaction_command, session_command,
                 node_command, log_in, disconnect>
        handler;
    key_words keys = key_words::none;
};

/// Searched from the beginning, so those that are asked most come first.
inline constexpr command_spec command_table[] = {
    {"GET", 2, read_handler{commands::get}, key_words::first},
    {"SET", -3, write_handler{commands::set}, key_words::first},
    {"MGET", -2, read_handler{commands::mget}, key_words::all},
    {"DEL", -2, write_handler{commands::del}, key_words::all},
    {"INCR", 2, write_handler{commands::incr}, key_words::first},
    {"PING", -1, local_handler{commands::ping}},
    // Reads.
    {"DBSIZE", 1, read_handler{commands::dbsize}},
    {"EXISTS", -2, read_handler{commands::exists}, key_words::all},
    {"EXPIRETIME", 2, read_handler{commands::expiretime}, key_words::first},
    {"GETRANGE", 4, read_handler{commands::getrange}, key_words::first},
    {"KEYS", 2, read_handler{commands::keys}},
    {"PEXPIRETIME", 2, read_handler{commands::pexpiretime}, key_words::first},
    {"PTTL", 2, read_handler{commands::pttl}, key_words::first},
    {"SCAN", -2, read_handler{commands::scan}},
    {"STRLEN", 2, read_handler{commands::strlen}, key_words::first},
    {"TOUCH", -2, read_handler{commands::exists}, key_words::all},
    {"TTL", 2, read_handler{commands::ttl}, key_words::first},
    {"TYPE", 2, read_handler{commands::type}, key_words::first},
    // Writes.
    {"APPEND", 3, write_handler{commands::append}, key_words::first},
    {"DECR", 2, write_handler{commands::decr}, key_words::first},
    {"DECRBY", 3, write_handler{commands::decrby}, key_words::first},
    {"EXPIRE", -3, write_handler{commands::expire}, key_words::first},
    {"EXPIREAT", -3, write_handler{commands::expireat}, key_words::first},
    {"FLUSHALL", -1, write_handler{commands::flush}},
    {"FLUSHDB", -1, write_handler{commands::flush}},
    {"GETDEL", 2, write_handler{commands::getdel}, key_words::first},
    {"GETEX", -2, write_handler{commands::getex}, key_words::first},
    {"GETSET", 3, write_handler{commands::getset}, key_words::first},
    {"INCRBY", 3, write_handler{commands::incrby}, key_words::first},
    {"MSET", -3, write_handler{commands::mset}, key_words::pairs},
    {"MSETNX", -3, write_handler{commands::msetnx}, key_words::pairs},
    {"PERSIST", 2, write_handler{commands::persist}, key_words::first},
    {"PEXPIRE", -3, write_handler{commands::pexpire}, key_words::first},
    {"PEXPIREAT", -3, write_handler{commands::pexpireat}, key_words::first},
    {"PSETEX", 4, write_handler{commands::psetex}, key_words::first},
    {"SETEX", 4, write_handler{commands::setex}, key_words::first},
    {"SETNX", 3, write_handler{commands::setnx}, key_words::first},
    {"UNLINK", -2, write_handler{commands::del}, key_words::all},
    // Transactions.
    {"DISCARD", 1, transaction_command::discard},
    {"EXEC", 1, transaction_command::exec},
    {"MULTI", 1, transaction_command::multi},
    {"UNWATCH", 1, local_handler{commands::unwatch}},
    {"WATCH", -2, read_handler{commands::watch}, key_words::all},
    // Writes that count once.
    {"ONCE", -3, session_command::once},
    {"SESSION", -1, session_command::begin},
    // The connection.
    {"CLIENT", -2, local_handler{commands::client}},
    {"CLUSTER", -2, local_handler{commands::cluster}},
    {"COMMAND", -1, local_handler{commands::command}},
    {"CONFIG", -2, local_handler{commands::config}},
    {"AUTH", -2, log_in{}},
    {"ECHO", 2, local_handler{commands::echo}},
    {"HELLO", -1, log_in{}},
    {"QUIT", -1, local_handler{commands::quit}},
    {"ROLE", 1, local_handler{commands::role}},
    {"SELECT", 2, local_handler{commands::select}},
    // The node.
    {"INFO", -1, node_command::info},
    {"SAVE", 1, node_command::save},
    {"BGSAVE", -1, node_command::save_behind},
    {"LASTSAVE", 1, node_command::last_save},
    {"SHUTDOWN", -1, node_command::shutdown},
    {"CHANGES", -1, node_command::changes},
    {"CLUSTER.BACKUP", -1, node_command::backup},
    {"CLUSTER.MEMBERS", -1, node_command::members},
    {"CLUSTER.PLAN", -1, node_command::members},
    {"CLUSTER.METRICS", 1, node_command::metrics},
    {"CLUSTER.ADD", -1, node_command::members},
    {"CLUSTER.REMOVE", -1, node_command::members},
    {"CLUSTER.REPLACE", -1, node_command::members},
    {"CLUSTER.PROMOTE", -1, node_command::members},
    {"CLUSTER.DEMOTE", -1, node_command::members},
    {"CLUSTER.SYSTEM", -1, node_command::members},
    {"CLUSTER.ADDRESS", -1, node_command::members},
    {"CLUSTER.PRIORITY", -1, node_command::members},
    {"CLUSTER.UPGRADE", -1, node_command::members},
    {"CLUSTER.TRANSFER", -1, node_command::members},
    {"CLUSTER.SPARE", -1, node_command::members},
    {"CLUSTER.ZONE", -1, node_command::members},
    {"CLUSTER.AUTOPILOT", -1, node_command::members},
    // The beginning of an HTTP request. A web page can make a browser send one to this port, with
    // commands in its body; those must not be executed.
    {"POST", -1, disconnect{}},
    {"HOST:", -1, disconnect{}},
};

inline std::string lower_name(command_spec const& c) {
    std::string name{c.name};
    for (auto& x : name)
        if ('A' <= x && x <= 'Z') x = static_cast<char>(x - 'A' + 'a');
    return name;
}

/// The right that a client must have for a command.
constexpr right needed(local_handler run) {
    return run == commands::quit ? right::none : right::read;
}
constexpr right needed(read_handler) { return right::read; }
constexpr right needed(write_handler) { return right::write; }
constexpr right needed(node_command c) {
    bool const reads =
        c == node_command::info || c == node_command::last_save || c == node_command::changes;
    return reads ? right::read : right::admin;
}
/// Whether the request changes the cluster or hands out its data.
inline bool administers(node_command c, request const& r) {
    bool const reports = c == node_command::metrics || same_word(r[0], "CLUSTER.MEMBERS") ||
                         same_word(r[0], "CLUSTER.PLAN") ||
                         (same_word(r[0], "CLUSTER.AUTOPILOT") && r.size() == 1);
    return needed(c) == right::admin && !reports;
}
/// Its commands are asked about one by one.
constexpr right needed(transaction_command) { return right::read; }
constexpr right needed(session_command) { return right::write; }
constexpr right needed(log_in) { return right::none; }
constexpr right needed(disconnect) { return right::none; }

/// Why this client may not run the command; empty if it may.
inline std::string refusal(client_state const& c, command_spec const& spec) {
    // Those who may do everything are most, and ask for most.
    if (c.may == right::admin) return "";
    if (std::visit([](auto handler) { return needed(handler); }, spec.handler) <= c.may) return "";
    if (!c.user) return "NOAUTH Authentication required.";
    return "NOPERM User " + c.user->who.name + " has no permissions to run the '" +
           lower_name(spec) + "' command";
}

/// Null if there is none.
inline command_spec const* find_named(std::string_view name) {
    auto const named = [&](command_spec const& c) { return same_word(c.name, name); };
    auto const* const spec = std::ranges::find_if(command_table, named);
    return spec == std::end(command_table) ? nullptr : spec;
}
/// The command, or nothing and the error reply.
inline command_spec const* find_command(request const& r, std::string& error) {
    auto const* const spec = find_named(r[0]);
    if (!spec) {
        error = "ERR unknown command '" + r[0].substr(0, 128) + "', with args beginning with: ";
        for (std::size_t i = 1; i < r.size() && error.size() < 512; ++i)
            error += "'" + r[i].substr(0, 128) + "' ";
        return nullptr;
    }
    auto const words = static_cast<std::int64_t>(r.size());
    if (spec->arity >= 0 ? words == spec->arity : words >= -spec->arity) return spec;
    error = "ERR wrong number of arguments for '" + lower_name(*spec) + "' command";
    return nullptr;
}

namespace commands {

/// As Redis describes a command: name, arity, flags, and where its keys are.
inline void describe(command_spec const& c, std::string& out) {
    bool const reads = std::holds_alternative<read_handler>(c.handler);
    bool const writes = std::holds_alternative<write_handler>(c.handler);
    bool const has_keys = c.keys != key_words::none;
    bool const has_more = has_keys && c.keys != key_words::first;
    reply::array(out, 6);
    reply::bulk(out, lower_name(c));
    reply::integer(out, c.arity);
    reply::array(out, reads || writes ? 1 : 0);
    if (reads || writes) reply::simple(out, writes ? "write" : "readonly");
    reply::integer(out, has_keys ? 1 : 0);
    reply::integer(out, has_more ? -1 : has_keys ? 1 : 0);
    reply::integer(out, c.keys == key_words::pairs ? 2 : has_keys ? 1 : 0);
}

/// COMMAND [COUNT | LIST | INFO [name...] | DOCS]. After an empty answer to DOCS redis-cli uses its
/// own table.
inline void command(client_state& c, request const& r, std::string& out) {
    auto const is = [&](std::string_view word) { return r.size() > 1 && same_word(r[1], word); };
    if (is("DOCS")) return reply::map(out, c.version, 0);
    if (is("INFO") && r.size() > 2) {
        reply::array(out, r.size() - 2);
        for (std::size_t i = 2; i < r.size(); ++i) {
            auto const* const found = find_named(r[i]);
            if (found) describe(*found, out);
            else reply::no_array(out, c.version);
        }
        return;
    }
    bool const lists = is("LIST");
    if (r.size() > 1 && !lists && !is("COUNT") && !is("INFO"))
        return reply::error(out, "ERR COMMAND supports only COUNT, DOCS, INFO and LIST");
    std::string all;
    std::size_t count = 0;
    for (auto const& one : command_table) {
        if (std::holds_alternative<disconnect>(one.handler)) continue;
        ++count;
        if (lists) reply::bulk(all, lower_name(one));
        else describe(one, all);
    }
    if (is("COUNT")) return reply::integer(out, static_cast<std::int64_t>(count));
    reply::array(out, count);
    out += all;
}

}  // namespace commands

}  // namespace kv

#endif
