// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_SRC_HPP
#define QUORATE_SERVICE_GROUPS_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/driver/engine.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/service/detail/groups/process/main.hpp>
#include <quorate/service/groups/options.hpp>

/// The process and the host of `serve_groups` with its default policies, for a program
/// that compiles them once. The CMake target `quorate::serve_groups` does that, and
/// doc/vendoring.md lists its macros.
namespace quorate::inline v1 {

template class driver::engine<hosting::hosted_policies<serve_groups_policies>>;
template class hosting::host_engine<serve_groups_policies>;
template int service::serve_groups_main(int, char**, host_program<serve_groups_policies> const&);

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
