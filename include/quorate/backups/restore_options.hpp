// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_RESTORE_OPTIONS_HPP
#define QUORATE_BACKUPS_RESTORE_OPTIONS_HPP

#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// The options of `restore`.
struct restore_options {
    /// The new cluster always continues at higher indexes and terms, which follow from the wall
    /// clock. It skips at least this many entries and elections after the backup.
    std::uint64_t skip_ahead = 0;
};

/// The options of `restore_host`.
struct restore_host_options {
    /// As in `restore_options`, for each group.
    std::uint64_t skip_ahead = 0;
    /// Only these groups are restored, and the backup must have each of them. Empty: all groups.
    std::vector<group_id> groups{};
    /// The servers that share the restore, in any order, including this one. Each restores only the
    /// groups that `restoring_host` gives it, and needs only their files and the backup's list.
    /// Empty: this host restores all groups.
    std::vector<node_id> hosts{};
};

/// Which of these hosts restores the group. The result never changes between releases, and does not
/// depend on the order of the hosts. None if there are no hosts.
inline node_id restoring_host(group_id group, std::vector<node_id> const& hosts) {
    std::pair<std::uint64_t, node_id> best;
    auto const of_group = codecs::splitmix64(group.value);
    for (node_id const id : hosts) {
        auto state = of_group ^ id.value;
        if (std::pair const own{codecs::splitmix64(state), id}; best < own) best = own;
    }
    return best.second;
}

}  // namespace quorate::inline v1::backups

#endif
