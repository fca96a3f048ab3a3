// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_TLS_SRC_HPP
#define QUORATE_SERVICE_GROUPS_TLS_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/driver/engine.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/service/detail/groups/process/main.hpp>
#include <quorate/service/groups/tls_policies.hpp>

/// Like src.hpp, for `serve_groups<M, with_tls>` and the CMake target `quorate::serve_groups_tls`.
namespace quorate::inline v1 {

template class driver::engine<hosting::hosted_policies<serve_groups_tls_policies>>;
template class hosting::host_engine<serve_groups_tls_policies>;
template int service::serve_groups_main(int, char**,
                                        host_program<serve_groups_tls_policies> const&);

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
