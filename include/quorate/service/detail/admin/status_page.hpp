// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_STATUS_PAGE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_STATUS_PAGE_HPP

#include <chrono>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/known_types.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/page/autopilot_section.hpp>
#include <quorate/service/detail/page/gate_drawing.hpp>
#include <quorate/service/detail/page/html.hpp>
#include <quorate/service/detail/page/member_table.hpp>
#include <quorate/service/detail/page/style.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <quorate/service/detail/page/zone_margin.hpp>
#include <string>

/// The status page (doc/monitoring.md). Pure.
namespace quorate::inline v1::service {

inline constexpr int page_refresh_seconds = 3;

/// The header fields that allow the page its style and its empty icon, and nothing else
/// (rule: text-stays-text).
inline std::string page_policy() {
    return "Content-Security-Policy: default-src 'none'; style-src 'sha256-" +
           std::string{page_style_hash} +
           "'; img-src data:; base-uri 'none'; "
           "form-action 'none'; frame-ancestors 'none'\r\n"
           "Referrer-Policy: no-referrer\r\n";
}

/// `why_not_ready` is empty if the node or host is ready.
inline html page_header(html const& name, std::string const& program,
                        std::string const& why_not_ready) {
    return html{"<header><h1>{} <span class='muted'>{}</span></h1><p>{}</p></header>\n", name,
                program.empty() ? "quorate" : program,
                why_not_ready.empty()
                    ? state_label(severity::good, "Ready")
                    : state_label(severity::warning, "Not ready: " + why_not_ready)};
}

inline html verdict_section(page_verdict const& verdict, html const& more) {
    return html{"<section id='verdict' class='{}'><h2>{}</h2><p>{}</p>{}</section>\n",
                class_of(verdict.severity), verdict.headline, verdict.detail, more};
}

[[gnu::cold]] inline http_response page_response(std::string const& title, html const& header,
                                                 html const& sections) {
    // The empty icon keeps browsers from requesting /favicon.ico.
    html const page{
        "<!DOCTYPE html>\n<html lang='en'><head><meta charset='utf-8'>"
        "<meta name='viewport' content='width=device-width, initial-scale=1'>"
        "<meta http-equiv='refresh' content='{}'><link rel='icon' href='data:,'>"
        "<title>{}</title><style>{}</style></head>\n<body>{}<main>{}</main>"
        "<footer>This page reloads every {} seconds.</footer></body></html>\n",
        page_refresh_seconds,
        title,
        html{page_style},
        header,
        sections,
        page_refresh_seconds};
    return {200, "text/html; charset=utf-8", page.markup(), page_policy()};
}

/// What is being repaired, and what the cluster survives besides the verdict's failures.
[[gnu::cold]] inline html margin_notes(node_status const& status, cluster_view const& view) {
    html notes;
    auto const add = [&](char const* style, std::string const& text) {
        if (!text.empty()) notes += html{"<p class='{}'>{}</p>", style, text};
    };
    if (knows_health(status, view)) {
        if (status.autopilot) add("", planned_repair_text(*status.autopilot));
        add("", current_zones_text(view));
        add("", silent_spares_text(view));
    }
    add("muted", full_strength_text(view.quorum));
    add("muted", full_strength_zones_text(view));
    add("muted", zone_outcomes_text(view));
    return notes;
}

/// What follows the verdict on a node.
[[gnu::cold]] inline html verdict_notes(node_status const& status,
                                        std::optional<cluster_view> const& view,
                                        page_place const& place) {
    html more;
    if (status.witness)
        more = html{
            "<p>This node is a witness. It votes, but stores no data, serves no client and never "
            "leads. It cannot be backed up, and cannot recover a lost quorum.</p>"};
    if (view && !is_removed(status)) more += margin_notes(status, *view);
    if (view && place.group)
        more += html{
            "<p class='muted'>This page has not checked the links between hosts. See each host's "
            "page, and run <code>quoratectl safe-to-stop</code> before you stop one.</p>"};
    if (auto const* const leader = view ? view->find(followed_leader(status, *view)) : nullptr) {
        auto const link = page_link(leader->admin_address, place, "Open the leader's page");
        more += link.empty() ? html{"<p>The leader has announced no admin address that you can "
                                    "reach from here.</p>"}
                             : html{"<p>{}</p>", link};
    }
    return more;
}

/// A change in progress and a possible upgrade; empty if there is neither.
[[gnu::cold]] inline html notice_sections(cluster_view const& view, group_id group) {
    html out;
    if (!view.change.empty() || !view.committed)
        out += html{
            "<section><h2>A membership change is in progress</h2><p><code>{}</code></p>{}"
            "</section>\n",
            view.change.empty() ? view.system : view.change,
            view.committed ? html{}
                           : html{"<p class='muted'>As far as this node knows, this "
                                  "configuration is not committed yet.</p>"}};
    if (!why_not_upgradable(view.members).empty())
        out += html{
            "<section><h2>An upgrade is in progress</h2><p>Some members still run the old "
            "program; see Programs below. Start the new one there, one at a time.</p>"
            "</section>\n"};
    else if (!levels::covers(view.level, view.level_known) &&
             levels::covers(view.level_possible, view.level_known))
        out += html{
            "<section><h2>An upgrade is possible</h2><p>All members run the new program. "
            "<code>quoratectl upgrade{}</code> enables {}, which cannot be undone.</p></section>\n",
            group ? " " + std::to_string(group.value) : "",
            enabled_text(view.level, view.level_known)};
    return out;
}

[[gnu::cold]] inline html quorum_section(node_status const& status, cluster_view const& view) {
    auto const working =
        knows_health(status, view) ? std::optional{working_now(view)} : std::nullopt;
    auto const& systems = view.quorum.systems;
    bool const is_joint = systems.size() > 1;
    html out;
    if (is_joint)
        out = html{"<p>Until the change is complete, each decision needs both systems.</p>"};
    for (auto const& system : systems) {
        if (is_joint) out += html{"<h3>{} system</h3>", &system == systems.data() ? "Old" : "New"};
        // A long text, such as a list of sets, would push the drawing off the screen.
        if (system.text.size() <= 200) out += html{"<p><code>{}</code></p>", system.text};
        out += html{"<div class='figures'>{}</div>", gate_figures(view, system, working)};
    }
    return html{"<section><h2>Quorum system</h2>{}</section>\n", out};
}

[[gnu::cold]] inline html node_section(node_status const& status,
                                       std::optional<cluster_view> const& view) {
    html facts;
    auto const code = [](std::string const& text) { return html{"<code>{}</code>", text}; };
    auto const& snapshots = status.snapshots;
    facts += fact("", "Term", status.term.value);
    facts += fact("", "Committed index", status.commit.value);
    facts += fact("", "Applied index", status.applied.value);
    facts += fact("", "Latest snapshot",
                  snapshots.newest ? html{"At index {}", snapshots.newest.value} : html{"None"});
    if (status.cluster_name) facts += fact("whole", "Cluster name", code(*status.cluster_name));
    if (status.cluster) facts += fact("half", "Cluster", code(to_text(status.cluster)));
    if (status.store)
        facts += fact("half", "Store (data directory) ID", code(to_text(status.store)));
    if (!view && !status.address.empty())
        facts += fact("half", "Peer address", code(status.address));
    if (!view && !status.program_version.empty())
        facts += fact("half", "Program version", status.program_version);
    if (view && view->lease != duration{})
        facts +=
            fact("half", "Leader lease", html{"{} ms", view->lease / std::chrono::milliseconds{1}});
    if (status.resting)
        facts += fact("half", "Activity", html{"Idle (resting) until a request wakes it"});
    if (snapshots.from)
        facts += fact("half", "Receiving a snapshot",
                      html{"From node {}: {}%", snapshots.from.value,
                           percent_of(snapshots.done, snapshots.of)});
    if (status.not_compared)
        facts += fact("half", "State", html{"Not compared with the other nodes"});
    if (status.damage) facts += fact("whole", "The state is damaged", *status.damage);
    if (status.result_difference)
        facts += fact("whole", "Results differ", *status.result_difference);
    if (view && !view->system_warning.empty())
        facts += fact("whole", "Quorum system", view->system_warning);
    if (snapshots.failure)
        facts += fact("whole", "The last snapshot failed", snapshots.failure.text);
    if (!status.text.empty()) facts += fact("whole", "Latest message", status.text);
    return html{"<section><h2>This node</h2><dl>{}</dl></section>\n", facts};
}

/// GET /. `view` is empty if the node knows no membership.
[[gnu::cold]] inline http_response status_page(node_status const& status,
                                               std::optional<cluster_view> const& view,
                                               page_place const& place) {
    auto const verdict = verdict_of(status, view);
    auto sections = verdict_section(verdict, verdict_notes(status, view, place));
    if (view) {
        sections += notice_sections(*view, place.group);
        sections += html{"<section><h2>Members{}</h2>{}</section>\n",
                         is_removed(status) ? ", as this node last knew them" : "",
                         member_table(status, *view, place)};
        if (!is_removed(status)) sections += autopilot_section(status, *view);
        auto const release = release_state_of(*view).text;
        sections += html{"<section><h2>Programs</h2>{}{}</section>\n",
                         release.empty() ? html{} : html{"<p>{}.</p>", release},
                         program_table(view->members)};
        sections += quorum_section(status, *view);
    }
    sections += node_section(status, view);
    auto const id = std::to_string(status.id.value);
    auto const group = "Group " + std::to_string(place.group.value) + " on ";
    auto const title =
        place.group ? group + "host " + id : (status.witness ? "Witness " : "Node ") + id;
    auto const name =
        place.group ? html{"{}<a href='/'>host {}</a>", group, id} : html{"{}", title};
    auto const why = status.state == run_state::waiting     ? "this node belongs to no cluster"
                     : status.pending || status.quarantined ? why_not_serving(status)
                                                            : why_not_ready(status);
    return page_response(title + ": " + verdict.headline, page_header(name, place.program, why),
                         sections);
}

}  // namespace quorate::inline v1::service

#endif
