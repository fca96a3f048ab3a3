// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMAND_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMAND_TABLE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// All commands. The dispatch, the help, the completion and doc/reference/quoratectl_commands.md
/// follow from this table. Pure.
namespace quoratectl {

namespace service = quorate::service;
using quorate::codecs::concat;

enum class topic : std::uint8_t { state, members, upkeep, machine, hosts, catalog, placing, help };

struct topic_row {
    topic id;
    std::string_view heading;
    std::string_view note{};  ///< what its commands have in common
};

inline constexpr topic_row topics[] = {
    {topic::state, "Inspecting a cluster"},
    {topic::members, "Changing members",
     "HOST:PORT is a server's --peer address, not its client address. 'force' makes a change even "
     "if the reachable members would no longer be a quorum. Put 'plan' before a change for a dry "
     "run."},
    {topic::upkeep, "Maintenance"},
    {topic::machine, "Using a service",
     "JSON may be - for standard input, or @FILE (up to 1 MiB of UTF-8 or UTF-16); the default is "
     "{}. Omit NAME if the command or query is not a variant. --json also prints the position."},
    {topic::hosts, "Hosts of many groups",
     "GROUPS is like 7 or 1-3000,4000, and HOST is an ID. Repeat an interrupted change to finish "
     "it. Without a catalog, --at must list every host that shares no group with the others."},
    {topic::catalog, "Hosts with a catalog"},
    {topic::placing, "Placing the groups of hosts by hand"},
    {topic::help, "Help"},
};

/// The code that executes a command. `cluster`, `change` and `plan` are shared with kv_ctl.
enum class runner_kind : std::uint8_t {
    cluster,
    change,
    plan,
    status,
    snapshot,
    safe_to_stop,
    propose,
    query,
    limit_sessions,
    hosts,
    token,
    help,
    completion
};

struct command_row {
    topic under;
    std::string_view name;       ///< one or two words
    std::string_view arguments;  ///< keywords in lower case, placeholders in upper case
    runner_kind run_by;
    std::string_view right;  ///< the access right that it needs; empty if it contacts no server
    std::string_view flags;  ///< those that affect it, except the ones that all commands take
    std::string_view summary;
    std::string_view details;
    std::string_view example;  ///< without the program's name

