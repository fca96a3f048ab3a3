// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CATALOG_REQUESTS_HPP
#define QUORATE_SERVICE_CATALOG_REQUESTS_HPP

#include <cstddef>
#include <optional>
#include <quorate/cataloging/request.hpp>
#include <quorate/service/admin/openapi.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <quorate/service/admin/routes.hpp>
#include <quorate/service/catalog/payloads.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The routes below /v1/catalog, and how their requests are read. Pure.
namespace quorate::inline v1::service {

struct catalog_route {
    cataloging::verb what;
    std::string_view path;  ///< after "/v1/"
    right needs;
    std::string_view fields;  ///< of a POST, separated by commas; empty for a GET
    std::size_t required;     ///< the first fields, which must be given
    char const* summary;

    bool is_post() const { return !fields.empty(); }
    bool is_change() const { return is_post() && needs == right::admin; }
    request_fields body() const {
        return {split_list(fields), required, &json_type_of<payloads::catalog_request>};
    }
};

/// In the order of `cataloging::verb`.
inline constexpr catalog_route catalog_route_table[] = {
    {cataloging::verb::status, "catalog", right::read, "", 0,
     "What the catalog's leader last told this host. `from=leader` asks the leader now."},
    {cataloging::verb::list, "catalog/groups", right::read, "", 0, "Lists the live groups."},
    {cataloging::verb::backup, "catalog/backup", right::admin, "", 0,
     "Downloads the catalog's records, without the data of any group."},
    {cataloging::verb::create, "catalog/create", right::admin, "groups,replicas,hosts,plan", 1,
     "Records that the groups are to be created."},
    {cataloging::verb::destroy, "catalog/destroy", right::admin, "groups,force,plan", 1,
     "Records that the groups are destroyed. Several groups need `force`."},
    {cataloging::verb::progress, "catalog/progress", right::read, "groups", 1,
     "Counts those of the groups that are still being created or destroyed."},
    {cataloging::verb::set_replicas, "catalog/replicas", right::admin, "groups,replicas,plan", 2,
     "Sets the groups' exact number of replicas; 0 stands for at least the default."},
    {cataloging::verb::set_hosts, "catalog/hosts", right::admin, "hosts,state,force,plan", 2,
     "Sets the state of hosts: active, draining or gone."},
    {cataloging::verb::pause, "catalog/pause", right::admin, "plan", 0,
     "Pauses all moves and repairs."},
    {cataloging::verb::resume, "catalog/resume", right::admin, "plan", 0, "Ends a pause."},
    {cataloging::verb::choose_copy, "catalog/choose", right::admin, "groups,host,force,plan", 2,
     "Keeps that host's restored or recovered copies of the groups, and deletes all others."},
    {cataloging::verb::adopt, "catalog/adopt", right::admin, "others,gone,plan", 0,
     "Creates a catalog for hosts that have none."},
    {cataloging::verb::rebuild, "catalog/rebuild", right::admin, "others,gone,backup,force,plan", 0,
     "Replaces a catalog that has lost its quorum."},
    {cataloging::verb::locate, "catalog/locate", right::read, "", 0,
     "Finds another host that has a replica of `group`, even without a quorum of the catalog."},
};

inline catalog_route const& route_of(cataloging::verb what) {
    return catalog_route_table[static_cast<std::size_t>(what)];
}
/// Null if there is none.
inline catalog_route const* find_catalog_route(std::string_view path) {
    for (auto const& r : catalog_route_table)
        if (path.starts_with("/v1/") && path.substr(4) == r.path) return &r;
    return nullptr;
}

/// See `catalog_port::route_of`.
inline admin_route catalog_route_of(std::string const& path) {
    constexpr std::size_t lists_bytes_max = 256U << 10U;  // scattered groups make a long list
    auto const* const found = find_catalog_route(path);
    if (!found) return {};
    admin_route route{admin_route::kind::catalog, found->needs, found->is_post()};
    if (found->is_post()) route.body_bytes_max = lists_bytes_max;
    if (found->what == cataloging::verb::rebuild)
        route.body_bytes_max = lists_bytes_max + payloads::catalog_backup_bytes_max / 3 * 4;
    return route;
}

inline void describe_catalog_routes(admin_openapi& api) {
    using enum cataloging::verb;
    for (auto const& r : catalog_route_table) {
        std::string const path{r.path};
        if (r.what == status)
            api.get(path, "catalog", r.summary, json_type_of<payloads::catalog_overview>, "from");
        else if (r.what == list)
            api.get(path, "catalog_groups", r.summary, json_type_of<payloads::catalog_groups>);
        else if (r.what == locate)
            api.get(path, "catalog_locate", r.summary, json_type_of<payloads::group_location>,
                    "group");
        else if (r.what == backup) api.get_file(path, "catalog_backup", r.summary);
        else
            api.post(path, r.summary, r.body(),
                     r.is_change() ? &json_type_of<payloads::catalog_change>
                                   : &json_type_of<payloads::catalog_progress>,
                     "catalog_");
    }
}

/// Precondition: the ranges ascend.
inline group_set set_of(std::vector<group_set::range> const& ranges) {
    group_set all;
    for (auto const& r : ranges) all.add(r);
    return all;
}

inline failure read_catalog_query(std::string_view query, cataloging::request& r) {
    if (r.what == cataloging::verb::locate) {
        auto const group =
            query.starts_with("group=") ? hosting::parse_group(query.substr(6)) : std::nullopt;
        if (!group) return {errc::request_invalid, "group: name one in the query, as in ?group=7"};
        r.groups = group_set::only(*group).ranges();
        return {};
    }
    bool const is_status = r.what == cataloging::verb::status;
    if (query.empty() || (is_status && query == "from=leader")) return {};
    return {errc::request_invalid, "the query " + in_quotes(query) + " is unknown: remove it" +
                                       (is_status ? ", or use from=leader" : "")};
}

inline void read_catalog_hosts(payloads::catalog_request const& m, cataloging::request& r,
                               request_check& checked) {
    if (m.host) r.hosts = {checked.id("host", *m.host)};
    if (m.gone)
        for (auto const id : *m.gone) r.hosts.push_back(checked.id("gone", id));
    if (m.others)
        for (auto const& other : *m.others) {
            checked.refuse("others", refuse_member_address(other.address));
            r.members.push_back({checked.id("others", other.id), other.address});
        }
    if (!m.hosts) return;
    if (m.hosts->empty()) checked.refuse("hosts", "list at least one");
    for (auto const id : *m.hosts) {
        if (r.what == cataloging::verb::create) r.members.push_back({checked.id("hosts", id), {}});
        else r.hosts.push_back(checked.id("hosts", id));
    }
}

inline host_state read_host_state(std::string_view text, request_check& checked) {
    for (auto const state : {host_state::active, host_state::draining, host_state::gone})
        if (text == to_string(state)) return state;
    checked.refuse("state", "expected active, draining or gone");
    return {};
}

/// The catalog checks the rest. Errors: request_invalid, naming the field; request_too_large.
inline failure read_catalog_request(catalog_route const& route, std::string_view query,
                                    std::string_view body, cataloging::request& r) {
    r = {route.what};
    if (!route.is_post()) return read_catalog_query(query, r);
    payloads::catalog_request m;
    request_check checked{read_request(body, route.body(), m)};
    if (checked.bad) return checked.bad;
    r.replicas = m.replicas.value_or(0);
    r.force = m.force.value_or(false);
    r.plan = m.plan.value_or(false);
    read_catalog_hosts(m, r, checked);
    if (m.state) r.state = read_host_state(*m.state, checked);
    if (m.backup && m.backup->empty())
        checked.refuse("backup", "is empty; give a whole backup, or leave the field out");
    if (m.backup) r.bytes = std::move(*m.backup);
    if (!m.groups) return checked.bad;
    auto const groups = group_set::parse(*m.groups).value_or(group_set{});
    r.groups = groups.ranges();
    if (groups.count() == 0)
        checked.refuse("groups", R"(expected a list such as "7" or "1-3000,4000")");
    if (r.what == cataloging::verb::destroy && groups.count() > 1 && !r.force && !r.plan)
        checked.refuse("force",
                       "is needed to destroy several groups; check them with a plan first");
    return checked.bad;
}

/// For a log.
inline std::string catalog_request_text(cataloging::request const& r) {
    std::string out{route_of(r.what).path};
    if (!r.groups.empty()) out += " " + set_of(r.groups).name();
    if (r.replicas != 0) out += " replicas " + std::to_string(r.replicas);
    constexpr std::size_t listed_max = 256;
    for (std::size_t i = 0; i < r.hosts.size() && i < listed_max; ++i)
        out += (i != 0                              ? ","
                : cataloging::verb::adopt <= r.what ? " gone "
                                                    : " host ") +
               std::to_string(r.hosts[i].value);
    if (r.what == cataloging::verb::set_hosts) out.append(" ").append(to_string(r.state));
    return r.force ? out + " force" : out;
}

}  // namespace quorate::inline v1::service

#endif
