// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CONTEXT_HPP
#define QUORATE_CONTEXT_HPP

#include <quorate/cluster_time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1 {

/// What `apply` may take besides its command: the place in the log, the cluster's release, and the
/// time. It is the same on all replicas, so it may become part of the state. Later versions of
/// quorate may append fields.
struct context {
    entry_place place;     ///< of the command in the log
    unsigned release = 1;  ///< of the cluster at that place (quorate::release)
    /// Read by the leader after the command reached it. Always 0 unless the machine's `command` has
    /// the alternative quorate::with_time.
    cluster_time now{};
};

}  // namespace quorate::inline v1

#endif
