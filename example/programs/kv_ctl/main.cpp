// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows and changes the members of a running cluster of kv servers: `kv_ctl --help`.
#include <cstddef>
#include <programs/kv_client/redis_connection.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/process/own_process.hpp>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/commands.hpp>
#include <tools/quoratectl/common/unused_flags.hpp>
#include <vector>
#include "new_user.hpp"
#include "resp_link.hpp"

namespace kv_ctl {
namespace {

using quoratectl::ending;
using quoratectl::options;

constexpr char const* usage_head = R"(kv_ctl: operates a running cluster of kv servers

Usage: kv_ctl --at HOST:PORT[,HOST:PORT]... [OPTION]... COMMAND

Commands (in upper or lower case; host:port is the address for peers):
)";

constexpr char const* usage_tail = R"(
Each change is safe by itself, and the cluster keeps running during it. Append FORCE to make a
change even if the members that answer would no longer be a quorum, or if the member to replace
still answers.

Options:
  --at HOST:PORT,...        client addresses of servers, among which kv_ctl looks for the leader.
                            For REPLACE, include the new server, which reports its store's id
  --wait TIME               wait this long for a change to end (default: 60; at least 10 s apply).
                            The search for a leader takes as long, but at most 10 s; MEMBERS and
                            PLAN ask any server after 3 s. A silent address costs up to 2 s a try
  --rate SIZE               fetch a backup at no more than SIZE a second
  --user NAME               log in as NAME (default: default) with the password in $REDISCLI_AUTH
  --cacert FILE             use TLS, and trust the authorities in FILE
  --cert FILE, --key FILE   present this client certificate
  --json                    print one JSON object: the details of MEMBERS or AUTOPILOT, or else the
                            field "text", and the field "error" if the command failed
  --help, --version
TIME is like 90s or 5m, or a number of seconds. SIZE is like 500K or 1G, or a number of MiB.

Exit codes: 0 done; 1 refused or failed; 2 wrong arguments; 3 the outcome is unknown: check
MEMBERS before you repeat the change.
)";

std::string usage() {
    std::string out = usage_head;
    auto const line = [&](std::string_view command, std::string_view description) {
        constexpr std::size_t indent = 28;
        std::string head = std::string{"  "}.append(command);
        if (head.size() >= indent) {
            out.append(head).append("\n");
            head.clear();
        }
        head.resize(indent, ' ');
        out.append(head).append(description).append("\n");
    };
    for (auto const& c : quorate::service::cluster_words) {
        if (c.verb == quorate::service::cluster_verb::rule) continue;  // kv names no rule
        // The replies of RESP lack the error codes by which this command chooses its server.
        if (c.verb == quorate::service::cluster_verb::fall_back) continue;
        std::string words{c.word};
        if (!c.arguments.empty()) words.append(" ").append(c.arguments);
        line(words, c.what);
    }
    line("TOP [--once]", "show the members' activity each second; q quits");
    line("PLAN [ZONE name id,id,...]... COMMAND",
         "only list the steps of a change, and the failures that each survives");
    line(quoratectl::advise_words,
         "suggest a quorum system and a leader from measured round trips");
    line("BACKUP file [RESUME]", "save all acknowledged writes, or finish an older partial file");
    line("BACKUP -", "write the backup to the standard output");
    line("VERIFY file", "check a backup (- is the standard input); needs no server");
    line("USER name right", "ask for a password and print a line for kv --users; the right is");
    line("", "read, write or admin");
    return out + usage_tail;
}

/// Returns what is wrong with the arguments, or an empty string.
std::string parse(std::vector<std::string> const& words, options& o) {
    auto flags = quoratectl::shared_flags(o);
    flags.add("--user", "NAME", "", quoratectl::own_value(o));
    auto bad = quoratectl::parse_arguments(words, flags, o);
    if (!bad.empty() || o.help || o.version) return bad;
    if (o.at.empty() && !o.is_command("verify") && !o.is_command("user"))
        return "--at is needed: give the servers' client addresses as host:port";
    quoratectl::unused_flags const unused{"kv_ctl", words};
    if (!o.is_command("backup")) unused.warn("--rate", "except on BACKUP");
    if (!o.is_command("top")) unused.warn("--once", "except on TOP");
    if (o.is_command("top") || o.is_command("verify") || o.is_command("user"))
        unused.warn("--wait", "on this command");
    if (o.value("--cacert").empty()) unused.warn("--cert,--key", "without --cacert");
    else if (o.value("--cert").empty()) unused.warn("--key", "without --cert");
    auto& how = kv_client::redis_connection::how;
    if (o.own.contains("--user")) how.user = o.value("--user");
    how.authorities = o.value("--cacert");
    how.certificate = o.value("--cert");
    how.key = o.value("--key");
    if (!how.authorities.empty() && !how.certificate.empty() && how.key.empty())
        return "--key is needed with --cert";
    return how.tls().problem.text;
}

ending run(options const& o) {
    return o.is_command("user") ? new_user(o.words) : quoratectl::run_command(o, resp_link());
}

}  // namespace
}  // namespace kv_ctl

int main(int argc, char** argv) {
    quorate::service::keep_standard_streams();
    quoratectl::options o;
    auto const bad = kv_ctl::parse(quorate::service::words_as_typed(argc, argv), o);
    if (o.help) return quoratectl::print("kv_ctl", {.text = kv_ctl::usage()}, false);
    if (o.version)
        return quoratectl::print("kv_ctl", {.text = quorate::service::version_line("kv_ctl")},
                                 false);
    auto const e = bad.empty() ? kv_ctl::run(o) : fail(quoratectl::exit_code::wrong_arguments, bad);
    return quoratectl::print("kv_ctl", e, o.json);
}
