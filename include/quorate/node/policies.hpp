// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_POLICIES_HPP
#define QUORATE_NODE_POLICIES_HPP

#include <boost/asio/io_context.hpp>
#include <quorate/clocks/detail/steady_time.hpp>
#include <quorate/fwd.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/log_stores/wal_options.hpp>
#include <quorate/node/blocking_executor.hpp>
#include <quorate/observers/hints.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/system_entropy.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/transports/tcp_options.hpp>
#ifndef QUORATE_SEPARATE_COMPILATION
#include <quorate/node/detail/default_parts.hpp>
#endif

namespace quorate::inline v1 {

/// What a node is made of unless you say otherwise. To swap one policy, derive a type and name that
/// one in it:
///
///     struct my_policies : quorate::default_policies { using quorum = quorate::sets; };
///     quorate::node<counter, my_policies> node{...};
struct default_policies {
    using executor = boost::asio::io_context::executor_type;
    using blocking_executor = quorate::blocking_executor;
    using quorum = majority;
    using terms = sequential_terms;
    using log_store = log_stores::wal<>;
    using snapshot_store = snapshot_stores::files_or_memory<>;
    using transport = transports::tcp;
    using clock = clocks::steady;
    using entropy = system_entropy;
    using observer = observers::hints;
};

}  // namespace quorate::inline v1

#endif
