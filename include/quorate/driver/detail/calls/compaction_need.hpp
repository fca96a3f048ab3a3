// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_COMPACTION_NEED_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_COMPACTION_NEED_HPP

#include <cstdint>

namespace quorate::inline v1::driver {

/// How much effort a node should spend on freeing space now, in ascending order.
enum class compaction_need : std::uint8_t {
    none,
    trim,    ///< keep only the newest snapshot and the entries after it
    soon,    ///< also take a new snapshot, if the log is long compared with the state
    urgent,  ///< take one however short the log is, but not one right after another
    forced,  ///< take one now
};

}  // namespace quorate::inline v1::driver

#endif
