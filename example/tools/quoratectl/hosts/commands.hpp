// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <variant>
#include <vector>
#include "../admin_client.hpp"
#include "../common/arguments.hpp"
#include "../common/ending.hpp"
#include "../common/unused_flags.hpp"
#include "../settings.hpp"
#include "backup.hpp"
#include "catalog_commands.hpp"
#include "report.hpp"
#include "request.hpp"
#include "rounds.hpp"
#include "surveyor.hpp"
#include "tables.hpp"

/// The commands for hosts of many groups (doc/groups_operation.md).
namespace quoratectl {

/// Whether the first server of --at that answers is a host.
inline bool is_at_a_host(options const& o, credentials const& own) {
    for (auto const& at : o.at) {
        auto const a = admin_client{own, {at}, std::chrono::seconds{2}}.get("/v1/status");
        if (a.status == 200) return read_host_status(a.tokens).has_value();
    }
    return false;
}

inline ending list_hosts(options const& o, credentials const& own, host_request const& r) {
    bool const lists_groups = r.verb == host_verb::groups;
    auto const seen = surveyor{o, own}.look(lists_groups ? r.groups : group_set{});
    if (seen.hosts.empty()) return fail(exit_code::refused, missing_text(seen));
    auto e = lists_groups
                 ? groups_table(seen, r.only_trouble)
                 : hosts_table(seen, read_catalog<catalog_overview>(own, seen, "/v1/catalog", false)
                                         .value_or(catalog_overview{}));
    if (!seen.refusal.empty()) e.code = exit_code::refused;
    e.error = printable_utf8(seen.refusal);
    return e;
}

inline ending run_catalog_words(options const& o, credentials const& own) {
    auto const parsed = parse_catalog_command(o.words);
    if (auto const* const error = std::get_if<std::string>(&parsed))
        return fail(exit_code::wrong_arguments, *error);
    surveyor hosts{o, own};
    return run_catalog_command(o, own, hosts, hosts.look_at_given(),
                               std::get<catalog_command>(parsed));
}

/// Returns nothing if the hosts have no catalog, or if the request does not need it.
inline std::optional<ending> run_through_catalog(options const& o, credentials const& own,
                                                 host_request const& r) {
    auto const command = catalog_command_for(r);
    if (!command) return std::nullopt;
    surveyor hosts{o, own};
    auto given = hosts.look_at_given();
    if (!given.has_catalog()) return std::nullopt;
    if (r.verb == host_verb::drain && !r.hosts.empty())
        given.refusal =
            "the catalog's autopilot chooses the new hosts: leave out 'to', or run 'autopilot "
            "pause' and then 'move'";
    return run_catalog_command(o, own, hosts, given, *command);
}

/// Returns nothing if the command is for a single node or one group.
inline std::optional<ending> run_host_command(options const& o, credentials const& own,
                                              unused_flags const& unused) {
    std::error_code ignored;
    if (o.is_command("verify") && o.words.size() == 2 && o.words[1] != "-" &&
        std::filesystem::is_directory(o.words[1], ignored))
        return verify_directory(o.words[1]);
    host_parser parser{o.words};
    auto const of_catalog = catalog_addressee(o.words);
    auto const whom = of_catalog == addressee::node ? parser.meant_for() : of_catalog;
    if (whom == addressee::host && own.group)
        return fail(exit_code::wrong_arguments, "this command is for hosts, and takes no --group");
    if (own.group && o.is_command("advise"))
        return fail(exit_code::wrong_arguments, not_for_hosts_text(o.words));
    if (whom == addressee::node || own.group ||
        (whom == addressee::either && !is_at_a_host(o, own)))
        return std::nullopt;
    if (of_catalog != addressee::node) return run_catalog_words(o, own);
    auto const parsed = parser.parse();
    if (auto const* const error = std::get_if<std::string>(&parsed))
        return fail(exit_code::wrong_arguments, *error);
    auto const& r = std::get<host_request>(parsed);
    if (r.verb <= host_verb::groups) return list_hosts(o, own, r);
    if (auto e = run_through_catalog(o, own, r)) {
        unused.warn("--parallel", "on the work of a catalog");
        return e;
    }
    if (r.verb == host_verb::backup && !r.plan) return back_up_hosts(o, own, r, o.parallel);
    return report_of(r, rounds{o, own, r, o.parallel}.run());
}

/// After `--group G remove ID`: waits until that host, if it answers, has deleted its replica.
/// Returns a warning that begins with a line end, or an empty string.
inline std::string await_deletion(options const& o, credentials own, node_id host) {
    auto const group = std::exchange(own.group, {});
    host_request const r{
        .verb = host_verb::drop, .groups = group_set::of({group.value, group.value}), .from = host};
    if (rounds{o, own, r, 1}.run().is_complete()) return "";
    return "\nwarning: " + host_name(host) + " may still have its replica; check with 'groups " +
           r.groups.text() + "', without --group";
}

/// For --group: if no host of --at has the group, replaces them by hosts that do. Returns why there
/// are none, or an empty string.
inline std::string locate_group(options& o, credentials& own) {
    auto const lacks_it = [&](std::string const& at) {
        auto const a = admin_client{own, {at}, std::chrono::seconds{2}}.get("/v1/status");
        return a.status == 0 || a.fields.error == "wrong_group";
    };
    if (!std::ranges::all_of(o.at, lacks_it)) return "";
    auto of_hosts = own;
    of_hosts.group = {};
    auto const seen = surveyor{o, of_hosts}.look(group_set::of({own.group.value, own.group.value}));
    if (seen.hosts.empty()) return missing_text(seen);
    if (!seen.refusal.empty()) return seen.refusal;
    if (seen.groups.empty())
        return "no host has group " + std::to_string(own.group.value) +
               (seen.missing.empty() ? "" : "; " + missing_text(seen));
    o.at.clear();
    for (auto const& r : seen.groups.begin()->second.replicas) {
        auto const& at = seen.hosts.at(r.host).at;
        o.at.push_back(at.text);
        if (at.is_learned()) own.learned.push_back(at);
    }
    return "";
}

}  // namespace quoratectl

#endif
