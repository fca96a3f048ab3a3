// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_SERVED_HOST_HPP
#define QUORATE_SERVICE_GROUPS_SERVED_HOST_HPP

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <memory>
#include <quorate/catalog_routes.hpp>
#include <quorate/observers/catalog_metrics.hpp>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/service/groups/flags.hpp>
#include <quorate/service/groups/program.hpp>
#include <quorate/service/machine/open_host_server.hpp>
#include <quorate/service/process/serving_process.hpp>
#include <string>
#include <utility>

// The routes of hosts, which `quorate::serve` does not compile.
#if !defined(QUORATE_SEPARATE_SERVICE) || defined(QUORATE_SEPARATE_SERVE)
#include <quorate/service/machine/host_port.hpp>
#endif

namespace quorate::inline v1::service {

/// Adds what the flags say to `limits`, except threads, the observer and TLS credentials.
template <class Policies>
host_options<Policies> host_options_of(host_flags const& f, host_options<Policies> limits,
                                       peer_place const& place = {}) {
    service::set_common_options(f.process, place, limits, limits.node);
    limits.name = f.name;
    limits.directory = f.process.directory;
    limits.node.leader_wait = std::chrono::milliseconds{f.process.election_wait};
    return limits;
}

/// The host of `serve_groups`, for a `serving_process`; see `served_node`. The arguments must
/// outlive it.
template <class Policies>
class served_host {
    static_assert(
        std::same_as<typename Policies::observer, host_observer> &&
            std::same_as<typename Policies::executor, boost::asio::io_context::executor_type>,
        "serve_groups: derive the policies from quorate::serve_groups_policies, and keep its "
        "executor and its observer. To use other policies, run the host yourself with "
        "quorate::server");

public:
    using policies = Policies;

    served_host(server_process& process, host_program<Policies> const& program,
                host_flags const& flags, host_options<Policies> const& limits)
        : process_{process},
          program_{program},
          flags_{flags},
          limits_{limits},
          events_{flags.process, process.log(), process.records.repeated},
          machines_{flags.machine_threads} {}

    host_program<Policies> const& program() const { return program_; }
    /// For the links, and for a database in each replica of a durable machine.
    std::size_t descriptors() const {
        if (program_.is_durable) return open_files_limit() / 2;
        // An operator who sets --maxclients may have far fewer hosts.
        return link_descriptors(cataloging::hosts_max / (flags_.process.clients_max == 0 ? 1 : 4));
    }
    host_options<Policies> make_options(worker_pool::executor_type const& disk) {
        auto h = service::host_options_of(flags_, limits_, process_.place());
        h.disk = disk;
        if (flags_.machine_threads != 0) h.machine = machines_.get_executor();
        h.observer = {&events_, observers::metrics{process_.records.numbers}};
        return h;
    }
    /// Returns one line that says what is wrong, or an empty string.
    std::string make(typename Policies::executor const& executor, host_options<Policies> of_host,
                     server_options& of_port) {
        auto const& o = flags_.process;
        auto of_catalog = flags_.catalog;
        if (program_.configure) program_.configure(of_host, of_catalog, of_port);
        auto const warning =
            settle_entry_size(of_host.node.entry_bytes_max, limits_.node.entry_bytes_max,
                              group_options{}.entry_bytes_max, service::entry_ceiling_of(of_host));
        if (!warning.empty()) process_.log().warn(warning);
        if (auto error = refuse_open_peer_port(o, of_host.transport.listen, serves_tls<Policies>);
            !error.empty()) {
            if (!program_.tolerates_open_peer_port || o.autopilot || !o.access.empty())
                return error;
            process_.log().warn(error);
        }
        host_ = program_.make_host(executor, std::move(of_host), std::move(of_catalog));
        return "";
    }

    // These need the host that `make` has made.

    failure open_port(server_options options, opened_port& out) const {
        options.catalog = catalog_routes(host_.catalog);
        if (options.hints.join == "--join") options.hints.join = "--name " + flags_.name;
        using node_engine = typename hosting::host_engine<Policies>::node_engine;
        replica_lookup<node_engine> find = [engine = host_.engine](group_id group) {
            auto const replica = engine->board().find(group);
            return std::shared_ptr<node_engine>{replica,
                                                replica ? replica->engine().get() : nullptr};
        };
        return service::open_host_port(&open_server_port<>, host_.engine, std::move(find),
                                       program_.machine, std::move(options), out);
    }
    node_controls controls(opened_port const& port) {
        return {.start = [this, &port](process_options const&,
                                       auto const& done) { start(port.address, done); },
                .when_stopped = [this](auto const& done) { when_stopped(done); },
                .stop = [this](auto const& done) { stop(done); },
                .local_address = [this] { return host_.engine->board().address(); },
                .announce_client_address =
                    [](std::string const&) { return failure{}; },  // as the port has
                .is_exposed = [this] { return host_.engine->status().exposed != 0; }};
    }
    std::string metrics() const {
        observers::exposition of_catalog;
        observers::put_catalog(of_catalog, host_.catalog.status());
        return to_prometheus(process_.records.numbers, host_.engine->status()) + of_catalog.take();
    }
    std::string why_unfit(bool for_clients) const {
        return why_probe_fails(host_.engine->summary(), for_clients);
    }

private:
    auto operation(callback<error_code> done) {
        return service::host_operation(*host_.engine, std::move(done));
    }
    void start(std::string const& address, callback<error_code, start_report> const& done) {
        host_.engine->open(operation([this, address, done](error_code ec) {
            if (!ec) process_.log().info("listening on " + address);  // scripts wait for this line
            done(ec, {.text = host_.engine->summary().failure.text});
        }));
    }
    /// The status has no cluster, so the process exits: a host that has failed serves nothing.
    void when_stopped(callback<error_code, node_status> const& done) {
        host_.engine->wait_stopped(host_.engine->next_id(), operation([this, done](error_code ec) {
                                       node_status last;
                                       last.failure = {errc::not_running, why_unfit(false)};
                                       done(ec, last);
                                   }));
    }
    void stop(callback<error_code> const& done) {
        host_.engine->stop(operation([this, done](error_code ec) {
            if (ec && ec != errc::not_running) process_.fail(message_of(ec));
            done(ec);
        }));
    }

    server_process& process_;
    host_program<Policies> const& program_;
    host_flags const& flags_;
    host_options<Policies> const& limits_;
    host_events events_;
    worker_pool machines_;
    any_host<Policies> host_;
};

}  // namespace quorate::inline v1::service

#endif
