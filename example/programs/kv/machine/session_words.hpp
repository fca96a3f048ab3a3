// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SESSION_WORDS_HPP
#define QUORATE_EXAMPLE_KV_SESSION_WORDS_HPP

#include <cstdint>
#include <optional>
#include <quorate/machines/session_table.hpp>
#include <quorate/node/position.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>

/// How clients write sessions, and read what became of their writes
/// (example/programs/kv/README.md).
namespace kv {

inline std::string name_of(quorate::session_id const& s) {
    return to_text(quorate::log_position{s.cluster, {s.number}});
}
inline std::optional<quorate::session_id> parse_session(std::string_view text) {
    auto const p = quorate::parse_position(text);
    return p ? std::optional{quorate::session_id{p->cluster, p->at.value}} : std::nullopt;
}

/// The error of a numbered write that was not executed now and has no known reply.
inline char const* text_of(quorate::session_outcome o) {
    using quorate::session_outcome;
    switch (o) {
        case session_outcome::ended:
            return "ENDED there is no such session, so this attempt was not executed; open a new "
                   "one with SESSION";
        case session_outcome::passed:
            return "PASSED this session has already used a later number, so the result is not "
                   "known";
        case session_outcome::too_early:
            return "EARLY the session's previous number has not been used yet: nothing was "
                   "executed";
        case session_outcome::given_up:
            return "GIVENUP the command of this number was not executed, and never will be";
        default: return "ERR this number was used with another command: nothing was executed";
    }
}

}  // namespace kv

#endif
