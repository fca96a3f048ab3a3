// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_NODE_SETUP_HPP
#define QUORATE_SERVICE_PROCESS_NODE_SETUP_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <quorate/failure.hpp>
#include <quorate/node.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/peer_place.hpp>
#include <string>
#include <utility>

/// From the options of a process to its node.
namespace quorate::inline v1::service {

/// Makes `transports::tls_credentials` that have not been loaded yet; empty ones if there are no
/// files. The program names the type, so that this header needs no OpenSSL.
template <class Credentials>
Credentials credentials_of(certificate_files const& f, bool between_nodes) {
    if (f.certificate.empty()) return {};
    return Credentials{{f.certificate, f.key, f.authorities, between_nodes}};
}

/// The options of a node with a log on disk and a TCP or TLS transport. The program adds the
/// observer and, for TLS, `transport.credentials`.
template <class Policies>
node_options<Policies> node_options_of(process_options const& o, peer_place const& place,
                                       typename Policies::blocking_executor disk) {
    node_options<Policies> n;
    n.id = o.id;
    n.core.election_timeout = std::chrono::milliseconds{o.election_timeout};
    n.core.heartbeat_interval = std::chrono::milliseconds{o.heartbeat};
    n.snapshot_log_bytes = std::uint64_t{o.snapshot_log} << 20U;
    n.store.directory = o.directory;
    n.store.direct_writes = o.direct_writes;
    n.transport.listen = place.listen;
    n.transport.advertise = place.advertise;
    if constexpr (requires { n.transport.mode; }) {
        using mode = decltype(n.transport.mode);
        auto const with_tls = o.plain_peers ? mode::both : mode::only;
        n.transport.mode = o.peer_tls.certificate.empty() ? mode::plain : with_tls;
    }
    n.disk = std::move(disk);
    n.nobody_else = o.nobody_else;
    for (auto const& m : o.peers) n.addresses[m.id] = m.address;
    return n;
}

/// How a process starts and stops its node, as a table of functions, so that `server_process` does
/// not depend on the state machine. Callbacks run on the node's executor.
struct node_controls {
    /// Bootstraps with a majority of the first members, joins or opens, as the options say.
    std::function<void(process_options const&, callback<error_code, start_report>)> start;
    std::function<void(callback<error_code, node_status>)> when_stopped;
    std::function<void(callback<error_code>)> stop;
    std::function<std::string()> local_address;
    std::function<failure(std::string)> announce_client_address;
};

/// The node must outlive the calls of the table.
template <class Machine, class Policies>
node_controls controls_of(node<Machine, Policies>& n) {
    return {[&n](process_options const& o, callback<error_code, start_report> done) {
                if (o.mode == start_mode::join) n.async_join(std::move(done));
                else if (o.mode == start_mode::open) n.async_open(std::move(done));
                else n.async_bootstrap(o.members, std::move(done));
            },
            [&n](callback<error_code, node_status> done) {
                n.async_wait(until::stopped, std::move(done));
            },
            [&n](callback<error_code> done) { n.async_stop(std::move(done)); },
            [&n] { return n.local_address(); },
            [&n](std::string address) { return n.announce_client_address(std::move(address)); }};
}

}  // namespace quorate::inline v1::service

#endif
