// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_RESPONSES_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_RESPONSES_HPP

#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/node/position.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/json/error_names.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <string>
#include <string_view>

/// The HTTP responses to commands, queries and sessions (doc/http.md). Pure.
namespace quorate::inline v1::service {

inline unsigned http_status_of(errc error) {
    switch (error) {
        case errc::request_invalid:
        case errc::command_not_decodable: return 400;
        case errc::access_denied: return 403;
        case errc::wrong_group: return 404;
        case errc::level_too_low:
        case errc::wrong_cluster:
        case errc::position_unknown: return 409;
        case errc::request_too_large:
        case errc::command_too_large: return 413;
        case errc::command_refused: return 422;
        case errc::machine_failed: return 500;
        case errc::store_full:
        case errc::host_full: return 507;
        // Tools and proxies repeat a request after 503 (rule: unknown-is-not-503).
        case errc::outcome_unknown: return 520;
        default: return 503;
    }
}

struct machine_refusal {
    unsigned status;
    errc error;
    std::string_view text;
    std::string_view session{};  ///< what the table of sessions has answered, if anything
};

/// `leader`: where the client can reach the leader; empty if that is unknown or of no use.
inline http_response refusal_response(machine_refusal const& r, std::string_view leader = {}) {
    json_writer out;
    out.begin_object().field("outcome", r.error == errc::outcome_unknown ? "unknown" : "rejected");
    out.field("error", error_name(r.error)).field("text", r.text);
    if (!r.session.empty()) out.field("session", r.session);
    if (!leader.empty()) out.field("leader_address", leader);
    auto response = json_response(r.status, out.end_object());
    response.error = r.error;
    return response;
}
inline http_response refusal_response(errc error, std::string_view text,
                                      std::string_view leader = {}) {
    return refusal_response({http_status_of(error), error, text}, leader);
}

/// The text of an unknown outcome, for a request that is safe to repeat. The default text of that
/// error advises against a repetition.
inline std::string_view repeatable_text(std::string_view text) {
    if (text != to_string(errc::outcome_unknown)) return text;
    return "the outcome is not known, but sessions make a retry safe: send the same request with "
           "the same headers, to any server";
}

/// Precondition: the outcome is neither `executed` nor `opened`.
inline machine_refusal session_refusal(session_outcome outcome) {
    switch (outcome) {
        case session_outcome::busy:
            return {503, errc::queue_full,
                    "the cluster has no room for another session or result: close unused sessions, "
                    "or try again later",
                    "busy"};
        // A client cannot know whether its HTTP library has sent this request before
        // (rule: sent-is-unknown).
        case session_outcome::ended:
            return {520, errc::outcome_unknown,
                    "the session has ended, and an earlier attempt of this write may have been "
                    "executed: open a new session",
                    "ended"};
        case session_outcome::passed:
            return {520, errc::outcome_unknown,
                    "a later write of this session was applied, so the result for this number was "
                    "discarded: query the state to see its effect",
                    "passed"};
        case session_outcome::too_early:
            return {409, errc::request_invalid,
                    "Quorate-Number: the previous number has not been executed; a rejected write "
                    "does not use up its number, and after a restore you need a new session",
                    "too_early"};
        case session_outcome::other_command:
            return {409, errc::request_invalid,
                    "Quorate-Number: this number was used for another command; open a new session",
                    "other_command"};
        case session_outcome::given_up:
            return {409, errc::request_invalid,
                    "Quorate-Number: the client abandoned the write with this number earlier, so "
                    "it is not executed; open a new session",
                    "given_up"};
        default:
            return {403, errc::access_denied, "another user owns this session: open a new session",
                    "not_owner"};
    }
}

/// The response to a reply without an error. It may throw what the machine's types throw.
inline http_response reply_response(machine_route const& route, reply_message const& reply,
                                    json_integers integers) {
    using enum machine_route::kind;
    auto const expected = route.is == open_session    ? session_outcome::opened
                          : route.is == close_session ? session_outcome::ended
                                                      : session_outcome::executed;
    if (reply.outcome != expected) return refusal_response(session_refusal(reply.outcome));
    json_writer out;
    out.begin_object();
    if (!route.is_read()) out.field("outcome", "applied");
    out.key("result");
    if (route.is == open_session) {
        out.begin_object().field("session", session_text(reply.session)).end_object();
    } else if (route.is == machine_route::kind::time) {
        auto const now = quorate::decode_value<cluster_time>(reply.value).value_or(cluster_time{});
        auto const nanoseconds = std::to_string(now.time_since_epoch().count());
        if (integers == json_integers::text) out.value(nanoseconds);
        else out.literal(nanoseconds);
    } else if (route.operation && route.operation->output) {
        auto const json = route.operation->to_json(reply.value, integers);
        if (json.empty())
            return refusal_response(
                route.is == query ? errc::machine_failed : errc::outcome_unknown,
                "the server cannot convert the result to JSON, because of a bug in the service: "
                "report it to its developers");
        out.literal(json);
    } else out.value(nullptr);
    out.field("position", to_text(reply.position));
    if (route.is == query) out.field("tag", tag_text(tag_of(reply.value)));
    return json_response(200, out.end_object());
}

}  // namespace quorate::inline v1::service

#endif
