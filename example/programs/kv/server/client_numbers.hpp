// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_NUMBERS_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_NUMBERS_HPP

#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/error_category.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/detail/time_histogram.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <quorate/time.hpp>
#include "../service_layer.hpp"
#include "event_rate.hpp"

namespace kv {

/// What is counted of clients since the start. example/programs/kv/README.md lists it.
struct client_numbers {
    std::uint64_t connections = 0;
    std::uint64_t refused_connections = 0;
    quorate::observers::time_histogram reads;  // those that were executed
    quorate::observers::time_histogram writes;
    std::uint64_t rejected = 0;
    std::uint64_t unknown = 0;
    bool certificate_needs_renewal = false;
    std::int64_t started_at = unix_seconds();
    std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
    std::int64_t time_of_keys = 0;  // in seconds, too
    /// Of this machine from that on which the servers agree, in seconds.
    std::uint64_t clock_differs = 0;
    event_rate rate{};  // of commands

    std::uint64_t commands() const { return reads.count() + writes.count(); }

    /// A read or a write has ended, so long after it came.
    void end(quorate::observers::time_histogram& kind, boost::system::error_code const& ec,
             quorate::duration took) {
        if (!ec) kind.add(took);
        else ++(quorate::outcome_of(ec) == quorate::outcome::unknown ? unknown : rejected);
    }

    /// Others count the last two arguments.
    void put(quorate::observers::exposition& out, std::uint64_t connected,
             std::uint64_t refused_logins) const {
        // This name is that of all programs.
        out.gauge("process_start_time_seconds", "Start time of the process, in Unix seconds.",
                  static_cast<std::uint64_t>(started_at));
        out.gauge("quorate_kv_time_seconds",
                  "The cluster's time, by which keys expire, in Unix seconds.",
                  static_cast<std::uint64_t>(time_of_keys));
        out.gauge("quorate_kv_clock_differs_seconds",
                  "Difference between this host's clock and the cluster's time, in seconds.",
                  clock_differs);
        out.gauge("quorate_kv_clients", "Number of connected clients.", connected);
        out.counter("quorate_kv_connections_total", "Number of client connections accepted.",
                    connections);
        out.counter("quorate_kv_refused_connections_total",
                    "Number of connections refused at the limit of --maxclients.",
                    refused_connections);
        out.counter("quorate_kv_refused_logins_total", "Logins with a wrong user or password.",
                    refused_logins);
        out.gauge("quorate_kv_certificate_needs_renewal",
                  "1 if the certificate for clients expires soon, or has expired.",
                  certificate_needs_renewal);
        out.begin("histogram", "quorate_kv_command_seconds",
                  "How long commands took, from their arrival until their reply is ready.");
        out.sample(reads, {{"kind", "read"}});
        out.sample(writes, {{"kind", "write"}});
        out.begin("counter", "quorate_kv_failures_total",
                  "Commands that were rejected, or whose outcome is unknown.");
        out.sample(rejected, {{"outcome", "rejected"}});
        out.sample(unknown, {{"outcome", "unknown"}});
    }
};

}  // namespace kv

#endif
