// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_TURN_RESULTS_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_TURN_RESULTS_HPP

#include <cstddef>
#include <quorate/codecs/writer.hpp>
#include <quorate/types.hpp>
#include <span>

namespace quorate::inline v1::driver {

/// The results of the commands that a turn has applied.
struct turn_results {
    std::span<log_index const> at;  ///< ascending
    std::byte* first = nullptr;     ///< the result of the first command; the others follow
    std::size_t size = 0;           ///< of one result
    void (*encode)(writer&, void const* result) = nullptr;
};

}  // namespace quorate::inline v1::driver

#endif
