// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_NODE_SETUP_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_NODE_SETUP_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <quorate/failure.hpp>
#include <quorate/node.hpp>
#include <quorate/piloting/detail/node_link.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/service/detail/admin/make_handle.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/service/detail/flags/autopilot_flags.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/peer_place.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/process/start_autopilot.hpp>
#endif

/// From the options of a process to its node.
namespace quorate::inline v1::service {

/// Makes `transports::tls_credentials` that have not been loaded yet; empty ones if there are no
/// files. The program names the type, so that this header needs no OpenSSL.
template <class Credentials>
Credentials credentials_of(certificate_files const& f, bool between_nodes) {
    if (f.certificate.empty()) return {};
    return Credentials{{f.certificate, f.key, f.authorities, between_nodes}};
}

/// Sets what `node_options` and `host_options` have in common. `of_node` has the protocol's
/// options.
template <class Options, class NodeOptions>
void set_common_options(process_options const& o, peer_place const& place, Options& n,
                        NodeOptions& of_node) {
    n.id = o.id;
    of_node.core.election_timeout = std::chrono::milliseconds{o.election_timeout};
    of_node.core.heartbeat_interval = std::chrono::milliseconds{o.heartbeat};
    of_node.core.fast_failover = o.fast_failover;
    of_node.drain_before_transfer = true;
    n.disk_reserve_bytes = std::uint64_t{o.disk_reserve} << 20U;
    if constexpr (requires { n.store.direct_writes; }) n.store.direct_writes = o.direct_writes;
    if constexpr (requires { n.store.inline_writes; }) n.store.inline_writes = o.inline_writes;
    n.witness = o.witness;
    n.transport.listen = place.listen;
    n.transport.advertise = place.advertise;
    if constexpr (requires { n.transport.trust_network; })
        n.transport.trust_network = o.trust_network;
    if constexpr (requires { n.transport.mode; }) {
        using mode = decltype(n.transport.mode);
        auto const with_tls = o.plain_peers ? mode::both : mode::only;
        n.transport.mode = o.peer_tls.certificate.empty() ? mode::plain : with_tls;
    }
    for (auto const& m : o.peers) n.addresses[m.id] = m.address;
}

/// The options of a node with a log on disk and a TCP or TLS transport. The program adds the
/// observer and, for TLS, `transport.credentials`.
template <class Policies>
node_options<Policies> node_options_of(process_options const& o, peer_place const& place,
                                       typename Policies::blocking_executor const& disk) {
    node_options<Policies> n;
    service::set_common_options(o, place, n, n);
    n.snapshot_log_bytes = std::uint64_t{o.snapshot_log} << 20U;
    n.snapshot_bytes_per_second = o.snapshot_rate;
    n.store.directory = o.directory;
    // Compaction frees only whole segments, and 1 MiB holds about 30,000 entries of a witness.
    if constexpr (requires { n.store.segment_bytes; })
        if (o.witness) n.store.segment_bytes = 1U << 20U;
    n.disk = disk;
    n.leader_wait = {};  // the program's port decides how long its requests wait
    n.nobody_else = o.nobody_else;
    n.import_from = o.import_from;
    n.replace_data = o.replace_data;
    n.cluster_name = o.cluster_name;
    return n;
}

/// Defined in start_autopilot.hpp.
template <class>
void start_autopilot(piloting::node_link link, autopilot_options options);

/// How a process starts and stops its node, as a table of functions, so that `server_process` does
/// not depend on the state machine. Callbacks run on the node's executor.
struct node_controls {
    /// Starts the autopilot, and bootstraps, joins or opens, as the options say.
    std::function<void(process_options const&, std::function<void(error_code, start_report)>)>
        start;
    std::function<void(std::function<void(error_code, node_status)>)> when_stopped;
    std::function<void(std::function<void(error_code)>)> stop;
    std::function<std::string()> local_address;
    std::function<failure(std::string)> announce_client_address;
    std::function<bool()> is_exposed{};  ///< optional; see `node_status::exposed`
    std::function<void()> tick{};        ///< optional; called twice a second
};

inline constexpr char const* bootstrap_after_restore =
    "--bootstrap: this node has restored or recovered data; if the servers use the autopilot, "
    "start "
    "all of them with their usual --autopilot --found LIST. Otherwise start only this node, with "
    "--peer ADDR in place of "
    "--bootstrap, and the others with --join and empty directories";

/// The node must outlive the calls of the table.
template <class Policies>
node_controls controls_of(boost::intrusive_ptr<driver::engine<Policies>> const& engine,
                          quorum_choice<quorum_of<Policies>> choice = {}) {
    using quorum = quorum_of<Policies>;
    namespace requests = driver::requests;
    auto const start = [engine, choice = std::move(choice)](
                           process_options const& o,
                           std::function<void(error_code, start_report)> done) {
        using enum driver::start_call;
        auto const how = o.mode == start_mode::join   ? join
                         : o.mode == start_mode::open ? open
                         : o.starts_automatically()   ? automatic
                                                      : bootstrap;
        bool const has_list = how == bootstrap || how == automatic;
        auto first = has_list ? service::first_quorum(o.members, choice) : quorum{};
        if (!first) return done(errc::configuration_invalid, {.text = no_first_quorum});
        if (!o.zone.empty()) engine->ask(requests::announce{&announced_addresses::zone, o.zone});
        if (o.autopilot) start_autopilot<void>(piloting::link_to(engine), autopilot_options_of(o));
        driver::start_terms const terms{!choice, has_list && o.may_have_data,
                                        o.may_have_data ? nullptr : bootstrap_after_restore};
        ask_engine<requests::start<quorum>>(engine, std::move(done), how, o.members,
                                            std::move(*first), terms);
    };
    return {
        start,
        [engine](std::function<void(error_code, node_status)> done) {
            ask_engine<requests::wait>(engine, std::move(done), condition{until::stopped});
        },
        [engine](std::function<void(error_code)> done) {
            ask_engine<requests::stop>(engine, std::move(done));
        },
        [engine] { return engine->status().address; },
        [engine](std::string address) {
            auto bad = announcements::validate("client_address", address);
            if (!bad)
                engine->ask(requests::announce{&announced_addresses::client, std::move(address)});
            return bad;
        },
        [engine] { return engine->status().exposed; }};
}
template <class Machine, class Policies>
node_controls controls_of(node<Machine, Policies> const& n) {
    return service::controls_of(driver::engine_access::of(n));
}

}  // namespace quorate::inline v1::service

#endif
