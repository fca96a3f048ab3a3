// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_RESULT_HPP
#define QUORATE_EXAMPLE_KV_RESULT_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"

namespace kv {

enum class result_kind : std::uint8_t {
    ok,
    nil,
    integer,
    text,
    error,
    written,  ///< the text is the reply itself
};
constexpr bool is_known(result_kind k) { return k <= result_kind::written; }

/// The result of a command. It holds all that a Redis reply needs, since the reply is written by
/// the node that the client is connected to, not by the leader.
struct result {
    result_kind kind = result_kind::ok;
    std::int64_t number = 0;
    std::string text;
};

/// Rewrites the nulls and maps in the reply to a transaction for this version of the protocol. A
/// session keeps that reply as it was written, and another connection may ask for it again.
inline std::string in_protocol(std::string text, protocol p) {
    for (std::size_t at = 0, end = 0; (end = text.find("\r\n", at)) != std::string::npos;) {
        auto const line = std::string_view{text}.substr(at, end - at);
        auto const count = line.empty() ? -1 : parse_integer(line.substr(1)).value_or(-1);
        std::string other;
        if (line == "_" || line == "$-1" || line == "*-1") {
            if (at == 0 || line == "*-1") reply::no_array(other, p);
            else reply::nil(other, p);
        } else if (line.starts_with('%') && 0 <= count) {
            reply::map(other, p, static_cast<std::size_t>(count));
        } else {
            bool const is_bulk = line.starts_with('$') && 0 <= count;
            at = end + 2 + (is_bulk ? static_cast<std::size_t>(count) + 2 : 0);
            continue;
        }
        text.replace(at, line.size() + 2, other);
        at += other.size();
    }
    return text;
}

/// The reply to a write that was applied.
inline std::string to_reply(result r, protocol p) {
    std::string out;
    switch (r.kind) {
        case result_kind::ok: reply::simple(out, "OK"); break;
        case result_kind::nil: reply::nil(out, p); break;
        case result_kind::integer: reply::integer(out, r.number); break;
        case result_kind::text: reply::bulk(out, r.text); break;
        case result_kind::error: reply::error(out, r.text); break;
        case result_kind::written: return in_protocol(std::move(r.text), p);
    }
    return out;
}

}  // namespace kv

#endif
