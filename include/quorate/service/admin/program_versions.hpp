// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_PROGRAM_VERSIONS_HPP
#define QUORATE_SERVICE_ADMIN_PROGRAM_VERSIONS_HPP

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <quorate/known_types.hpp>
#include <quorate/node/program_version.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Which members run which program, and how far an upgrade is (doc/upgrading.md). Pure.
namespace quorate::inline v1::service {

/// Orders versions by their numbers, so that 1.9 precedes 1.10. A program's own version follows
/// quorate's, and that follows `unreported_version`.
inline std::vector<std::uint64_t> version_order(std::string_view version) {
    if (version == unreported_version) return {};
    std::vector<std::uint64_t> key{version.starts_with("quorate ") ? 0U : 1U};
    auto const* const end = version.data() + version.size();
    for (auto const* at = version.data(); at != end;)
        if (*at < '0' || '9' < *at) ++at;
        else at = std::from_chars(at, end, key.emplace_back()).ptr;
    return key;
}

/// Whether another member is known to run a newer program. Levels count before versions. A
/// witness is never compared: it works at every level, and may run a different program.
inline bool runs_old_program(member_view const& m, std::span<member_view const> all) {
    return std::ranges::any_of(all, [&](member_view const& other) {
        if (m.witness || other.witness) return false;
        // A node's flags, and how it saves its state, decide whether it reports these bits.
        auto const own = m.level_known.value_or(0) | levels::of_library;
        auto const others = other.level_known.value_or(0) | levels::of_library;
        if (m.level_known && other.level_known && own != others)
            return !levels::covers(own, others);
        return !m.program_version.empty() && !other.program_version.empty() &&
               version_order(m.program_version) < version_order(other.program_version);
    });
}

/// Members that run the same program.
struct program_users {
    std::string nodes;    ///< such as "node 1" or "nodes 1, 2"
    std::string program;  ///< such as "version 1.4, supports 3 command types"
    bool is_old = false;
};

inline std::vector<program_users> programs_of(std::span<member_view const> members,
                                              std::string const& noun = "node") {
    std::vector<program_users> all;
    for (auto const& m : members) {
        auto text = "version " + (m.program_version.empty() ? "unknown" : m.program_version);
        if (m.level_known.value_or(0) != 0)
            text += ", supports " + announcements::level_text(m.level_known.value_or(0));
        if (m.witness) text += ", as a witness";
        auto const id = " " + std::to_string(m.id.value);
        auto const same = std::ranges::find(all, text, &program_users::program);
        if (same == all.end()) all.push_back({noun + id, text, runs_old_program(m, members)});
        else same->nodes = (noun + "s").append(same->nodes, same->nodes.find(' ')).append("," + id);
    }
    return all;
}

/// Names the members that have yet to be upgraded; empty if none is known.
inline std::string why_not_upgradable(std::span<member_view const> members,
                                      std::string const& noun = "node") {
    std::string old;
    for (auto const& p : programs_of(members, noun))
        if (p.is_old) old += (old.empty() ? "" : " and ") + p.nodes + " (" + p.program + ")";
    if (old.empty()) return "";
    return "the old program still runs on " + old + ": start the new one there, and try again";
}

/// What raising the level enables. Precondition: `to` has more than `from`.
inline std::string enabled_text(std::uint32_t from, std::uint32_t to) {
    std::string out;
    auto const add = [&](std::string const& what) { out += (out.empty() ? "" : " and ") + what; };
    auto const count = (to & levels::alternatives) - (from & levels::alternatives);
    auto const features = to & ~from & ~levels::alternatives;
    auto const sessions = levels::with_sessions | levels::with_session_window;
    if (count != 0)
        add(std::to_string(count) + (from == 0 ? "" : " new") +
            (count == 1 ? " command type" : " command types"));
    if ((features & sessions) != 0)
        add((features & levels::with_sessions) != 0 ? "sessions" : "pipelined sessions");
    if ((features & ~sessions & ~levels::of_library) != 0)
        add("the commands of a state machine wrapper");
    if ((features & levels::with_zones) != 0) add("zones, spares and the autopilot");
    if ((features & levels::with_state_types) != 0) add("the state's types in snapshots");
    return out;
}

}  // namespace quorate::inline v1::service

#endif
