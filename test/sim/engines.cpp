// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The engines of all simulated nodes but those that decide by a majority, which the examples share.
// Each one takes half a minute to compile, so a new subject should use one of these.

#include <memory>
#include <quorate/cataloging/detail/shell.hpp>
#include <quorate/driver/engine.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/sim/detail/policies.hpp>
#include <quorate/term_policy.hpp>
#include <support/kinds.hpp>
#include <tools/simulate/fleet_policies.hpp>

template <class Quorum, class Terms>
using simulated =
    quorate::sim::policies_of<Quorum, Terms, quorate::log_stores::wal<quorate::sim::files>>;
template <class Terms>
using of_any_kind = simulated<quorate_test::any_kind<Terms>, Terms>;

template class quorate::driver::engine<of_any_kind<quorate::sequential_terms>>;
template class quorate::driver::engine<of_any_kind<quorate::distinct_terms>>;
template class quorate::driver::engine<
    simulated<quorate::leased<quorate::majority>, quorate::sequential_terms>>;

// The catalog of a fleet's hosts.
template quorate::cataloging::catalog_handle quorate::cataloging::attach(
    std::shared_ptr<hosting::host_engine<sim::fleet_policies>> const&, catalog_options);
