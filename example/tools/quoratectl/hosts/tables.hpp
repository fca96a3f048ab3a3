// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_TABLES_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_TABLES_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/service/detail/json/writer.hpp>
#include <string>
#include <utility>
#include <vector>
#include "../common/ending.hpp"
#include "../common/members_table.hpp"
#include "catalog_table.hpp"
#include "planning.hpp"
#include "report.hpp"

/// What the commands `hosts` and `groups` print. Pure.
namespace quoratectl {

inline std::vector<node_id> links_down(seen_host const& host) {
    std::vector<node_id> ids;
    for (auto const& l : host.links)
        if (!l.is_up) ids.push_back(l.id);
    return ids;
}

inline void write_ids(service::json_writer& out, char const* key, std::vector<node_id> const& ids) {
    out.key(key).begin_array();
    for (auto const id : ids) out.value(id.value);
    out.end_array();
}

/// What the catalog adds to the state of a host.
inline std::string listing_text(payloads::catalog_overview const& catalog, node_id id) {
    auto const* const h = find_host(catalog, id);
    return h ? (h->zone ? ", zone " + *h->zone : "") + roles_text(*h) : "";
}

inline ending hosts_table(survey const& seen, payloads::catalog_overview const& catalog = {}) {
    using std::to_string;
    std::vector<table_row> rows{
        {"id", "at", "address", "version", "groups", "leading", "resting", "trouble", "state"}};
    auto const programs = programs_in(seen);
    for (auto const& [id, h] : seen.hosts) {
        auto const down = links_down(h);
        bool const is_old = service::runs_old_program(
            {.id = id, .program_version = h.program_version, .witness = h.is_witness}, programs);
        rows.push_back({to_string(id.value), h.at.text, h.address, h.program_version,
                        to_string(h.groups), to_string(h.leading), to_string(h.resting),
                        to_string(h.in_trouble),
                        h.state + listing_text(catalog, id) + (h.is_witness ? ", witness" : "") +
                            (h.exposed == 0 ? "" : ", " + to_string(h.exposed) + " EXPOSED") +
                            (h.is_full ? ", FULL" : "") + (is_old ? ", OLD PROGRAM" : "") +
                            (down.empty() ? "" : ", no link to " + hosts_name(down))});
    }
    for (auto const& m : seen.missing)
        rows.push_back({m.id ? to_string(m.id.value) : "?", "", "", "", "?", "?", "?", "?",
                        "MISSING" + listing_text(catalog, m.id) + ": " + m.why});
    auto const fields = [catalog, hosts = seen.hosts,
                         missing = seen.missing](service::json_writer& out) {
        out.key("hosts").begin_array();
        for (auto const& [id, h] : hosts) {
            out.begin_object().field("id", id.value).field("at", h.at.text);
            out.field("address", h.address).field("version", h.version).field("groups", h.groups);
            out.field("groups_max", h.groups_max).field("full", h.is_full);
            out.field("leading", h.leading).field("program_version", h.program_version);
            out.field("resting", h.resting).field("trouble", h.in_trouble);
            write_ids(out, "links_down", links_down(h));
            if (auto const* const listed = find_host(catalog, id))
                out.text_or_null("zone", listed->zone.value_or(""))
                    .field("state", listed->state)
                    .field("catalog", listed->catalog);
            out.field("witness", h.is_witness).field("exposed", h.exposed).end_object();
        }
        write_missing(out.end_array(), missing);
    };
    auto const is_number = [](std::size_t i) { return i == 0 || (4 <= i && i <= 7); };
    return {.text = aligned(std::move(rows), is_number), .fields = fields, .is_table = true};
}

/// The worst thing that is wrong with a group; empty if nothing is.
inline std::string trouble_of(seen_group const& group, survey const& seen) {
    auto const& guide = group.guide();
    if (group.rival()) return rivalry_text(group);
    for (auto const& r : group.replicas)
        if (group.is_outdated(r) && r.severity() >= group.worst().severity())
            return host_name(r.host) + " is no longer a member: delete its replica with 'drop'";
    std::string const exposed = guide.is_exposed ? "exposed: " : "";
    auto const is_full = [&](node_id id) {
        return seen.hosts.contains(id) && seen.hosts.at(id).is_full;
    };
    // A replica on a full host does not catch up by itself.
    if (auto const& r = group.worst();
        !r.trouble.empty() && !(r.trouble == "lagging" && is_full(r.host)))
        return exposed + trouble_text(r);
    for (auto const id : guide.members)
        if (!seen.hosts.contains(id)) return exposed + host_name(id) + " is missing";
    for (auto const id : guide.members)
        if (is_full(id))
            return exposed + host_name(id) + " is full: free disk space, or raise its limits";
    return guide.is_exposed ? exposed + "it needs a witness to commit" : "";
}

inline ending groups_table(survey const& seen, bool only_trouble) {
    using std::to_string;
    std::vector<table_row> rows{{"group", "leader", "members", "term", "commit", "state"}};
    service::json_writer list;
    list.begin_array();
    for (auto const& [id, group] : seen.groups) {
        auto const trouble = trouble_of(group, seen);
        if (only_trouble && trouble.empty()) continue;
        auto const& g = group.guide();
        std::string const state = !g.runs()       ? g.state
                                  : g.is_changing ? "changing"
                                  : g.is_resting  ? "resting"
                                                  : "awake";
        rows.push_back({to_string(id.value), g.leader ? to_string(g.leader.value) : "-",
                        ids_text(g.members), to_string(g.term), to_string(g.commit),
                        trouble.empty() ? state : trouble});
        list.begin_object().field("group", id.value).key("leader");
        if (g.leader) list.value(g.leader.value);
        else list.value(nullptr);
        std::vector<node_id> holders;
        holders.reserve(group.replicas.size());
        for (auto const& r : group.replicas) holders.push_back(r.host);
        write_ids(list, "members", g.members);
        write_ids(list, "learners", g.learners);
        write_ids(list, "replicas", holders);
        list.field("term", g.term).field("commit", g.commit).field("level", g.level);
        list.text_or_null("state", state).text_or_null("trouble", trouble);
        write_ids(list, "witnesses", g.witnesses);
        list.field("exposed", g.is_exposed).end_object();
    }
    auto const fields = [groups = list.end_array().take_value(),
                         missing = seen.missing](service::json_writer& out) {
        write_missing(out.key("groups").literal(groups), missing);
    };
    auto const total = count_text(rows.size() - 1) + (only_trouble ? " in trouble" : "");
    auto const is_number = [](std::size_t i) { return i != 2 && i != 5; };
    auto const table = rows.size() == 1 ? "" : aligned(std::move(rows), is_number);
    return {
        .text = table + total + missing_lines(seen.missing), .fields = fields, .is_table = true};
}

}  // namespace quoratectl

#endif
