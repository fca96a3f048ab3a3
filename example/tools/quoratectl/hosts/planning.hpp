// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_PLANNING_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_PLANNING_HPP

#include "../common/seen_server.hpp"
#include "../planning/outcome_table.hpp"
#include "../planning/planner.hpp"

namespace quoratectl {

// The commands for hosts are the input and output of the library's planner, and use most of it.
using namespace service::planning;  // NOLINT(google-build-using-namespace)

}  // namespace quoratectl

#endif
