// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_SERVE_SRC_HPP
#define QUORATE_SERVICE_SERVE_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

/// The process and the engine of `serve` with its default policies, for a program that compiles
/// them once: it includes this header in one file, and defines QUORATE_SEPARATE_SERVE and
/// QUORATE_SEPARATE_COMPILATION in all. The CMake target `quorate::serve` does that.
#include <quorate/driver/engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/service/detail/process/serve_main.hpp>
#include <quorate/service/process/serve_policies.hpp>

template class quorate::driver::engine<quorate::serve_policies>;
template int quorate::service::serve_main(int, char**, served_program<serve_policies> const&);

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
