// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_IMPORT_HPP
#define QUORATE_RAW_DETAIL_IMPORT_HPP

#include <cstdint>
#include <quorate/raw/detail/record.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

/// An *importer* creates a cluster from a state that the cluster's log does not contain: existing
/// data, or the state of a cluster that has lost its quorum. It saves that state as a snapshot with
/// the first configuration, and installs it like a fetched one (rule: imports-precede-the-log).
///
/// The UUID of its store has a mark, so its peers and its own later starts know its role.
namespace quorate::inline v1::raw {

/// The first 48 bits of the UUID of an importer's store.
inline constexpr std::uint64_t import_mark = 0x696D'706F'7274;

constexpr bool is_importer(incarnation store) { return store.high >> 16U == import_mark; }

/// The result differs from `store` even if that has the mark. So a survivor is not a member of its
/// old cluster, and neither votes nor campaigns there.
constexpr incarnation as_importer(incarnation store) {
    return {(import_mark << 16U) | ((store.high + 1) & 0xFFFFU), store.low};
}

/// The new UUID follows from the store and the `lost` cluster, if there is one. So a start
/// recognizes the snapshot of an interrupted import, and a recovery that is already complete.
constexpr cluster_id imported_cluster(incarnation store, cluster_id lost) {
    constexpr std::uint64_t factor = 0x9E37'79B9'7F4A'7C15;
    return {store.high, store.low + factor * (lost.low + factor * lost.high)};
}

/// An import lasts until its snapshot has replaced the log.
inline bool is_importing(hard_state const& s) { return is_importer(s.self.store) && !s.joined; }

/// What an importer's first snapshot needs beside the state.
struct first_snapshot {
    log_id at;                   ///< has no index until the state is saved
    shared_bytes configuration;  ///< empty until all first members have answered
};

}  // namespace quorate::inline v1::raw

#endif
