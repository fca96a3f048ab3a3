// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Operates any program that has a quorate::server or admin_server (doc/quoratectl.md).
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <quorate/service/process/own_process.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/version.hpp>
#include <string>
#include <utility>
#include <variant>
#include "common/commands.hpp"
#include "hosts/commands.hpp"
#include "http_link.hpp"
#include "machine_commands.hpp"
#include "node_commands.hpp"
#include "safe_to_stop.hpp"
#include "settings.hpp"
#include "token.hpp"

namespace quoratectl {
namespace {

constexpr char const* usage =
    R"(quoratectl: operates a cluster of a program that uses quorate::serve, server or admin_server

Usage: quoratectl [--at HOST:PORT[,HOST:PORT]...] [OPTION]... COMMAND

Commands that change nothing:
  members                     list the members with their roles, lag and versions
  status                      show the status of each server in --at, even if it is not a member
  top [--once]                show the members' activity every second; q quits
  autopilot                   show what the leader's autopilot sees, and what it will do
  safe-to-stop ID             wait until every group keeps a caught-up quorum without this node or
                              host, and is protected if it has a witness; exits with 1 if that is
                              not so after --wait seconds
  plan [zone NAME ID,...]... CHANGE
                              list the steps of a change, and the failures that each step tolerates
  advise [zone NAME ID,...]... [clients ID,...] [survive N nodes|zones]... [witness ID,...]
                              suggest a quorum system and a leader from measured round-trip times
Unless you name zones, 'plan' and 'advise' use those that the cluster has stored.

Changes to the running cluster (HOST:PORT is a peer address, not an admin port):
  add ID HOST:PORT [learner | spare] [priority N] [witness]
                              add a server that was started with --join or async_join, or a
                              witness that was started with --join --witness
  remove ID                   remove a member
  replace ID HOST:PORT [store UUID] [witness | server]
                              replace a member that lost its disk with an empty server. If the
                              address is new, add that server to --at, or give the store UUID
                              that its status shows. The role stays, unless you name another
  promote ID, demote ID       make a learner or spare a voter, or a voter or spare a learner
  spare ID                    make a learner a spare, which the autopilot may promote
  zone ID NAME|none           store a member's zone, or remove it
  autopilot pause|resume      stop the autopilot's changes, or allow them again
  system TEXT                 set the quorum system, such as 'majority of (1,2,3)'
  address ID HOST:PORT        change a member's peer address
  priority ID N               set a member's priority for leadership, from 0 to 255 (most preferred)
  upgrade                     enable the features of a new release once all members run it; this
                              cannot be undone
Append 'force' to make a change even if the reachable members would no longer be a quorum, or if
the member to replace is still reachable.

Commands and queries of a service (JSON may be - for standard input, or @FILE; the default is {}):
  propose NAME [JSON]         execute a command at most once, and print its result
  query NAME [JSON] [--at-least POSITION | --within MS] [--watch]
                              print the answer to a query; --watch also prints each new answer
  limit-sessions N            set the maximum number of client sessions (at first 10000)
Omit NAME if the command or query is not a variant. --json also prints the position.

Hosts of many groups (GROUPS is like 7 or 1-3000,4000; HOST is an ID):
  hosts                       list the hosts
  groups [GROUPS] [trouble]   list the groups, or only those in trouble
  create GROUPS [on HOST,...] create groups, by default on the least loaded hosts
  destroy GROUPS              delete groups and their data
  drain HOST [to HOST,...]    move all replicas away from a host, so that it can be stopped
  replace LOST NEW            replace the replicas of a lost host, with a host that has a new ID
  upgrade [GROUPS]            upgrade the groups, as above
  backup DIRECTORY [except GROUPS], verify DIRECTORY
                              back up all groups, or check such a backup
With a catalog, one address is enough, and its autopilot places the replicas:
  autopilot [pause|resume]    show, stop or allow its moves and repairs
  autopilot wait              wait until it has nothing left to do
  replicas GROUPS N|default   set the number of replicas
  gone HOST,...               give up hosts that are lost or drained
  activate HOST,...           let drained or gone hosts have replicas again
  catalog adopt [gone HOST,...]
                              create a catalog for hosts that have none; list all of them in --at
  catalog backup FILE         save the catalog's records, without the data of the groups
  catalog rebuild [FILE] [gone HOST,...]
                              replace a catalog that has lost its quorum
  catalog choose GROUPS on HOST
                              keep that host's restored or recovered groups, and delete the old ones
Placing replicas and leaders by hand (without a catalog, add a new host to --at):
  add GROUPS HOST,...         make hosts voters of the groups, such as after a restore
  remove GROUPS HOST          take a host out of the groups
  move GROUPS FROM TO         move replicas from one host to another
  priority GROUPS HOST N      set a host's priority for leadership
  priority GROUPS spread      reset the priorities, so that the hosts lead equal shares
  transfer GROUPS to|from HOST
                              transfer leadership to a host, or away from it
  drop GROUPS [on HOST,... [working]]
                              delete replicas that are orphans, outdated, stopped or empty, or with
                              'working' all replicas on those hosts
  address HOST                store a host's new peer address in all its groups
Put 'plan' before a change for a dry run. Repeat an interrupted change to finish it. Append 'force'
to destroy or drop several groups, or to drop a group's last copies. With --group, all other
commands go to one group.

Other commands:
  transfer [ID]               transfer leadership to another voter
  snapshot                    take a snapshot on each server in --at, one at a time
  backup FILE|-               back up all acknowledged writes; run it again to resume FILE.part
  verify FILE|-               check a backup; needs no server
  token NAME read|write|admin print an access file line with a new token; needs no server
To restore a backup, use the server program itself (doc/backup_howto.md).

Options:
  --at HOST:PORT,...          the admin ports, or a service's client ports; one is enough to find
                              the other members, but without a catalog list every host that shares
                              no group with the others (default: $QUORATE_AT)
  --group ID                  send the command to this group of the hosts
  --token-file FILE           read the token from FILE (default: the value of $QUORATE_TOKEN)
  --cacert FILE               use TLS, and trust the certificate authorities in FILE
  --cert FILE, --key FILE     present this client certificate
  --trust-network             without TLS, also send the token to addresses that are not in --at
  --wait SECONDS              wait this long for a change to complete (default: 60; never under 10)
  --parallel N                change N groups at a time (default: 32)
  --rate MIB                  limit the download of a backup to MIB mebibytes per second
  --json                      print one JSON object
  --help, --version

Examples:
  export QUORATE_AT=127.0.0.1:7579
  quoratectl members
  quoratectl plan add 4 10.0.0.4:7479
  quoratectl add 4 10.0.0.4:7479
  quoratectl propose add '{"article": "nail", "count": 5}'
  quoratectl backup - | gzip > today.backup.gz

Exit codes: 0 success; 1 refused or failed; 2 invalid arguments, token file or certificate file;
3 the outcome is unknown: check 'members', or query the state, before you try again.
)";

std::string variable(char const* name) {
    auto const* const value = std::getenv(name);
    return value ? value : "";
}

bool is_change(options const& o) {
    for (auto const verb : service::membership_verbs)
        if (o.is_command(service::to_string(verb))) return true;
    if (o.is_command("autopilot")) return o.words.size() > 1;
    return o.is_command("transfer") || o.is_command("zone") || o.is_command("spare");
}

/// Adds the field `outcome`, which is there also if no server has answered.
ending with_outcome(ending e, char const* success) {
    auto const* const outcome = e.code == exit_code::done      ? success
                                : e.code == exit_code::unknown ? "unknown"
                                                               : "rejected";
    e.fields = [outcome, more = e.fields](service::json_writer& out) {
        out.field("outcome", outcome);
        if (more) more(out);
    };
    return e;
}

ending run_node_command(options const& o, credentials const& own, server_link const& link) {
    if (o.is_command("status") || o.is_command("snapshot")) {
        if (o.words.size() != 1)
            return fail(exit_code::wrong_arguments,
                        o.words[0] + " takes no arguments: --at selects the servers");
        return o.is_command("status") ? show_status(o, own) : take_snapshots(o, own, link);
    }
    if (o.is_command("query")) return run_machine_command(o, own, link);
    if (o.is_command("propose")) return with_outcome(run_machine_command(o, own, link), "applied");
    if (o.is_command("limit-sessions")) return limit_sessions(o, own, link);
    auto e = run_command(o, link);
    if (o.is_command("plan")) return with_outcome(e, "planned");
    if (own.group && o.is_command("remove") && e.code == exit_code::done)
        e.text += await_deletion(o, own, service::parse_id(o.words[1]).value_or(node_id{}));
    return is_change(o) ? with_outcome(e, "applied") : e;
}

ending run(options& o, credentials& own) {
    if (o.is_command("token")) return new_token(o.words);
    if (o.is_command("safe-to-stop")) return safe_to_stop(o, own);
    if (auto e = run_host_command(o, own)) return std::move(*e);
    if (auto const bad = own.group ? locate_group(o, own) : ""; !bad.empty()) {
        auto const e = fail(exit_code::refused, service::terminal_text(bad));
        bool const has_outcome = is_change(o) || o.is_command("plan") || o.is_command("propose");
        return has_outcome ? with_outcome(e, "") : e;
    }
    // If only hosts answer, one line of advice replaces the complaints about each address.
    std::atomic<bool> met_a_host = false;
    std::atomic<bool> met_a_node = false;
    auto link = http_link(own);
    link.look = [&, inner = link.look](auto const& at, auto patience, bool closely) {
        auto found = inner(at, patience, closely);
        auto const* const absent = std::get_if<absence>(&found);
        if (!absent) met_a_node = true;
        else if (absent->is_host) met_a_host = true;
        return found;
    };
    auto e = run_node_command(o, own, link);
    if (e.code == exit_code::refused && met_a_host && !met_a_node)
        e.error = service::terminal_text(not_for_hosts_text(o.words));
    return e;
}

}  // namespace
}  // namespace quoratectl

int main(int argc, char** argv) try {
    using namespace quoratectl;
    service::keep_standard_streams();
    options o;
    credentials own;
    auto const bad = read_settings(service::words_as_typed(argc, argv),
                                   {variable("QUORATE_AT"), variable("QUORATE_TOKEN")}, o, own);
    if (o.help || o.version)
        return print("quoratectl", {.text = o.help ? usage : "quoratectl " QUORATE_VERSION_STRING},
                     false);
    return print("quoratectl", bad.empty() ? run(o, own) : fail(exit_code::wrong_arguments, bad),
                 o.json);
} catch (std::exception const& e) {
    // The system had no memory or no descriptor left, perhaps after a change was sent.
    auto const* const why = "out of memory or files; check the cluster before you try again";
    std::fprintf(stderr, "quoratectl: %s (%s)\n", why, e.what());
    return static_cast<int>(quoratectl::exit_code::unknown);
}
