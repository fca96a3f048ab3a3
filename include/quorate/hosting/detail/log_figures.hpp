// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LOG_FIGURES_HPP
#define QUORATE_HOSTING_DETAIL_LOG_FIGURES_HPP

#include <cstdint>

namespace quorate::inline v1::hosting {

/// The size and the work of a host's log.
struct log_figures {
    std::uint64_t bytes = 0;        ///< the length of the shared log
    std::uint64_t live_bytes = 0;   ///< the part of it that the groups still need
    std::uint64_t moved_bytes = 0;  ///< written again by cleaning since the log was opened
    std::uint64_t syncs = 0;        ///< that have made records durable since the log was opened
    std::uint64_t slow_syncs = 0;   ///< those of `syncs` that took more than 100 ms
};

}  // namespace quorate::inline v1::hosting

#endif
