// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_LONE_QUORUM_HPP
#define QUORATE_SERVICE_PROCESS_LONE_QUORUM_HPP

#include <optional>
#include <quorate/node/quorum_of.hpp>
#include <quorate/service/admin/system_text.hpp>
#include <quorate/service/process/log_line.hpp>
#include <quorate/service/process/options.hpp>

namespace quorate::inline v1::service {

/// The quorum system with which a restored or recovered node decides alone. If the program's quorum
/// type has none, prints an error and returns nothing.
template <class Policies>
std::optional<quorum_of<Policies>> lone_quorum(process_options const& o,
                                               program_names const& names) {
    auto alone = service::majority_of<quorum_of<Policies>>({o.id});
    if (!alone)
        print_error(names.program, "no quorum system of this server's type has this node alone");
    return alone;
}

}  // namespace quorate::inline v1::service

#endif
