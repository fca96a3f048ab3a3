// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVE_POLICIES_HPP
#define QUORATE_SERVICE_PROCESS_SERVE_POLICIES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/node/policies.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/process/server_observer.hpp>

namespace quorate::inline v1 {

/// The default policies of `serve`. Derive from it to replace one of them. A cluster begins with a
/// majority, and `quoratectl system` can change that to any tree of thresholds. To choose another
/// quorum system, log store or term policy, derive a type and name that policy in it. The executor
/// and the observer must stay.
struct serve_policies : default_policies {
    using quorum = one_of<majority, threshold_tree>;
    using observer = service::server_observer;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
