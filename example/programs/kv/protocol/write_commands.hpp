// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_WRITE_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_WRITE_COMMANDS_HPP

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "../machine/operations.hpp"
#include "../service_layer.hpp"
#include "resp.hpp"

/// The commands that may change keys. A malformed request is answered in Redis's words here, before
/// anything is replicated.
namespace kv {

/// What a request asks for, or the error reply.
using parsed_write = std::variant<operation, std::string>;

/// Goes through the log.
using write_handler = parsed_write (*)(request&&);

namespace commands {

// Times to live.

inline std::string invalid_time(std::string_view command) {
    return "ERR invalid expire time in '" + std::string{command} + "' command";
}

/// The words EX, PX, EXAT and PXAT with their numbers.
struct expiry_option {
    std::string_view word;
    lifetime_kind kind;
    std::int64_t unit;
};
inline constexpr expiry_option expiry_options[] = {{"EX", lifetime_kind::lasts, 1000},
                                                   {"PX", lifetime_kind::lasts, 1},
                                                   {"EXAT", lifetime_kind::ends, 1000},
                                                   {"PXAT", lifetime_kind::ends, 1}};
inline expiry_option const* find_expiry(std::string_view word) {
    for (auto const& o : expiry_options)
        if (same_word(o.word, word)) return &o;
    return nullptr;
}
/// So many units. The deadline must fit into 64 bits, whatever time it is now.
inline std::optional<lifetime> make_lifetime(expiry_option const& o, std::int64_t count) {
    using limits = std::numeric_limits<std::int64_t>;
    constexpr std::int64_t latest_now = std::int64_t{1} << 43U;  // in the year 2248
    auto const most = limits::max() - (o.kind == lifetime_kind::lasts ? latest_now : 0);
    if (count > most / o.unit || count < limits::min() / o.unit) return std::nullopt;
    return lifetime{o.kind, count * o.unit};
}
/// Sets `life`, or gives the error; empty if nothing is wrong.
inline std::string read_lifetime(expiry_option const& o, std::string_view number,
                                 std::string_view command, lifetime& life) {
    auto const count = parse_integer(number);
    if (!count) return not_an_integer;
    auto const found = make_lifetime(o, *count);
    if (!found || *count <= 0) return invalid_time(command);
    life = *found;
    return "";
}

/// The words of SET and GETEX that say how long the key stays. They exclude each other, but one may
/// come again: then the last number counts.
struct life_words {
    std::string_view without_number;  ///< KEEPTTL or PERSIST
    bool found = false;
    expiry_option const* option = nullptr;
    std::string number{};

