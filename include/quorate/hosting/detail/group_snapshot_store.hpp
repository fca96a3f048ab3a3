// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_GROUP_SNAPSHOT_STORE_HPP
#define QUORATE_HOSTING_DETAIL_GROUP_SNAPSHOT_STORE_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/hosting/detail/shared_snapshots.hpp>
#include <quorate/options_of.hpp>
#include <quorate/snapshot_store.hpp>

namespace quorate::inline v1::hosting {

/// The size of a replica's snapshot chunks: the default, or that of this store if it is smaller.
template <class SnapshotStore>
consteval std::uint32_t group_chunk_bytes() {
    if constexpr (requires { SnapshotStore::chunk_bytes; })
        return std::min<std::uint32_t>(SnapshotStore::chunk_bytes,
                                       snapshot_stores::chunk_bytes_default);
    else return snapshot_stores::chunk_bytes_default;
}

/// The snapshot store of each replica of a host. It uses the same files as the host's log.
template <class Policies>
using group_snapshot_store =
    snapshot_stores::shared<decltype(options_of<typename Policies::log_store>::type::files),
                            group_chunk_bytes<typename Policies::snapshot_store>()>;

}  // namespace quorate::inline v1::hosting

#endif
