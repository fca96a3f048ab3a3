// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVING_PROCESS_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVING_PROCESS_HPP

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/flags/related_limits.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/process/client_limit.hpp>
#include <quorate/service/detail/process/monitor_port.hpp>
#include <quorate/service/detail/process/node_setup.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <string>
#include <type_traits>
#include <utility>

#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/machine/machine_service.hpp>
#endif

namespace quorate::inline v1::service {

/// Policies that are, or are derived from, `serve_tls_policies`.
template <class Policies>
concept serves_tls = requires { typename Policies::port_tls; };

/// The process of `serve` or `serve_groups` and its ports, on one io_context with one thread.
/// `Served` is `served_node` or `served_host`, which gets the process and the further arguments.
template <class Served>
class serving_process {
    using policies = typename Served::policies;

public:
    template <class... Arguments>
    serving_process(program_names const& names, process_options const& o, peer_place const& place,
                    server_log& log, std::size_t disk_threads, Arguments const&... arguments)
        : disk_{disk_threads},
          process_{network_, log, names, o, place},
          served_{process_, arguments...} {}
    serving_process(serving_process const&) = delete;
    serving_process& operator=(serving_process const&) = delete;
    ~serving_process() {
        if (port_.close) port_.close();
    }

    /// Runs until the server is stopped, and returns the exit code.
    int run() {
        if (auto const error = open(); !error.empty()) return process_.fail(error);
        return process_.run(served_.controls(port_),
                            {.address = port_.address,
                             .rejection = "503",
                             .tick = [this] { watch_certificate(); },
                             // Requests are rejected until the node has stopped.
                             .close = [] {},
                             .finish = [this] { port_.finish([this] { is_finished_ = true; }); },
                             .are_gone = [this] { return is_finished_; }});
    }

private:
    /// Returns one line that says what is wrong, or an empty string.
    std::string open() {
        auto const& o = process_.options();
        auto of_node = served_.make_options(disk_.get_executor());
        auto of_port = server_options_of(o, process_.names(), serves_tls<policies>);
        of_port.version = served_.program().version;
        of_port.metrics = &process_.records.numbers;
        of_port.log = port_log::writing_to(process_.log());
        if constexpr (serves_tls<policies>) add_tls(of_node, of_port);
        auto error = limit_clients(o.clients_max, open_files_limit(),
                                   reserved_descriptors(o, served_.descriptors()),
                                   of_port.limits.connections_max);
        if (error.empty()) error = process_.files.load();
        if (!error.empty()) return error;
        error = served_.make(network_.get_executor(), std::move(of_node), of_port);
        if (!error.empty()) return error;
        if (auto const warning = replaced_limits(o.limits, of_port.limits); !warning.empty())
            process_.log().warn(warning);
        return open_ports(std::move(of_port)).text;
    }
    template <class Options>
    void add_tls(Options& of_node, server_options& of_port) {
        auto const& o = process_.options();
        auto& peers = of_node.transport.credentials;
        peers = credentials_of<std::remove_reference_t<decltype(peers)>>(o.peer_tls, true);
        process_.files.add_certificate("--peer-tls", peers, o.id);
        if (auto const& f = o.client_tls; !f.certificate.empty())
            of_port.tls = typename policies::port_tls{f.certificate, f.key, f.authorities};
    }
    failure open_ports(server_options options) {
        options.more_metrics = [own = std::move(options.more_metrics), started = unix_seconds()] {
            observers::exposition out;
            out.gauge("process_start_time_seconds", "Start time of the process, in Unix seconds.",
                      static_cast<std::uint64_t>(started));
            return out.take() + (own ? own() : "");
        };
        auto const metrics = [this] { return served_.metrics() + port_.metrics(); };
        if (auto bad = monitors_.open_for_monitors(
                process_, network_.get_executor(),
                {metrics, [this](bool for_clients) { return served_.why_unfit(for_clients); }}))
            return bad;
        process_.files.add_port(port_, options.access, "--client-tls", options.tls);
        std::string const scheme = options.tls ? "https://" : "http://";
        certificate_ = options.tls.certificate;
        if (auto bad = served_.open_port(std::move(options), port_)) return bad;
        process_.drain_at_stop(port_.drain);
        process_.log().info("status page at " + scheme + port_.address + "/");
        watch_certificate();
        return {};
    }
    void watch_certificate() {
        if (certificate_) renewal_.update("--client-tls", certificate_(), process_.log());
    }

    boost::asio::io_context network_{1};
    /// The network does not wait for the disk, nor the log for a snapshot that is being saved.
    worker_pool disk_;
    server_process process_;
    Served served_;
    monitor_port monitors_;
    opened_port port_;
    std::function<certificate_status()> certificate_;
    renewal_warning renewal_;
    bool is_finished_ = false;
};

}  // namespace quorate::inline v1::service

#endif
