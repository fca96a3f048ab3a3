// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOST_SRC_HPP
#define QUORATE_HOST_SRC_HPP

#include <quorate/driver/engine.hpp>
#include <quorate/hosting/hosted_policies.hpp>
#include <quorate/node/default_parts.hpp>

/// The engine of the nodes of all hosts with the default policies, for one file of a program that
/// defines QUORATE_SEPARATE_COMPILATION everywhere (doc/compile_time.md).
template class quorate::driver::engine<
    quorate::hosting::hosted_policies<quorate::default_policies>>;

#endif
