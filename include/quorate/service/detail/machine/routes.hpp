// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_ROUTES_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_ROUTES_HPP

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/node/position.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/http/guard.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/machine/operation.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/service/json/options.hpp>
#include <span>
#include <string>
#include <string_view>

/// The routes of a state machine's commands, queries and sessions (doc/http.md). Pure.
namespace quorate::inline v1::service {

struct machine_route {
    enum class kind : std::uint8_t {
        command,
        query,
        open_session,
        close_session,
        stream,
        openapi,
        set_session_limit,
        time
    };
    kind is = kind::command;
    /// Of a command or a query; null if the machine has none with this name.
    machine_operation const* operation = nullptr;
    group_id group{};  ///< none unless the path is below /v1/groups/ID/

    bool is_read() const { return is == kind::query || is == kind::time; }
};

/// Whether the segment of a path is this name. Clients write the bytes of a name that is not ASCII
/// as in "%C3".
inline bool spells_name(std::string_view segment, std::string_view name) {
    for (char const c : name) {
        auto const byte = static_cast<unsigned char>(c);
        if (segment.starts_with(c)) segment.remove_prefix(1);
        else if (same_word(segment.substr(0, 3),
                           std::string{"%"}.append(codecs::hex_digits(byte, 2))))
            segment.remove_prefix(3);
        else return false;
    }
    return segment.empty();
}

/// Precondition: the row is one of `machine_routes`.
inline machine_route machine_route_of(route_match const& found, machine_operations const& machine) {
    using enum machine_route::kind;
    machine_route::kind const is{found.row->verb};
    if (is == command || is == query)
        for (auto const& o : is == command ? machine.commands : machine.queries)
            if (spells_name(found.name, o.name)) return {is, &o, found.group};
    return {is, nullptr, found.group};
}

/// Why this machine lacks a row of `machine_routes`.
inline failure why_machine_lacks(route_row const& row, machine_operations const& machine) {
    using enum machine_route::kind;
    machine_route::kind const is{row.verb};
    bool const needs_sessions =
        is == open_session || is == close_session || is == set_session_limit;
    if (needs_sessions && !machine.has_sessions) return lack_of_sessions();
    return is == machine_route::kind::time && !machine.has_time ? lack_of_time() : failure{};
}

/// What the header fields and the query string of a request say.
struct request_parameters {
    session_id session{};
    std::uint64_t number = 0;
    json_integers integers = json_integers::numbers;
    read_mode mode{};
    std::optional<std::uint64_t> unlike{};  ///< makes a query a watch
    /// A watch's time limit. Proxies often give up after 30 to 60 s (rule: watches-end-in-time).
    std::chrono::seconds wait{25};
};

/// A session has the text form of a position.
inline std::string session_text(session_id const& s) {
    return to_text(log_position{s.cluster, {s.number}});
}
inline std::string tag_text(std::uint64_t tag) { return to_text(cluster_id{0, tag}).substr(16); }

inline failure invalid_parameter(std::string_view name, std::string_view problem) {
    return {errc::request_invalid, std::string{name}.append(": ").append(problem)};
}

inline failure read_query_string(std::string_view text, request_parameters& out) {
    if (text.find('&') != std::string_view::npos)
        return invalid_parameter("the query string",
                                 "give only one of at_least, within and unlike");
    auto const name = text.substr(0, text.find('='));
    auto const value = text.substr(std::min(name.size() + 1, text.size()));
    if (name == "at_least") {
        auto const seen = parse_position(value);
        if (!seen) return invalid_parameter(name, "must be the `position` of an earlier answer");
        out.mode = {read_mode::kind::at_least, *seen};
    } else if (name == "within") {
        auto const age = parse_digits<std::uint32_t>(value);
        if (!age) return invalid_parameter(name, "must be milliseconds, from 0 to 4294967295");
        out.mode = {read_mode::kind::within, {}, *age};
    } else if (name == "unlike") {
        out.unlike = value.size() == 16 ? parse_digits<std::uint64_t>(value, 16) : std::nullopt;
        if (!out.unlike) return invalid_parameter(name, "must be the `tag` of an earlier answer");
    } else if (!text.empty()) {
        return invalid_parameter("parameter " + in_quotes(name),
                                 "is unknown; a query takes at_least, within or unlike");
    }
    return {};
}

/// Reads `Prefer: wait=SECONDS` (RFC 7240).
inline failure read_wait(http_head const& head, request_parameters& out) {
    for (auto const& [field, preferences] : head.fields) {
        if (!same_word(field, "Prefer")) continue;
        for (auto preference : split_list(preferences)) {
            preference = preference.substr(0, preference.find(';'));
            auto const name = preference.substr(0, preference.find('='));
            if (!same_word(trimmed(name), "wait")) continue;
            auto value = trimmed(preference.substr(std::min(name.size() + 1, preference.size())));
            if (2 < value.size() && value.starts_with('"') && value.ends_with('"'))
                value = value.substr(1, value.size() - 2);
            auto const seconds = parse_digits<std::uint32_t>(value);
            if (!seconds)
                return invalid_parameter("Prefer", "wait must be seconds, from 0 to 4294967295");
            out.wait = std::chrono::seconds{*seconds};
            return {};
        }
    }
    return {};
}

inline failure read_session_fields(http_head const& head, machine_route::kind route,
                                   request_parameters& out) {
    constexpr std::string_view session = "Quorate-Session";
    constexpr std::string_view number = "Quorate-Number";
    bool const closes = route == machine_route::kind::close_session;
    if (!closes && head.count(session) == 0 && head.count(number) == 0) {
        if (head.count("Idempotency-Key") == 0) return {};
        return invalid_parameter("Idempotency-Key",
                                 "does not keep a repeated command from being applied twice; send "
                                 "Quorate-Session and Quorate-Number (doc/http.md), or remove it");
    }
    auto const id = parse_position(head.field(session));
    if (!id || !id->at)
        return invalid_parameter(session, "must be a `session` that POST /v1/sessions returned");
    out.session = {id->cluster, id->at.value};
    out.number = parse_digits<std::uint64_t>(head.field(number)).value_or(0);
    if (closes || out.number != 0) return {};
    return invalid_parameter(number,
                             "must be the write's sequence number in its session: 1, 2, 3, ...");
}

/// Errors: request_invalid, with a text that names the field or the parameter.
inline failure read_parameters(http_head const& head, machine_route const& route,
                               request_parameters& out) {
    using enum machine_route::kind;
    for (auto const& [name, value] : head.fields) {
        constexpr std::string_view ours = "Quorate-";
        if (!same_word(std::string_view{name}.substr(0, ours.size()), ours)) continue;
        // A mistyped name must not take a write out of its session.
        if (!same_word(name, "Quorate-Session") && !same_word(name, "Quorate-Number") &&
            !same_word(name, "Quorate-Integers"))
            return invalid_parameter(
                "header field " + in_quotes(name),
                "is unknown; the known fields are Quorate-Session, Quorate-Number and "
                "Quorate-Integers");
        if (head.count(name) > 1)
            return invalid_parameter(name, "is given twice; send this header once");
        if (!same_word(name, "Quorate-Integers") || value == "numbers") continue;
        if (value != "text") return invalid_parameter(name, "must be text or numbers");
        out.integers = json_integers::text;
    }
    if (route.is == query) {
        auto bad = read_query_string(head.query, out);
        return bad || !out.unlike ? bad : read_wait(head, out);
    }
    if (!head.query.empty())
        return invalid_parameter("the query string",
                                 "this route takes no parameters, so remove it");
    if (route.is == command || route.is == close_session)
        return read_session_fields(head, route.is, out);
    return {};
}

inline http_response no_such_operation(http_head const& head, group_id group,
                                       std::string const& base,
                                       std::span<machine_operation const> all) {
    std::string known;
    for (auto const& o : all)
        known.append(known.empty() ? "" : ", ").append(o.path(route_prefix(group) + base));
    return bad_request(
        in_quotes(head.path) + " is not a route; " +
            (known.empty() ? "this service has no " + base : "the " + base + " are " + known),
        404);
}

/// A browser can neither set `Upgrade` to this protocol nor send a token by itself. It does repeat
/// a password and a certificate, and then names the page in `Origin` (rule: browsers-only-read).
inline std::optional<http_response> refuse_upgrade(http_head const& head) {
    if (head.count("Origin") != 0)
        return rejection(403, {errc::access_denied,
                               "/v1/stream is for the C++ client, and rejects requests with an "
                               "Origin header: from a web page, use /v1/commands and /v1/queries"});
    if (same_word(head.field("Authorization").substr(0, 5), "Basic"))
        return rejection(
            401,
            {errc::not_authenticated,
             "/v1/stream does not accept Basic authentication: send Authorization: Bearer TOKEN"},
            "WWW-Authenticate: Bearer realm=\"quorate\"\r\n");
    if (head.field("Upgrade") == stream_protocol && !head.has_body()) return std::nullopt;
    return bad_request(
        "this route is for the C++ client: it needs Upgrade: quorate/1 and no "
        "body; a proxy must pass the Upgrade header field on");
}

inline std::optional<http_response> refuse_machine_request(http_head const& head,
                                                           route_row const& row,
                                                           machine_route const& route,
                                                           machine_operations const& machine) {
    using enum machine_route::kind;
    if (route.is == command && !route.operation)
        return no_such_operation(head, route.group, "commands", machine.commands);
    if (route.is == query && !route.operation)
        return no_such_operation(head, route.group, "queries", machine.queries);
    if (auto const bad = why_machine_lacks(row, machine)) return rejection(404, bad);
    if (auto refusal = refuse_method(row, head)) return refusal;
    if (route.is == stream) return refuse_upgrade(head);
    if (auto const coding = head.field("Content-Encoding");
        !coding.empty() && !same_word(coding, "identity"))
        return bad_request(
            "Content-Encoding " + in_quotes(coding) + " is not accepted: send plain JSON", 415);
    return std::nullopt;
}

/// The verdict on a request for one of these routes. A command's own right is checked later, since
/// it depends on the body.
inline http_verdict judge_machine_request(http_head const& head, route_row const& row,
                                          machine_route const& route,
                                          machine_operations const& machine,
                                          http_client const& client, http_policy const& policy) {
    auto verdict = check_request(head, row.needs, client, policy);
    if (!verdict.answer) verdict.answer = refuse_machine_request(head, row, route, machine);
    return verdict;
}

}  // namespace quorate::inline v1::service

#endif
