// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_READ_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_READ_COMMANDS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include "../machine/key_view.hpp"
#include "../service_layer.hpp"
#include "pattern.hpp"
#include "reply_text.hpp"
#include "resp.hpp"

/// The commands that only look at keys.
namespace kv {

/// Runs on a state that is linearizable.
using read_handler = void (*)(key_view&, request const&, protocol, reply_text& out);

namespace commands {

inline void get(key_view& keys, request const& r, protocol p, reply_text& out) {
    if (auto const found = keys.find(r[1]); found.value) out.bulk(found.value);
    else reply::nil(out.text(), p);
}

inline constexpr std::size_t reply_bytes_max = 64U << 20U;

/// What the reply to a read takes at most: each value that the request names.
inline std::size_t reply_bytes(key_view& keys, request const& r) {
    std::size_t bytes = 32 * r.size();
    for (std::size_t i = 1; i < r.size(); ++i)
        if (auto const found = keys.find(r[i]); found.value) bytes += found.value.size();
    return bytes;
}

inline void mget(key_view& keys, request const& r, protocol p, reply_text& out) {
    if (reply_bytes(keys, r) > reply_bytes_max)
        return reply::error(out.text(), "ERR the reply would exceed 64 MiB: ask for fewer keys");
    reply::array(out.text(), r.size() - 1);
    for (std::size_t i = 1; i < r.size(); ++i) {
        if (auto const found = keys.find(r[i]); found.value) out.bulk(found.value);
        else reply::nil(out.text(), p);
    }
}

inline void exists(key_view& keys, request const& r, protocol, reply_text& out) {
    auto const is_there = [&](auto const& key) { return bool{keys.find(key).value}; };
    reply::integer(out.text(), std::count_if(r.begin() + 1, r.end(), is_there));
}
inline void dbsize(key_view& keys, request const&, protocol, reply_text& out) {
    reply::integer(out.text(), static_cast<std::int64_t>(keys.size()));
}
inline void strlen(key_view& keys, request const& r, protocol, reply_text& out) {
    auto const found = keys.find(r[1]);
    reply::integer(out.text(), found.value ? static_cast<std::int64_t>(found.value.size()) : 0);
}
inline void type(key_view& keys, request const& r, protocol, reply_text& out) {
    reply::simple(out.text(), keys.find(r[1]).value ? "string" : "none");
}

/// GETRANGE key start end: both count from the end if they are negative, and are part of the range.
inline void getrange(key_view& keys, request const& r, protocol, reply_text& out) {
    auto start = parse_integer(r[2]);
    auto end = parse_integer(r[3]);
    if (!start || !end) return reply::error(out.text(), not_an_integer);
    auto const found = keys.find(r[1]);
    auto const size = found.value ? static_cast<std::int64_t>(found.value.size()) : 0;
    bool const is_empty = *start < 0 && *end < 0 && *start > *end;
    for (auto* const at : {&*start, &*end})
        if (*at < 0) *at = std::max<std::int64_t>(*at + size, 0);
    *end = std::min(*end, size - 1);
    if (is_empty || *start > *end) return reply::bulk(out.text(), "");
    reply::bulk(out.text(), (*found.value)
                                .substr(static_cast<std::size_t>(*start),
                                        static_cast<std::size_t>(*end - *start + 1)));
}

/// -2 if there is no such key, -1 if it does not end.
template <class Answer>
void time_of(key_view& keys, request const& r, reply_text& out, Answer answer) {
    auto const found = keys.find(r[1]);
    reply::integer(out.text(), !found.value          ? -2
                               : found.deadline == 0 ? -1
                                                     : answer(found.deadline));
}
inline std::int64_t in_seconds(std::int64_t milliseconds) {
    return milliseconds / 1000 + (milliseconds % 1000 >= 500 ? 1 : 0);
}

inline void pttl(key_view& keys, request const& r, protocol, reply_text& out) {
    time_of(keys, r, out, [&](std::int64_t end) { return end - keys.now(); });
}
inline void ttl(key_view& keys, request const& r, protocol, reply_text& out) {
    time_of(keys, r, out, [&](std::int64_t end) { return in_seconds(end - keys.now()); });
}
inline void pexpiretime(key_view& keys, request const& r, protocol, reply_text& out) {
    time_of(keys, r, out, [&](std::int64_t end) { return keys.wall_time(end); });
}
inline void expiretime(key_view& keys, request const& r, protocol, reply_text& out) {
    time_of(keys, r, out, [&](std::int64_t end) { return in_seconds(keys.wall_time(end)); });
}

inline void keys(key_view& all, request const& r, protocol, reply_text& out) {
    std::string found;
    std::size_t count = 0;
    all.visit_from(0, [&](std::string_view key, bool is_there) {
        if (is_there && matches(r[1], key, all.steps_left)) {
            reply::bulk(found, key);
            ++count;
        }
        return all.steps_left > 0 && found.size() <= reply_bytes_max;
    });
    if (all.steps_left <= 0 || found.size() > reply_bytes_max)
        return reply::error(out.text(), "ERR there are too many keys for KEYS: use SCAN");
    reply::array(out.text(), count);
    out.text() += found;
}

struct scan_options {
    std::string_view pattern = "*";
    std::int64_t count = 10;
    bool strings = true;  ///< TYPE may ask for what does not exist here
};
/// Gives the error; empty if nothing is wrong.
inline std::string_view read_scan(request const& r, scan_options& o) {
    for (std::size_t i = 2; i < r.size(); i += 2) {
        if (i + 1 == r.size()) return "ERR syntax error";
        if (same_word(r[i], "MATCH")) o.pattern = r[i + 1];
        else if (same_word(r[i], "TYPE")) o.strings = same_word(r[i + 1], "string");
        else if (same_word(r[i], "COUNT")) {
            auto const count = parse_integer(r[i + 1]);
            if (!count) return not_an_integer;
            if (*count < 1) return "ERR syntax error";
            o.count = *count;
        } else return "ERR syntax error";
    }
    return "";
}

/// The cursor is the hash of the next key, so it says nothing about the state, and is good at any
/// node and after any change. A call looks at COUNT keys, and at all others of the last one's hash.
/// It ends sooner if there is much to look at.
inline void scan(key_view& keys, request const& r, protocol, reply_text& out) {
    auto const cursor = parse_digits(r[1]);
    if (!cursor) return reply::error(out.text(), "ERR invalid cursor");
    scan_options o;
    if (auto const error = read_scan(r, o); !error.empty()) return reply::error(out.text(), error);
    std::string found;
    std::size_t count = 0;
    std::uint64_t next = 0;
    std::uint32_t last_hash = 0;
    auto const enough = keys.steps_left / 2;
    auto const visit = [&](std::string_view key, bool is_there) {
        auto const hash = hashed_key{key}.hash;
        if ((o.count <= 0 || keys.steps_left < enough) && hash != last_hash) {
            next = hash;
            return false;
        }
        last_hash = hash;
        --o.count;
        if (is_there && o.strings && matches(o.pattern, key, keys.steps_left)) {
            reply::bulk(found, key);
            ++count;
        }
        return keys.steps_left > 0;
    };
    if (*cursor <= std::numeric_limits<std::uint32_t>::max())
        keys.visit_from(static_cast<std::uint32_t>(*cursor), visit);
    if (keys.steps_left <= 0)
        return reply::error(out.text(), "ERR this pattern takes too long: use a simpler one");
    reply::array(out.text(), 2);
    reply::bulk(out.text(), std::to_string(next));
    reply::array(out.text(), count);
    out.text() += found;
}

/// The transaction that follows is executed if these keys are then as they are now.
inline void watch(key_view& keys, request const& r, protocol, reply_text& out) {
    for (std::size_t i = 1; i < r.size(); ++i) keys.watch(r[i]);
    reply::simple(out.text(), "OK");
}

}  // namespace commands

}  // namespace kv

#endif
