// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RULES_SRC_HPP
#define QUORATE_RULES_SRC_HPP

/// The engine of all nodes with `rule_policies`, for one file of a program that defines
/// QUORATE_SEPARATE_COMPILATION everywhere. The CMake target `quorate::rules` does that
/// (doc/vendoring.md).
#include <quorate/driver/engine.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/rule_policies.hpp>

template class quorate::driver::engine<quorate::rule_policies>;

#endif
