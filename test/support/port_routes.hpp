// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_PORT_ROUTES_HPP
#define QUORATE_TEST_SUPPORT_PORT_ROUTES_HPP

#include <optional>
#include <quorate/service/detail/groups/routes/host_desk.hpp>
#include <quorate/service/detail/machine/machine_service.hpp>
#include <string>

/// The tables of routes without their objects, for tests that run no handler.
namespace quorate_test {

inline quorate::service::route_list const& admin_routes_of(bool is_host) {
    using namespace quorate::service;
    static route_list const node{{}, {{single_node_routes}, {node_routes}, {backup_routes}}};
    static route_list const host{host_layout, {{host_routes}, {node_routes}, {backup_routes}}};
    return is_host ? host : node;
}

inline quorate::service::route_list const& machine_routes_of(bool is_host) {
    using namespace quorate::service;
    static route_list const node{{}, {{.rows = machine_routes}}};
    static route_list const host{host_layout, node.sets};
    return is_host ? host : node;
}

inline std::optional<quorate::service::machine_route> find_machine_route(
    std::string const& path, quorate::service::machine_operations const& machine,
    bool is_host = false) {
    quorate::service::http_head const head{"GET", path};
    auto const found = machine_routes_of(is_host).match(head);
    return found.row ? std::optional{machine_route_of(found, machine)} : std::nullopt;
}

/// Precondition: the path is one of `machine_routes`.
inline quorate::service::http_verdict judge_for_machine(
    quorate::service::http_head const& head, quorate::service::machine_operations const& machine,
    quorate::service::http_policy const& policy) {
    auto const found = machine_routes_of(false).match(head);
    return judge_machine_request(head, *found.row, machine_route_of(found, machine), machine, {},
                                 policy);
}

}  // namespace quorate_test

#endif
