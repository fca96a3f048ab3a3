// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_PAGE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_PAGE_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/cataloging/status.hpp>
#include <quorate/piloting/detail/time_text.hpp>
#include <quorate/service/detail/groups/catalog/space.hpp>
#include <quorate/service/detail/groups/routes/host_page.hpp>
#include <quorate/service/detail/page/autopilot_section.hpp>
#include <string>
#include <utility>
#include <vector>

/// The status page of a host with a catalog (doc/monitoring.md). Pure.
namespace quorate::inline v1::service {

/// "host 1" or "hosts 1, 2": those that a quorum needs now. Empty if there is none.
template <class Items, class Name>
std::string needed_list(Items const& all, std::string const& noun, Name name_of) {
    std::string names;
    std::size_t count = 0;
    for (auto const& each : all)
        if (each.needed_by != 0) names += (count++ == 0 ? " " : ", ") + name_of(each);
    return count == 0 ? "" : noun + (count == 1 ? "" : "s") + names;
}
inline std::string needed_hosts(catalog_status const& s) {
    return needed_list(s.hosts, "host",
                       [](catalog_host const& h) { return std::to_string(h.id.value); });
}

/// Precondition: the status is complete.
inline page_verdict tolerance_verdict(catalog_status const& s) {
    assert(s.is_complete);
    auto const hosts = needed_hosts(s);
    auto const zones = needed_list(s.zones, "zone", [](catalog_zone const& z) { return z.name; });
    auto const degraded = s.groups.degraded == 0
                              ? ""
                              : counted(s.groups.degraded, "group has", "groups have") +
                                    " too few working replicas. ";
    if (!hosts.empty())
        return {severity::warning, "One more failure can stop groups",
                degraded + "Do not stop " + hosts + "."};
    bool const is_well = degraded.empty() && s.troubles.empty() && *s.groups.weakened == 0 &&
                         s.phase != catalog_phase::paused && s.phase != catalog_phase::halted;
    return {is_well ? severity::good : severity::warning,
            zones.empty() && !s.zones.empty() ? "Any one host or zone may fail"
                                              : "Any one host may fail",
            degraded + (zones.empty() ? "Every group and the catalog would keep a quorum."
                                      : "Some groups would have no quorum without " + zones + ".")};
}

/// A failure that every group survives may still be one that the autopilot cannot repair.
inline page_verdict with_space_warning(page_verdict verdict, catalog_status const& s) {
    auto const lacks_room = [](catalog_host const& h) { return h.space->missing_bytes != 0; };
    auto const count = static_cast<std::size_t>(std::ranges::count_if(s.hosts, lacks_room));
    if (count == 0) return verdict;
    verdict.severity = severity::warning;
    verdict.detail += " The data of " + counted(count, "host", "hosts") +
                      " would not fit on the others: add a host or disk space.";
    return verdict;
}

inline page_verdict verdict_of(catalog_status const& s) {
    if (s.phase == catalog_phase::joining)
        return {severity::neutral, "Waiting for the catalog",
                "This host has not been admitted yet."};
    if (s.phase == catalog_phase::leaderless)
        return {
            severity::warning, "The catalog has no known leader",
            "It is unknown which hosts may fail. Check the hosts that are down, and the network."};
    if (!s.is_complete)
        return {severity::neutral, "The catalog is collecting reports",
                "It is not known yet which hosts may fail."};
    if (auto const stopped = s.groups.leaderless + s.groups.lost; stopped != 0)
        return {severity::bad, counted(stopped, "group has", "groups have") + " no leader",
                "Do not stop any host."};
    return with_space_warning(tolerance_verdict(s), s);
}

/// What is wrong with this host itself comes first, because the catalog may not know it.
inline page_verdict verdict_of(host_status const& own, catalog_status const& s) {
    auto local = verdict_of(own);
    auto all = verdict_of(s);
    bool const is_worse = (local.severity == severity::bad && all.severity != severity::bad) ||
                          own.exposed != 0 ||
                          (own.disk.level == disk_level::low && all.severity == severity::good);
    return own.state != run_state::running || is_worse ? local : all;
}

inline html phase_label(catalog_phase phase) {
    using enum catalog_phase;
    std::string name = to_string(phase);
    name.front() = static_cast<char>(name.front() - 'a' + 'A');
    return state_label(phase == settled                         ? severity::good
                       : phase == halted                        ? severity::bad
                       : phase == paused || phase == leaderless ? severity::warning
                                                                : severity::neutral,
                       name);
}

inline html note_table(char const* title, std::vector<catalog_note> const& notes) {
    if (notes.empty()) return {};
    html rows;
    for (auto const& n : notes)
        rows +=
            html{"<tr><th scope='row' class='brief'>{}</th><td class='why'>{}</td></tr>\n",
                 n.group ? html{"<a href='{}'>Group {}</a>", route_prefix(n.group), n.group.value}
                         : html{"Catalog"},
                 sentence_of(n.text)};
    return html{
        "<h3>{}{}</h3><table><tbody>{}</tbody></table>", title,
        notes.size() < catalog_status::notes_max ? html{} : html{" (the first {})", notes.size()},
        rows};
}

inline html catalog_section(catalog_status const& s) {
    auto const& g = s.groups;
    html facts{"<div class='whole'><dt>{}</dt><dd>{}</dd></div>", phase_label(s.phase),
               sentence_of(s.text)};
    html notes;
    if (s.leader) {
        facts += fact("", "Live groups", g.live);
        facts += fact("", "With too few replicas", g.degraded);
        facts +=
            fact("half", "Moves under this catalog leader",
                 html{"{} in flight, {} done, {} failed", g.moving, g.moves_done, g.moves_failed});
        for (auto const& [name, count] : {std::pair{"Being created", g.creating},
                                          {"Being destroyed", g.destroying},
                                          {"Without a leader", g.leaderless},
                                          {"Without any replica", g.lost},
                                          {"Weaker than the hosts allow", *g.weakened},
                                          {"Waiting for disk space", *g.without_room},
                                          {"With a second copy", g.conflicting}})
            if (count != 0) facts += fact("", name, count);
        notes += note_table("Needs an operator", s.troubles);
        notes += note_table("Moves in flight", s.moves);
    }
    return html{"<section id='autopilot'><h2>Autopilot</h2><dl>{}</dl>{}</section>\n", facts,
                notes};
}

inline html health_label(catalog_host const& h) {
    if (h.state == host_state::gone) return state_label(severity::neutral, "Gone");
    if (host_health::silent <= h.health)
        return state_label(severity::bad,
                           (h.health == host_health::dead ? "Dead for " : "Silent for ") +
                               piloting::time_text(h.silent_for));
    if (h.state == host_state::draining)
        return state_label(severity::neutral,
                           h.replicas + h.stored == 0 && !h.has_catalog ? "Drained" : "Draining");
    if (h.is_full) return state_label(severity::bad, "Full");
    return h.health == host_health::starting ? state_label(severity::neutral, "Starting")
                                             : state_label(severity::good, "Up");
}

/// The last three cells of the row of a host or a zone.
struct load_cells {
    std::uint64_t replicas = 0;
    std::uint64_t leaders = 0;
    std::uint64_t needed_by = 0;
    bool is_judged = false;  ///< it responds, and the status is complete
    std::uint64_t sole_copies = 0;

