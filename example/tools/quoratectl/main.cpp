// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Operates any program that has a quorate::server or admin_server (doc/autopilot.md).
#include <atomic>
#include <cassert>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <quorate/detail/utf8.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/service/detail/process/own_process.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "command_table.hpp"
#include "common/commands.hpp"
#include "common/unused_flags.hpp"
#include "completion.hpp"
#include "flags.hpp"
#include "help.hpp"
#include "hosts/commands.hpp"
#include "http_link.hpp"
#include "machine_commands.hpp"
#include "node_commands.hpp"
#include "safe_to_stop.hpp"
#include "settings.hpp"
#include "token.hpp"

namespace quoratectl {
namespace {

std::string variable(char const* name) {
    auto const* const value = std::getenv(name);
    return value ? value : "";
}

/// Adds the field `outcome` if the command has one, even if no server has answered.
ending with_outcome(ending e, runner_kind kind) {
    if (kind != runner_kind::change && kind != runner_kind::plan && kind != runner_kind::propose)
        return e;
    auto const* const success = kind == runner_kind::plan ? "planned" : "applied";
    auto const* const outcome = e.code == exit_code::done      ? success
                                : e.code == exit_code::unknown ? "unknown"
                                                               : "rejected";
    e.fields = [outcome, more = e.fields](service::json_writer& out) {
        out.field("outcome", outcome);
        if (more) more(out);
    };
    return e;
}

ending run_node_command(runner_kind kind, options const& o, credentials const& own,
                        server_link const& link) {
    if (kind == runner_kind::status || kind == runner_kind::snapshot) {
        if (o.words.size() != 1)
            return fail(exit_code::wrong_arguments,
                        o.words[0] + " takes no arguments: --at selects the servers");
        return kind == runner_kind::status ? show_status(o, own) : take_snapshots(o, own, link);
    }
    if (kind == runner_kind::query || kind == runner_kind::propose)
        return run_machine_command(o, own, link);
    if (kind == runner_kind::limit_sessions) return limit_sessions(o, own, link);
    auto e = run_command(o, link);
    if (own.group && o.is_command("remove") && e.code == exit_code::done)
        e.text += await_deletion(o, own, service::parse_id(o.words[1]).value_or(node_id{}));
    return e;
}

ending run_at_nodes(runner_kind kind, options& o, credentials& own) {
    if (auto const bad = own.group ? locate_group(o, own) : ""; !bad.empty())
        return fail(exit_code::refused, quorate::codecs::printable_utf8(bad));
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
    auto e = run_node_command(kind, o, own, link);
    if (e.code == exit_code::refused && met_a_host && !met_a_node)
        e.error = quorate::codecs::printable_utf8(not_for_hosts_text(o.words));
    return e;
}

ending show_help(service::flag_table const& flags, std::span<std::string const> words) {
    if (words.empty()) return {.text = general_help(flags)};
    auto const rows = find_commands(words);
    if (rows.empty()) return fail(exit_code::wrong_arguments, unknown_command(words.front()));
    return {.text = command_help(flags, rows)};
}

/// Precondition: `read_settings` has accepted the arguments, so the command is known.
ending run(options& o, credentials& own, unused_flags const& unused) {
    auto const flags = flags_of(o);
    auto const rows = find_commands(o.words);
    assert(!rows.empty());
    auto const kind = rows.front()->run_by;
    // A command that contacts servers either uses --group or refuses it.
    for (auto const& f : flags.rows())
        if (!is_flag_of(rows, f.name) && !(own.group && f.name == "--group"))
            unused.warn(f.name, concat({"on '", rows.front()->name, "'"}));
    if (own.trust.verifies_tls) unused.warn("--trust-network", "with --cacert");

    if (kind == runner_kind::help) return show_help(flags, std::span{o.words}.subspan(1));
    if (kind == runner_kind::completion)
        return o.words.size() == 2 && o.words[1] == "bash"
                   ? ending{.text = std::string{bash_completion}}
                   : fail(exit_code::wrong_arguments, "usage: " + rows.front()->usage());
    if (kind == runner_kind::token) return new_token(o.words);
    if (kind == runner_kind::safe_to_stop) return safe_to_stop(o, own);
    if (auto e = run_host_command(o, own, unused)) return std::move(*e);
    if (is_flag_of(rows, "--parallel")) unused.warn("--parallel", "on a single cluster or group");
    return with_outcome(run_at_nodes(kind, o, own), kind);
}

}  // namespace
}  // namespace quoratectl

int main(int argc, char** argv) try {
    using namespace quoratectl;
    service::keep_standard_streams();
    options o;
    credentials own;
    if (argc == 3 && std::string_view{argv[1]} == "--complete")
        return print("quoratectl", {.text = completions(flags_of(o), argv[2])}, false);
    auto const arguments = service::words_as_typed(argc, argv);
    auto const bad = read_settings(
        arguments, {variable("QUORATE_AT"), variable("QUORATE_TOKEN"), variable("QUORATE_CACERT")},
        o, own);
    if (o.help) return print("quoratectl", show_help(flags_of(o), o.words), false);
    if (o.version) return print("quoratectl", {.text = service::version_line("quoratectl")}, false);
    if (!bad.empty()) return print("quoratectl", fail(exit_code::wrong_arguments, bad), o.json);
    return print("quoratectl", run(o, own, {"quoratectl", arguments}), o.json);
} catch (std::exception const& e) {
    // The system had no memory or no descriptor left, perhaps after a change was sent.
    auto const* const why = "out of memory or files; check the cluster before you try again";
    std::fprintf(stderr, "quoratectl: %s (%s)\n", why, e.what());
    return static_cast<int>(quoratectl::exit_code::unknown);
}
