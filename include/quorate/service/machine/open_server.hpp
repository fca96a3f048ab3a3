// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_OPEN_SERVER_HPP
#define QUORATE_SERVICE_MACHINE_OPEN_SERVER_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <quorate/driver/calls/engine.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/announced_address.hpp>
#include <quorate/service/admin/make_handle.hpp>
#include <quorate/service/admin/ports.hpp>
#include <quorate/service/machine/node_calls.hpp>
#include <quorate/service/machine/options.hpp>
#include <quorate/service/machine/table.hpp>
#include <quorate/service/text/addresses.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// Opens the port of a `server`. It is a template for the reason that admin/ports.hpp gives, and
/// is defined in machine_service.hpp.
template <class = void>
failure open_server_port(node_handle node, node_calls calls, machine_table const& machine,
                         server_options options, opened_port& out);

/// Opens that port for a node, and announces its address to the other members. See `server`.
template <class Policies>
failure open_server(boost::intrusive_ptr<driver::engine<Policies>> const& engine,
                    machine_table const& machine, server_options options, opened_port& out) {
    auto address = options.advertise;
    if (!address.empty() && !is_dialable(address))
        return {errc::address_invalid,
                "the advertised client address: " + refuse_member_address(address)};
    auto handle = service::make_handle(engine, options.hints);
    if (auto bad = service::open_server_port(std::move(handle), service::make_calls(engine),
                                             machine, std::move(options), out))
        return bad;
    if (address.empty()) address = out.address;
    if (auto bad = announcements::validate("client_address", address)) return out.close(), bad;
    for (auto const which : {&announced_addresses::client, &announced_addresses::admin})
        engine->ask(driver::requests::announce{which, address});
    return {};
}

}  // namespace quorate::inline v1::service

#endif
