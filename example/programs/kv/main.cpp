// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A replicated key-value server: `kv --help` says how to start it, redis-cli how to use it.
#include <boost/asio/io_context.hpp>
#include <optional>
#include <quorate/service/detail/flags/check_config.hpp>
#include <quorate/service/detail/process/peer_place.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <string>
#include <vector>
#include "options.hpp"
#include "server/server.hpp"
#include "service_layer.hpp"

// engine.cpp compiles these.
extern template class quorate::driver::engine<kv::policies>;
extern template int quorate::service::process_main<kv::policies>(
    int, char**, process_options&, server_program const&,
    quorum_choice<kv::policies::quorum> const&);

namespace {

int run(kv::server_options const& options, kv::server_log& log) {
    // The network does not wait for the disk, nor the log for a snapshot that is being saved.
    std::optional<kv::worker_pool> disk{3};
#ifdef QUORATE_KV_ROCKSDB
    {
        // RocksDB begins so many of its own to open its files, and a lack of them ends the process.
        kv::worker_pool const later{15};
    }
#endif
    // A look-up may take long. As long as there is no server, a signal still ends the process.
    auto const place = kv::place_of(options);
    // Both stay until the process ends. The system takes back its memory at once, while to free
    // millions of keys, one by one, takes seconds.
    static auto* const network = new boost::asio::io_context{1};
    static auto* const server = new kv::server{*network, disk->get_executor(), log, options, place};
    int const code = server->run();
#ifdef QUORATE_KV_ROCKSDB
    delete server;  // The database must be closed, in the last of these.
    disk.reset();
    delete network;
#endif
    return code;
}

std::string check_config(kv::server_options const& o, std::vector<std::string>& warnings) {
    auto error = kv::check_admin_setup<quorate::transports::tls_credentials>(o, &warnings);
    std::vector<kv::user> users;
    if (error.empty() && !o.users.empty()) error = kv::read_users(o.users, users);
    if (error.empty()) error = kv::check_client_port(o, kv::likely_endpoints(o.client)).text;
    return error.empty() ? kv::check_peer_port(o, true, o.login_flag()) : error;
}

}  // namespace

int main(int argc, char** argv) {
    kv::server_options options;
    kv::server_settings settings{kv::flags_of(options)};
    return kv::process_main<kv::policies>(
        argc, argv, options,
        {.names = kv::kv_names,
         .help = kv::usage(settings),
         .versions = quorate::backups::state_versions::of<kv::store>(),
         .run = [&](kv::server_log& log) { return run(options, log); },
         .settings = &settings,
         .complete = [&] { return kv::complete_server_options(options); },
         .check = [&] { return check_config(options, settings.warnings); },
         .version = kv::version_line("kv")});
}
