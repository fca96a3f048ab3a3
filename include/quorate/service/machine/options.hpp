// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_OPTIONS_HPP
#define QUORATE_SERVICE_MACHINE_OPTIONS_HPP

#include <functional>
#include <memory>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/port_log.hpp>
#include <quorate/service/machine/limits.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// The options of a `server`. Except for `limits`, fields of `admin_options` mean the same here.
struct server_options {
    std::string listen = "127.0.0.1:7379";
    std::string advertise{};
    std::string access{};
    service::any_tls tls{};
    bool trust_network = false;
    std::vector<std::string> hosts{};
    observers::metrics::numbers const* metrics = nullptr;
    std::function<std::string()> more_metrics{};
    service::port_log log{};
    bool outlive_node = false;
    server_limits limits{};
    service::admin_hints hints{
        .client_port = "client port",
        .listen_option = "server_options::listen",
        .open_port_remedy =
            "set `tls` and `access` of server_options, or `trust_network` if every host that can "
            "reach it may change the state and administer the cluster"};
    /// Web pages of these origins, such as "https://shop.example", may use the routes of commands,
    /// queries and sessions. Without an access file, they may do all that those routes allow.
    std::vector<std::string> origins{};
    unsigned unknown_status = 520;
    std::string version{};
    std::shared_ptr<service::catalog_opener const> catalog{};
};

}  // namespace quorate::inline v1

#endif
