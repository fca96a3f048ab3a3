// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_ANSWER_JSON_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_ANSWER_JSON_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/errc.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/json/error_names.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <quorate/version.hpp>
#include <string>
#include <string_view>
#include <utility>

/// The operator's answers in JSON; doc/reference/admin_http.md lists the fields. What is unknown is
/// null.
namespace quorate::inline v1::service {

template <class Uuid>
payloads::text uuid_or_null(Uuid const& id) {
    return text_or_null(id ? to_text(id) : "");
}
inline payloads::text role_or_null(node_status const& s) {
    return text_or_null(s.state == run_state::running ? to_string(s.role) : "");
}

template <class Message>
http_response message_response(Message const& m) {
    json_writer out;
    return json_response(200, write_object(out, m));
}
/// The response to a POST that has succeeded.
template <class Result>
http_response result_response(payloads::text text, Result const& result,
                              char const* outcome = "applied") {
    json_writer out;
    write_fields(out.begin_object(), payloads::answer{outcome, {}, std::move(text)}, omit_nulls);
    return json_response(200, write_object(out.key("result"), result).end_object());
}

/// GET /v1/status. `of_group`: it was asked for below /v1/groups/ID/.
[[gnu::cold]] inline http_response status_response(node_status const& s, bool of_group = false,
                                                   std::string const& reload_error = {},
                                                   bool is_reload_pending = false) {
    auto const why_not = why_not_ready(s);
    auto const& saved = s.snapshots;
    bool const has_witness =
        std::ranges::any_of(s.members, [](auto const& m) { return is_witness(m.who.store); });
    payloads::status const m{
        .id = s.id.value,
        .version = QUORATE_VERSION_STRING,
        .store = uuid_or_null(s.store),
        .cluster = uuid_or_null(s.cluster),
        .address = text_or_null(s.address),
        .state = to_string(s.state),
        .role = role_or_null(s),
        .term = s.term.value,
        .leader = number_or_null(s.leader.value),
        .ready = why_not.empty(),
        .why_not_ready = text_or_null(why_not),
        .commit = s.commit.value,
        .applied = s.applied.value,
        .last_index = s.last_index.value,
        .base = s.base.value,
        .pending_writes = s.pending_writes,
        .pending_reads = s.pending_reads,
        .opened_bytes = s.opened_bytes,
        .opening_bytes = s.opening_bytes,
        .removed = s.removed,
        .repairs = s.repairs,
        .behind = s.behind,
        .stalled = text_or_null(s.stalled.disk      ? "disk"
                                : s.stalled.machine ? "machine"
                                                    : ""),
        .resting = of_group ? payloads::flag{s.resting} : std::nullopt,
        .disk = text_or_null(of_group ? "" : to_string(s.disk.level)),
        .snapshot = {saved.newest.value, saved.bytes, saved.saved, number_or_null(saved.from.value),
                     saved.from ? payloads::number{percent_of(saved.done, saved.of)} : std::nullopt,
                     text_or_null(saved.failure.text)},
        .certificate_warning = text_or_null(s.certificate.warning),
        .failure = text_or_null(s.failure.text),
        .note = text_or_null(s.text),
        .program_version = text_or_null(s.program_version),
        .level_in_use = announcements::level_text(s.level),
        .level_supported = text_or_null(s.witness ? "" : announcements::level_text(s.level_known)),
        .witness = s.witness ? payloads::flag{true} : std::nullopt,
        .exposed = s.is_leader() && has_witness ? payloads::flag{s.exposed} : std::nullopt,
        .not_compared = s.not_compared ? payloads::flag{true} : std::nullopt,
        .damage = text_or_null(s.damage ? *s.damage : ""),
        .pending = text_or_null(s.pending ? *s.pending : ""),
        .cluster_name = text_or_null(s.cluster_name ? *s.cluster_name : ""),
        .reload_error = text_or_null(reload_error),
        .reload_pending = is_reload_pending ? payloads::flag{true} : std::nullopt};
    auto const omits = [](std::string_view name) {
        return name == "resting" || name == "disk" || name == "witness" || name == "exposed" ||
               name == "not_compared" || name == "damage" || name == "pending" ||
               name == "cluster_name" || name == "reload_error" || name == "reload_pending";
    };
    json_writer out;
    return json_response(200, write_fields(out.begin_object(), m, omits).end_object());
}

[[gnu::cold]] inline payloads::member to_message(member_view const& m, bool is_old) {
    payloads::member out{.id = m.id.value,
                         .address = m.address,
                         .store = to_text(m.store),
                         .votes = m.votes,
                         .priority = m.priority,
                         .lag = m.lag,
                         .snapshot_percent = m.snapshot_percent,
                         .waits_for_snapshot = m.waits_for_snapshot,
                         .other_store = uuid_or_null(m.other_store.value_or(incarnation{})),
                         .repairs = m.repairs,
                         .refuses = m.refuses,
                         .client_address = text_or_null(m.client_address),
                         .admin_address = text_or_null(m.admin_address),
                         .program_version = text_or_null(m.program_version),
                         .level_known = m.level_known,
                         .old_program = is_old,
                         .witness = m.witness,
                         .zone = text_or_null(m.zone),
                         .spare = m.spare};
    if (m.answers != reachability::unknown) out.answers = m.answers == reachability::yes;
    if (m.missing_links) {
        auto& ids = out.missing_links.emplace();
        for (auto const id : *m.missing_links) ids.push_back(id.value);
    }
    if (m.round_trip)
        out.round_trip_us = static_cast<std::uint64_t>(
            std::chrono::ceil<std::chrono::microseconds>(*m.round_trip).count());
    return out;
}

/// GET /v1/members
[[gnu::cold]] inline payloads::member_list to_message(cluster_view const& v) {
    payloads::member_list out{
        .asked = v.asked.value,
        .leader = number_or_null(v.leader.value),
        .system = v.system,
        .lease_ms = static_cast<std::uint64_t>(v.lease / std::chrono::milliseconds{1}),
        .configuration = configuration_id_text(v.at),
        .index = v.at.index.value,
        .committed = v.committed,
        .commit = v.commit.value,
        .change = text_or_null(v.change),
        .level = v.level,
        .level_possible = v.level_possible,
        .level_known = v.level_known,
        .last_index = v.last.index.value,
        .last_term = v.last.term.value,
        .protection = text_or_null(protection_text(v)),
        .autopilot_paused = v.autopilot_paused,
        .autopilot = text_or_null(v.autopilot ? v.autopilot->text : ""),
        .result_difference = text_or_null(v.result_difference),
        .rule = text_or_null(v.rule),
        .system_warning = text_or_null(v.system_warning)};
    for (auto const& m : v.members)
        out.members.push_back(to_message(m, runs_old_program(m, v.members)));
    if (v.leads) {
        auto& may_fail = out.may_fail.emplace();
        for (auto const id : ids_of(v.quorum, dispensable_voters(v))) may_fail.push_back(id.value);
    }
    if (out.protection) out.exposed = v.exposed_for.has_value();
    if (!v.exposed_for) return out;
    out.exposed_ms = static_cast<std::uint64_t>(*v.exposed_for / std::chrono::milliseconds{1});
    auto& newest_on = out.newest_on.emplace();
    for (auto const id : ids_of(v.quorum, newest_holders(v))) newest_on.push_back(id.value);
    return out;
}

[[gnu::cold]] inline unsigned http_status_of(cluster_answer const& a) {
    switch (a.kind) {
        case answer_kind::done:
        case answer_kind::planned: return 200;
        case answer_kind::not_leader:
        case answer_kind::try_again: return 503;
        case answer_kind::conflict: return 409;
        case answer_kind::refused: return a.error == errc::change_in_progress ? 409 : 422;
        case answer_kind::unknown: break;
    }
    // Tools and proxies repeat a request after 503, but not after this (rule: unknown-is-not-503).
    return 520;
}

inline char const* outcome_name(answer_kind kind) {
    return kind == answer_kind::done      ? "applied"
           : kind == answer_kind::planned ? "planned"
           : kind == answer_kind::unknown ? "unknown"
                                          : "rejected";
}

/// The response to a change or a transfer, or to a read of the members that failed.
[[gnu::cold]] inline http_response answer_response(cluster_answer const& a) {
    payloads::answer m{outcome_name(a.kind), {}, a.text};
    if (a.error != errc::ok) m.error = error_name(a.error);
    if (a.kind == answer_kind::planned && a.view) m.based_on = configuration_id_text(a.view->at);
    auto const* const leader = a.view ? a.view->find(a.view->leader) : nullptr;
    if (a.kind == answer_kind::not_leader && leader && leader->id != a.view->asked) {
        m.leader = leader->id.value;
        m.leader_address = text_or_null(leader->admin_address);
        if (m.leader_address)
            m.text = "node " + std::to_string(leader->id.value) +
                     " is the leader: send the request to " + leader->admin_address;
    }
    json_writer out;
    write_fields(out.begin_object(), m,
                 [&](std::string_view name) { return name != "leader_address" || !m.leader; });
    if (a.index) write_object(out.key("result"), payloads::change_result{a.index.value});
    return json_response(http_status_of(a), out.end_object());
}

/// The response to a request whose `server_field` names another server than `own`.
inline http_response misdirected_response(node_id own) {
    payloads::answer const m{
        .outcome = "rejected",
        .error = std::string{error_name(errc::wrong_identity)},
        .text = "this server's ID is " + std::to_string(own.value) + ", but the header " +
                server_field + " names another: send the request again, to reach the next server",
        .id = own.value};
    json_writer out;
    return json_response(421, write_fields(out.begin_object(), m, omit_nulls).end_object());
}

/// The response for a failure of `host_handle::why_missing`.
inline http_response missing_group_response(failure const& why) {
    return rejection(why.code == errc::wrong_group ? 404 : 503, why);
}

/// The response to a snapshot or a backup that failed.
inline http_response storage_rejection(failure const& why) {
    if (why.code == errc::wrong_group) return missing_group_response(why);
    bool const is_broken = why.code == errc::store_corrupt || why.code == errc::store_io ||
                           why.code == errc::store_full || why.code == errc::machine_failed;
    return rejection(is_broken ? 500 : 503, why);
}

inline http_response snapshot_response(snapshot_report const& r) {
    return result_response("saved a snapshot at index " + std::to_string(r.at.index.value) + ": " +
                               std::to_string(r.bytes) + " bytes",
                           payloads::snapshot_result{r.at.index.value, r.bytes});
}

}  // namespace quorate::inline v1::service

#endif
