// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A replicated key-value server: `kv --help` says how to start it, redis-cli how to use it.
#include <boost/asio/io_context.hpp>
#include <cstdio>
#include <exception>
#include <new>
#include <optional>
#include <quorate/service/process/own_process.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <string>
#include <vector>
#include "log_line.hpp"
#include "options.hpp"
#include "peer_place.hpp"
#include "recover.hpp"
#include "restore.hpp"
#include "server/server.hpp"
#include "service_layer.hpp"
#include "worker_pool.hpp"

namespace {

int run(kv::server_options const& options) {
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
    static auto* const server = new kv::server{*network, disk->get_executor(), options, place};
    int code = server->start();
    if (code == 0) {
        network->run();
        code = server->exit_code();
    }
#ifdef QUORATE_KV_ROCKSDB
    delete server;  // The database must be closed, in the last of these.
    disk.reset();
    delete network;
#endif
    return code;
}

}  // namespace

int main(int argc, char** argv) {
    kv::keep_standard_streams();
    kv::outlive_signals();
    kv::server_options options;
    auto error = kv::parse_options(kv::words_as_typed(argc, argv), options);
    if (error.empty()) error = kv::read_peers(options);
    if (options.help) {
        std::fwrite(kv::usage.data(), 1, kv::usage.size(), stdout);
        return 0;
    }
    if (!error.empty()) {
        kv::complain(error);
        return 2;
    }
    try {
        if (options.mode == kv::start_mode::recover) return kv::recover(options);
        if (options.mode == kv::start_mode::restore) return kv::restore(options);
        return run(options);
    } catch (std::bad_alloc const&) {
        kv::complain("the system grants no more memory: see ulimit -v, or the container's limit");
        return 1;
    } catch (std::exception const& e) {
        kv::complain(e.what());
        return 1;
    }
}
