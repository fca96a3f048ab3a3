// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_OUTVOTED_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_OUTVOTED_HPP

#include <algorithm>
#include <cstddef>
#include <optional>

namespace quorate::inline v1::driver {

/// The checksum that outvotes all others in a map from replicas to checksums: at least two replicas
/// have it, and fewer have any other (rule: odd-replicas-serve-nothing).
template <class Checksums, class Checksum = typename Checksums::mapped_type>
std::optional<Checksum> prevailing_checksum(Checksums const& all) {
    std::optional<Checksum> found;
    std::ptrdiff_t most = 1;
    for (auto const& one : all) {
        auto const count = std::ranges::count_if(
            all, [&](auto const& other) { return other.second == one.second; });
        if (most < count) found = one.second;
        else if (count == most && found != one.second) found.reset();
        most = std::max(most, count);
    }
    return found;
}

}  // namespace quorate::inline v1::driver

#endif
