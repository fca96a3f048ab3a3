// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPERATIONS_HPP
#define QUORATE_EXAMPLE_KV_OPERATIONS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/machines/session_table.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// What stands in the log. quorate encodes these aggregates; no codec is written here. Old logs
/// have them, too, so alternatives are added at the end only (doc/commands.md).
namespace kv {

/// The largest value. It is part of the meaning of `append_text`, so it is a constant and no
/// option: with different values two nodes would hold different states.
inline constexpr std::size_t value_bytes_max = 8U << 20U;

enum class set_if : std::uint8_t { always, missing, present };
// A command with another value here does not decode.
constexpr bool is_known(set_if s) { return s <= set_if::present; }

struct set_value {
    std::string key;
    std::string value;
    set_if when = set_if::always;
    bool get = false;  ///< answer the old value
};
struct delete_keys {
    std::vector<std::string> keys;
};
struct add_number {
    std::string key;
    std::int64_t delta = 0;
};
struct append_text {
    std::string key;
    std::string tail;
};

/// How long a key stays.
enum class lifetime_kind : std::uint8_t {
    endless,
    unchanged,  ///< as long as it would have stayed
    lasts,      ///< so many milliseconds from now
    ends,       ///< until this time, in milliseconds of Unix time
};
constexpr bool is_known(lifetime_kind k) { return k <= lifetime_kind::ends; }
struct lifetime {
    lifetime_kind kind = lifetime_kind::endless;
    std::int64_t milliseconds = 0;
};
struct set_for {
    set_value what;
    lifetime life;
};

/// For which keys a lifetime is changed, by the one that they have.
enum class life_if : std::uint8_t { always, endless, ending, longer, shorter, ending_and_shorter };
constexpr bool is_known(life_if i) { return i <= life_if::ending_and_shorter; }
struct limit_life {
    std::string key;
    lifetime life;
    life_if when = life_if::always;
    bool get = false;  ///< answer the value, and not whether the lifetime was changed
};

/// Sets all of them, or, if one of `only_new` ones is there, none.
struct set_many {
    std::vector<std::pair<std::string, std::string>> values;
    bool only_new = false;
};
/// Answers the value and deletes the key.
struct take_value {
    std::string key;
};
struct delete_all {
    bool unused = false;  ///< each element of a list takes a byte
};
/// Frees the memory of keys that have ended, of a bounded number.
struct drop_ended {
    bool unused = false;
};

using operation = std::variant<set_value, delete_keys, add_number, append_text, set_for, limit_life,
                               set_many, take_value, delete_all, drop_ended>;

/// An operation and the time at which it was asked for, in milliseconds of Unix time.
struct timed {
    std::int64_t time = 0;
    operation what;
};

/// A key that must not have changed since a client looked at it.
struct watched_key {
    std::string key;
    bool was_there = false;
    std::uint64_t revision = 0;  ///< of the state that the client saw
};
/// A command of a transaction that changes nothing, as the client wrote it. Its reply is no part of
/// the state, so another version of this program may write another one.
struct look {
    std::vector<std::string> words;
};
/// A command that was answered when the client asked for it, also if by an error.
struct answered {
    std::string reply;
};
using transaction_step = std::variant<operation, look, answered>;
struct transaction {
    std::int64_t time = 0;
    std::uint8_t protocol = 2;  ///< in whose version the reply is written
    std::vector<watched_key> watched;
    std::vector<transaction_step> steps;
};

/// What the reply to a transaction takes at most. Commands whose replies do not fit are executed
/// all the same.
inline constexpr std::size_t transaction_reply_max = 16U << 20U;

/// What the reply to an operation may take, beside a few bytes: the old value.
inline std::size_t reply_bytes(operation const& o) {
    auto const* const set = std::get_if<set_value>(&o);
    auto const* const expiring = std::get_if<set_for>(&o);
    auto const* const limit = std::get_if<limit_life>(&o);
    bool const has_value = (set && set->get) || (expiring && expiring->what.get) ||
                           (limit && limit->get) || std::holds_alternative<take_value>(o);
    return has_value ? value_bytes_max : 0;
}
inline std::size_t reply_bytes(transaction_step const& s) {
    if (auto const* const o = std::get_if<operation>(&s)) return reply_bytes(*o);
    return std::holds_alternative<look>(s) ? value_bytes_max : 0;
}

/// Opens a session, in which each write counts once (example/programs/kv/README.md).
struct begin_session {
    std::int64_t time = 0;
};
/// A write of a session.
struct numbered {
    quorate::session_id session;
    std::uint64_t number = 0;
    std::uint64_t digest = 0;  ///< of the command as the client wrote it; 0: there is none
    std::variant<timed, transaction> what;
};
/// How many sessions there may be.
struct bound_sessions {
    std::uint32_t most = 0;
};

/// Without a time stand only the operations in logs of versions in which no key could end.
using log_command = std::variant<set_value, delete_keys, add_number, append_text, timed,
                                 transaction, begin_session, numbered, bound_sessions>;
/// The level with sessions; so many alternatives had the program before them.
inline constexpr std::uint32_t session_level = 9;
inline constexpr std::uint32_t first_level = 6;

/// The transaction that a command is, or has; null if there is none.
inline transaction* transaction_of(log_command& c) {
    auto* const n = std::get_if<numbered>(&c);
    return n ? std::get_if<transaction>(&n->what) : std::get_if<transaction>(&c);
}

/// Whether a command adds no data, so that a cluster with a full disk accepts it.
inline bool adds_nothing(operation const& o) {
    return std::holds_alternative<delete_keys>(o) || std::holds_alternative<take_value>(o) ||
           std::holds_alternative<delete_all>(o) || std::holds_alternative<drop_ended>(o);
}
inline bool adds_nothing(timed const& t) { return adds_nothing(t.what); }
inline bool adds_nothing(transaction const& t) {
    return std::ranges::all_of(t.steps, [](transaction_step const& step) {
        auto const* const o = std::get_if<operation>(&step);
        return !o || adds_nothing(*o);
    });
}

}  // namespace kv

#endif
