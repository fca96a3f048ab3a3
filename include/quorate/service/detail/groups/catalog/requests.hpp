// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_REQUESTS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_REQUESTS_HPP

#include <cstddef>
#include <optional>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads the requests below /v1/catalog. Pure.
namespace quorate::inline v1::service {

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
inline failure read_catalog_request(route_row const& route, std::string_view query,
                                    std::string_view body, cataloging::request& r) {
    r = {cataloging::verb{route.verb}};
    if (!route.is_post()) return read_catalog_query(query, r);
    payloads::catalog_request m;
    request_check checked{read_request(body, route.fields, m)};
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
inline std::string catalog_request_text(route_row const& route, cataloging::request const& r) {
    std::string out{route.path.substr(route_prefix({}).size())};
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
