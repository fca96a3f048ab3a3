// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_AUTOPILOT_SECTION_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_AUTOPILOT_SECTION_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/detail/time_text.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/page/html.hpp>
#include <quorate/service/detail/page/member_table.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <string>
#include <string_view>

/// What the status page shows of the autopilot and of spares. Pure.
namespace quorate::inline v1::service {

/// What a leader's autopilot does about failed voters; empty if it sees none.
[[gnu::cold]] inline std::string planned_repair_text(autopilot_status const& pilot) {
    bool has_failed_voter = false;
    for (auto const& s : pilot.servers)
        if (s.role == server_role::voter && s.is_failing()) has_failed_voter = true;
    if (!has_failed_voter) return "";
    if (pilot.state == autopilot_state::paused)
        return "The autopilot is paused, so it repairs nothing.";
    if (pilot.state == autopilot_state::blocked)
        return "The autopilot cannot repair this; see Autopilot below.";
    bool const readmits = pilot.next == autopilot_action::readmit;
    if (!readmits && pilot.next != autopilot_action::replace)
        return "The autopilot has not planned a repair yet.";
    if (pilot.state == autopilot_state::changing) return "The autopilot is making a repair now.";
    return codecs::concat(
        {"In ", piloting::time_text(pilot.next_in), ", the autopilot will ",
         readmits ? "readmit a member with a new disk." : "give a failed voter's place to a spare.",
         pilot.needs_operator ? " It also needs an operator; see Autopilot below." : ""});
}

/// Empty unless a leader's view has a spare that is down.
inline std::string silent_spares_text(cluster_view const& view) {
    std::uint64_t down = 0;
    for (auto const& m : view.members)
        if (m.spare && !m.votes && m.answers == reachability::no) ++down;
    if (down == 0) return "";
    return counted(down, "spare is", "spares are") + " down, but spares have no vote.";
}

/// A message of the autopilot as a sentence. What it has between backticks becomes code.
[[gnu::cold]] inline html sentence_of(std::string message) {
    if (message.empty()) return {};
    if ('a' <= message[0] && message[0] <= 'z')
        message[0] = static_cast<char>(message[0] - 'a' + 'A');
    html out;
    std::string_view rest = message;
    for (bool is_code = false; !rest.empty(); is_code = !is_code) {
        auto const part = rest.substr(0, rest.find('`'));
        out += is_code ? html{"<code>{}</code>", part} : html{"{}", part};
        rest.remove_prefix(part.size() == rest.size() ? part.size() : part.size() + 1);
    }
    return out += html{"."};
}

inline html autopilot_label(autopilot_status const& pilot) {
    constexpr char const* names[] = {"Standby", "Idle", "Waiting", "Changing", "Paused", "Blocked"};
    std::string const name = names[static_cast<std::size_t>(pilot.state)];
    if (pilot.needs_operator) return state_label(severity::bad, name + ", and needs an operator");
    if (pilot.state == autopilot_state::paused || pilot.state == autopilot_state::blocked ||
        pilot.could_survive_more)
        return state_label(severity::warning, name);
    return state_label(pilot.state == autopilot_state::idle ? severity::good : severity::neutral,
                       name);
}

/// Empty for a member that works, because the member table shows it.
[[gnu::cold]] inline html autopilot_row(autopilot_server const& s) {
    bool const applies = s.role == server_role::applicant;
    if (!applies && s.health == server_health::working && s.note.empty()) return {};
    constexpr char const* healths[] = {"Working", "Catching up", "Silent", "Cannot store the log",
                                       "Has a new disk"};
    auto const tone = s.role == server_role::voter && s.is_failing() ? severity::bad
                      : s.is_failing() || !s.note.empty()            ? severity::warning
                                                                     : severity::neutral;
    html about{"For {}", piloting::time_text(s.since)};
    if (applies) about += html{", from {}", address_code(s.address)};
    if (applies && !s.zone.empty()) about += html{" in zone {}", s.zone};
    return html{
        "<tr><th scope='row' class='brief'>Node {} <span class='tag'>{}</span></th>"
        "<td class='health brief'>{}</td><td class='why'>{}. {}</td></tr>\n",
        s.id.value,
        to_string(s.role),
        state_label(tone, applies ? "Asks to join" : healths[static_cast<std::size_t>(s.health)]),
        about,
        sentence_of(s.note)};
}

/// What a leader's autopilot sees, will do, and has done.
[[gnu::cold]] inline html autopilot_details(autopilot_status const& pilot) {
    std::uint64_t spares = 0, working_spares = 0, made = 0, failed = 0;
    html rows;
    for (auto const& s : pilot.servers) {
        rows += autopilot_row(s);
        if (s.role != server_role::spare) continue;
        ++spares;
        if (s.health == server_health::working) ++working_spares;
    }
    for (auto const count : pilot.changes_made) made += count;
    for (auto const count : pilot.changes_failed) failed += count;
    html facts{"<div class='whole'><dt>{}</dt><dd>{}</dd></div>", autopilot_label(pilot),
               sentence_of(pilot.text)};
    facts += fact("half", "Working spares",
                  spares == 0 ? html{"None"} : html{"{} of {}", working_spares, spares});
    facts +=
        fact("half", "Changes since this node started", html{"{} done, {} failed", made, failed});
    if (!pilot.last_change.empty())
        facts += fact("whole", "Last change", sentence_of(pilot.last_change));
    if (!rows.empty())
        rows = html{
            "<h3>Applicants, and members in trouble</h3><table><thead><tr><th scope='col'>Server"
            "</th><th scope='col'>State</th><th scope='col'>Details</th></tr></thead>\n"
            "<tbody>{}</tbody></table>",
            rows};
    return html{"<dl>{}</dl>{}", facts, rows};
}

/// Empty unless this node has an autopilot, or the cluster has stored a pause.
[[gnu::cold]] inline html autopilot_section(node_status const& status, cluster_view const& view) {
    auto const& pilot = status.autopilot;
    if (!pilot && !view.autopilot_paused) return {};
    html body;
    if (pilot && !pilot->servers.empty() && knows_health(status, view)) {
        body = autopilot_details(*pilot);
    } else if (pilot && pilot->servers.empty() && pilot->state == autopilot_state::blocked) {
        // Its options are invalid.
        body = html{"<p>{} {}</p>", autopilot_label(*pilot), pilot->text};
    } else {
        if (view.autopilot_paused)
            body = html{"<p>{} <code>quoratectl autopilot resume</code> ends the pause.</p>",
                        state_label(severity::warning, "Paused by an operator.")};
        body += html{"<p>{}</p>",
                     !pilot ? "This node has no autopilot."
                     : knows_health(status, view)
                         ? "This node has just become the leader; its autopilot is starting."
                         : "Only the leader's autopilot acts, and its page has the details."};
    }
    return html{"<section id='autopilot'><h2>Autopilot</h2>{}</section>\n", body};
}

}  // namespace quorate::inline v1::service

#endif
