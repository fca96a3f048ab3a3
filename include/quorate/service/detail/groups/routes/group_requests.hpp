// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_REQUESTS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_REQUESTS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <quorate/service/detail/groups/routes/group_removal.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <string>
#include <string_view>
#include <utility>

/// Reads the requests that only a host has. Errors: request_invalid, naming the field. Pure.
namespace quorate::inline v1::service {

/// The query of GET /v1/groups.
struct group_paging {
    static constexpr std::size_t limit_max = 1000;

    group_id after{};
    std::size_t limit = limit_max;
};

inline failure read_group_paging(std::string_view query, group_paging& paging) {
    bool has_after = false;
    bool has_limit = false;
    while (!query.empty()) {
        auto const part = query.substr(0, query.find('&'));
        query.remove_prefix(std::min(query.size(), part.size() + 1));
        auto const name = part.substr(0, part.find('='));
        auto const value = parse_unsigned(part.substr(std::min(part.size(), name.size() + 1)));
        auto const bad = [&](std::string const& what) {
            return failure{errc::request_invalid, "parameter " + in_quotes(name) + ": " + what};
        };
        if (name != "after" && name != "limit") return bad("is unknown; use after and limit");
        if (std::exchange(name == "after" ? has_after : has_limit, true))
            return bad("is given twice");
        if (name == "after") {
            if (!value) return bad("must be a group number, such as the previous page's `next`");
            paging.after = {*value};
        } else {
            if (!value || *value == 0 || group_paging::limit_max < *value)
                return bad("must be from 1 to " + std::to_string(group_paging::limit_max));
            paging.limit = static_cast<std::size_t>(*value);
        }
    }
    return {};
}

inline constexpr request_fields creation_fields{"members,system,plan", 1};
constexpr request_fields removal_fields(bool takes_force) {
    return {takes_force ? "plan,force" : "plan"};
}

/// The body of POST /v1/groups/ID/create.
inline failure read_creation_request(std::string_view body, creation_request& r) {
    payloads::request m;
    request_check check{read_request(body, creation_fields, m)};
    if (check.bad || !m.members) return check.bad;
    r = {{}, with_plain_blanks(m.system.value_or("")), m.plan.value_or(false)};
    if (m.system) check.refuse("system", refuse_system_syntax(r.system));
    if (m.members->empty()) check.refuse("members", "list at least one host");
    for (auto const& each : *m.members) {
        auto const id = check.id("members", each.id);
        check.refuse("members", refuse_member_address(each.address));
        for (auto const& other : r.members)
            if (other.id == id || other.address == each.address)
                check.refuse("members", "each host needs its own ID and address");
        r.members.push_back(
            {id, each.address, each.priority.value_or(0), each.witness.value_or(false)});
    }
    return check.bad;
}

/// The request in the words of `quoratectl`. For a log.
inline std::string to_text(creation_request const& r) {
    std::string hosts;
    for (auto const& m : r.members)
        hosts += (hosts.empty() ? "" : ",") + std::to_string(m.id.value);
    return "create on " + hosts + (r.system.empty() ? "" : " by " + r.system);
}

/// The body of POST /v1/groups/ID/destroy or drop.
inline failure read_removal_request(std::string_view body, bool takes_force, removal_request& r) {
    payloads::request m;
    auto bad = read_request(body, removal_fields(takes_force), m);
    r = {m.plan.value_or(false), m.force.value_or(false)};
    return bad;
}

}  // namespace quorate::inline v1::service

#endif
