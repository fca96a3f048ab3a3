// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_OFFLINE_MACHINE_HPP
#define QUORATE_SERVICE_PROCESS_OFFLINE_MACHINE_HPP

#include <functional>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Makes a program's state machine from its flags, for a command that runs no node. It may throw.
using offline_machine_maker = std::function<driver::hosted_machine(process_options const&)>;

/// Makes the machine with `scratch_directory` as its data directory, so that a durable machine does
/// not open the node's database.
inline driver::hosted_machine make_offline_machine(offline_machine_maker const& make,
                                                   process_options flags,
                                                   std::string scratch_directory) {
    flags.directory = std::move(scratch_directory);
    return make(flags);
}

}  // namespace quorate::inline v1::service

#endif
