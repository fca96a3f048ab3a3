// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLUSTER_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_CLUSTER_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/service/detail/admin/autopilot_message.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <string>
#include <string_view>
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"

/// The replies to the CLUSTER commands. The first word of an error is the kind of the answer:
/// NOTLEADER, TRYAGAIN, CONFLICT, UNKNOWN, or ERR if the request is refused.
namespace kv {

/// The names that these replies use.
inline admin_hints const resp_hints{.program = "kv",
                                    .join = "--join",
                                    .members = "CLUSTER.MEMBERS",
                                    .status = "INFO",
                                    .client_port = "--client",
                                    .peer_port = "--peer",
                                    .quorum_choice = "a line of example/programs/kv/quorum.hpp"};

inline std::string member_line(member_view const& m) {
    using quorate::reachability;
    auto const* const answers = m.answers == reachability::unknown ? "?"
                                : m.answers == reachability::yes   ? "yes"
                                                                   : "no";
    auto const snapshot = m.waits_for_snapshot ? "waits"
                          : m.snapshot_percent ? std::to_string(*m.snapshot_percent)
                                               : "none";
    return "id=" + std::to_string(m.id.value) + ",address=" + m.address +
           ",store=" + quorate::to_text(m.store) + ",votes=" + (m.votes ? "yes" : "no") +
           ",priority=" + std::to_string(m.priority) + ",answers=" + answers +
           ",lag=" + (m.lag ? std::to_string(*m.lag) : "?") + ",snapshot=" + snapshot +
           ",other_store=" + quorate::to_text(m.other_store.value_or(quorate::incarnation{})) +
           (m.repairs ? ",repairs=yes" : "") + (m.refuses ? ",refuses=yes" : "") +
           (m.program_version.empty() ? "" : ",program_version=" + m.program_version) +
           (m.level_known ? ",level_known=" + std::to_string(*m.level_known) : "") +
           (m.witness ? ",witness=yes" : "") + (m.zone.empty() ? "" : ",zone=" + m.zone) +
           (m.spare ? ",spare=yes" : "");
}

/// The note comes last, because it may contain commas.
inline std::string server_line(payloads::autopilot_server const& s) {
    return "id=" + std::to_string(s.id) + ",address=" + s.address + ",zone=" + s.zone.value_or("") +
           ",role=" + s.role + ",witness=" + (s.witness ? "yes" : "no") + ",health=" + s.health +
           ",since_ms=" + std::to_string(s.since_ms) + (s.note ? ",note=" + *s.note : "");
}

/// The fields of /v1/autopilot, in the form of INFO.
inline std::string autopilot_text(payloads::autopilot const& a) {
    std::string out = "# Autopilot\r\n";
    auto const line = [&](std::string_view name, std::string const& value) {
        out.append(name).append(":").append(value).append("\r\n");
    };
    line("leader", std::to_string(a.leader));
    line("paused", a.paused ? "yes" : "no");
    line("state", a.state);
    line("text", a.text);
    line("needs_operator", a.needs_operator ? "yes" : "no");
    if (a.next) line("next", *a.next);
    if (a.next_in_ms) line("next_in_ms", std::to_string(*a.next_in_ms));
    if (a.failures_survived) line("failures_survived", std::to_string(*a.failures_survived));
    for (auto const& zone : a.zones_survived) line("zone_survived", zone);
    for (auto const& zone : a.zones_needed) line("zone_needed", zone);
    if (auto const n = a.disk_losses_survived) line("disk_losses_survived", std::to_string(*n));
    for (auto const& zone : a.zones_with_only_copy) line("zone_with_only_copy", zone);
    if (a.could_survive_more) line("could_survive_more", "yes");
    if (a.last_change) line("last_change", *a.last_change);
    line("changes_made", std::to_string(a.changes_made));
    line("changes_failed", std::to_string(a.changes_failed));
    for (auto const& s : a.servers) line("server", server_line(s));
    return out;
}

/// One line for each fact, in the form of INFO; kv_ctl makes a table of it.
inline std::string members_text(cluster_view const& v) {
    std::string out = "# Membership\r\n";
    auto const line = [&](std::string_view name, std::string const& value) {
        out.append(name).append(":").append(value).append("\r\n");
    };
    line("index", std::to_string(v.at.index.value));
    line("committed", v.committed ? "yes" : "no");
    line("asked", std::to_string(v.asked.value));
    line("leader", std::to_string(v.leader.value));
    line("commit", std::to_string(v.commit.value));
    line("system", v.system);
    line("change", v.change.empty() ? "none" : v.change);
    if (v.level != 0) line("level", std::to_string(v.level));
    if (std::ranges::any_of(v.members, &member_view::witness)) {
        line("last_index", std::to_string(v.last.index.value));
        line("last_term", std::to_string(v.last.term.value));
    }
    if (v.exposed_for)
        line("exposed_ms", std::to_string(*v.exposed_for / std::chrono::milliseconds{1}));
    if (auto const text = quorate::service::protection_text(v); !text.empty())
        line("protection", text);
    if (v.autopilot_paused) line("autopilot_paused", "yes");
    if (v.autopilot) line("autopilot", v.autopilot->text);
    for (auto const& m : v.members) line("member", member_line(m));
    return out;
}

/// The whole reply to a request with this verb.
inline std::string cluster_reply(cluster_verb verb, cluster_answer const& a) {
    switch (a.kind) {
        case answer_kind::done:
            if (verb == cluster_verb::autopilot)
                return bulk_reply(autopilot_text(autopilot_message(*a.view)));
            return verb == cluster_verb::members ? bulk_reply(members_text(*a.view))
                                                 : simple_reply(a.text);
        case answer_kind::planned: return bulk_reply(a.text);
        case answer_kind::not_leader: return error_reply("NOTLEADER " + a.text);
        case answer_kind::try_again: return error_reply("TRYAGAIN " + a.text);
        case answer_kind::conflict: return error_reply("CONFLICT " + a.text);
        case answer_kind::unknown: return error_reply("UNKNOWN " + a.text);
        case answer_kind::refused: break;
    }
    return error_reply("ERR " + a.text);
}

}  // namespace kv

#endif
