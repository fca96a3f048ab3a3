// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_SRC_HPP
#define QUORATE_SERVICE_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

/// The HTTP ports, their routes, the JSON mapping and a server's autopilot, for a program that
/// compiles them once: it includes this header in one file, and defines QUORATE_SEPARATE_SERVICE in
/// all. The CMake target `quorate::service` does that (doc/admin.md).
#include <quorate/service/detail/host_ports_src.hpp>
#include <quorate/service/node_ports_src.hpp>

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
