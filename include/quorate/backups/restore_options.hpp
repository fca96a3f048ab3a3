// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_RESTORE_OPTIONS_HPP
#define QUORATE_BACKUPS_RESTORE_OPTIONS_HPP

#include <cstdint>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::backups {

/// The options of `restore`.
struct restore_options {
    /// The new cluster continues this many entries and this many terms after the backup. Choose
    /// more than the old cluster can have written since, so that no index, term or `office::fence`
    /// is used twice. With 0, indexes continue at the backup's and terms start over.
    std::uint64_t skip_ahead = 0;
};

/// The options of `restore_host`.
struct restore_host_options {
    /// As in `restore_options`, for each group.
    std::uint64_t skip_ahead = 0;
    /// Only these groups are restored, and the backup must have each of them. Empty: all groups.
    std::vector<group_id> groups{};
};

}  // namespace quorate::inline v1::backups

#endif
