// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_JSON_HPP
#define QUORATE_EXAMPLE_QUORATECTL_JSON_HPP

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/parse_options.hpp>
#include <boost/json/value.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/observers/text.hpp>
#include <quorate/service/admin/cluster_request.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/json/tokens.hpp>
#include <quorate/service/json/writer.hpp>
#include <quorate/service/text/escape.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "common/seen_server.hpp"

/// The bodies of the admin port's requests and answers (doc/admin_http.md). Pure. A field that is
/// missing or has another type counts as null, so that other versions of a server can be read.
namespace quoratectl {

namespace json = boost::json;

/// Null if the text is not JSON.
inline json::value parse_body(std::string_view text) {
    boost::system::error_code ec;
    json::parse_options options;
    options.max_depth = service::json_depth_max + 1;  // a result is inside its answer
    auto value = json::parse(text, ec, {}, options);
    return ec ? json::value{} : value;
}

inline json::value const& field_of(json::value const& object, char const* name) {
    static json::value const null;
    auto const* const found = object.is_object() ? object.get_object().if_contains(name) : nullptr;
    return found ? *found : null;
}
inline std::string text_in(json::value const& object, char const* name) {
    auto const* const text = field_of(object, name).if_string();
    return text ? std::string{text->data(), text->size()} : "";
}
inline std::optional<std::uint64_t> number_in(json::value const& object, char const* name) {
    auto const& v = field_of(object, name);
    if (v.is_int64() && v.get_int64() >= 0) return static_cast<std::uint64_t>(v.get_int64());
    return v.is_uint64() ? std::optional{v.get_uint64()} : std::nullopt;
}
inline bool flag_in(json::value const& object, char const* name) {
    auto const* const flag = field_of(object, name).if_bool();
    return flag && *flag;
}
inline json::array const& array_in(json::value const& object, char const* name) {
    static json::array const empty;
    auto const* const array = field_of(object, name).if_array();
    return array ? *array : empty;
}

/// One character of a JSON string, as "\u202e" if a terminal would act on it.
inline std::string harmless_character(std::string_view c) {
    if (!quorate::observers::is_control_character(c) && !service::changes_layout(c))
        return std::string{c};
    unsigned code = static_cast<unsigned char>(c.front()) & (c.size() == 3 ? 0x0FU : 0x7FU);
    if (c.size() == 2) code &= 0x1FU;
    for (char const next : c.substr(1)) code = code << 6U | (static_cast<unsigned>(next) & 0x3FU);
    std::string out = "\\u";
    for (unsigned const shift : {12U, 8U, 4U, 0U}) out += "0123456789abcdef"[code >> shift & 15U];
    return out;
}

/// The field "result" of a body in one line, with its numbers as the server wrote them:
/// `json::value` would round them. `parsed` is `parse_body(body)`. Empty if there is no such field.
inline std::string raw_result(std::string_view body, json::value const& parsed) {
    constexpr std::string_view key = R"("result":)";
    if (!parsed.is_object()) return "";
    std::string member;
    std::size_t depth = 0;
    bool in_string = false;
    bool is_escaped = false;
    for (std::string_view c; !body.empty(); body.remove_prefix(c.size())) {
        c = body.substr(0, std::max<std::size_t>(quorate::observers::utf8_size(body), 1));
        if (in_string) {
            member += harmless_character(c);
            in_string = is_escaped || c != "\"";
            is_escaped = !is_escaped && c == "\\";
        } else if (depth == 1 && (c == "," || c == "}")) {
            if (member.starts_with(key)) return member.substr(key.size());
            member.clear();
        } else if (c > " ") {
            if (depth != 0) member += c;
            in_string = c == "\"";
            if (c == "{" || c == "[") ++depth;
            if (c == "}" || c == "]") --depth;
        }
    }
    return "";
}

/// Writes what the operator's routes have sent. They send no fractions; those become null.
// NOLINTNEXTLINE(misc-no-recursion): the parser limits the depth
inline void write_value(service::json_writer& out, json::value const& v) {
    if (auto const* const object = v.if_object()) {
        out.begin_object();
        for (auto const& member : *object) write_value(out.key(member.key()), member.value());
        out.end_object();
    } else if (auto const* const array = v.if_array()) {
        out.begin_array();
        for (auto const& each : *array) write_value(out, each);
        out.end_array();
    } else if (v.is_string()) out.value(std::string_view{v.get_string()});
    else if (v.is_int64()) out.value(v.get_int64());
    else if (v.is_uint64()) out.value(v.get_uint64());
    else if (v.is_bool()) out.value(v.get_bool());
    else out.value(nullptr);
}
/// Writes the fields of an object into the object that is open.
inline void write_fields(service::json_writer& out, json::value const& object) {
    if (!object.is_object()) return;
    for (auto const& member : object.get_object())
        write_value(out.key(member.key()), member.value());
}

inline bool is_host_status(json::value const& v) { return flag_in(v, "host"); }

/// GET /v1/status. Nothing if this is not the status of a node.
inline std::optional<seen_server> read_status(json::value const& v) {
    seen_server s{.id = {number_in(v, "id").value_or(0)},
                  .store = parse_uuid<quorate::incarnation>(text_in(v, "store")),
                  .cluster = parse_uuid<quorate::cluster_id>(text_in(v, "cluster")),
                  .address = text_in(v, "address"),
                  .state = text_in(v, "state"),
                  .role = text_in(v, "role"),
                  .leader = {number_in(v, "leader").value_or(0)},
                  .term = number_in(v, "term").value_or(0),
                  .stalled = text_in(v, "stalled"),
                  .behind = flag_in(v, "behind"),
                  .note = text_in(v, "note")};
    for (auto const& text :
         {text_in(field_of(v, "snapshot"), "error"), text_in(v, "certificate_warning")})
        if (!text.empty()) s.warnings.push_back(text);
    if (auto const failure = text_in(v, "failure"); !failure.empty()) s.note = failure;
    if (!number_in(v, "id") || s.state.empty()) return std::nullopt;
    return s;
}

inline service::member_view read_member(json::value const& v) {
    using quorate::reachability;
    service::member_view m{
        .id = {number_in(v, "id").value_or(0)},
        .address = text_in(v, "address"),
        .store = parse_uuid<quorate::incarnation>(text_in(v, "store")),
        .votes = flag_in(v, "votes"),
        .priority = static_cast<std::uint8_t>(number_in(v, "priority").value_or(0)),
        .answers = !field_of(v, "answers").is_bool() ? reachability::unknown
                   : flag_in(v, "answers")           ? reachability::yes
                                                     : reachability::no,
        .lag = number_in(v, "lag"),
        .snapshot_percent = number_in(v, "snapshot_percent"),
        .waits_for_snapshot = flag_in(v, "waits_for_snapshot"),
        .other_store = service::parse_store(text_in(v, "other_store")),
        .repairs = flag_in(v, "repairs"),
        .refuses = flag_in(v, "refuses"),
        .admin_address = text_in(v, "admin_address")};
    if (auto const time = number_in(v, "round_trip_us"))
        m.round_trip = std::chrono::microseconds{std::min<std::uint64_t>(*time, INT32_MAX)};
    return m;
}

/// GET /v1/members, as far as the commands use it. Nothing if it has no list of members.
inline std::optional<service::cluster_view> read_members(json::value const& v) {
    auto const* const members = field_of(v, "members").if_array();
    if (!members || members->size() > service::address_book::learned_max) return std::nullopt;
    service::cluster_view view{.asked = {number_in(v, "asked").value_or(0)},
                               .leader = {number_in(v, "leader").value_or(0)},
                               .at = {{}, {number_in(v, "index").value_or(0)}},
                               .committed = flag_in(v, "committed"),
                               .commit = {number_in(v, "commit").value_or(0)},
                               .system = text_in(v, "system"),
                               .change = text_in(v, "change")};
    for (auto const& m : *members) view.members.push_back(read_member(m));
    return view;
}

inline std::string path_of(service::cluster_verb verb) {
    if (verb == service::cluster_verb::transfer) return "/v1/leader";
    return std::string{"/v1/members/"} + service::to_string(verb);
}

/// The body of a change or a transfer.
inline std::string body_of(service::cluster_request const& r) {
    service::json_writer out;
    out.begin_object();
    if (r.id) out.field("id", r.id.value);
    if (!r.address.empty()) out.field("address", r.address);
    if (!r.system.empty()) out.field("system", r.system);
    if (r.store) out.field("store", quorate::to_text(r.store));
    if (r.priority) out.field("priority", r.priority);
    if (r.learner) out.field("learner", true);
    if (r.force) out.field("force", true);
    if (r.plan) out.field("plan", true);
    if (r.zones.empty()) return out.end_object().take();
    out.key("zones").begin_object();
    for (auto const& zone : r.zones) {
        out.key(zone.name).begin_array();
        for (auto const id : zone.nodes) out.value(id.value);
        out.end_array();
    }
    return out.end_object().end_object().take();
}

}  // namespace quoratectl

#endif
