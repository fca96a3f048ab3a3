// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_PROGRAM_LEVEL_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_PROGRAM_LEVEL_HPP

#include <cstdint>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/membership/detail/rule_check.hpp>

namespace quorate::inline v1::driver {

/// The highest level that a program with this machine and quorum type asks for, apart from zones.
template <class Quorum>
std::uint32_t program_level(machine_traits const& machine) {
    return machine.level_known() | membership::rule_level<Quorum>;
}

}  // namespace quorate::inline v1::driver

#endif
