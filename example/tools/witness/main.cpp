// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// quorate_witness: a witness for any application with a built-in quorum type (doc/witnesses.md).
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <quorate/clocks/boottime.hpp>
#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/service/detail/flags/check_config.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/process/operator_ports.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <quorate/transports/tls.hpp>
#include <quorate/with_tls.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "built_in_system.hpp"
#include "options.hpp"

namespace witness_program {
namespace {

/// The term policy of `--terms`, so that one engine serves both. `run` sets `name` first.
struct chosen_terms {
    static inline std::string_view name = quorate::sequential_terms::name;
    /// A witness changes no membership, so only `quoratectl plan` at its port depends on this.
    static constexpr bool elections_must_meet = true;
    static quorate::term next(quorate::term t, quorate::member_number n) {
        return name == quorate::distinct_terms::name ? quorate::distinct_terms::next(t, n)
                                                     : quorate::sequential_terms::next(t, n);
    }
};

struct policies : quorate::default_policies {
    using quorum = quorate::one_of<built_in_system, quorate::leased<built_in_system>>;
    using terms = chosen_terms;
    using transport = quorate::transports::tls;  // which also does without TLS
    using clock = quorate::clocks::boottime;     // `leased` requires it
    using observer = service::server_observer;
};

/// A witness never calls its state machine.
struct no_machine {
    using command = std::uint8_t;
    using result = void;
    static void apply(command) {}
    static void save(quorate::writer&) {}
    static void load(quorate::reader&) {}
};

quorate::admin_options admin_options_of(options const& o) {
    auto admin = service::admin_options_of<quorate::with_tls>(o, names);
    admin.more_metrics = [started = service::unix_seconds()] {
        quorate::observers::exposition out;
        out.gauge("process_start_time_seconds", "Start time of the process, in Unix seconds.",
                  static_cast<std::uint64_t>(started));
        return out.take();
    };
    return admin;
}

std::string check_config(options const& o, std::vector<std::string>& warnings) {
    auto const error =
        service::check_admin_setup<quorate::transports::tls_credentials>(o, &warnings);
    return error.empty() ? service::check_peer_port(o, true) : error;
}

int run(options const& o, service::server_log& log) {
    if (o.has_distinct_terms) chosen_terms::name = quorate::distinct_terms::name;
    // A look-up may take long. Until the process object exists, a signal ends the process.
    auto const place = service::place_of(o);
    boost::asio::io_context network{1};
    service::worker_pool disk{2};
    service::process_options const& common = o;
    service::server_process process{network, log, names, common, place};

    auto of_node = process.make_node_options<policies>(disk.get_executor());
    auto& peers = of_node.transport.credentials;
    peers = service::credentials_of<quorate::transports::tls_credentials>(o.peer_tls, true);
    process.files.add_certificate("--peer-tls", peers, o.id);
    auto error = process.files.load();
    if (error.empty()) error = service::refuse_open_peer_port(o, place.listen, true);
    if (!error.empty()) return process.fail(error);

    quorate::node<no_machine, policies> node{network.get_executor(), std::move(of_node)};
    service::operator_ports ports;
    if (auto const bad = ports.open(process, node, admin_options_of(o)))
        return process.fail(bad.text);
    auto const nothing = [] {};
    return process.run(service::controls_of(node), {.address = "",
                                                    .rejection = "",
                                                    .tick = nothing,
                                                    .close = nothing,
                                                    .finish = nothing,
                                                    .are_gone = [] { return true; }});
}

}  // namespace
}  // namespace witness_program

int main(int argc, char** argv) {
    namespace program = witness_program;
    program::options options;
    quorate::service::server_settings settings{program::flags_of(options)};
    return quorate::service::run_program(
        argc, argv, options,
        {.names = program::names,
         .help = program::usage(settings.flags()),
         .versions = {},
         .run = [&](quorate::service::server_log& log) { return program::run(options, log); },
         .settings = &settings,
         .complete = [&] { return program::complete(options); },
         .check = [&] { return program::check_config(options, settings.warnings); },
         .version = quorate::service::version_line(program::names.program)});
}