    html markup() const {
        auto may_fail = !is_judged ? html{}
                        : needed_by == 0
                            ? html{"May fail"}
                            : state_label(severity::warning,
                                          "Needed by " + counted(needed_by, "group", "groups"));
        if (sole_copies != 0)
            may_fail += html{"<small>May have the only copies of writes in {}</small>",
                             counted(sole_copies, "group", "groups")};
        return html{
            "<td class='number' data-label='Replicas'>{}</td><td class='number' "
            "data-label='Leaders'>{}</td><td class='address'>{}</td>",
            replicas, leaders, may_fail};
    }
};

inline html catalog_host_name(catalog_host const& h, node_id own, node_id leader, bool has_tls) {
    auto const text = "Host " + std::to_string(h.id.value);
    auto name = h.id == own ? html{} : page_link(h.admin_address, {has_tls}, text);
    if (name.empty()) name = html{"{}", text};
    for (auto const& [tag, applies] :
         {std::pair{"this host", h.id == own},
          {h.id == leader ? "catalog leader" : "catalog", h.has_catalog},
          {"witness", h.witness}})
        if (applies) name += html{" <span class='tag'>{}</span>", tag};
    return name += html{"<small>{}</small>", address_code(h.address)};
}

/// The hosts without a zone have the one with an empty name.
inline html zone_rows(catalog_zone const& zone, catalog_status const& s, node_id own,
                      bool has_tls) {
    html rows;
    load_cells sum{.needed_by = zone.needed_by, .sole_copies = zone.sole_copies};
    for (auto const& h : s.hosts) {
        if (h.zone != zone.name) continue;
        load_cells const load{h.replicas, h.leaders, h.needed_by,
                              s.is_complete && h.health < host_health::silent, h.sole_copies};
        rows += html{"<tr><th scope='row'>{}</th><td class='health'>{}</td>{}</tr>\n",
                     catalog_host_name(h, own, s.leader, has_tls), health_label(h), load.markup()};
        sum.replicas += h.replicas;
        sum.leaders += h.leaders;
        if (load.is_judged && !zone.name.empty()) sum.is_judged = true;
    }
    if (rows.empty()) return {};
    if (s.zones.empty()) return html{"<tbody>{}</tbody>", rows};
    return html{
        "<tbody><tr class='total'><th scope='rowgroup' colspan='2'>{}</th>{}</tr>\n{}</tbody>",
        zone.name.empty() ? "No zone" : "Zone " + zone.name, sum.markup(), rows};
}

inline html placement_section(catalog_status const& s, node_id own, bool has_tls) {
    html rows;
    for (auto const& zone : s.zones) rows += zone_rows(zone, s, own, has_tls);
    rows += zone_rows({}, s, own, has_tls);
    return html{
        "<section id='placement'><h2>Hosts</h2><table><thead><tr><th scope='col'>Host</th><th "
        "scope='col'>State</th><th scope='col' class='number'>Replicas</th><th scope='col' "
        "class='number'>Leaders</th><th scope='col'>May it fail "
        "now?</th></tr></thead>\n{}</table></section>\n",
        rows};
}

/// Stranded replicas are no warning, because three hosts with three replicas always have them.
inline html fit_label(payloads::host_space const& s) {
    if (!s.missing_bytes) return html{"<span class='muted'>Not known</span>"};
    auto const why = why_data_does_not_fit(s);
    if (why.empty()) return state_label(severity::good, "Fits elsewhere");
    return html{"{}<small>{}</small>",
                state_label(*s.missing_bytes == 0 ? severity::neutral : severity::warning,
                            "Does not fit elsewhere"),
                sentence_of(why)};
}

inline html space_section(catalog_status const& s) {
    if (!s.leader || !*s.has_margins) return {};
    auto const cell = [](char const* label, payloads::number bytes) {
        return html{"<td class='number' data-label='{}'>{}</td>", label,
                    bytes ? size_text(*bytes) : "?"};
    };
    html rows;
    for (auto const& h : s.hosts) {
        auto const m = space_message(h, s);
        rows += html{"<tr><th scope='row'>Host {}</th>{}{}{}{}<td class='address'>{}</td></tr>\n",
                     h.id.value,
                     cell("Used", m.used_bytes),
                     cell("Free", m.free_bytes),
                     cell("Room", m.room_bytes),
                     cell("Data", m.replica_bytes),
                     fit_label(m)};
    }
    html heads;
    for (auto const* const name : {"Used", "Free", "Room", "Data"})
        heads += html{"<th scope='col' class='number'>{}</th>", name};
    return html{
        "<section id='space'><h2>Disk space</h2><p class='muted'>Room is the free space that new "
        "replicas may use. Data is what a drain would copy.</p><table><thead><tr><th "
        "scope='col'>Host</th>{}<th scope='col'>Could the others take its "
        "data?</th></tr></thead>\n<tbody>{}</tbody></table></section>\n",
        heads, rows};
}

/// GET /. Without a leader the catalog's figures are old, so the page shows this host's links.
inline http_response catalog_page(host_status const& own, catalog_status const& s,
                                  std::string const& name, std::size_t groups_max, bool has_tls,
                                  std::string const& program) {
    auto sections = s.leader ? placement_section(s, own.id, has_tls) : hosts_section(own, has_tls);
    sections += catalog_section(s);
    sections += space_section(s);
    sections += trouble_section(own);
    auto const is_unexplained = [&](link_status const& l) {
        auto const h = std::ranges::find(s.hosts, l.id, &catalog_host::id);
        return !l.is_up && h != s.hosts.end() && h->health < host_health::silent;
    };
    if (s.leader && std::ranges::any_of(own.links, is_unexplained))
        sections += hosts_section(own, has_tls, "Links from this host");
    sections += host_programs_section(own);
    sections += own_host_section(own, name, groups_max);
    return host_page(own, verdict_of(own, s), sections, program);
}

}  // namespace quorate::inline v1::service

#endif
