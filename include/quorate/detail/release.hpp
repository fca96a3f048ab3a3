// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_RELEASE_HPP
#define QUORATE_DETAIL_RELEASE_HPP

namespace quorate::inline v1::core {

/// Frees the memory of those containers that are empty. A busy node keeps such memory for the next
/// batch. A resting one frees it, in the `release_memory` function of each of its parts.
template <class... Containers>
void release_if_empty(Containers&... containers) {
    ((containers.size() == 0 ? void(containers = Containers{}) : void()), ...);
}

}  // namespace quorate::inline v1::core

#endif
