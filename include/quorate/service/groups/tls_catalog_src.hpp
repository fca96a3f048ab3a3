// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_TLS_CATALOG_SRC_HPP
#define QUORATE_SERVICE_GROUPS_TLS_CATALOG_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <memory>
#include <quorate/cataloging/detail/shell.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/service/groups/tls_policies.hpp>

/// The catalog that tls_src.hpp needs. In one file, the two would take 3 GB to compile.
namespace quorate::inline v1 {

template cataloging::catalog_handle cataloging::attach(
    std::shared_ptr<hosting::host_engine<serve_groups_tls_policies>> const&, catalog_options);

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
