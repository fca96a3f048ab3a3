// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_SRC_HPP
#define QUORATE_SERVICE_SRC_HPP

/// The HTTP ports, their routes, the JSON mapping and a server's autopilot, for a program that
/// compiles them once: it includes this header in one file, and defines QUORATE_SEPARATE_SERVICE in
/// all. The CMake target `quorate::service` does that (doc/applications.md).
///
/// To compile `serve` once without CMake, include `quorate/service/serve_src.hpp`, this header and
/// `boost/json/src.hpp`, and define QUORATE_SEPARATE_SERVE, QUORATE_SEPARATE_SERVICE and
/// QUORATE_SEPARATE_COMPILATION. Besides its own headers and macro, `serve_groups` needs the last
/// two headers and macros, and also QUORATE_SEPARATE_HOST and QUORATE_SEPARATE_CATALOG.
///
/// With QUORATE_SEPARATE_SERVE, `quorate/service/node_ports_src.hpp` can replace this header, and
/// omits the routes of hosts. Files that include `server.hpp` or `admin_server.hpp` with that macro
/// read those routes themselves, and so take longer to compile.
///
/// In CMake, `quorate::service` and both `serve` targets share the object libraries
/// `quorate_node_ports` and `quorate_boost_json`. If you set options on `quorate_service`, set them
/// on these two as well.
#include <quorate/service/host_ports_src.hpp>
#include <quorate/service/node_ports_src.hpp>

#endif
