// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_SAFE_TO_STOP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_SAFE_TO_STOP_HPP

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include "hosts/commands.hpp"
#include "hosts/stop_check.hpp"

/// The command `safe-to-stop ID`, for nodes and for hosts.
namespace quoratectl {

/// Asks each leader whose quorum system has no text form which voters may fail.
inline void add_systems(survey& seen, credentials const& own, stop_check& check) {
    std::map<node_id, admin_client> clients;
    for (auto& [id, group] : seen.groups)
        for (auto& r : group.replicas) {
            if (!r.leads || check.can_evaluate(r.system)) continue;
            auto const& at = seen.hosts.at(r.host).at;
            auto& client = clients.try_emplace(r.host, own, at, steady::duration{}).first->second;
            client.set_group(id);
            client.set_patience(std::chrono::seconds{2});
            auto const view = ask_members(client).members;
            if (!view) return;
            r.system = view->system;
            r.may_fail = view->may_fail;
        }
}

/// Returns what stands against the stop; empty if nothing does.
inline std::string why_unsafe(stop_check& check, survey const& seen, node_id id, bool is_host) {
    if (seen.hosts.empty()) return missing_text(seen);
    auto const missing = seen.missing.empty() ? "" : "\n" + missing_text(seen);
    // Only the host itself knows all its groups.
    if (!seen.hosts.contains(id) &&
        (is_host || !seen.groups.begin()->second.guide().has_member(id)))
        return "no server with this ID answers: check the ID, and --at" + missing;
    if (auto why = check.why_files_unsafe(seen); !why.empty()) return why;
    groups_by_text unsafe;
    for (auto const& [number, group] : seen.groups) {
        auto const why = check.why_unsafe(number, group, seen);
        if (!why.empty() && !is_host) return why + missing;
        if (!why.empty()) unsafe.add(why, number);
    }
    return unsafe.empty() ? "" : "these groups would have no quorum:" + unsafe.lines() + missing;
}

/// Waits for at most --wait, and the end of the survey that has begun by then.
inline ending safe_to_stop(options const& o, credentials const& own) {
    using namespace std::chrono_literals;
    auto const id = o.words.size() == 2 ? service::parse_id(o.words[1]) : std::nullopt;
    if (!id || own.group)
        return fail(exit_code::wrong_arguments, "usage: safe-to-stop ID, without --group");
    auto const link = http_link(own);
    servers nodes{link, o.at, o.wait};
    surveyor hosts{o, own};
    std::optional<stop_check> check;
    steady::duration pause = 200ms;
    std::string shown;
    for (bool is_host = false;; pause = std::min<steady::duration>(2 * pause, 2s)) {
        auto const began = steady::now();
        is_host = check ? is_host : is_at_a_host(o, own);
        auto seen = is_host ? hosts.look(group_set::all()) : survey_of(nodes.look(reach::all));
        if (seen.refusal.empty()) seen.refusal = why_unknown(*id, seen, is_host);
        if (!seen.refusal.empty()) return fail(exit_code::refused, seen.refusal);
        stop_check fresh{*id, is_host ? "host" : "node"};
        if (!check && !seen.hosts.empty()) check = fresh;
        if (is_host && check) add_systems(seen, own, *check);
        auto why = why_unsafe(check ? *check : fresh, seen, *id, is_host);
        if (why.empty() && seen.has_catalog())
            why = why_catalog_needs(*id, overview_of(own, seen).value_or(catalog_overview{}), seen);
        auto const name = is_host ? host_name(*id) : node_name(*id);
        if (why.empty())
            return {.text = name + " can be stopped: a caught-up quorum remains" +
                            fresh.unchecked_text(seen) + fresh.files_note(seen)};
        auto const text = ("it is not safe to stop " + name).append(" yet: ").append(why);
        if (nodes.deadline() <= steady::now()) return fail(exit_code::refused, text);
        if (!o.json && std::exchange(shown, text) != text)
            print("quoratectl", {.error = "waiting, because " + text}, false);
        // Surveys take at most half of the servers' time.
        auto const next = steady::now() + std::max(pause, steady::now() - began);
        std::this_thread::sleep_until(std::min(next, nodes.deadline()));
    }
}

}  // namespace quoratectl

#endif
