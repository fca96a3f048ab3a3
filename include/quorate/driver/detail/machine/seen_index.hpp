// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_SEEN_INDEX_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_SEEN_INDEX_HPP

#include <atomic>
#include <cstdint>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// Up to which entry the callers of this node know the log. It rises before a caller is told, who
/// may ask for it in another thread (rule: seen-before-told). Used from any thread.
class seen_index {
public:
    void rise(log_index to) {
        auto now = at_.load(std::memory_order_relaxed);
        while (now < to.value && !at_.compare_exchange_weak(now, to.value)) {
        }
    }
    log_index get() const { return {at_.load()}; }

private:
    std::atomic<std::uint64_t> at_{0};
};

}  // namespace quorate::inline v1::driver

#endif
