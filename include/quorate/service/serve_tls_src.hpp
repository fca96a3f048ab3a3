// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_SERVE_TLS_SRC_HPP
#define QUORATE_SERVICE_SERVE_TLS_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

/// What serve_src.hpp is, for `serve<M, with_tls>` and the CMake target `quorate::serve_tls`.
#include <quorate/driver/engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/service/detail/process/serve_main.hpp>
#include <quorate/service/process/serve_tls_policies.hpp>

template class quorate::driver::engine<quorate::serve_tls_policies>;
template int quorate::service::serve_main(int, char**, served_program<serve_tls_policies> const&);

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
