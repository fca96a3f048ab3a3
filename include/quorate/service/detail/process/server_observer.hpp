// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVER_OBSERVER_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVER_OBSERVER_HPP

#include <chrono>
#include <cstdint>
#include <quorate/observer.hpp>
#include <quorate/observers/both.hpp>
#include <quorate/observers/detail/repeated_lines.hpp>
#include <quorate/observers/hints.hpp>
#include <quorate/observers/log.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/detail/process/node_trace.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// Writes a node's lines to the server's log, or to stderr if there is none.
struct to_server_log {
    server_log* log = nullptr;
    void operator()(std::string_view line,
                    events::severity level = events::severity::warning) const {
        if (log) log->write(line, level);
        else observers::to_stderr{}(line);
    }
};

/// Records when the last snapshot was taken, in seconds of Unix time.
struct snapshot_time {
    std::int64_t* at = nullptr;
    void on(events::snapshot_made const&) const {
        if (at) *at = unix_seconds();
    }
};

/// The observer policy of a server: a log for operators, metrics, and the trace.
using server_observer =
    observers::both<observers::both<snapshot_time, observers::log<to_server_log>>,
                    observers::both<observers::metrics, node_trace>>;

/// What a `server_observer` writes to. It must outlive the node, and is for the node's thread only.
struct node_records {
    observers::metrics::numbers numbers;
    observers::repeated_lines repeated;
    std::int64_t saved_at = unix_seconds();  ///< of the last snapshot, or of the start

    /// Opens `o.trace`, and throws std::runtime_error if that fails.
    server_observer make_observer(process_options const& o, server_log& log) {
        return {{{&saved_at}, observers::log<to_server_log>{{&log}, o.id, repeated}},
                {observers::metrics{numbers}, node_trace{trace_file{o.trace}}}};
    }
    /// Logs how often lines were repeated, and flushes the log. Call it periodically.
    void log_repeats(node_id id, server_log& log, std::string const& server = "node") {
        repeated.tell_due(std::chrono::steady_clock::now(), [&](std::string const& line) {
            log.warn(server + " " + std::to_string(id.value) + ": " + line);
        });
        log.flush();
    }
};

}  // namespace quorate::inline v1::service

#endif
