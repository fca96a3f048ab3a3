// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_PAGE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_PAGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/admin/size_text.hpp>
#include <quorate/service/detail/admin/status_page.hpp>
#include <quorate/service/detail/page/html.hpp>
#include <quorate/service/detail/page/member_table.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <string>
#include <vector>

/// The status page of a host (doc/monitoring.md). Pure.
namespace quorate::inline v1::service {

inline std::size_t groups_in_trouble(host_status const& s) {
    return s.stopped + s.orphans + s.stalled + s.leaderless + s.degraded + s.lagging;
}

/// An orphan, a degraded and a lagging replica do not stop their group.
inline severity severity_of(trouble t) {
    return t == trouble::orphan || trouble::degraded <= t ? severity::warning : severity::bad;
}

inline page_verdict verdict_of(host_status const& s) {
    if (s.failure) return {severity::bad, "This host has stopped", s.failure.text};
    if (s.state < run_state::running)
        return {severity::neutral, "This host is starting",
                "It is reading its log and starting its replicas."};
    if (run_state::running < s.state)
        return {severity::neutral, "This host is shutting down", "Use another host."};
    if (s.is_disk_hung)
        return {severity::bad, "The disk of this host is not responding",
                "The host stays disconnected from the others until the disk responds. Check the "
                "disk, or replace the host."};
    if (disk_level::full <= s.disk.level)
        return {severity::bad, "This host's disk is nearly full",
                "It takes no more writes. Free space, enlarge the disk, or add a host."};
    if (s.is_full)
        return {severity::bad, "This host is full",
                "It takes no writes. Move or destroy some groups, or raise the host's option "
                "live_bytes_max."};
    auto const down =
        static_cast<std::size_t>(std::ranges::count(s.links, false, &link_status::is_up));
    if (s.exposed != 0 && s.stopped + s.stalled + s.leaderless == 0)
        return {severity::warning, counted(s.exposed, "group is", "groups are") + " exposed",
                "They need a witness to commit, so new writes may be only on this host. Do not "
                "restart it, and bring the other servers back."};
    if (auto const troubled = groups_in_trouble(s); troubled != 0)
        return {s.stopped + s.stalled + s.leaderless == 0 ? severity::warning : severity::bad,
                counted(troubled, "group needs", "groups need") + " attention",
                down == 0 ? "All links to other hosts are up."
                          : counted(down, "host is", "hosts are") + " unreachable from here."};
    if (s.disk.level == disk_level::low)
        return {severity::warning, "This host's disk is running low",
                "Free space or move groups away, before it takes no more writes."};
    if (s.groups == 0)
        return {severity::neutral, "This host has no groups",
                "Create groups or move replicas here with quoratectl."};
    if (down != 0)
        return {severity::warning, counted(down, "host is", "hosts are") + " unreachable",
                "Each group here knows a leader, but those with a replica there tolerate fewer "
                "failures. Check the hosts that are down, and the network."};
    return {severity::good, "All groups on this host work",
            "Each knows its leader, and all links to other hosts are up."};
}

inline html trouble_section(host_status const& s) {
    if (s.troubles.empty()) return {};
    html rows;
    for (auto const& t : s.troubles) {
        std::string name = to_string(t.what);
        name.front() = static_cast<char>(name.front() - 'a' + 'A');
        rows += html{
            "<tr><th scope='row' class='brief'><a href='{}'>Group {}</a></th>"
            "<td class='health brief'>{}</td><td class='why'>{}</td></tr>\n",
            route_prefix(t.group), t.group.value, state_label(severity_of(t.what), name), t.text};
    }
    html more;
    if (s.troubles.size() < groups_in_trouble(s))
        more = html{
            "<p class='muted'>These are the worst {} of {}. <code>quoratectl groups "
            "trouble</code> lists all.</p>",
            s.troubles.size(), groups_in_trouble(s)};
    return html{
        "<section><h2>Groups in trouble</h2>{}<table><thead><tr><th scope='col'>Group</th>"
        "<th scope='col'>State</th><th scope='col'>Cause</th></tr></thead>\n<tbody>{}</tbody>"
        "</table></section>\n",
        more, rows};
}

inline html host_row(html const& name, html const& state, std::string const& address,
                     bool is_witness) {
    return html{
        "<tr><th scope='row'>{}{}</th><td class='health'>{}</td>"
        "<td class='address'>{}</td></tr>\n",
        name, is_witness ? html{" <span class='tag'>witness</span>"} : html{}, state,
        address_code(address)};
}

inline html hosts_section(host_status const& s, bool has_tls, char const* title = "Hosts") {
    auto const own =
        host_row(html{"Host {} <span class='tag'>this host</span>", s.id.value},
                 s.state == run_state::running ? state_label(severity::good, "Up")
                                               : state_label(severity::neutral, "Not running"),
                 s.address, s.witness);
    html before;
    html after;
    for (auto const& l : s.links) {
        auto const name = "Host " + std::to_string(l.id.value);
        auto const link = page_link(l.admin_address, {has_tls}, name);
        auto state =
            l.is_up ? state_label(severity::good, "Up") : state_label(severity::bad, "Down");
        if (l.why) state += html{"<small>{}</small>", l.why.text};
        (l.id < s.id ? before : after) +=
            host_row(link.empty() ? html{"{}", name} : link, state, l.address, l.witness);
    }
    return html{
        "<section><h2>{}</h2><table><thead><tr><th scope='col'>Host</th>"
        "<th scope='col'>State</th><th scope='col'>Peer address</th></tr></thead>\n"
        "<tbody>{}{}{}</tbody></table></section>\n",
        title, before, own, after};
}

inline html host_programs_section(host_status const& s) {
    std::vector<member_view> hosts{
        {.id = s.id, .program_version = s.program_version, .witness = s.witness}};
    for (auto const& l : s.links)
        hosts.push_back({.id = l.id, .program_version = l.program_version, .witness = l.witness});
    std::ranges::sort(hosts, {}, &member_view::id);
    return html{"<section><h2>Programs</h2>{}</section>\n", program_table(hosts, "Host")};
}

inline html own_host_section(host_status const& s, std::string const& name,
                             std::size_t groups_max) {
    html facts;
    facts += fact("", "Replicas",
                  html{"{} <span class='muted'>of at most {}</span>", s.groups, groups_max});
    facts += fact("", "Leading their group", s.leading);
    facts += fact("", "Idle (resting)", s.resting);
    facts += fact("", "In trouble", groups_in_trouble(s));
    if (s.exposed != 0) facts += fact("whole", "Leading an exposed group", s.exposed);
    facts += fact("half", "Cluster name", html{"<code>{}</code>", name});
    facts += fact("half", "Shared log",
                  html{"{} <span class='muted'>with {} in use</span>", size_text(s.log.bytes),
                       size_text(s.log.live_bytes)});
    if (!s.certificate.warning.empty())
        facts += fact("whole", "Certificate", s.certificate.warning);
    return html{"<section><h2>This host</h2><dl>{}</dl></section>\n", facts};
}

inline http_response host_page(host_status const& s, page_verdict const& verdict,
                               html const& sections, std::string const& program) {
    auto const title = "Host " + std::to_string(s.id.value);
    return page_response(title + ": " + verdict.headline,
                         page_header(html{"{}", title}, program, why_not_ready(s)),
                         html{"{}{}", verdict_section(verdict, {}), sections});
}

/// GET /. `has_tls` selects the scheme of links.
inline http_response host_page(host_status const& s, std::string const& name,
                               std::size_t groups_max, bool has_tls,
                               std::string const& program = {}) {
    auto sections = trouble_section(s);
    sections += hosts_section(s, has_tls);
    sections += host_programs_section(s);
    sections += own_host_section(s, name, groups_max);
    return host_page(s, verdict_of(s), sections, program);
}

}  // namespace quorate::inline v1::service

#endif
