// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_MEMBER_TABLE_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_MEMBER_TABLE_HPP

#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <quorate/service/detail/page/html.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <span>
#include <string>
#include <string_view>

/// The members on the status page, and the links to their pages. Pure.
namespace quorate::inline v1::service {

/// What a page's links to other servers have in common.
struct page_place {
    bool has_tls = false;
    group_id group{};       ///< of a replica's page on a host; none for a single node and a host
    std::string program{};  ///< its name, for the heading; empty if unknown
};

/// A link to the same status page at `address`, which a peer announced. The URL is built from the
/// parsed host and port alone (rule: text-stays-text). Empty if a browser could not open it.
inline html page_link(std::string const& address, page_place const& place,
                      std::string const& text) {
    auto const parts = parse_strict_address(address);
    // Browsers do not accept the zone of an IPv6 address.
    if (!parts || !is_dialable(address) || parts->host.find('%') != std::string::npos) return {};
    std::string const host{parts->host};
    return html{"<a href='{}://{}:{}{}'>{}</a>",
                place.has_tls ? "https" : "http",
                is_ipv6(host) ? "[" + host + "]" : host,
                parts->port,
                place.group ? route_prefix(place.group) : "/",
                text};
}

inline html state_label(severity s, std::string const& text) {
    return html{"<span class='state {}'>{}</span>", class_of(s), text};
}

/// An address that does not wrap inside its port.
inline html address_code(std::string_view address) {
    auto const host = address.substr(0, address.rfind(':'));
    return html{"<code>{}<span class='brief'>{}</span></code>", host, address.substr(host.size())};
}

/// Whether this node's autopilot sees the member's new disk, and is free to readmit it.
inline bool will_be_readmitted(node_id id, node_status const& status) {
    auto const& pilot = status.autopilot;
    if (!pilot || pilot->state == autopilot_state::paused ||
        pilot->state == autopilot_state::blocked)
        return false;
    for (auto const& s : pilot->servers)
        if (s.id == id && s.health == server_health::new_disk) return s.note.empty();
    return false;
}

inline html member_state(member_view const& m, node_status const& status, bool is_known) {
    bool const is_self = m.id == status.id;
    html out;
    auto const note = [&](html const& text) { out += html{"<small>{}</small>", text}; };
    if (is_known && !is_self && m.answers == reachability::no) {
        out = state_label(m.spare && !m.votes ? severity::warning : severity::bad, "Down");
    } else if (m.refuses) {
        out = state_label(severity::warning, "Refuses entries");
        note(html{"If this lasts, its data directory is an older copy: {}.",
                  status.autopilot ? "restart it with an empty one" : "replace this member"});
    } else if (m.is_full) {
        out = state_label(severity::warning, "Disk full");
    } else if (m.repairs) {
        out = state_label(severity::warning, "Repairing its log");
        note(html{"It has no vote until the repair is complete."});
    } else if (is_self ? status.state == run_state::running
                       : is_known && m.answers == reachability::yes) {
        out = state_label(severity::good, "Up");
    } else {
        out = html{"<span class='muted'>Unknown</span>"};
    }
    if (m.waits_for_snapshot) note(html{"Waiting for its turn to receive a snapshot."});
    else if (m.snapshot_percent) note(html{"Receiving a snapshot: {}%.", *m.snapshot_percent});
    if (m.other_store && is_known && will_be_readmitted(m.id, status))
        note(html{"It has another data directory, which the autopilot will readmit."});
    else if (m.other_store && status.autopilot && !is_known)
        note(
            html{"A server with another data directory uses this ID. The leader's page shows "
                 "whether the autopilot will readmit it."});
    else if (m.other_store)
        note(
            html{"A server with another data directory uses this ID. If its disk was wiped, run "
                 "<code>quoratectl replace {} {}</code>.",
                 m.id.value, m.address});
    return out;
}

inline char const* role_of(member_view const& m) {
    if (m.votes) return m.witness ? "Witness" : "Voter";
    if (m.spare) return m.witness ? "Witness (spare)" : "Spare";
    return m.witness ? "Witness (learner)" : "Learner";
}

inline html member_row(member_view const& m, node_status const& status, cluster_view const& view,
                       page_place const& place) {
    bool const is_known = knows_health(status, view);
    bool const is_self = m.id == status.id;
    bool const leads = m.id == (is_known ? status.id : followed_leader(status, view));
    auto const name = "Node " + std::to_string(m.id.value);
    auto const link = is_self ? html{} : page_link(m.admin_address, place, name);
    auto const lag = is_known && m.lag ? html{"{}", counted(*m.lag, "entry", "entries")}
                                       : html{"<span class='muted'>unknown</span>"};
    return html{
        "<tr><th scope='row'>{}{}</th><td class='health'>{}</td><td>{}</td>"
        "<td class='number' data-label='Lag'>{}</td>"
        "<td class='number' data-label='Priority'>{}</td>"
        "<td class='address'>{}{}</td></tr>\n",
        link.empty() ? html{"{}", name} : link,
        is_self ? html{" <span class='tag'>this node</span>"} : html{},
        member_state(m, status, is_known),
        leads ? html{"<b>Leader</b>"} : html{"{}", role_of(m)},
        lag,
        m.priority,
        address_code(m.address),
        m.zone.empty() ? html{} : html{"<small>Zone {}</small>", m.zone}};
}

inline html member_table(node_status const& status, cluster_view const& view,
                         page_place const& place) {
    html rows;
    for (auto const& m : view.members) rows += member_row(m, status, view, place);
    return html{
        "<table><thead><tr><th scope='col'>Member</th><th scope='col'>State</th>"
        "<th scope='col'>Role</th><th scope='col' class='number'>Lag</th>"
        "<th scope='col' class='number'>Priority</th><th scope='col'>Peer address{}</th></tr>"
        "</thead>\n<tbody>{}</tbody></table>",
        zones_of(view).empty() ? "" : " and zone", rows};
}

/// A row for each program that members run.
inline html program_table(std::span<member_view const> members, std::string const& noun = "Node") {
    html rows;
    for (auto const& p : programs_of(members, noun)) {
        rows += html{
            "<tr><th scope='row'>{}</th><td class='health'>{}</td>"
            "<td class='program'>{}</td></tr>\n",
            p.nodes, p.is_old ? state_label(severity::warning, "Old program") : html{}, p.program};
    }
    return html{"<table><tbody>{}</tbody></table>", rows};
}

}  // namespace quorate::inline v1::service

#endif
