// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_MEMBERS_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_MEMBERS_TABLE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <string>
#include <vector>
#include "seen_server.hpp"
#include "table.hpp"

/// The members of a cluster, for people.
namespace quoratectl {

inline std::string lag_text(service::member_view const& m) {
    return m.lag ? std::to_string(*m.lag) : "?";
}

inline char const* role_text(service::member_view const& m) {
    if (m.spare) return m.witness ? "witness (spare)" : "spare";
    if (m.witness) return m.votes ? "witness" : "witness (learner)";
    return m.votes ? "voter" : "learner";
}

/// A line that says whether the cluster is protected; empty unless a leader has reported that.
inline std::string protection_line(service::cluster_view const& v) {
    return v.protection.empty() ? "" : "\n" + printable_utf8(v.protection) + "\n";
}

inline std::string reachability_text(service::member_view const& m, quorate::node_id asked) {
    if (m.answers == quorate::reachability::unknown) return m.id == asked ? "was asked" : "?";
    if (m.answers == quorate::reachability::no)
        return "DOES NOT ANSWER: down, or refused as incompatible (see its log)";
    if (m.waits_for_snapshot) return "answers, waits for a snapshot";
    if (!m.snapshot_percent) return "answers";
    return "answers, has " + std::to_string(*m.snapshot_percent) + " % of a snapshot";
}

inline std::string state_text(service::member_view const& m, service::cluster_view const& v,
                              std::string const& program) {
    bool const is_piloted = v.autopilot && !v.autopilot_paused;
    if (m.other_store)  // the UUIDs of all witnesses begin alike
        return "ANOTHER DATA DIRECTORY (" +
               quorate::to_text(*m.other_store)
                   .substr(quorate::is_witness(*m.other_store) ? 16 : 0, 8) +
               "...) uses this ID; " +
               (is_piloted ? "the autopilot readmits it if it can; or, " : "") +
               "if its disk was wiped, run: " + program + " replace " + std::to_string(m.id.value) +
               " " + m.address +
               (v.leader ? ""
                         : "; that needs a leader, and if the quorum is lost for good, start a "
                           "survivor with --recover-lost-quorum");
    if (m.id == v.leader) return "leads";
    bool const may_be_replaced = is_piloted && m.votes && m.answers == quorate::reachability::no;
    return reachability_text(m, v.asked) +
           (may_be_replaced ? "; the autopilot replaces it by a spare if it can" : "") +
           (m.repairs ? ", REPAIRS ITS LOG: cannot vote until that is complete" : "") +
           (m.refuses ? ", REFUSES ENTRIES: see doc/repair.md" : "");
}

/// A line for each program that members run, and whether the newest is enabled. Empty if the server
/// reports neither.
inline std::string programs_text(service::cluster_view const& v, std::string const& tool) {
    if (v.level == 0 &&
        std::ranges::none_of(v.members, [](auto const& m) { return m.level_known.has_value(); }))
        return "";
    std::string out = "\n";
    for (auto const& p : service::programs_of(v.members))
        out += p.nodes + ": " + printable_utf8(p.program) + (p.is_old ? "; OLD PROGRAM\n" : "\n");
    auto const release = service::release_state_of(v);
    if (release.text.empty()) return out;
    out += printable_utf8(release.text) + ".\n";
    if (!release.needs_upgrade) return out;
    return out + "When all servers run the new program and you will not go back, run: " + tool +
           " upgrade\n";
}

/// Empty unless the leader has an autopilot, or it is paused.
inline std::string autopilot_line(service::cluster_view const& v) {
    if (!v.autopilot && !v.autopilot_paused) return "";
    return "\nautopilot: " + printable_utf8(v.autopilot ? v.autopilot->text : "paused") + "\n";
}

/// A line of warning if the server's disk is low or worse; otherwise empty.
inline std::string disk_note(seen_server const& s) {
    if (s.disk != "low" && s.disk != "full" && s.disk != "exhausted") return "";
    return node_name(s.id) + ": its disk is " + (s.disk == "low" ? "almost full" : "FULL") +
           "; free some space there, or enlarge the disk\n";
}

/// `program` is the name of the tool, for the commands that the table suggests.
inline std::string members_table(service::cluster_view const& v, std::string const& program) {
    std::vector<table_row> rows{{"id", "address", "role", "lag", "priority", "state"}};
    bool const has_zones = !service::zones_of(v).empty();
    if (has_zones) rows.back().insert(rows.back().end() - 1, "zone");
    for (auto const& m : v.members) {
        rows.push_back({std::to_string(m.id.value), m.address, role_text(m), lag_text(m),
                        std::to_string(m.priority)});
        if (has_zones) rows.back().push_back(m.zone.empty() ? "-" : m.zone);
        rows.back().push_back(state_text(m, v, program));
    }
    auto out = "quorum system: " + printable_utf8(v.system) + "  (configuration " +
               std::to_string(v.at.index.value) + (v.committed ? "" : ", not committed") +
               ", commit index " + std::to_string(v.commit.value) + ")\n";
    if (v.rule == "follows") out += "it follows the program's rule\n";
    if (!v.change.empty()) out += "change in progress: " + printable_utf8(v.change) + "\n";
    out += aligned(rows, [](std::size_t i) { return i == 0 || i == 3 || i == 4; });
    for (auto const* const warning : {&v.result_difference, &v.system_warning})
        if (!warning->empty()) out += "\nWARNING: " + printable_utf8(*warning) + "\n";
    return out + protection_line(v) + autopilot_line(v) + programs_text(v, program);
}

/// How far a change has come, from the leader's view. `subject` is the member that the request
/// names, if any. The line contains no text of the server. Pure.
inline std::string change_progress(service::cluster_view const& v, quorate::node_id subject) {
    service::member_view const* slowest = v.find(subject);
    for (auto const& m : v.members)
        if (!subject && !m.votes && (!slowest || slowest->lag < m.lag)) slowest = &m;
    if (!slowest) return "waiting for " + (subject ? node_name(subject) : "the change");
    auto const name = node_name(slowest->id);
    if (slowest->waits_for_snapshot) return name + " waits for a snapshot";
    if (auto const percent = slowest->snapshot_percent)
        return name + " has " + std::to_string(*percent) + " % of a snapshot";
    if (auto const lag = slowest->lag.value_or(0); lag != 0)
        return name + " is " + std::to_string(lag) + (lag == 1 ? " entry" : " entries") + " behind";
    return "waiting for the change";
}

}  // namespace quoratectl

#endif
