// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_ANSWER_JSON_HPP
#define QUORATE_SERVICE_ADMIN_ANSWER_JSON_HPP

#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/errc.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/admin/cluster_answer.hpp>
#include <quorate/service/admin/cluster_request.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/service/http/message.hpp>
#include <quorate/service/json/error_names.hpp>
#include <quorate/service/json/writer.hpp>
#include <quorate/version.hpp>
#include <string>

/// The operator's answers in JSON; doc/admin_http.md lists the fields. What is unknown is null.
namespace quorate::inline v1::service {

inline std::optional<std::uint64_t> id_or_null(node_id id) {
    return id ? std::optional{id.value} : std::nullopt;
}
template <class Uuid>
std::optional<std::string> uuid_or_null(Uuid const& id) {
    return id ? std::optional{to_text(id)} : std::nullopt;
}

inline void write_snapshots(json_writer& out, snapshot_status const& s) {
    out.key("snapshot").begin_object().field("index", s.newest.value).field("bytes", s.bytes);
    out.field("saved_bytes", s.saved).field("receives_from", id_or_null(s.from));
    out.field("received_percent", s.from ? std::optional{percent_of(s.done, s.of)} : std::nullopt);
    out.text_or_null("error", s.failure.text).end_object();
}

/// GET /v1/status. `of_group`: it was asked for below /v1/groups/ID/.
inline void write_status(json_writer& out, node_status const& s, bool of_group = false) {
    auto const why_not = why_not_ready(s);
    out.begin_object().field("id", s.id.value).field("version", QUORATE_VERSION_STRING);
    out.field("store", uuid_or_null(s.store)).field("cluster", uuid_or_null(s.cluster));
    out.text_or_null("address", s.address).field("state", to_string(s.state));
    out.text_or_null("role", s.state == run_state::running ? to_string(s.role) : "");
    out.field("term", s.term.value).field("leader", id_or_null(s.leader));
    out.field("ready", why_not.empty()).text_or_null("why_not_ready", why_not);
    out.field("commit", s.commit.value).field("applied", s.applied.value);
    out.field("last_index", s.last_index.value).field("base", s.base.value);
    out.field("pending_writes", s.pending_writes).field("pending_reads", s.pending_reads);
    out.field("opened_bytes", s.opened_bytes).field("opening_bytes", s.opening_bytes);
    out.field("removed", s.removed).field("repairs", s.repairs).field("behind", s.behind);
    out.text_or_null("stalled", s.stalled.disk ? "disk" : s.stalled.machine ? "machine" : "");
    if (of_group) out.field("resting", s.resting);
    else out.field("disk", to_string(s.disk.level));
    write_snapshots(out, s.snapshots);
    out.text_or_null("certificate_warning", s.certificate.warning);
    out.text_or_null("failure", s.failure.text).text_or_null("note", s.text).end_object();
}

inline void write_member(json_writer& out, member_view const& m) {
    using std::chrono::microseconds;
    out.begin_object().field("id", m.id.value).field("address", m.address);
    out.field("store", to_text(m.store)).field("votes", m.votes).field("priority", m.priority);
    out.field("answers", m.answers == reachability::unknown
                             ? std::nullopt
                             : std::optional{m.answers == reachability::yes});
    out.field("lag", m.lag).field("snapshot_percent", m.snapshot_percent);
    out.field("waits_for_snapshot", m.waits_for_snapshot);
    out.field("other_store", uuid_or_null(m.other_store.value_or(incarnation{})));
    out.field("repairs", m.repairs).field("refuses", m.refuses).key("round_trip_us");
    if (m.round_trip) out.value(std::chrono::ceil<microseconds>(*m.round_trip).count());
    else out.value(nullptr);
    out.text_or_null("client_address", m.client_address);
    out.text_or_null("admin_address", m.admin_address).end_object();
}

/// GET /v1/members
inline void write_members(json_writer& out, cluster_view const& v) {
    out.begin_object().field("asked", v.asked.value).field("leader", id_or_null(v.leader));
    out.field("system", v.system).field("lease_ms", v.lease / std::chrono::milliseconds{1});
    out.field("configuration", configuration_id_text(v.at)).field("index", v.at.index.value);
    out.field("committed", v.committed).field("commit", v.commit.value);
    out.text_or_null("change", v.change).field("level", v.level);
    out.field("level_possible", v.level_possible).field("level_known", v.level_known);
    out.key("members").begin_array();
    for (auto const& m : v.members) write_member(out, m);
    out.end_array().end_object();
}

inline unsigned http_status_of(cluster_answer const& a) {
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
inline http_response answer_response(cluster_answer const& a) {
    json_writer out;
    out.begin_object().field("outcome", outcome_name(a.kind));
    if (a.error != errc::ok) out.field("error", error_name(a.error));
    auto const* const leader = a.view ? a.view->find(a.view->leader) : nullptr;
    bool const redirects =
        a.kind == answer_kind::not_leader && leader && leader->id != a.view->asked;
    out.field("text", redirects && !leader->admin_address.empty()
                          ? "node " + std::to_string(leader->id.value) + " leads: ask it at " +
                                leader->admin_address
                          : a.text);
    if (a.index) out.key("result").begin_object().field("index", a.index.value).end_object();
    if (a.kind == answer_kind::planned && a.view)
        out.field("based_on", configuration_id_text(a.view->at));
    if (redirects)
        out.field("leader", leader->id.value).text_or_null("leader_address", leader->admin_address);
    return json_response(http_status_of(a), out.end_object());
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
    json_writer out;
    out.begin_object().field("outcome", "applied");
    out.field("text", "saved the state at index " + std::to_string(r.at.index.value) + ": " +
                          std::to_string(r.bytes) + " bytes");
    out.key("result").begin_object().field("index", r.at.index.value).field("bytes", r.bytes);
    return json_response(200, out.end_object().end_object());
}

}  // namespace quorate::inline v1::service

#endif
