// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_PORT_OPENERS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_PORT_OPENERS_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <functional>
#include <memory>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/opened_port.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <quorate/service/machine/options.hpp>
#include <quorate/types.hpp>
#include <utility>

/// Declares what `server` calls, without the code for operators' requests, so that a file with
/// QUORATE_SEPARATE_HOST_SERVER does not parse that code.
namespace quorate::inline v1::service {

struct node_handle;
struct host_handle;
struct served_nodes;
struct port_setup;
struct view_makers;

/// Open the port of a `server`. They are templates for the reason that admin/ports.hpp gives, and
/// are defined in machine_service.hpp, and for a host in host_port.hpp.
template <class = void>
failure open_machine_port(port_setup const& setup, view_makers views, served_nodes nodes,
                          machine_table const& machine, server_options o, opened_port& out);
template <class = void>
failure open_server_port(node_handle const& node, served_nodes nodes, machine_table const& machine,
                         server_options options, opened_port& out);
template <class = void>
failure open_server_port(host_handle const& host, served_nodes nodes, machine_table const& machine,
                         server_options options, opened_port& out);

/// Points to an overload of `open_server_port`.
template <class Handle>
using port_opener = failure (*)(Handle const&, served_nodes, machine_table const&, server_options,
                                opened_port&);

/// Opens that port for a node, and announces its address to the other members. See `server`.
/// Defined in open_server.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_remove_quorate_separate_host_server")]] failure open_server(
    boost::intrusive_ptr<driver::engine<Policies>> const& engine, machine_table const& machine,
    server_options options, opened_port& out);

/// Returns the engine of a replica, or null. The pointer keeps the engine alive.
template <class NodeEngine>
using replica_lookup = std::function<std::shared_ptr<NodeEngine>(group_id)>;

/// Opens the port of a `server` for a host, and announces its address to the other hosts. The
/// caller passes `open_port`, so that host_src.hpp can compile this function without the port.
/// Defined in open_host_server.hpp.
template <class Engine, class NodeEngine>
[[gnu::abi_tag("if_undefined_remove_quorate_separate_host_server")]] failure open_host_port(
    port_opener<host_handle> open_port, std::shared_ptr<Engine> const& engine,
    replica_lookup<NodeEngine> find, machine_table const& machine, server_options options,
    opened_port& out);

/// Calls `open_host_port` with the program's lookup function: `find(group)` returns a
/// `std::shared_ptr<Node>`.
template <class Node, class Engine, class Find>
failure open_host_server(std::shared_ptr<Engine> const& engine, Find find,
                         machine_table const& machine, server_options options, opened_port& out) {
    using node_engine = typename Engine::node_engine;
    replica_lookup<node_engine> lookup =
        [find = std::move(find)](group_id group) mutable -> std::shared_ptr<node_engine> {
        std::shared_ptr<Node> node = std::invoke(find, group);
        if (!node) return nullptr;
        auto* const of_node = driver::engine_access::of(*node).get();
        return {std::move(node), of_node};
    };
    return service::open_host_port(&open_server_port<>, engine, std::move(lookup), machine,
                                   std::move(options), out);
}

}  // namespace quorate::inline v1::service

#endif
