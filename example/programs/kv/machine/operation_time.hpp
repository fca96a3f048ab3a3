// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPERATION_TIME_HPP
#define QUORATE_EXAMPLE_KV_OPERATION_TIME_HPP

#include <algorithm>
#include <cstdint>
#include <limits>
#include <variant>
#include "operations.hpp"

/// A client asks for wall-clock times, and the log has the time of the keys (key_clock.hpp).
namespace kv {

inline void shift_end(lifetime& l, std::int64_t shift) {
    using limits = std::numeric_limits<std::int64_t>;
    if (l.kind != lifetime_kind::ends) return;
    if (shift > 0) l.milliseconds = std::min(l.milliseconds, limits::max() - shift);
    else l.milliseconds = std::max(l.milliseconds, limits::min() - shift);
    l.milliseconds += shift;
}
inline void shift_end(operation& o, std::int64_t shift) {
    if (auto* const set = std::get_if<set_for>(&o)) shift_end(set->life, shift);
    else if (auto* const limit = std::get_if<limit_life>(&o)) shift_end(limit->life, shift);
}

/// Gives a command of a client the time of the keys. `shift`: by how much that is ahead of the
/// wall-clock time.
inline void set_time(log_command& c, std::int64_t now, std::int64_t shift) {
    auto* const n = std::get_if<numbered>(&c);
    auto* const one = n ? std::get_if<timed>(&n->what) : std::get_if<timed>(&c);
    if (one) {
        one->time = now;
        shift_end(one->what, shift);
    } else if (auto* const many = transaction_of(c)) {
        many->time = now;
        for (auto& step : many->steps)
            if (auto* const o = std::get_if<operation>(&step)) shift_end(*o, shift);
    } else if (auto* const opened = std::get_if<begin_session>(&c)) opened->time = now;
}

}  // namespace kv

#endif
