// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVE_MAIN_HPP
#define QUORATE_SERVICE_PROCESS_SERVE_MAIN_HPP

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/observers/exposition.hpp>
#include <quorate/service/admin/ports.hpp>
#include <quorate/service/machine/open_server.hpp>
#include <quorate/service/process/client_limit.hpp>
#include <quorate/service/process/complete_options.hpp>
#include <quorate/service/process/host_facts.hpp>
#include <quorate/service/process/node_setup.hpp>
#include <quorate/service/process/operator_ports.hpp>
#include <quorate/service/process/process_main.hpp>
#include <quorate/service/process/rehearse.hpp>
#include <quorate/service/process/salvage.hpp>
#include <quorate/service/process/serve_flags.hpp>
#include <quorate/service/process/served_program.hpp>
#include <quorate/service/process/server_process.hpp>
#include <quorate/service/process/worker_pool.hpp>
#include <string>
#include <utility>

#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/machine/machine_service.hpp>
#endif

namespace quorate::inline v1::service {

/// Policies that are, or are derived from, `serve_tls_policies`.
template <class Policies>
concept serves_tls = requires { typename Policies::port_tls; };

/// The node and the ports of `serve`, on one io_context with one thread.
template <class Policies>
class serving_process {
    static_assert(
        std::same_as<typename Policies::observer, server_observer> &&
            std::same_as<typename Policies::executor, boost::asio::io_context::executor_type>,
        "serve: derive the policies from quorate::serve_policies, and keep its executor "
        "and its observer. To use other policies, run the node yourself with quorate::server");

public:
    serving_process(served_program<Policies> const& program, program_names const& names,
                    process_options const& o, peer_place const& place, server_log& log)
        : program_{program}, process_{network_, log, names, o, place} {}
    serving_process(serving_process const&) = delete;
    serving_process& operator=(serving_process const&) = delete;
    ~serving_process() {
        if (port_.close) port_.close();
    }

    /// Runs until the server is stopped, and returns the exit code.
    int run() {
        if (auto const error = open(); !error.empty()) return process_.fail(error);
        return process_.run(controls_of(node_.engine, program_.first_quorum),
                            {.address = port_.address,
                             .rejection = "503",
                             .tick = [this] { watch_certificate(); },
                             // Requests are rejected until the node has stopped.
                             .close = [] {},
                             .finish = [this] { port_.finish([this] { is_finished_ = true; }); },
                             .are_gone = [this] { return is_finished_; }});
    }

private:
    /// Descriptors that clients leave for the state machine's own files.
    static constexpr std::size_t machine_descriptors = 64;

    /// Returns one line that says what is wrong, or an empty string.
    std::string open() {
        auto const& o = process_.options();
        auto of_node = process_.make_node_options<Policies>(disk_.get_executor());
        of_node.leader_wait = std::chrono::milliseconds{o.election_wait};
        auto of_port = server_options_of(o, process_.names(), serves_tls<Policies>);
        of_port.version = program_.version;
        of_port.metrics = &process_.records.numbers;
        of_port.log = port_log::writing_to(process_.log());
        if constexpr (serves_tls<Policies>) add_tls(of_node, of_port);
        auto error = limit_clients(o.clients_max, open_files_limit(),
                                   reserved_descriptors(o, machine_descriptors),
                                   of_port.limits.connections_max);
        if (error.empty()) error = process_.files.load();
        if (!error.empty()) return error;
        if (program_.configure) program_.configure(of_node, of_port);
        error = refuse_open_peer_port(o, of_node.transport.listen, serves_tls<Policies>);
        if (!error.empty()) return error;
        node_ = program_.make_node(network_.get_executor(), std::move(of_node), o);
        return open_ports(std::move(of_port)).text;
    }
    void add_tls(node_options<Policies>& of_node, server_options& of_port) {
        auto const& o = process_.options();
        auto& peers = of_node.transport.credentials;
        peers = credentials_of<std::remove_reference_t<decltype(peers)>>(o.peer_tls, true);
        process_.files.add_certificate("--peer-tls", peers);
        if (auto const& f = o.client_tls; !f.certificate.empty())
            of_port.tls = typename Policies::port_tls{f.certificate, f.key, f.authorities};
    }
    failure open_ports(server_options options) {
        options.more_metrics = [own = std::move(options.more_metrics), started = unix_seconds()] {
            observers::exposition out;
            out.gauge("process_start_time_seconds", "Start time of the process, in Unix seconds.",
                      static_cast<std::uint64_t>(started));
            return out.take() + (own ? own() : "");
        };
        auto const status = [engine = node_.engine] { return engine->status(); };
        auto const all_metrics = [this] { return port_.metrics(); };
        if (auto bad =
                monitors_.open_for_monitors(process_, network_.get_executor(), status, all_metrics))
            return bad;
        bool const has_files = options.tls || !options.access.empty();
        std::string const scheme = options.tls ? "https://" : "http://";
        certificate_ = options.tls.certificate;
        if (auto bad = open_server(node_.engine, program_.machine, std::move(options), port_))
            return bad;
        process_.drain_at_stop(port_.drain);
        if (has_files) process_.files.add({"--client", [this] { return port_.reload().text; }});
        process_.log().info("status page at " + scheme + port_.address + "/");
        watch_certificate();
        return {};
    }
    void watch_certificate() {
        if (certificate_) renewal_.update("--client-tls", certificate_(), process_.log());
    }

    served_program<Policies> const& program_;
    boost::asio::io_context network_{1};
    /// The network does not wait for the disk, nor the log for a snapshot that is being saved.
    worker_pool disk_{3};
    server_process process_;
    any_node<Policies> node_;
    operator_ports monitors_;
    opened_port port_;
    std::function<certificate_status()> certificate_;
    renewal_warning renewal_;
    bool is_finished_ = false;
};

template <class Policies>
int serve_main(int argc, char** argv, served_program<Policies> const& program) {
    program_names const names{
        .program = program.name.empty() ? program_name(argc > 0 ? argv[0] : "") : program.name,
        .clients = "clients and operators"};
    process_options options;
    auto const flags = serve_flags(options, names, serves_tls<Policies>, program.flags);
    auto const parse = [&](std::vector<std::string> const& arguments) {
        auto error = flags.parse(arguments, options.help);
        return !error.empty() || options.help ? error : complete_options(options);
    };
    auto const run = [&](server_log& log) {
        if (!options.salvage.empty())
            return salvage_command<Policies>(options, names, program.make_machine);
        if (options.rehearse)
            return rehearse_command<Policies>(options, names, program.make_machine);
        // A look-up may take long. Until the process object exists, a signal ends the process.
        auto const place = place_of(options);
        return serving_process<Policies>{program, names, options, place, log}.run();
    };
    return process_main<Policies>(argc, argv, options,
                                  {names, serve_help(flags, names, program.summary), parse,
                                   program.versions, run, program.make_machine},
                                  program.first_quorum);
}

}  // namespace quorate::inline v1::service

#endif
