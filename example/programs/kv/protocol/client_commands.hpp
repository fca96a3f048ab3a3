// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_COMMANDS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "../service_layer.hpp"
#include "../users/users.hpp"
#include "resp.hpp"

/// The commands with which client libraries introduce themselves and ask what they are connected
/// to. They are answered at once, from the request and from what is known of the connection.
namespace kv {

/// What the server knows of one connection.
struct client_state {
    std::int64_t id = 0;                    ///< the first connection is 1
    std::uint16_t port = 0;                 ///< of this server, as the client reached it
    protocol version = protocol::resp2;     ///< of the replies; HELLO changes it
    std::string name{};                     ///< which the client gave itself
    bool leaves = false;                    ///< take no more requests, and close after the replies
    std::shared_ptr<account const> user{};  ///< null: it has not logged in, or there are no users
    right may = right::admin;
};

/// Answers from the request and the connection alone.
using local_handler = void (*)(client_state&, request const&, std::string& out);

namespace commands {

inline void field(std::string& out, std::string_view key, std::string_view value) {
    reply::bulk(out, key);
    reply::bulk(out, value);
}
inline void field(std::string& out, std::string_view key, std::int64_t value) {
    reply::bulk(out, key);
    reply::integer(out, value);
}

/// A name must stand in one line and in one word, since tools print lists of clients. It is held as
/// long as the client is connected, so it must be short.
inline std::string set_client_name(client_state& c, std::string const& name) {
    if (name.size() > 256) return "ERR Client names cannot have more than 256 characters.";
    if (!std::ranges::all_of(name, [](char x) { return '!' <= x && x <= '~'; }))
        return "ERR Client names cannot contain spaces, newlines or special characters.";
    c.name = name;
    return "";
}

/// Reads the words of HELLO into `c`, and gives the error reply; empty if nothing is wrong.
inline std::string read_hello(request const& r, client_state& c) {
    if (r.size() == 1) return "";
    auto const version = parse_integer(r[1]);
    if (!version) return "ERR Protocol version is not an integer or out of range";
    if (*version != 2 && *version != 3) return "NOPROTO unsupported protocol version";
    c.version = *version == 3 ? protocol::resp3 : protocol::resp2;
    for (std::size_t i = 2; i < r.size(); i += 2) {
        if (!same_word(r[i], "SETNAME") || i + 1 == r.size())
            return "ERR Syntax error in HELLO option '" + r[i].substr(0, 128) + "'";
        if (auto error = set_client_name(c, r[i + 1]); !error.empty()) return error;
    }
    return "";
}

/// The first command of most clients: it chooses the version of the protocol.
inline void hello(client_state& c, request const& r, std::string& out) {
    auto changed = c;
    if (auto const error = read_hello(r, changed); !error.empty()) return reply::error(out, error);
    c = std::move(changed);
    reply::map(out, c.version, 7);
    field(out, "server", "quorate-kv");
    field(out, "version", "7.0.0");
    field(out, "proto", c.version == protocol::resp3 ? 3 : 2);
    field(out, "id", c.id);
    field(out, "mode", "standalone");
    field(out, "role", "master");
    reply::bulk(out, "modules");
    reply::array(out, 0);
}

/// Client libraries say their name and version, of which nothing is kept. The server never tells a
/// client which keys have changed, so TRACKING can only be switched off.
inline void client(client_state& c, request const& r, std::string& out) {
    auto const is = [&](std::string_view word, std::size_t words) {
        return same_word(r[1], word) && r.size() == words;
    };
    if (is("ID", 2)) return reply::integer(out, c.id);
    if (is("GETNAME", 2))
        return c.name.empty() ? reply::nil(out, c.version) : reply::bulk(out, c.name);
    std::string error;
    if (is("SETNAME", 3)) error = set_client_name(c, r[2]);
    else if (same_word(r[1], "TRACKING") && r.size() > 2) {
        if (!same_word(r[2], "OFF")) error = "ERR CLIENT TRACKING supports only OFF";
    } else if (!is("SETINFO", 4))
        error = "ERR unknown subcommand or wrong number of arguments for '" + r[1].substr(0, 128) +
                "'.";
    if (error.empty()) reply::simple(out, "OK");
    else reply::error(out, error);
}

/// Every node takes writes, so to a client each one is a master without replicas.
inline void role(client_state&, request const&, std::string& out) {
    reply::array(out, 3);
    reply::bulk(out, "master");
    reply::integer(out, 0);
    reply::array(out, 0);
}

/// The node of CLUSTER SHARDS. An empty address means the one that the client has connected to:
/// behind a proxy or in a container, the server may not know its own.
inline void this_shard_node(client_state const& c, std::string& out) {
    reply::map(out, c.version, 6);
    field(out, "id", "quorate-kv");
    field(out, "port", c.port);
    field(out, "ip", "");
    field(out, "endpoint", "");
    field(out, "role", "master");
    field(out, "health", "online");
}

/// What a client for Redis Cluster asks: which node has which keys. All keys are here, whichever
/// node this is.
inline void cluster(client_state& c, request const& r, std::string& out) {
    constexpr std::int64_t last_slot = 16383;
    bool const slots = same_word(r[1], "SLOTS");
    if (r.size() != 2 || (!slots && !same_word(r[1], "SHARDS")))
        return reply::error(out,
                            "ERR CLUSTER supports only SLOTS and SHARDS; the commands about the "
                            "members are one word, such as CLUSTER.MEMBERS");
    reply::array(out, 1);
    if (slots) {
        reply::array(out, 3);
        reply::integer(out, 0);
        reply::integer(out, last_slot);
        reply::array(out, 3);
        reply::bulk(out, "");
        reply::integer(out, c.port);
        return reply::bulk(out, "quorate-kv");
    }
    reply::map(out, c.version, 2);
    reply::bulk(out, "slots");
    reply::array(out, 2);
    reply::integer(out, 0);
    reply::integer(out, last_slot);
    reply::bulk(out, "nodes");
    reply::array(out, 1);
    this_shard_node(c, out);
}

inline void ping(client_state&, request const& r, std::string& out) {
    if (r.size() > 2) reply::error(out, "ERR wrong number of arguments for 'ping' command");
    else if (r.size() == 2) reply::bulk(out, r[1]);
    else reply::simple(out, "PONG");
}
inline void echo(client_state&, request const& r, std::string& out) { reply::bulk(out, r[1]); }

inline void select(client_state&, request const& r, std::string& out) {
    auto const index = parse_integer(r[1]);
    if (!index) reply::error(out, not_an_integer);
    else if (*index != 0) reply::error(out, "ERR DB index is out of range");
    else reply::simple(out, "OK");
}

/// What the table of commands says (commands.hpp).
inline void command(client_state& c, request const& r, std::string& out);

/// redis-benchmark asks for `save` and `appendonly` before it starts. No option can be set.
inline void config(client_state& c, request const& r, std::string& out) {
    if (!same_word(r[1], "GET")) return reply::error(out, "ERR CONFIG supports only GET");
    if (r.size() < 3)
        return reply::error(out, "ERR wrong number of arguments for 'config|get' command");
    std::string text;
    std::size_t pairs = 0;
    for (std::size_t i = 2; i < r.size(); ++i) {
        bool const is_save = same_word(r[i], "save");
        if (!is_save && !same_word(r[i], "appendonly")) continue;
        field(text, r[i], is_save ? "" : "yes");
        ++pairs;
    }
    reply::map(out, c.version, pairs);
    out += text;
}

/// The list of watched keys is in conversation.hpp.
inline void unwatch(client_state&, request const&, std::string& out) { reply::simple(out, "OK"); }

inline void quit(client_state& c, request const&, std::string& out) {
    c.leaves = true;
    reply::simple(out, "OK");
}

}  // namespace commands

}  // namespace kv

#endif
