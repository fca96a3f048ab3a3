// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_START_AUTOPILOT_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_START_AUTOPILOT_HPP

#include <memory>
#include <quorate/piloting/detail/node_link.hpp>
#include <quorate/piloting/detail/shell.hpp>
#include <quorate/piloting/options.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// Runs an autopilot until its node stops. node_setup.hpp declares it too, so that a program may
/// leave the autopilot's decisions to service/src.hpp.
template <class>
void start_autopilot(piloting::node_link link, autopilot_options options) {
    std::make_shared<piloting::shell>(std::move(link), std::move(options))->start();
}

}  // namespace quorate::inline v1::service

#endif