    std::string_view verb() const { return name.substr(0, name.find(' ')); }
    /// The second word of the name; empty if it has only one.
    std::string_view subcommand() const { return service::trimmed(name.substr(verb().size())); }
    std::string usage() const { return concat({name, arguments.empty() ? "" : " ", arguments}); }
    bool takes(std::string_view flag) const {
        return std::ranges::count(service::split_list(flags), flag) != 0;
    }
};

/// A name may have several rows. The one for nodes precedes those for hosts.
inline constexpr command_row command_table[] = {
    {topic::state, "members", "", runner_kind::cluster, "read", "--group,--wait",
     "list the members with their roles, lag and releases",
     "Also warns of disks that are low or full, and of results that differ between members. "
     "If there is no leader, it shows one server's view "
     "and exits with 1.",
     "members"},
    {topic::state, "status", "", runner_kind::status, "read", "--group",
     "show the status of each server in --at, even if it is not a member",
     "Use it on a server that does not join: it shows the server's state, cluster and store, and a "
     "note on why a connection was refused.",
     "--at 10.0.0.4:7379 status"},
    {topic::state, "top", "", runner_kind::cluster, "read", "--group,--once",
     "show the members' activity every second; q quits",
     "Without a terminal, it prints one table. Sync latency is shown only for servers that have "
     "metrics.",
     "top --once"},
    {topic::state, "autopilot", "", runner_kind::cluster, "read", "--group,--wait",
     "show what the autopilot sees, and what it will do",
     "Servers that were started with --autopilot replace lost disks and dead members themselves. "
     "For hosts, this shows the catalog's moves and repairs, and each host's disk. The exit code "
     "is 0 in every state.",
     "autopilot"},
    {topic::state, "safe-to-stop", "ID", runner_kind::safe_to_stop, "read", "--wait",
     "wait until the cluster can do without this node or host",
     "Exits with 0 once every group keeps a caught-up quorum without it, and is protected if it "
     "has a witness, or with 1 after --wait. It reserves nothing, so stop only one server at a "
     "time.",
     "safe-to-stop 2 --wait 5m"},
    {topic::state, "plan", "[zone NAME ID,...]... CHANGE", runner_kind::plan, "admin",
     "--group,--wait,--parallel",
     "list the steps of a change, and the failures that each step tolerates",
     "Changes nothing. CHANGE is any command that changes members or hosts. Unless you name zones, "
     "it uses those that the cluster has stored.",
     "plan remove 3"},
    {topic::state, "advise",
     "[zone NAME ID,...]... [clients ID,...] [survive N nodes|zones]... [witness ID,...]",
     runner_kind::cluster, "read", "--wait",
     "suggest a quorum system and a leader from measured round-trip times",
     "Changes nothing. 'clients' names the members at which requests arrive. Unless you name "
     "zones, it uses those that the cluster has stored. Hosts are not supported.",
     "advise clients 1,2 survive 1 zones"},
    {topic::members, "add", "ID HOST:PORT [learner|spare] [priority N] [witness] [force]",
     runner_kind::change, "admin", "--group,--wait", "add a server that was started with --join",
     "First start the server with a new --id, an empty directory and --join (in C++, async_join); "
     "a witness also needs --witness. It catches up before it votes. A learner or spare does not "
     "vote. Unless the quorum system is a plain majority or follows the program's rule, the server "
     "stays a learner until 'system' or 'rule' includes it.",
     "add 4 10.0.0.4:7479"},
    {topic::members, "remove", "ID [force]", runner_kind::change, "admin", "--group,--wait",
     "remove a member",
     "Stop the server only afterwards. Unless the quorum system is a plain majority or follows the "
     "program's rule, first exclude the member with 'system' or 'rule'.",
     "remove 4"},
    {topic::members, "replace", "ID HOST:PORT [store UUID] [witness|server] [force]",
     runner_kind::change, "admin", "--group,--wait",
     "give the place of a lost member to an empty server with the same ID",
     "Servers with --autopilot do this themselves. Otherwise, stop the old server, and start the "
     "new one with the same --id, an empty directory, and --join instead of --bootstrap or "
     "--found. With --peer-tls, it needs a certificate for that ID. If its addresses are new, add "
     "its client address to --at, or give the store UUID that its 'status' shows. The role stays, "
     "unless you name another. While the old server answers, the change needs 'force'.",
     "--at 10.0.0.1:7379,10.0.0.9:7379 replace 3 10.0.0.9:7479"},
    {topic::members, "promote", "ID [force]", runner_kind::change, "admin", "--group,--wait",
     "make a learner or spare a voter",
     "Unless the quorum system is a plain majority or follows the program's rule, use 'system' or "
     "'rule' instead.",
     "promote 4"},
    {topic::members, "demote", "ID [force]", runner_kind::change, "admin", "--group,--wait",
     "make a voter or spare a learner", "A learner gets all writes, but does not vote or lead.",
     "demote 4"},
    {topic::members, "spare", "ID [force]", runner_kind::change, "admin", "--group,--wait",
     "make a learner a spare", "The autopilot may give a spare the place of a dead voter.",
     "spare 4"},
    {topic::members, "zone", "ID NAME|none [force]", runner_kind::change, "admin", "--group,--wait",
     "store a member's zone, or remove it",
     "The members of a zone may fail together. If the server has --zone, change that flag instead, "
     "because the autopilot stores its value again.",
     "zone 2 west"},
    {topic::members, "system", "TEXT [force]", runner_kind::change, "admin", "--group,--wait",
     "set the quorum system",
     "The members that TEXT names become voters, and the other voters become learners "
     "(doc/quorums.md).",
     "system 'majority of (1,2,3)'"},
    {topic::members, "rule", "[ID]... [force]", runner_kind::change, "admin", "--wait",
     "adopt the quorum rule of the leader's program",
     "The IDs become the voters, and the other voters become learners; by default, the voters "
     "stay. If the program names no rule, its first_quorum chooses the system "
     "(doc/serve.md).",
     "rule 1 2 3 4 5"},
    {topic::members, "fall-back", "TEXT", runner_kind::change, "admin", "--group,--wait",
     "set the quorum system after the loss of a site",
     "Use it if the voters that respond are an election quorum, but no commit quorum. No "
     "acknowledged write is lost, and the voters that TEXT omits become learners. It prints the "
     "command for the way back, and can be repeated (doc/site_loss.md).",
     "fall-back 'majority of (1,2,3)'"},
    {topic::members, "address", "ID HOST:PORT [force]", runner_kind::change, "admin",
     "--group,--wait", "change a member's peer address",
     "First restart the member with its directory and the new --peer.", "address 2 10.0.1.2:7479"},
    {topic::members, "priority", "ID N [force]", runner_kind::change, "admin", "--group,--wait",
     "set a member's priority for leadership",
     "N is from 0 to 255. The voter with the highest priority is the preferred leader.",
     "priority 1 10"},
    {topic::upkeep, "transfer", "[ID]", runner_kind::change, "admin", "--group,--wait",
     "transfer leadership to another voter",
     "A voter with a higher priority takes the leadership back.", "transfer 2"},
    {topic::upkeep, "upgrade", "[force]", runner_kind::change, "admin", "--group,--wait",
     "enable a new release once all servers run it; this cannot be undone",
     "First restart the servers with the new program, one at a time, each after 'safe-to-stop'. "
     "Until you run this command, they can return to the old program. 'force' skips the check that "
     "all servers run the new one (doc/upgrading.md).",
     "upgrade"},
    {topic::upkeep, "autopilot pause", "", runner_kind::change, "admin", "--group,--wait",
     "stop the autopilot's changes",
     "Use it before maintenance, or a series of your own changes. The pause survives restarts.",
     "autopilot pause"},
    {topic::upkeep, "autopilot resume", "", runner_kind::change, "admin", "--group,--wait",
     "allow the autopilot's changes again", "", "autopilot resume"},
    {topic::upkeep, "snapshot", "", runner_kind::snapshot, "admin", "--group",
     "take a snapshot on each server in --at, one at a time",
     "A snapshot stays in the server's directory. For a copy, use 'backup'.", "snapshot"},
    {topic::upkeep, "backup", "FILE|- [resume]", runner_kind::cluster, "admin",
     "--group,--wait,--rate", "back up all acknowledged writes; - is standard output",
     "It downloads from a follower if possible, and resumes after a broken connection. After an "
     "interruption it begins again, unless nothing was written since. For ten minutes, 'resume' "
     "continues FILE.part instead, without the later writes. To restore a backup, "
     "run the server program with --restore (doc/backup_howto.md).",
     "backup today.backup --rate 50M"},
    {topic::upkeep, "verify", "FILE|DIRECTORY|-", runner_kind::cluster, "", "",
     "check a backup; - is standard input", "A directory is a backup of hosts.",
     "verify today.backup"},
    {topic::upkeep, "token", "NAME read|write|admin", runner_kind::token, "", "",
     "print a line with a new token for the servers' access file",
     "Append the line to the file of each server's --access. The user needs the line, or only the "
     "token, for --token-file. Run 'umask 077' first, so that others cannot read these files.",
     "token ann admin > ann.token"},
    {topic::machine, "propose", "NAME [JSON]", runner_kind::propose, "write", "--group,--wait",
     "execute a command at most once, and print its result",
     "It uses a session to retry safely on other members; if the server has no sessions, it "
     "retries only after a rejection. It exits with 0 even if the result is false.",
     R"(propose add '{"article": "nail", "count": 5}')"},
    {topic::machine, "query", "NAME [JSON]", runner_kind::query, "read",
     "--group,--wait,--at-least,--within,--watch", "print the answer to a query",
     "By default, the answer includes all acknowledged writes. --watch runs until it is "
     "interrupted, or until no member has responded for --wait.",
     R"(query left '{"article": "nail"}')"},
    {topic::machine, "limit-sessions", "N", runner_kind::limit_sessions, "admin", "--group,--wait",
     "set the maximum number of client sessions", "A new cluster allows 10000 (doc/http.md).",
     "limit-sessions 50000"},
    {topic::hosts, "hosts", "", runner_kind::hosts, "read", "", "list the hosts", "", "hosts"},
    {topic::hosts, "groups", "[GROUPS] [trouble]", runner_kind::hosts, "read", "",
     "list the groups, or only those in trouble", "", "groups trouble"},
    {topic::hosts, "create", "GROUPS [on HOST,...] [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "create groups, by default on the least loaded hosts",
     "It skips existing groups, and waits until the new ones accept writes. With a catalog, 'on' "
     "names only their first hosts, and a minority of the hosts may be down. Without one, it needs "
     "'force' while a known host does not respond.",
     "create 1-3000"},
    {topic::hosts, "destroy", "GROUPS [force]", runner_kind::hosts, "admin", "--wait,--parallel",
     "delete groups and their data",
     "Several groups need 'force'. It waits until no running host has a replica. With a catalog, "
     "their numbers cannot be used again.",
     "destroy 7"},
    {topic::hosts, "drain", "HOST [to HOST,...] [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "move all replicas away from a host, so that it can be stopped",
     "It waits until the host is empty, and no move is in flight. A catalog also moves its own "
     "replica, and chooses the new hosts itself, so it refuses 'to'.",
     "drain 1"},
    {topic::hosts, "replace", "LOST NEW [force]", runner_kind::hosts, "admin", "--wait,--parallel",
     "replace a lost host by one with a new ID",
     "With a catalog, it waits until NEW has joined, declares LOST gone, and waits until no group "
     "has LOST. The autopilot may use other hosts too.",
     "replace 2 5"},
    {topic::hosts, "upgrade", "[GROUPS] [force]", runner_kind::hosts, "admin", "--wait,--parallel",
     "enable a new release in the groups; this cannot be undone",
     "All hosts of a group, except witnesses, must run the new program.", "upgrade 1-100"},
    {topic::hosts, "open", "[GROUPS] [force]", runner_kind::hosts, "admin", "--wait,--parallel",
     "let pending groups serve with the replicas that they have",
     "A restored or recovered group serves no clients until it has its replicas. This gives each "
     "such group a majority of its present servers, so a write may be on only one disk.",
     "open 1-100"},
    {topic::hosts, "backup", "DIRECTORY [except GROUPS] [force]", runner_kind::hosts, "admin",
     "--wait,--parallel,--rate", "back up all groups",
     "It fails if a group is unavailable, unless you omit that with 'except'. With a catalog, a "
     "host may be down; without one, that needs 'force'. A complete backup is never overwritten.",
     "backup today except 7"},
    {topic::catalog, "autopilot wait", "", runner_kind::hosts, "read", "--wait",
     "wait until the autopilot has nothing left to do",
     "It exits with 1 once the autopilot has needed an operator for five seconds. It does not know "
     "of a host that has not joined yet.",
     "autopilot wait --wait 10m"},
    {topic::catalog, "replicas", "GROUPS N|default", runner_kind::hosts, "admin", "--wait",
     "set the number of replicas",
     "N is the exact number of voters of majority groups, from 1 to 9, and the command waits until "
     "they have it. 'default' means at least the hosts' --replicas.",
     "replicas 1-100 5"},
    {topic::catalog, "gone", "HOST,... [force]", runner_kind::hosts, "admin", "--wait",
     "give up hosts that are lost or drained",
     "Their replicas are replaced at once. A host that responds and has replicas needs 'force'.",
     "gone 2"},
    {topic::catalog, "activate", "HOST,...", runner_kind::hosts, "admin", "--wait",
     "let drained or gone hosts have replicas again", "", "activate 2"},
    {topic::catalog, "catalog adopt", "[gone HOST,...]", runner_kind::hosts, "admin", "--wait",
     "create a catalog for hosts that have none",
     "List all hosts in --at, and the lost ones after 'gone'.",
     "--at a:7379,b:7379,c:7379 catalog adopt"},
    {topic::catalog, "catalog backup", "FILE", runner_kind::hosts, "admin", "--wait",
     "save the catalog's records, without the data of the groups", "FILE must not exist yet.",
     "catalog backup today.catalog"},
    {topic::catalog, "catalog rebuild", "[FILE] [gone HOST,...] [force]", runner_kind::hosts,
     "admin", "--wait", "replace a catalog that has lost its quorum",
     "It uses the hosts' reports, and FILE from 'catalog backup'. Never start the gone hosts with "
     "their old directories again. First read doc/groups_operation.md.",
     "catalog rebuild today.catalog gone 1,2"},
    {topic::catalog, "catalog choose", "GROUPS on HOST [force]", runner_kind::hosts, "admin",
     "--wait", "keep that host's restored or recovered groups, and delete all other copies",
     "The host's copies are suspended until then. First read doc/groups_operation.md.",
     "catalog choose 7 on 3"},
    {topic::placing, "add", "GROUPS HOST,... [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "make hosts voters of majority groups, such as after a restore",
     "It also spreads the leaders, unless a group has its own priorities.", "add 1-3000 2,3"},
    {topic::placing, "remove", "GROUPS HOST [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "take a host out of the groups, even if it is down",
     "Other voters become the preferred leaders in its place. With a catalog, first run 'autopilot "
     "pause'.",
     "remove 1-100 4"},
    {topic::placing, "move", "GROUPS FROM TO [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "move replicas from one host to another",
     "With a catalog, first run 'autopilot pause'.", "move 1-100 1 4"},
    {topic::placing, "priority", "GROUPS HOST N [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "set a host's priority for leadership, from 0 to 255", "",
     "priority 1-3000 2 0"},
    {topic::placing, "priority", "GROUPS spread", runner_kind::hosts, "admin", "--wait,--parallel",
     "reset the priorities, so that the hosts lead equal shares", "", "priority 1-3000 spread"},
    {topic::placing, "transfer", "GROUPS to|from HOST", runner_kind::hosts, "admin",
     "--wait,--parallel", "transfer leadership to a host, or away from it",
     "It warns if a higher priority will take the leadership back.", "transfer 1-3000 from 2"},
    {topic::placing, "drop", "GROUPS [on HOST,... [working]] [force]", runner_kind::hosts, "admin",
     "--wait,--parallel", "delete replicas that are orphans, outdated, stopped or empty",
     "With 'working', it deletes working replicas on those hosts too. That, several groups, and a "
     "group's last copies need 'force'. First read doc/groups_operation.md.",
     "drop 7"},
    {topic::placing, "address", "HOST [force]", runner_kind::hosts, "admin", "--wait,--parallel",
     "store a host's new peer address in all its groups",
     "First restart the host at its new address.", "address 2"},
    {topic::help, "help", "[COMMAND]", runner_kind::help, "", "",
     "explain a command, as COMMAND --help does", "", "help replace"},
    {topic::help, "completion", "bash", runner_kind::completion, "", "",
     "print the script that completes commands and options in bash 4 or later",
     "The installed tools include it. Otherwise, save it, and source the file in your .bashrc.",
     "completion bash > ~/.quoratectl.bash"},
};

using command_rows = std::vector<command_row const*>;

/// The row that the first two words name, or else all rows that begin with the first word.
inline command_rows find_commands(std::span<std::string const> words) {
    command_rows found;
    for (auto const& c : command_table) {
        if (words.empty() || !service::same_word(words[0], c.verb())) continue;
        if (words.size() > 1 && !words[1].empty() && service::same_word(words[1], c.subcommand()))
            return {&c};
        found.push_back(&c);
    }
    return found;
}

/// Whether the flag affects one of these commands. A flag that no row names is for all commands.
inline bool is_flag_of(command_rows const& rows, std::string_view flag) {
    return std::ranges::any_of(rows, [flag](auto const* c) { return c->takes(flag); }) ||
           std::ranges::none_of(command_table, [flag](auto const& c) { return c.takes(flag); });
}

/// The forms that nodes accept of these commands, for an error message.
inline std::string usage_for_nodes(command_rows const& rows) {
    std::string out;
    for (auto const* const c : rows)
        if (c->run_by != runner_kind::hosts)
            out.append(out.empty() ? "" : ", or ").append(c->usage());
    return out;
}

/// The forms that hosts accept of the command with this name, for an error message.
inline std::string usage_for_hosts(std::string_view name) {
    std::string out;
    for (auto const& c : command_table) {
        bool const is_for_hosts = c.run_by == runner_kind::hosts || c.verb() == "autopilot";
        if (is_for_hosts && (c.name == name || c.verb() == name))
            out.append(out.empty() ? "" : ", or ").append(c.usage());
    }
    return out;
}

}  // namespace quoratectl

#endif
