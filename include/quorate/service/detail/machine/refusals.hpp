// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_REFUSALS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_REFUSALS_HPP

#include <chrono>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <string>

/// Why a server refuses a client's request, for HTTP and the stream alike. Pure.
namespace quorate::inline v1::service {

inline failure lack_of_right(right has, right needs) {
    if (needs == right::program)
        return {errc::access_denied,
                "this command is reserved for the server itself: clients cannot send it"};
    return {errc::access_denied, std::string{"the caller has the right "} + to_string(has) +
                                     ", and this request needs " + to_string(needs) +
                                     ": use a token or certificate with that right"};
}

inline failure lack_of_sessions() {
    return {errc::request_invalid, "this service has no sessions: send writes without a session"};
}

inline failure lack_of_time() {
    return {errc::request_invalid,
            "this service has no clock: to give it one, append quorate::with_time to its commands"};
}

/// What is wrong with a write, whatever its command is.
inline failure refuse_write(client_write const& w, bool has_sessions) {
    bool const is_command = w.is == client_write::kind::command;
    if (!has_sessions && (!is_command || w.session)) return lack_of_sessions();
    if (is_command && w.session && w.number == 0)
        return {errc::request_invalid,
                "the write has the number 0: number the writes of a session from 1"};
    if (w.is == client_write::kind::close_session && !w.session)
        return {errc::request_invalid,
                "the request does not name the session to close: this is a bug in the client"};
    return {};
}

inline failure refusal_of(write_check const& check, right has) {
    switch (check.error) {
        case errc::ok: return {};
        case errc::access_denied: return lack_of_right(has, check.needs);
        case errc::command_refused:
            if (!check.reason.empty()) return {check.error, check.reason};
            return {check.error, "the service rejected this command as invalid: check its values"};
        default:
            return {
                check.error,
                "this server does not know this command or one of its fields: upgrade the servers "
                "before their clients"};
    }
}

/// See `machine_table::answer`.
inline failure refusal_of_query(errc why) {
    if (why == errc::level_too_low)
        return {why,
                "this query sets a field that is not enabled yet: leave the field out until an "
                "operator has run quoratectl upgrade"};
    return {why,
            "this server does not know this query or one of its fields: upgrade the servers "
            "before their clients"};
}

inline failure unreadable_result() {
    return {errc::outcome_unknown,
            "the write was committed, but this server cannot read its result: query the state to "
            "see its effect"};
}

/// The result of an executed write does not fit in the server's memory.
inline failure dropped_result() {
    return {
        errc::outcome_unknown,
        "the write was committed, but the server's memory for responses is full: repeat it with "
        "the same session and number to get the result"};
}

/// The error of a request that has failed with `code` after its time was over.
inline failure too_late(errc code, std::chrono::milliseconds limit) {
    auto const text =
        "the server could not complete the request within " + std::to_string(limit.count()) + " ms";
    return {code, text + (code == errc::outcome_unknown
                              ? "; it may still take effect, so repeat it only in a session"
                              : ": try again, perhaps at another server")};
}

}  // namespace quorate::inline v1::service

#endif
