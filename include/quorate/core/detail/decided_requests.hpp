// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_DECIDED_REQUESTS_HPP
#define QUORATE_CORE_DETAIL_DECIDED_REQUESTS_HPP

#include <cstdint>
#include <quorate/types.hpp>

namespace quorate::inline v1::core {

/// The numbered requests of one member on which a leader has decided. The network may duplicate and
/// delay them, and each is decided at most once (rule: forward-decided-once; Z62).
struct decided_requests {
    start_number start;         ///< the newest start of the member that has sent one
    std::uint64_t highest = 0;  ///< of the numbers of that start

    /// True if the caller decides on this request now; no later call gives true for it. False for
    /// a request of an older start, too: nobody waits for its answer.
    constexpr bool take(start_number of, std::uint64_t number) {
        if (of < start || (of == start && number <= highest)) return false;
        *this = {of, number};
        return true;
    }

    friend bool operator==(decided_requests const&, decided_requests const&) = default;
};

}  // namespace quorate::inline v1::core

#endif
