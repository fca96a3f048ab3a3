// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_OPEN_SERVER_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_OPEN_SERVER_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/make_handle.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/machine/make_calls.hpp>
#include <quorate/service/detail/machine/node_calls.hpp>
#include <quorate/service/detail/machine/port_openers.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <quorate/service/machine/options.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// `open_server` for a program that chooses its quorum systems.
template <class Policies>
failure open_server_with(program_rule<quorum_of<Policies>> const& program,
                         boost::intrusive_ptr<driver::engine<Policies>> const& engine,
                         machine_table const& machine, server_options options, opened_port& out) {
    auto const handle = service::make_handle(engine, options.hints, program);
    auto find = [engine, own = handle.group](group_id group, node_calls& found) -> failure {
        if (group && group != own) return node_has_only(own);
        found = service::calls_of(engine);
        return {};
    };
    return service::open_and_announce(handle, options, true, out, [&] {
        return service::open_server_port(handle, {std::move(find), handle.group}, machine,
                                         std::move(options), out);
    });
}

/// See port_openers.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_remove_quorate_separate_host_server")]] failure open_server(
    boost::intrusive_ptr<driver::engine<Policies>> const& engine, machine_table const& machine,
    server_options options, opened_port& out) {
    return service::open_server_with({}, engine, machine, std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
