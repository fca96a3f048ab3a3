// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPTIONS_HPP
#define QUORATE_EXAMPLE_KV_OPTIONS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/text_file.hpp>
#include <quorate/service/text/words.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>
#include "service_layer.hpp"
#include "store.hpp"

namespace kv {

inline constexpr std::string_view usage =
    "kv: a replicated key-value server that speaks the Redis protocol\n"
    "\n"
    "  kv --id N --dir PATH [--client ADDR] [--peer ADDR] [--advertise ADDR]\n"
    "  the same with --bootstrap LIST, or with --join: once, for a new node\n"
    "  kv --id N --dir PATH --restore FILE [--peer ADDR] [--advertise ADDR]\n"
    "  kv --id N --dir PATH --recover-lost-quorum [--yes-lose-data]\n"
    "\n"
    "  --id N         this node's number in the cluster, from 1\n"
    "  --dir PATH     its data directory; made if missing, used by this node alone\n"
    "  --client ADDR  where Redis clients connect; default 127.0.0.1:7379\n"
    "  --peer ADDR    where the other nodes connect; default: the address in LIST, else "
    "127.0.0.1:7479.\n"
    "                 It may have a name: the node listens where that leads, or everywhere\n"
    "  --advertise ADDR  what the other nodes dial, if that is not --peer (doc/addresses.md)\n"
    "  --maxclients N   how many Redis clients there may be at a time; by default, and at most, so "
    "many\n"
    "                 as the limit of open files (ulimit -n) leaves beside what the node needs\n"
    "  --timeout SECONDS  closes connections of Redis clients that are idle for so long; default "
    "0: never\n"
    "  --users FILE   clients must log in (AUTH) as one of these users; kv_ctl user makes its "
    "lines. "
    "SIGHUP: read\n"
    "                 it again. Without it, whoever reaches the port may do everything\n"
    "  --client-tls CERTIFICATE,KEY[,AUTHORITIES]   clients must speak TLS (redis-cli --tls). "
    "These "
    "are files in PEM;\n"
    "                 SIGHUP: read them again. With AUTHORITIES a client needs a certificate of "
    "one "
    "of them\n"
    "  --peer-tls CERTIFICATE,KEY,AUTHORITIES   the nodes speak TLS to each other, and prove by "
    "certificates who they\n"
    "                 are. These are files in PEM; SIGHUP: read them again\n"
    "  --plain-peers  with --peer-tls: nodes may come without TLS, too, until all of them have it\n"
    "  --peers LIST   where other members are, if they have moved: 2=10.0.0.2:7479,3=... These are "
    "tried beside\n"
    "                 the addresses that the cluster has. The file PATH/peers says the same for "
    "every start\n"
    "  --bootstrap LIST   bootstrap a cluster of these first members: "
    "1=127.0.0.1:7479,2=127.0.0.1:7480,...\n"
    "                 One node does it, once; it must be in the list, and may be alone in it. "
    "Refused if PATH has data\n"
    "  --found LIST   the same, but opens PATH if it has data: for a start command that never "
    "changes\n"
    "  --nobody-else  with --bootstrap of this node alone: begin at once. Otherwise it first "
    "listens for 3 s whether\n"
    "                 an older cluster calls it as a member that has lost its disk\n"
    "  --join         wait to be named a member: by the node that bootstraps, or by kv_ctl add or "
    "replace\n"
    "                 With none of them: open the node that lives in PATH, as at each later start\n"
    "  --no-direct-writes   the log is written through the system's cache, and synced by a thread\n"
    "  --restore FILE   makes PATH, which must be new or empty (it may be a mount point), from a "
    "backup (kv_ctl\n"
    "                 backup), and ends; - is the standard input. Start the node as usual then: it "
    "is the only\n"
    "                 member of a new cluster\n"
    "  --recover-lost-quorum  the last resort: makes this node the only member of a new cluster "
    "with its data, and\n"
    "                 ends. Without --yes-lose-data it only looks, and says what may be lost.\n"
    "  --election-timeout MS  a node that hears of no leader for so long, or up to twice as long,\n"
    "                 wants to lead; default 1000. Give all nodes the same. Shorter: a dead leader "
    "is\n"
    "                 replaced sooner, but a pause of a machine or network deposes a live one\n"
    "  --heartbeat MS   how often a leader says that it lives; default: a tenth of the above\n"
    "  --election-wait MS  how long a request waits for a leader before it ends as -TRYAGAIN;\n"
    "                 0: not at all; default: twice --election-timeout, as most elections take "
    "less\n"
    "  --snapshot-log MIB  saves the state, and cuts the log behind the snapshot before that, "
    "whenever the log\n"
    "                 has grown by so much, or by the size of the state if that is more; default "
    "64\n"
    "  --metrics [HOST:]PORT  tells Prometheus how this node is, at http://HOST:PORT/metrics, and "
    "a load balancer\n"
    "                 whether it takes requests, at /ready; HOST is 127.0.0.1 unless given\n"
    "  --trace FILE   appends a line of JSON for each event of the node\n"
    "  --help         this text\n"
    "\n"
    "Exit code: 0 stopped by SIGINT or SIGTERM, or restored, or recovered; 1 could not start or "
    "restore, or its node\n"
    "had stopped by itself before the signal, or nothing is to be recovered, the reason in one "
    "line; 2 wrong options;\n"
    "3 --recover-lost-quorum only looked, as --yes-lose-data was not given.\n"
    "Try: redis-cli -p 7379 INFO, SET, GET, INCR, MGET, CLUSTER.MEMBERS; kv_ctl --help\n"
    "Replies: -TRYAGAIN: certainly not executed. -UNKNOWN: it may or may not take effect; read to "
    "know.\n";

/// The value of an option that was not given and has its default from another one.
inline constexpr std::uint32_t not_given = 0xFFFF'FFFF;

enum class start_mode : std::uint8_t { open, bootstrap, join, restore, recover };

struct listed_member {
    quorate::node_id id;
    std::string address;
};

/// What --client-tls and --peer-tls name. Without authorities the other side needs no certificate.
struct certificate_files {
    std::string certificate;  ///< empty: there is no TLS
    std::string key;
    std::string authorities;
};

struct server_options {
    quorate::node_id id;
    std::string directory;
    std::string client = "127.0.0.1:7379";
    std::string peer;
    std::string advertise;
    std::string metrics;  ///< empty: no port for monitors
    std::string trace;    ///< empty: none
    std::string backup;   ///< to restore
    std::string users;    ///< the file; empty: there are none
    certificate_files client_tls;
    certificate_files peer_tls;
    bool plain_peers = false;  ///< also without
    start_mode mode = start_mode::open;
    bool may_have_data = false;          ///< to bootstrap is no error then, and does nothing
    std::vector<listed_member> members;  ///< to bootstrap with
    std::vector<listed_member> peers;    ///< where others may be
    bool nobody_else = false;
    bool direct_writes = true;
    std::uint32_t clients_max = 0;     ///< 0: as many as can be (client_limit.hpp)
    std::uint32_t client_timeout = 0;  ///< in seconds; 0: none
    std::uint32_t snapshot_log = 64;   ///< in MiB
    // These are in milliseconds.
    std::uint32_t election_timeout = 1000;
    std::uint32_t heartbeat = not_given;
    std::uint32_t election_wait = not_given;  ///< 0: none
    bool yes_lose_data = false;
    bool help = false;
};

/// Reads "1=host:port,2=host:port". Gives one line that says what is wrong, beginning with `name`;
/// empty if nothing is.
inline std::string parse_members(std::string const& name, std::string_view list,
                                 std::vector<listed_member>& members) {
    if (list.empty()) return name + ": needs at least one member";
    for (auto const item : split_list(list)) {
        auto const equals = item.find('=');
        auto const id = parse_id(item.substr(0, equals));
        if (equals == std::string_view::npos || !id)
            return name + ": " + in_quotes(item) + " is not id=host:port";
        if (auto error = refuse_address(name, item.substr(equals + 1)); !error.empty())
            return error;
        for (auto const& m : members)
            if (m.id == *id)
                return name + ": member " + std::to_string(id->value) + " is listed twice";
        for (auto const& m : members)
            if (m.address == item.substr(equals + 1))
                return name + ": members " + std::to_string(m.id.value) + " and " +
                       std::to_string(id->value) + " have one address, " + m.address;
        if (members.size() == quorate::quorum_members_max)
            return name + ": more members than a quorum system can have";
        members.push_back({*id, std::string{item.substr(equals + 1)}});
    }
    return "";
}

/// Reads "certificate,key,authorities". Gives one line that says what is wrong; empty if nothing
/// is. No part may be empty: who writes "a,b," means authorities, and without them everybody would
/// get in.
inline std::string parse_files(std::string const& name, std::string_view list,
                               certificate_files& files) {
    auto const parts = split_list(list);
    bool const may_have_two = name == "--client-tls";
    bool const is_whole = parts.size() == 3 || (may_have_two && parts.size() == 2);
    if (!is_whole || std::ranges::any_of(parts, &std::string_view::empty))
        return name + ": give " + (may_have_two ? "CERTIFICATE,KEY or " : "") +
               "CERTIFICATE,KEY,AUTHORITIES";
    files = {std::string{parts[0]}, std::string{parts[1]}, {}};
    if (parts.size() == 3) files.authorities = parts[2];
    return "";
}

/// Fills in the times that follow from the election timeout, and says what is wrong with them.
inline std::string complete_times(server_options& o) {
    if (o.heartbeat == not_given) o.heartbeat = std::max(1U, o.election_timeout / 10);
    if (o.election_wait == not_given) o.election_wait = 2 * o.election_timeout;
    if (o.heartbeat == 0) return "--heartbeat: must be at least 1 millisecond";
    if (o.election_timeout >= 3 * o.heartbeat) return "";
    return "--election-timeout " + std::to_string(o.election_timeout) + " is too short for a " +
           "heartbeat every " + std::to_string(o.heartbeat) +
           " milliseconds: three must fit into it, as one may be lost and one late";
}

/// What is wrong with where the other nodes find this one, whom the list of members has as `self`
/// (null: there is no list); empty if nothing is.
inline std::string complete_advertised(server_options& o, listed_member const* self) {
    auto const port_of = [](std::string_view address) {
        return address.substr(address.rfind(':') + 1);
    };
    auto const is_everywhere = [](std::string_view address) {
        return address.starts_with("0.0.0.0:") || address.starts_with("[::]:");
    };
    auto const& reached = o.advertise.empty() ? o.peer : o.advertise;
    if (self && port_of(self->address) != port_of(reached) && port_of(self->address) != "0")
        return "the list of members has this node at " + self->address + ", but by " +
               (o.advertise.empty() ? "--peer" : "--advertise") + " it is at " + reached +
               "; if the others reach it as the list says, give --advertise " + self->address;
    if (!is_everywhere(reached)) return "";
    if (self && !is_everywhere(self->address)) o.advertise = self->address;
    else
        return reached +
               " is every address of this machine: say what the other nodes dial, by "
               "--advertise HOST:PORT";
    return "";
}

/// Checks the options together and fills in defaults. Gives one line that says what is wrong; empty
/// if nothing is.
inline std::string complete(server_options& o) {
    if (!o.id) return "--id is needed: this node's number, from 1";
    if (o.directory.empty()) return "--dir is needed: the data directory";
    listed_member const* self = nullptr;
    for (auto const& m : o.members)
        if (m.id == o.id) self = &m;
    if (o.yes_lose_data && o.mode != start_mode::recover)
        return "--yes-lose-data is for --recover-lost-quorum";
    if (o.mode == start_mode::bootstrap && !self)
        return std::string{o.may_have_data ? "--found" : "--bootstrap"} +
               ": the list must contain this node, " + std::to_string(o.id.value);
    if (o.nobody_else && o.members.size() != 1)
        return "--nobody-else is for --bootstrap of this node alone";
    if (o.plain_peers && o.peer_tls.certificate.empty()) return "--plain-peers is for --peer-tls";
    if (o.peer.empty()) o.peer = self ? self->address : "127.0.0.1:7479";
    std::vector<std::pair<std::string, std::string>> addresses{{"--client", o.client},
                                                               {"--peer", o.peer}};
    if (!o.advertise.empty()) addresses.emplace_back("--advertise", o.advertise);
    if (!o.metrics.empty()) {
        if (o.metrics.find(':') == std::string::npos) o.metrics.insert(0, "127.0.0.1:");
        addresses.emplace_back("--metrics", o.metrics);
    }
    for (auto const& [option, address] : addresses)
        if (auto error = refuse_address(option, address); !error.empty()) return error;
    if (o.client == o.peer && !o.client.ends_with(":0"))
        return "--client and --peer are both " + o.peer + ": clients and nodes need a port each";
    if (o.mode != start_mode::restore && o.mode != start_mode::recover)
        if (auto error = complete_advertised(o, self); !error.empty()) return error;
    return complete_times(o);
}

/// Adds what the file `peers` in the data directory says: one id=host:port a line, or a comment
/// behind a '#'. It is there for whoever moves a whole cluster, and is written by hand. What
/// --peers says of a node comes first.
inline std::string read_peers(server_options& o) {
    auto const name = o.directory + "/peers";
    std::error_code ec;
    if (!std::filesystem::exists(name, ec) && !ec) return "";
    std::string text;
    if (auto error = read_text(name, text); !error.empty()) return error;
    std::vector<listed_member> found;
    for (auto const& line : lines_of(text))
        for (std::string_view word : line.words) {
            if (word.ends_with(',')) word.remove_suffix(1);  // as in the list of --peers
            if (auto error =
                    parse_members(name + ", line " + std::to_string(line.number), word, found);
                !error.empty())
                return error;
        }
    for (auto& m : found)
        if (std::ranges::find(o.peers, m.id, &listed_member::id) == o.peers.end())
            o.peers.push_back(std::move(m));
    return "";
}

/// The options without a value.
inline bool take_flag(std::string_view name, server_options& o) {
    if (name == "--join") o.mode = start_mode::join;
    else if (name == "--recover-lost-quorum") o.mode = start_mode::recover;
    else if (name == "--yes-lose-data") o.yes_lose_data = true;
    else if (name == "--nobody-else") o.nobody_else = true;
    else if (name == "--no-direct-writes") o.direct_writes = false;
    else if (name == "--plain-peers") o.plain_peers = true;
    else return false;
    return true;
}

/// Where the value of an option belongs that is taken as it is; null for any other option.
inline std::string* text_option(std::string_view name, server_options& o) {
    if (name == "--dir") return &o.directory;
    if (name == "--client") return &o.client;
    if (name == "--peer") return &o.peer;
    if (name == "--restore") return &o.backup;
    if (name == "--metrics") return &o.metrics;
    if (name == "--trace") return &o.trace;
    if (name == "--users") return &o.users;
    return name == "--advertise" ? &o.advertise : nullptr;
}
/// Where the value of an option belongs that is a list of files; null for any other option.
inline certificate_files* files_option(std::string_view name, server_options& o) {
    if (name == "--client-tls") return &o.client_tls;
    return name == "--peer-tls" ? &o.peer_tls : nullptr;
}
/// Where the value of an option belongs that is a number; null for any other option.
inline std::uint32_t* number_option(std::string_view name, server_options& o) {
    if (name == "--maxclients") return &o.clients_max;
    if (name == "--election-timeout") return &o.election_timeout;
    if (name == "--heartbeat") return &o.heartbeat;
    if (name == "--snapshot-log") return &o.snapshot_log;
    if (name == "--election-wait") return &o.election_wait;
    return name == "--timeout" ? &o.client_timeout : nullptr;
}
inline std::string parse_number(std::string const& name, std::string const& value,
                                std::uint32_t& out) {
    constexpr std::int64_t most = 100'000'000;
    auto const number = parse_integer(value);
    if (!number || *number < 0 || most < *number)
        return name + ": " + in_quotes(value) + " is no number from 0 to " + std::to_string(most);
    out = static_cast<std::uint32_t>(*number);
    return "";
}

/// Reads the words of the command line. Gives one line that says what is wrong; empty if nothing
/// is.
inline std::string parse_options(std::vector<std::string> const& words, server_options& o) {
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto const& name = words[i];
        if (name == "--help" || name == "-h") {
            o.help = true;
            return "";
        }
        bool const bootstraps = name == "--bootstrap" || name == "--found";
        bool const starts = bootstraps || name == "--join" || name == "--restore" ||
                            name == "--recover-lost-quorum";
        if (starts && o.mode != start_mode::open)
            return "give --bootstrap or --join or --restore or --recover-lost-quorum, once";
        if (name == "--restore") o.mode = start_mode::restore;
        if (take_flag(name, o)) continue;
        auto* const text = text_option(name, o);
        auto* const number = number_option(name, o);
        auto* const files = files_option(name, o);
        bool const known =
            text || number || files || bootstraps || name == "--id" || name == "--peers";
        if (!known) return "unknown option " + in_quotes(name) + "; --help lists them";
        if (++i == words.size()) return name + " needs a value";
        auto const& value = words[i];
        if (text) {
            if (std::ranges::any_of(value, is_control))
                return name + ": " + in_quotes(value) + " is no name";
            *text = value;
        } else if (number) {
            if (auto error = parse_number(name, value, *number); !error.empty()) return error;
        } else if (files) {
            if (auto error = parse_files(name, value, *files); !error.empty()) return error;
        } else if (bootstraps) {
            o.mode = start_mode::bootstrap;
            o.may_have_data = name == "--found";
            if (auto error = parse_members(name, value, o.members); !error.empty()) return error;
        } else if (name == "--peers") {
            if (auto error = parse_members(name, value, o.peers); !error.empty()) return error;
        } else if (auto const id = parse_id(value)) o.id = *id;
        else return "--id: " + in_quotes(value) + " is no number from 1";
    }
    return complete(o);
}

}  // namespace kv

#endif
