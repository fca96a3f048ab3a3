// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_OPTIONS_HPP
#define QUORATE_SERVICE_ADMIN_OPTIONS_HPP

#include <functional>
#include <memory>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/http/limits.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/port_log.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// The options of an `admin_server`. Its functions run on a strand of the node's executor, must not
/// block or throw, and are not called after the server is destroyed.
///
/// `hints` has your program's flag names, for error messages. `limits` allows 64 connections and
/// bodies of 16 KiB by default. TLS connections beyond the limit are closed without a response.
struct admin_options {
    /// "host:port", or only a port for 127.0.0.1. Port 0 lets the system choose. An address that
    /// other hosts can reach needs `tls` and `access`, or `trust_network`.
    std::string listen = "127.0.0.1:7579";
    /// The "host:port" that tools dial, if it is not `listen`. For 0.0.0.0 and [::] the default is
    /// the host that the other nodes dial.
    std::string advertise{};
    /// The access file's path (doc/tls_howto.md). It needs a transport with TLS, or `trust_network`
    /// here or in the transport's options. Empty: anybody may read the status, but only this
    /// process's user and root may change the cluster or take backups, and only on Linux.
    std::string access{};
    /// `with_tls{...}` of <quorate/with_tls.hpp>. By default the port has no TLS.
    service::any_tls tls{};
    /// Allows an address that other hosts can reach without TLS or without an access file. Without
    /// that file, whoever reaches the port then has every right.
    bool trust_network = false;
    /// More names that a request's Host may have. Without an access file, only these are accepted,
    /// and IP addresses, "localhost" and the hosts of this server's own addresses.
    std::vector<std::string> hosts{};
    /// The numbers of the node's `observers::metrics`, which must outlive the server. Null:
    /// /metrics has only what the node's status tells.
    observers::metrics::numbers const* metrics = nullptr;
    /// Returns the program's own metrics in the text format of Prometheus, for /metrics.
    std::function<std::string()> more_metrics{};
    /// A `void(std::string_view)` function that gets warnings, and a line for each change, snapshot
    /// and backup, with the caller's name. Default: stderr.
    service::port_log log{};
    /// By default the port closes when the node stops, so that `io_context::run` returns as it does
    /// without a server. If true, the port stays open and reports why the node has stopped.
    bool outlive_node = false;
    service::http_limits limits{};
    service::admin_hints hints{};
    /// The HTTP status for an unknown outcome: 520, or 424, 500, 502 or 504 (doc/http.md).
    unsigned unknown_status = 520;
    /// The program's version, such as "1.4.2", which operators see for each member: at most 63
    /// printable ASCII characters, without a comma. Its numbers tell which of two programs is the
    /// older one. By default, quorate's own version.
    std::string version{};
    /// For a host with a catalog: `catalog_routes(catalog)` of <quorate/catalog_routes.hpp>.
    std::shared_ptr<service::catalog_opener const> catalog{};
};

}  // namespace quorate::inline v1

#endif
