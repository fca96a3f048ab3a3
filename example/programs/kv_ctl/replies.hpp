// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_REPLIES_HPP
#define QUORATE_EXAMPLE_KV_CTL_REPLIES_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <programs/kv_client/redis_connection.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/payloads.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/seen_server.hpp>
#include <utility>
#include <vector>

/// Reads the replies of kv to INFO and the CLUSTER commands.
namespace kv_ctl {

namespace service = quorate::service;

/// The value of `name` in "id=1,address=...,lag=0".
inline std::string_view part(std::string_view line, std::string_view name) {
    for (auto const item : service::split_list(line))
        if (item.starts_with(name) && item.substr(name.size()).starts_with('='))
            return item.substr(name.size() + 1);
    return {};
}

/// The values of all lines "name:value" after the first line. They refer to `text`.
inline std::vector<std::string_view> values_of(std::string_view text, std::string const& name) {
    std::vector<std::string_view> values;
    auto const head = "\r\n" + name + ":";
    for (auto at = text.find(head); at != std::string_view::npos; at = text.find(head, at + 1)) {
        auto const rest = text.substr(at + head.size());
        values.push_back(rest.substr(0, rest.find("\r\n")));
    }
    return values;
}

inline std::optional<std::uint64_t> number_in(std::string_view text) {
    auto const number = service::parse_integer(text).value_or(-1);
    return number < 0 ? std::nullopt : std::optional{static_cast<std::uint64_t>(number)};
}

inline std::optional<std::uint32_t> level_in(std::string_view text) {
    auto const number = number_in(text);
    return number ? std::optional{static_cast<std::uint32_t>(*number)} : std::nullopt;
}

inline quoratectl::seen_server read_info(std::string_view info) {
    auto const field = [&](char const* name) { return kv_client::info_field(info, name); };
    auto const number = [&](char const* name) { return number_in(field(name)).value_or(0); };
    quoratectl::seen_server s{
        .id = {number("id")},
        .store = quoratectl::parse_uuid<quorate::incarnation>(field("store")),
        .cluster = quoratectl::parse_uuid<quorate::cluster_id>(field("cluster")),
        .address = field("address"),
        .state = field("state"),
        .role = field("role"),
        .leader = {number("leader")},
        .term = number("term"),
        .stalled = field("stalled") == "nothing" ? "" : field("stalled"),
        .behind = field("behind") == "yes",
        .note = field("note")};
    for (auto const* const name : {"snapshot_error", "certificate_warning", "reload_error"})
        if (auto text = field(name); !text.empty()) s.warnings.push_back(std::move(text));
    auto const round_trips = field("round_trips_us");
    for (auto const item : service::split_list(round_trips)) {
        auto const equals = item.find('=');
        auto const id = number_in(item.substr(0, equals));
        auto const time = service::parse_integer(item.substr(equals + 1));
        if (equals != std::string_view::npos && id && time) s.round_trips_us[*id] = *time;
    }
    return s;
}

inline service::member_view read_member(std::string_view line) {
    using quorate::reachability;
    auto const answers = part(line, "answers");
    bool const waits = part(line, "snapshot") == "waits";
    return {.id = {number_in(part(line, "id")).value_or(0)},
            .address = std::string{part(line, "address")},
            .store = quoratectl::parse_uuid<quorate::incarnation>(part(line, "store")),
            .votes = part(line, "votes") == "yes",
            .priority = static_cast<std::uint8_t>(number_in(part(line, "priority")).value_or(0)),
            .answers = answers == "?"     ? reachability::unknown
                       : answers == "yes" ? reachability::yes
                                          : reachability::no,
            .lag = number_in(part(line, "lag")),
            .snapshot_percent = number_in(waits ? "0" : part(line, "snapshot")),
            .waits_for_snapshot = waits,
            .other_store = service::parse_store(part(line, "other_store")),
            .repairs = part(line, "repairs") == "yes",
            .refuses = part(line, "refuses") == "yes",
            .program_version = std::string{part(line, "program_version")},
            .level_known = level_in(part(line, "level_known")),
            .witness = part(line, "witness") == "yes",
            .zone = std::string{part(line, "zone")},
            .spare = part(line, "spare") == "yes"};
}

inline service::cluster_view read_members(std::string_view text) {
    auto const field = [&](char const* name) { return kv_client::info_field(text, name); };
    auto const number = [&](char const* name) { return number_in(field(name)).value_or(0); };
    service::cluster_view v{.asked = {number("asked")},
                            .leader = {number("leader")},
                            .at = {{}, {number("index")}},
                            .committed = field("committed") == "yes",
                            .commit = {number("commit")},
                            .system = field("system"),
                            .change = field("change") == "none" ? "" : field("change"),
                            .level = level_in(field("level")).value_or(0),
                            .last = {{number("last_term")}, {number("last_index")}},
                            .protection = field("protection"),
                            .autopilot_paused = field("autopilot_paused") == "yes"};
    for (auto const line : values_of(text, "autopilot")) v.autopilot.emplace().text = line;
    if (auto const time = number_in(field("exposed_ms")))
        v.exposed_for = std::chrono::milliseconds{std::min<std::uint64_t>(*time, INT32_MAX)};
    for (auto const line : values_of(text, "member")) v.members.push_back(read_member(line));
    return v;
}

inline service::payloads::autopilot_server read_server(std::string_view line) {
    service::payloads::autopilot_server s{
        .id = number_in(part(line, "id")).value_or(0),
        .address = std::string{part(line, "address")},
        .role = std::string{part(line, "role")},
        .witness = part(line, "witness") == "yes",
        .health = std::string{part(line, "health")},
        .since_ms = number_in(part(line, "since_ms")).value_or(0)};
    if (auto const zone = part(line, "zone"); !zone.empty()) s.zone = zone;
    constexpr std::string_view note = ",note=";
    if (auto const at = line.find(note); at != std::string_view::npos)
        s.note = line.substr(at + note.size());
    return s;
}

inline service::payloads::autopilot read_autopilot(std::string_view text) {
    auto const field = [&](char const* name) { return kv_client::info_field(text, name); };
    service::payloads::autopilot a{.leader = number_in(field("leader")).value_or(0),
                                   .paused = field("paused") == "yes",
                                   .state = field("state"),
                                   .text = field("text"),
                                   .needs_operator = field("needs_operator") == "yes",
                                   .next_in_ms = number_in(field("next_in_ms")),
                                   .failures_survived = number_in(field("failures_survived")),
                                   .changes_made = number_in(field("changes_made")).value_or(0),
                                   .changes_failed = number_in(field("changes_failed")).value_or(0),
                                   .disk_losses_survived = number_in(field("disk_losses_survived")),
                                   .could_survive_more = field("could_survive_more") == "yes"};
    for (auto const zone : values_of(text, "zone_with_only_copy"))
        a.zones_with_only_copy.emplace_back(zone);
    for (auto const value : values_of(text, "next")) a.next = value;
    for (auto const value : values_of(text, "last_change")) a.last_change = value;
    for (auto const zone : values_of(text, "zone_survived")) a.zones_survived.emplace_back(zone);
    for (auto const zone : values_of(text, "zone_needed")) a.zones_needed.emplace_back(zone);
    for (auto const line : values_of(text, "server")) a.servers.push_back(read_server(line));
    return a;
}

/// The fields of `kv_ctl members --json`. What is not known is null.
inline void write_members(service::json_writer& out, service::cluster_view const& v) {
    using quorate::reachability;
    out.field("system", v.system).field("index", v.at.index.value).field("committed", v.committed);
    out.field("commit", v.commit.value).field("leader", v.leader.value);
    out.text_or_null("change", v.change).key("members").begin_array();
    for (auto const& m : v.members) {
        out.begin_object().field("id", m.id.value).field("address", m.address);
        out.field("store", quorate::to_text(m.store)).field("votes", m.votes);
        out.field("priority", m.priority).key("answers");
        if (m.answers == reachability::unknown) out.value(nullptr);
        else out.value(m.answers == reachability::yes);
        out.field("lag", m.lag).field("snapshot_percent", m.snapshot_percent);
        out.text_or_null("other_store", m.other_store ? quorate::to_text(*m.other_store) : "");
        out.field("repairs", m.repairs).field("refuses", m.refuses);
        out.field("witness", m.witness).text_or_null("zone", m.zone);
        out.field("spare", m.spare).end_object();
    }
    out.end_array();
    if (v.autopilot_paused) out.field("autopilot_paused", true);
    if (v.autopilot) out.field("autopilot", v.autopilot->text);
    if (!v.protection.empty())
        out.field("exposed", v.exposed_for.has_value()).field("protection", v.protection);
}

}  // namespace kv_ctl

#endif