    /// Takes the word at `i`, and its number. False if it is none of them, or excluded.
    bool take(request& r, std::size_t& i) {
        auto const* const next = find_expiry(r[i]);
        if (std::exchange(found, true) && next != option) return false;
        option = next;
        if (!next) return same_word(r[i], without_number);
        if (i + 1 == r.size()) return false;
        number = std::move(r[++i]);
        return true;
    }
    /// Sets `life`, or gives the error; empty if nothing is wrong.
    std::string read(std::string_view command, lifetime_kind kind_without, lifetime& life) const {
        if (option) return read_lifetime(*option, number, command, life);
        if (found) life.kind = kind_without;
        return "";
    }
};

// SET and its kin.

inline parsed_write set(request&& r) {
    set_for c{{std::move(r[1]), std::move(r[2])}, {}};
    life_words life{"KEEPTTL"};
    for (std::size_t i = 3; i < r.size(); ++i) {
        if (same_word(r[i], "NX") && c.what.when != set_if::present) c.what.when = set_if::missing;
        else if (same_word(r[i], "XX") && c.what.when != set_if::missing)
            c.what.when = set_if::present;
        else if (same_word(r[i], "GET")) c.what.get = true;
        else if (!life.take(r, i)) return "ERR syntax error";
    }
    if (!life.found) return operation{std::move(c.what)};
    if (auto error = life.read("set", lifetime_kind::unchanged, c.life); !error.empty())
        return error;
    return operation{std::move(c)};
}
/// SETEX and PSETEX: key, time to live, value.
inline parsed_write set_expiring(request&& r, std::int64_t unit, std::string_view name) {
    set_for c{{std::move(r[1]), std::move(r[3])}, {}};
    if (auto error = read_lifetime({{}, lifetime_kind::lasts, unit}, r[2], name, c.life);
        !error.empty())
        return error;
    return operation{std::move(c)};
}
inline parsed_write setex(request&& r) { return set_expiring(std::move(r), 1000, "setex"); }
inline parsed_write psetex(request&& r) { return set_expiring(std::move(r), 1, "psetex"); }
inline parsed_write getset(request&& r) {
    return operation{set_value{std::move(r[1]), std::move(r[2]), set_if::always, true}};
}
inline parsed_write getdel(request&& r) { return operation{take_value{std::move(r[1])}}; }

inline parsed_write set_pairs(request&& r, bool only_new, char const* name) {
    if (r.size() % 2 == 0)
        return std::string{"ERR wrong number of arguments for '"} + name + "' command";
    set_many c{{}, only_new};
    for (std::size_t i = 1; i < r.size(); i += 2)
        c.values.emplace_back(std::move(r[i]), std::move(r[i + 1]));
    return operation{std::move(c)};
}
inline parsed_write mset(request&& r) { return set_pairs(std::move(r), false, "mset"); }
inline parsed_write msetnx(request&& r) { return set_pairs(std::move(r), true, "msetnx"); }
inline parsed_write setnx(request&& r) { return set_pairs(std::move(r), true, "setnx"); }

// Lifetimes of keys that are there.

/// The words behind EXPIRE key time. Gives the error; empty if nothing is wrong.
inline std::string read_life_if(request const& r, life_if& when) {
    bool nx = false;
    bool xx = false;
    bool gt = false;
    bool lt = false;
    for (std::size_t i = 3; i < r.size(); ++i) {
        if (same_word(r[i], "NX")) nx = true;
        else if (same_word(r[i], "XX")) xx = true;
        else if (same_word(r[i], "GT")) gt = true;
        else if (same_word(r[i], "LT")) lt = true;
        else return "ERR Unsupported option " + r[i].substr(0, 128);
    }
    if (nx && (xx || gt || lt))
        return "ERR NX and XX, GT or LT options at the same time are not compatible";
    if (gt && lt) return "ERR GT and LT options at the same time are not compatible";
    when = nx         ? life_if::endless
           : gt       ? life_if::longer
           : lt && xx ? life_if::ending_and_shorter
           : lt       ? life_if::shorter
           : xx       ? life_if::ending
                      : life_if::always;
    return "";
}
inline parsed_write limit(request&& r, expiry_option const& o) {
    limit_life c;
    if (auto error = read_life_if(r, c.when); !error.empty()) return error;
    auto const count = parse_integer(r[2]);
    if (!count) return not_an_integer;
    auto const life = make_lifetime(o, *count);
    if (!life) return invalid_time(o.word);
    c.key = std::move(r[1]);
    c.life = *life;
    return operation{std::move(c)};
}
inline parsed_write expire(request&& r) {
    return limit(std::move(r), {"expire", lifetime_kind::lasts, 1000});
}
inline parsed_write pexpire(request&& r) {
    return limit(std::move(r), {"pexpire", lifetime_kind::lasts, 1});
}
inline parsed_write expireat(request&& r) {
    return limit(std::move(r), {"expireat", lifetime_kind::ends, 1000});
}
inline parsed_write pexpireat(request&& r) {
    return limit(std::move(r), {"pexpireat", lifetime_kind::ends, 1});
}
inline parsed_write persist(request&& r) {
    return operation{limit_life{std::move(r[1]), {}, life_if::ending}};
}
inline parsed_write getex(request&& r) {
    limit_life c{std::move(r[1]), {lifetime_kind::unchanged, 0}, life_if::always, true};
    life_words life{"PERSIST"};
    for (std::size_t i = 2; i < r.size(); ++i)
        if (!life.take(r, i)) return "ERR syntax error";
    if (auto error = life.read("getex", lifetime_kind::endless, c.life); !error.empty())
        return error;
    return operation{std::move(c)};
}

// Numbers, texts, and the end of keys.

inline parsed_write incr(request&& r) { return operation{add_number{std::move(r[1]), 1}}; }
inline parsed_write decr(request&& r) { return operation{add_number{std::move(r[1]), -1}}; }
inline parsed_write incrby(request&& r) {
    auto const delta = parse_integer(r[2]);
    if (!delta) return not_an_integer;
    return operation{add_number{std::move(r[1]), *delta}};
}
inline parsed_write decrby(request&& r) {
    auto const delta = parse_integer(r[2]);
    if (!delta) return not_an_integer;
    if (*delta == std::numeric_limits<std::int64_t>::min()) return "ERR decrement would overflow";
    return operation{add_number{std::move(r[1]), -*delta}};
}
inline parsed_write append(request&& r) {
    return operation{append_text{std::move(r[1]), std::move(r[2])}};
}
inline parsed_write del(request&& r) {
    r.erase(r.begin());
    return operation{delete_keys{std::move(r)}};
}
/// Each is told to free the memory now or later, which is the same here.
inline parsed_write flush(request&& r) {
    if (r.size() > 2 || (r.size() == 2 && !same_word(r[1], "ASYNC") && !same_word(r[1], "SYNC")))
        return "ERR syntax error";
    return operation{delete_all{}};
}

}  // namespace commands

}  // namespace kv

#endif
