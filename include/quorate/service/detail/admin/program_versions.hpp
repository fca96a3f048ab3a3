// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_VERSIONS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_VERSIONS_HPP

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/known_types.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Which members run which program, and how far an upgrade is (doc/upgrading.md). Pure.
namespace quorate::inline v1::service {

/// Orders versions by their numbers, so that 1.9 precedes 1.10. A program's own version follows
/// quorate's.
inline std::vector<std::uint64_t> version_order(std::string_view version) {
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
    std::string program;  ///< such as "version 1.4"
    bool is_old = false;
};

inline std::vector<program_users> programs_of(std::span<member_view const> members,
                                              std::string const& noun = "node") {
    std::vector<program_users> all;
    for (auto const& m : members) {
        auto text = "version " + (m.program_version.empty() ? "unknown" : m.program_version);
        if (m.witness) text += ", as a witness";
        auto const id = " " + std::to_string(m.id.value);
        bool const is_old = runs_old_program(m, members);  // two releases may name one version
        auto same = all.begin();
        while (same != all.end() && (same->program != text || same->is_old != is_old)) ++same;
        if (same == all.end()) all.push_back({noun + id, text, is_old});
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

/// Such as "release 1.5.0", or `otherwise` for a program without a version of its own.
inline std::string release_name(std::string_view version, char const* otherwise) {
    if (version.empty() || version.starts_with("quorate ")) return otherwise;
    return codecs::concat({"release ", version});
}

/// What raising the level to that of the program with this version enables.
/// Precondition: `to` has more than `from`.
inline std::string enabled_text(std::uint32_t from, std::uint32_t to,
                                std::string_view version = {}) {
    std::string out;
    auto const add = [&](std::string_view what) {
        out.append(out.empty() ? "" : ", with ") += what;
    };
    auto const features = to & ~from & ~levels::alternatives;
    // A flag, and not a release, brings the zones.
    if (!levels::covers(from | levels::with_zones, to))
        add(release_name(version, "the new release"));
    if ((features & levels::with_sessions) != 0) add("exactly-once writes");
    if ((features & levels::with_zones) != 0) add("zones, spares and the autopilot");
    return out;
}

/// Whether the cluster uses all that the newest program of its servers offers.
struct release_state {
    std::string text{};  ///< a sentence without its period; empty if no server's level is known
    bool needs_upgrade = false;
};

inline release_state release_state_of(cluster_view const& view) {
    member_view const* newest = nullptr;
    for (auto const& m : view.members) {
        if (m.witness || m.level_known.value_or(0) == 0 || runs_old_program(m, view.members))
            continue;
        if (!newest || m.id == view.leader) newest = &m;  // `upgrade` takes the leader's level
    }
    if (!newest) return {};
    auto const known = newest->level_known.value_or(0);
    auto const& version = newest->program_version;
    if (!levels::covers(view.level, known))
        return {"Not enabled yet: " + enabled_text(view.level, known, version), true};
    return {codecs::concat(
        {"All features of ", release_name(version, "this release"), " are enabled"})};
}

}  // namespace quorate::inline v1::service

#endif
