// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The random runs of fleets, and the engines of their hosts and replicas. Tests and examples share
// them.

#include <quorate/driver/engine.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <tools/simulate/fleet_simulation.hpp>

template class quorate::driver::engine<
    quorate::hosting::hosted_policies<quorate::sim::fleet_policies>>;
template class quorate::hosting::host_engine<quorate::sim::fleet_policies>;
template quorate::sim::report quorate::sim::run_fleet<>(replay const&);
