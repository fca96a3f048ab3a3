// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SRC_HPP
#define QUORATE_SRC_HPP

/// The engine of all nodes with the default policies, for one file of a program that defines
/// QUORATE_SEPARATE_COMPILATION everywhere (doc/vendoring.md).
#include <quorate/driver/engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/policies.hpp>

template class quorate::driver::engine<quorate::default_policies>;

#endif
