// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_QUORUM_HPP
#define QUORATE_EXAMPLE_KV_QUORUM_HPP

#include <quorate/node/policies.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/process/server_observer.hpp>
#include <quorate/transports/tls.hpp>

namespace kv {

/// What may decide in a cluster of these servers. It is bootstrapped with a majority of its first
/// members. `kv_ctl system` changes it to whatever a text can say, for example to one that has
/// every write in two regions (doc/quorums.md).
struct policies : quorate::default_policies {
    using quorum = quorate::one_of<quorate::majority, quorate::threshold_tree>;
    using observer = quorate::service::server_observer;
    using transport = quorate::transports::tls;  // which also does without TLS
};

}  // namespace kv

#endif
