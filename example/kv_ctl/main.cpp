// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows and changes the members of a running cluster of kv servers: `kv_ctl --help`.
#include <algorithm>
#include <cstddef>
#include <kv_client/redis_connection.hpp>
#include <quorate/service/admin/cluster_words.hpp>
#include <quorate/service/process/own_process.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/version.hpp>
#include <quoratectl/common/commands.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "new_user.hpp"
#include "resp_link.hpp"

namespace kv_ctl {
namespace {

using quoratectl::ending;
using quoratectl::exit_code;
using quoratectl::options;

std::string usage() {
    std::string out =
        "kv_ctl: shows and changes the members of a running cluster of kv servers\n"
        "\n"
        "  kv_ctl --at host:port[,host:port]... [--wait SECONDS] [--rate MIB] [--json] COMMAND\n"
        "\n"
        "  --at     servers, by the addresses that clients use; the leader is found among them. "
        "For replace, name\n"
        "           the new server, too: it says which store it is\n"
        "  --wait   how long the end of a change is waited for; default 60, at least 10: a server "
        "needs half of that\n"
        "           to find that a new one does not answer. A leader is looked for as long, but 10 "
        "s at most;\n"
        "           MEMBERS and PLAN ask anybody after 3. An address where nobody answers costs up "
        "to 2 s each time\n"
        "  --rate   how many MiB a second BACKUP fetches at most\n"
        "  --user   logs in as this user; default: default. The password is taken from the "
        "environment: REDISCLI_AUTH\n"
        "  --cacert a file with the authorities of the servers' certificates: speaks TLS. --cert "
        "and "
        "--key: files with a\n"
        "           certificate of your own, if the servers ask for one\n"
        "  --json   prints one JSON object: of MEMBERS what is known, else \"text\"; and "
        "\"error\", "
        "if it is not done\n"
        "  --version, --help\n"
        "\n";
    auto const line = [&](std::string what, std::string_view does) {
        what.resize(std::max<std::size_t>(what.size(), 42), ' ');
        out.append("  ").append(what).append(" ").append(does).append("\n");
    };
    for (auto const& c : quorate::service::cluster_words) {
        std::string words{c.word};
        if (!c.arguments.empty()) words.append(" ").append(c.arguments);
        line(words, c.what);
    }
    line("TOP [--once]", "a table each second: who lags, what clients and disks do; q ends it");
    line("PLAN [ZONE name id,id,...]... COMMAND",
         "which steps that takes, and what each survives; does nothing");
    line(std::string{quoratectl::advise_words}, "");
    line("", "which system and leader fit the measured round trips; does nothing");
    line("BACKUP file",
         "all that was acknowledged, in a file; again: goes on where it was cut off");
    line("BACKUP -", "the same through a pipe: kv_ctl ... backup - | gzip > file");
    line("USER name right",
         "a line for kv --users; asks for the password. A right is read, write or admin");
    line("VERIFY file",
         "whether a backup is whole, and what it is of; needs no server; - is the standard input");
    return out +
           "\n"
           "Words in capitals may be small. Each change is safe by itself, and the cluster goes on "
           "meanwhile.\n"
           "FORCE as the last word of a change: also if the members that answer would not decide "
           "any more, or if\n"
           "REPLACE takes the seat of a store that still answers.\n"
           "Exit code: 0 done; 1 refused, the line says why; 2 wrong words; 3 nobody knows: look "
           "at members.\n";
}

/// Returns what is wrong with the arguments, or an empty string.
std::string parse(std::vector<std::string> const& words, options& o) {
    auto bad = quoratectl::parse_arguments(words, {{"--user", "--cacert", "--cert", "--key"}}, o);
    if (!bad.empty() || o.help || o.version) return bad;
    if (o.at.empty() && !o.is_command("verify") && !o.is_command("user"))
        return "--at is needed: where servers are, host:port";
    auto& how = kv_client::redis_connection::how;
    if (o.own.contains("--user")) how.user = o.value("--user");
    how.authorities = o.value("--cacert");
    how.certificate = o.value("--cert");
    how.key = o.value("--key");
    return kv_client::refuse_files(how);
}

ending run(options const& o) {
    if (!o.is_command("user")) return quoratectl::run_command(o, resp_link());
    auto [text, bad] = new_user(o.words);
    if (!bad.empty()) return quoratectl::fail(exit_code::wrong_arguments, std::move(bad));
    return {.text = std::move(text)};
}

}  // namespace
}  // namespace kv_ctl

int main(int argc, char** argv) {
    quorate::service::keep_standard_streams();
    quoratectl::options o;
    auto const bad = kv_ctl::parse(quorate::service::words_as_typed(argc, argv), o);
    if (o.help) return quoratectl::print("kv_ctl", {.text = kv_ctl::usage()}, false);
    if (o.version)
        return quoratectl::print("kv_ctl", {.text = "kv_ctl " QUORATE_VERSION_STRING}, false);
    return quoratectl::print("kv_ctl",
                             bad.empty()
                                 ? kv_ctl::run(o)
                                 : quoratectl::fail(quoratectl::exit_code::wrong_arguments, bad),
                             o.json);
}
