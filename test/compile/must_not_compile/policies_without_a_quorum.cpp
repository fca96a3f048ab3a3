// error: policies: needs a member type quorum; declare it, or derive from default_policies
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

using quorate_test::counter;

struct policies {
    using executor = boost::asio::io_context::executor_type;
    using blocking_executor = executor;
    using terms = quorate::sequential_terms;
    using log_store = quorate::default_policies::log_store;
    using snapshot_store = quorate::default_policies::snapshot_store;
    using transport = quorate::transports::tcp;
    using clock = quorate::clocks::steady;
    using entropy = quorate::system_entropy;
    using observer = quorate::observers::none;
};

bool leads(quorate::node<counter, policies> const& node) {
    return node.status().role == quorate::role::leader;
}
