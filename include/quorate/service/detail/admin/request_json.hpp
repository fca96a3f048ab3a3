// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_REQUEST_JSON_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_REQUEST_JSON_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/json/parser.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/value_reader.hpp>
#include <quorate/service/json/options.hpp>
#include <string>
#include <string_view>
#include <vector>

/// Reads the bodies of the operator's requests. Unknown, repeated and missing fields are refused,
/// so that a mistyped "plan" cannot make a change. Pure.
namespace quorate::inline v1::service {

/// Keeps the first error in the fields of a request.
struct request_check {
    failure bad{};

    /// Refuses the field, unless `why` is empty.
    void refuse(std::string_view field, std::string const& why) {
        if (!bad && !why.empty()) bad = {errc::request_invalid, std::string{field} + ": " + why};
    }
    node_id id(std::string_view field, std::uint64_t value) {
        if (value == 0 || value > INT64_MAX)
            refuse(field, "expected an integer from 1 to " + std::to_string(INT64_MAX));
        return {value};
    }
};

/// An empty body counts as an empty object. Errors: request_invalid, naming the field.
/// Precondition: `fields.type` describes `Request`.
template <class Request>
failure read_request(std::string_view body, request_fields const& fields, Request& m) {
    json_token_list tokens;
    if (auto bad =
            parse_json(trimmed(body).empty() ? "{}" : body, tokens, json_limits{}.tokens_max))
        return bad;
    request_check check;
    auto const names = fields.list();
    std::string known;
    for (auto const name : names) known.append(known.empty() ? "" : ", ").append(name);
    std::vector<std::string_view> given;
    for_each_field(tokens, [&](std::string_view name, json_tokens value) {
        if (value.front().is != json_token::kind::null) given.emplace_back(name);
        if (std::ranges::count(names, name) == 0)
            check.refuse("the body", "unknown field " + in_quotes(name) + "; expected " +
                                         (known.empty() ? "no fields" : "one of " + known));
    });
    if (check.bad) return check.bad;
    check.bad = json_value_reader{tokens, json_limits{}.value_bytes_max}.read_whole(
        json_type_of<Request>, &m);
    for (std::size_t i = 0; i < fields.required; ++i)
        if (std::ranges::count(given, names[i]) == 0) check.refuse(names[i], "is missing");
    return check.bad;
}

/// The body of a route that has no fields. Errors: request_invalid.
inline failure read_empty_request(std::string_view body) {
    payloads::request none;
    return read_request(body, {}, none);
}

inline named_zone read_zone(std::string const& name, std::vector<std::uint64_t> const& ids,
                            request_check& check) {
    named_zone z{name, {}};
    if (name.empty() || ids.empty()) check.refuse("zones", "each zone needs a name and a node");
    for (auto const id : ids) {
        if (std::ranges::count(ids, id) > 1)
            check.refuse("zones", "zone " + in_quotes(name) + " lists a node twice");
        z.nodes.push_back(check.id("zones", id));
    }
    return z;
}

/// Errors: request_invalid, with a text that names the field.
inline failure read_cluster_request(route_row const& route, std::string_view body,
                                    cluster_request& r) {
    payloads::request m;
    request_check check{read_request(body, route.fields, m)};
    if (check.bad) return check.bad;
    r = {.verb = cluster_verb{route.verb},
         .plan = m.plan.value_or(false),
         .id = m.id ? check.id("id", *m.id) : node_id{},
         .address = m.address.value_or(""),
         .store = parse_store(m.store.value_or("")).value_or(incarnation{}),
         .learner = m.learner.value_or(false),
         .priority = m.priority,
         .system = with_plain_blanks(m.system.value_or("")),
         .force = m.force.value_or(false),
         .based_on = parse_configuration_id(m.based_on.value_or("")).value_or(log_id{}),
         .to = m.to ? check.id("to", *m.to) : node_id{},
         .witness = m.witness,
         .spare = m.spare.value_or(false),
         .zone = m.zone.value_or("")};
    check.refuse("zone", refuse_zone(r.zone));
    if (m.voters && (m.voters->empty() || quorum_members_max < m.voters->size()))
        check.refuse("voters", "expected 1 to " + std::to_string(quorum_members_max) + " IDs");
    else if (m.voters)
        for (auto const id : *m.voters) {
            if (std::ranges::count(*m.voters, id) > 1) check.refuse("voters", "lists a node twice");
            r.voters.push_back(check.id("voters", id));
        }
    if (r.spare && r.learner) check.refuse("spare", R"(excludes "learner"; give only one)");
    if (m.address) check.refuse("address", refuse_member_address(r.address));
    if (m.system) check.refuse("system", refuse_system_syntax(r.system));
    if (m.store && !r.store)
        check.refuse("store", "expected 32 hexadecimal digits, as /v1/status shows them");
    if (m.based_on && r.based_on == log_id{})
        check.refuse("based_on", "expected the `configuration` of /v1/members");
    if (m.zones)
        for (auto const& [name, ids] : *m.zones) r.zones.push_back(read_zone(name, ids, check));
    if (!r.plan && !r.zones.empty())
        check.refuse("zones", R"(is only for a dry run; add "plan": true)");
    return check.bad;
}

}  // namespace quorate::inline v1::service

#endif
