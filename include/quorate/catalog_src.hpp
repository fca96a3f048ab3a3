// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOG_SRC_HPP
#define QUORATE_CATALOG_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <memory>
#include <quorate/cataloging/detail/shell.hpp>
#include <quorate/node/detail/default_parts.hpp>

/// Compiles the catalog of hosts with the default policies, for one file of a program that defines
/// QUORATE_SEPARATE_CATALOG everywhere. The CMake target `quorate::catalog` does that
/// (doc/vendoring.md).
namespace quorate::inline v1::cataloging {

template catalog_handle attach(std::shared_ptr<hosting::host_engine<default_policies>> const&,
                               catalog_options);

}  // namespace quorate::inline v1::cataloging

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
