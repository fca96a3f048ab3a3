// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_RESPONSES_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_RESPONSES_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/redirect.hpp>
#include <quorate/service/detail/admin/visible_addresses.hpp>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <quorate/service/detail/groups/catalog/requests.hpp>
#include <quorate/service/detail/groups/catalog/space.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <string>
#include <string_view>

/// The catalog's replies as HTTP responses. Pure.
namespace quorate::inline v1::service {

inline catalog_status visible_part(catalog_status s, std::string const& own_address,
                                   bool is_local_client) {
    for (auto& h : s.hosts) hide_unreachable_addresses(h, own_address, is_local_client);
    return s;
}

inline payloads::catalog_overview to_message(catalog_status const& s) {
    auto const ms = [](duration d) {
        return static_cast<std::uint64_t>(d / std::chrono::milliseconds{1});
    };
    auto const if_known = [&](std::uint64_t n) {
        return *s.has_margins ? payloads::number{n} : payloads::number{};
    };
    auto const& g = s.groups;
    payloads::catalog_overview m{
        .phase = to_string(s.phase),
        .text = s.text,
        .uuid = uuid_or_null(s.uuid),
        .leader = number_or_null(s.leader.value),
        .complete = s.is_complete,
        .replicas = s.replicas,
        .dead_after_ms = ms(s.dead_after),
        .groups = {g.creating, g.live, g.destroying, g.destroyed, g.degraded, g.leaderless, g.lost,
                   g.conflicting, g.moving, if_known(g.weakened), if_known(g.without_room)},
        .moves_done = g.moves_done,
        .moves_failed = g.moves_failed,
        .replicas_deleted = g.replicas_deleted};
    if (*s.has_margins) m.needs_operator = s.phase == catalog_phase::waiting && *s.needs_operator;
    for (auto const& h : s.hosts)
        m.hosts.push_back({h.id.value, text_or_null(h.address), text_or_null(h.client_address),
                           text_or_null(h.admin_address), text_or_null(h.zone), to_string(h.state),
                           to_string(h.health), ms(h.silent_for), h.witness, h.is_full,
                           h.has_catalog, h.replicas, h.stored, h.leaders, h.needed_by,
                           if_known(h.sole_copies), space_message(h, s)});
    auto& foreign = m.foreign_hosts.emplace();
    for (auto const id : *s.foreign_hosts) foreign.push_back(id.value);
    for (auto const& z : s.zones) m.zones.push_back({z.name, z.needed_by, if_known(z.sole_copies)});
    for (auto const& n : s.moves) m.moves.push_back({number_or_null(n.group.value), n.text});
    for (auto const& n : s.troubles) m.troubles.push_back({number_or_null(n.group.value), n.text});
    return m;
}

/// `may_have_changed`: the request is neither a read nor a dry run (rule: unknown-is-not-503).
inline cluster_answer catalog_refusal(failure const& why, bool may_have_changed) {
    using enum answer_kind;
    switch (why.code) {
        case errc::cancelled:
        case errc::outcome_unknown:
            return {may_have_changed ? unknown : try_again,
                    may_have_changed ? errc::outcome_unknown : errc::not_running,
                    why.text.empty()
                        ? "this host has stopped waiting for the catalog; repeat the request"
                        : why.text};
        case errc::no_leader:
        case errc::leader_not_ready:
        case errc::not_running:
        case errc::queue_full: return {try_again, why.code, why.text};
        case errc::change_in_progress:
        case errc::already_running: return {conflict, why.code, why.text};
        default: return {refused, why.code, why.text};
    }
}
inline http_response catalog_error_response(cluster_answer const& a) {
    if (a.error == errc::request_invalid) return rejection(400, {a.error, a.text});
    return answer_response(a);
}

/// What a change does, or would do.
inline std::string catalog_change_text(cataloging::verb what, bool is_plan, std::uint64_t changed) {
    using enum cataloging::verb;
    auto const groups = counted(changed, "group", "groups");
    std::string const will = is_plan ? " would" : " will";
    std::string const is = is_plan ? " would be" : " is";
    switch (what) {
        case create: return groups + will + " be created";
        case destroy: return groups + will + " be destroyed";
        case set_replicas: return "the number of replicas" + is + " changed for " + groups;
        case set_hosts:
            return "the state of " + counted(changed, "host", "hosts") + is + " changed";
        case pause: return "the autopilot" + is + " paused";
        case resume: return "the autopilot" + is + " resumed";
        case choose_copy: return "the other copies of " + groups + will + " be deleted";
        default:
            return "the catalog" + is + (what == adopt ? " adopted" : " rebuilt") +
                   (changed == 0 ? "" : ", with " + groups);
    }
}

inline http_response catalog_change_response(cluster_answer const& a, std::uint64_t changed) {
    if (a.error != errc::ok) return catalog_error_response(a);
    return result_response(a.text, payloads::catalog_change{changed}, outcome_name(a.kind));
}

/// The link to that host, with only the addresses that this client can use.
inline link_status visible_link(host_status const& own, node_id to, bool is_local_client) {
    auto const found = std::ranges::find(own.links, to, &link_status::id);
    auto link = found == own.links.end() ? link_status{to, {}, false, {}} : *found;
    hide_unreachable_addresses(link, own.address, is_local_client);
    return link;
}

/// A host whose disk hangs has no links, so its search for a group proves nothing.
inline http_response hung_disk_response() {
    return rejection(503, {errc::not_running,
                           "this host's disk hangs, so it cannot look for the group on other "
                           "hosts; ask another host"});
}

/// For a request that is not a change.
inline http_response catalog_read_response(cataloging::verb what, cataloging::reply const& r,
                                           host_status const& own, bool is_local_client) {
    using enum cataloging::verb;
    if (r.error) return catalog_error_response(catalog_refusal(r.error, false));
    if (what == status)
        return message_response(to_message(visible_part(r.status, own.address, is_local_client)));
    if (what == backup) return {200, "application/octet-stream", std::string{chars_of(r.backup)}};
    if (what == list) {
        auto const live = set_of(r.groups);
        return message_response(payloads::catalog_groups{live.text(), live.count()});
    }
    if (what == progress)
        return result_response({}, payloads::catalog_progress{
                                       r.changed, r.remaining,
                                       text_or_null(r.obstacle ? error_name(r.obstacle.code) : ""),
                                       text_or_null(r.obstacle.text)});
    if (!r.host && own.is_disk_hung) return hung_disk_response();
    if (!r.host)
        return rejection(404, {errc::wrong_group,
                               "no other host that responds has this group; check its number"});
    auto const link = visible_link(own, r.host, is_local_client);
    return message_response(payloads::group_location{
        r.host.value, text_or_null(link.client_address), text_or_null(link.admin_address)});
}

/// Where a request for a group that this host lacks can go.
struct group_referral {
    group_id group;
    std::string target{};  ///< from `redirect_target`
    bool has_tls = false;
    node_id host{};             ///< none if no host was found
    std::string address{};      ///< dialable, or empty
    node_id asked{};            ///< this host
    bool is_disk_hung = false;  ///< of this host
};

/// quoratectl tells the hosts behind a balancer apart by the text, so it names only the asked one.
inline http_response referral_response(group_referral const& r) {
    auto const name = group_name(r.group);
    if (!r.host && r.is_disk_hung) return hung_disk_response();
    if (!r.host)
        return rejection(404,
                         {errc::wrong_group, "no host that responds has a replica of " + name +
                                                 "; create or restore it, or start its hosts"});
    payloads::answer const m{.outcome = "rejected",
                             .error = std::string{error_name(errc::wrong_group)},
                             .text = "host " + std::to_string(r.asked.value) +
                                     " has no replica of " + name +
                                     "; ask the host that this response names",
                             .host_id = r.host.value,
                             .host_address = text_or_null(r.address)};
    json_writer out;
    auto response =
        json_response(404, write_fields(out.begin_object(), m, omit_nulls).end_object());
    response.error = errc::wrong_group;
    redirect(response, r.has_tls, r.address, r.target);
    return response;
}

}  // namespace quorate::inline v1::service

#endif
