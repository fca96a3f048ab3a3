// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_JSON_HPP
#define QUORATE_EXAMPLE_QUORATECTL_JSON_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/observers/detail/text.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/json/parser.hpp>
#include <quorate/service/detail/json/tokens.hpp>
#include <quorate/service/detail/json/value_reader.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/json/options.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "common/seen_server.hpp"

/// The bodies of the admin port's requests and answers (doc/reference/admin_http.md). Pure.
namespace quoratectl {

namespace payloads = service::payloads;
using service::json_tokens;
using token_kind = service::json_token::kind;

/// Empty if the text is not JSON.
inline service::json_token_list parse_body(std::string_view text) {
    service::json_token_list tokens;
    // A result is one level inside its answer.
    if (service::parse_json(text, tokens, SIZE_MAX, service::json_depth_max + 1)) return {};
    return tokens;
}

/// Reads a response, and skips unknown fields. Nothing if a known field has another type.
template <class Message>
std::optional<Message> read_response(json_tokens tokens) {
    Message m;
    service::json_value_reader in{tokens, quorate::json_limits{}.value_bytes_max, true};
    if (tokens.empty() || in.read_whole(service::json_type_of<Message>, &m)) return std::nullopt;
    return m;
}

/// The field "result" of an answer; empty if there is none.
inline json_tokens result_of(json_tokens answer) {
    json_tokens result;
    service::for_each_field(answer, [&](std::string_view name, json_tokens value) {
        if (name == "result") result = value;
    });
    return result;
}

/// One character of a JSON string, as "\u202e" if `printable_utf8` would escape it. That
/// function's escapes are not JSON.
inline std::string harmless_character(std::string_view c) {
    if (!quorate::codecs::is_control_character(c) && !quorate::codecs::is_invisible_character(c))
        return std::string{c};
    unsigned code = static_cast<unsigned char>(c.front()) & (c.size() == 3 ? 0x0FU : 0x7FU);
    if (c.size() == 2) code &= 0x1FU;
    for (char const next : c.substr(1)) code = code << 6U | (static_cast<unsigned>(next) & 0x3FU);
    return std::string{"\\u"}.append(quorate::codecs::hex_digits(code, 4));
}

/// The value as JSON in one line that is safe for a terminal, with its numbers as the server wrote
/// them. Empty if there are no tokens.
inline std::string json_text(json_tokens value) {
    service::json_writer json;
    for (auto const& [is, text] : value)
        if (is == token_kind::begin_object) json.begin_object();
        else if (is == token_kind::end_object) json.end_object();
        else if (is == token_kind::begin_array) json.begin_array();
        else if (is == token_kind::end_array) json.end_array();
        else if (is == token_kind::key) json.key(text);
        else if (is == token_kind::string) json.value(text);
        else json.literal(is == token_kind::null ? "null" : text);
    auto const all = json.take_value();
    std::string out;
    for (std::string_view rest = all, c; !rest.empty(); rest.remove_prefix(c.size())) {
        c = rest.substr(0, std::max<std::size_t>(quorate::observers::utf8_size(rest), 1));
        out += harmless_character(c);
    }
    return out;
}

/// Writes all fields of an object, also those of later releases, into the object that is open.
inline void copy_fields(service::json_writer& out, json_tokens object) {
    service::for_each_field(object, [&](std::string_view name, json_tokens value) {
        out.key(name).literal(json_text(value));
    });
}

/// GET /v1/status. Nothing if this is not the status of a host.
inline std::optional<payloads::host_status> read_host_status(json_tokens body) {
    auto m = read_response<payloads::host_status>(body);
    if (!m || !m->host || m->id == 0) return std::nullopt;
    return m;
}

/// GET /v1/status. Nothing if this is not the status of a node.
inline std::optional<seen_server> read_status(json_tokens body) {
    auto const m = read_response<payloads::status>(body);
    if (!m || m->id == 0 || m->state.empty()) return std::nullopt;
    seen_server s{
        .id = {m->id},
        .store = parse_uuid<quorate::incarnation>(m->store.value_or("")),
        .cluster = parse_uuid<quorate::cluster_id>(m->cluster.value_or("")),
        .address = m->address.value_or(""),
        .state = m->state,
        .role = m->role.value_or(""),
        .leader = {m->leader.value_or(0)},
        .term = m->term,
        .stalled = m->stalled.value_or(""),
        .behind = m->behind,
        .note = m->failure.value_or(m->note.value_or("")),
        .why_unfit = m->repairs ? "it is repairing its log" : m->why_not_ready.value_or(""),
        .applied = m->applied,
        .disk = m->disk.value_or("")};
    s.is_reload_pending = m->reload_pending.value_or(false);
    s.reload_error = m->reload_error.value_or("");
    for (auto const& text : {m->snapshot.error, m->certificate_warning, m->reload_error})
        if (text) s.warnings.push_back(*text);
    return s;
}

inline service::member_view read_member(payloads::member const& m) {
    using quorate::reachability;
    service::member_view v{.id = {m.id},
                           .address = m.address,
                           .store = parse_uuid<quorate::incarnation>(m.store),
                           .votes = m.votes,
                           .priority = m.priority,
                           .lag = m.lag,
                           .snapshot_percent = m.snapshot_percent,
                           .waits_for_snapshot = m.waits_for_snapshot,
                           .other_store = service::parse_store(m.other_store.value_or("")),
                           .repairs = m.repairs,
                           .refuses = m.refuses,
                           .admin_address = m.admin_address.value_or(""),
                           .program_version = m.program_version.value_or(""),
                           .level_known = m.level_known,
                           .witness = m.witness,
                           .zone = m.zone.value_or(""),
                           .spare = m.spare};
    if (m.answers) v.answers = *m.answers ? reachability::yes : reachability::no;
    if (m.missing_links) {
        auto& ids = v.missing_links.emplace();
        for (auto const id : *m.missing_links) ids.push_back({id});
    }
    if (auto const time = m.round_trip_us)
        v.round_trip = std::chrono::microseconds{std::min<std::uint64_t>(*time, INT32_MAX)};
    return v;
}

/// GET /v1/members, as far as the commands use it. Nothing if this is another body.
inline std::optional<service::cluster_view> read_members(json_tokens body) {
    auto const m = read_response<payloads::member_list>(body);
    if (!m || m->asked == 0 || m->members.size() > service::address_book::learned_max)
        return std::nullopt;
    service::cluster_view view{.asked = {m->asked},
                               .leader = {m->leader.value_or(0)},
                               .at = {{}, {m->index}},
                               .committed = m->committed,
                               .commit = {m->commit},
                               .system = m->system,
                               .change = m->change.value_or(""),
                               .level = m->level,
                               .level_known = m->level_known,
                               .last = {{m->last_term}, {m->last_index}},
                               .protection = m->protection.value_or(""),
                               .autopilot_paused = m->autopilot_paused,
                               .result_difference = m->result_difference.value_or(""),
                               .rule = m->rule.value_or(""),
                               .system_warning = m->system_warning.value_or("")};
    if (m->autopilot) view.autopilot = quorate::autopilot_status{.text = *m->autopilot};
    if (m->exposed_ms)
        view.exposed_for =
            std::chrono::milliseconds{std::min<std::uint64_t>(*m->exposed_ms, INT32_MAX)};
    if (m->newest_on)
        for (auto const id : *m->newest_on) view.newest_on.push_back({id});
    if (m->may_fail) {
        auto& ids = view.may_fail.emplace();
        for (auto const id : *m->may_fail) ids.push_back({id});
    }
    for (auto const& each : m->members) view.members.push_back(read_member(each));
    return view;
}

inline std::string path_of(service::cluster_verb verb) {
    using service::cluster_verb;
    if (verb == cluster_verb::transfer) return "/v1/leader";
    std::string const name = to_string(verb);
    if (verb == cluster_verb::members || verb == cluster_verb::autopilot) return "/v1/" + name;
    return (pauses_or_resumes(verb) ? "/v1/autopilot/" : "/v1/members/") + name;
}

/// Empty fields are left out: a route refuses those of other routes, even if they are null.
inline std::string body_of(payloads::request const& m) {
    service::json_writer out;
    return service::write_fields(out.begin_object(), m, service::omit_nulls).end_object().take();
}

/// The body of a change or a transfer.
inline std::string body_of(service::cluster_request const& r) {
    payloads::request m{.id = service::number_or_null(r.id.value),
                        .to = service::number_or_null(r.to.value),
                        .address = service::text_or_null(r.address),
                        .system = service::text_or_null(r.system),
                        .priority = r.priority,
                        .witness = r.witness};
    if (r.store) m.store = quorate::to_text(r.store);
    if (r.learner) m.learner = true;
    if (r.spare) m.spare = true;
    if (r.verb == service::cluster_verb::zone) m.zone = r.zone;
    if (!r.voters.empty()) m.voters.emplace();
    for (auto const id : r.voters) m.voters->push_back(id.value);
    if (r.force) m.force = true;
    if (r.plan) m.plan = true;
    if (r.zones.empty()) return body_of(m);
    auto& zones = m.zones.emplace();
    for (auto const& zone : r.zones)
        for (auto const id : zone.nodes) zones[zone.name].push_back(id.value);
    return body_of(m);
}

}  // namespace quoratectl

#endif
