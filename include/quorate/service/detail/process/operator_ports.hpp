// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_OPERATOR_PORTS_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_OPERATOR_PORTS_HPP

#include <optional>
#include <quorate/admin_server.hpp>
#include <quorate/failure.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/flags/standard_flags.hpp>
#include <quorate/service/detail/port/certificate_metrics.hpp>
#include <quorate/service/detail/process/monitor_port.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// The ports of `--metrics` and `--admin`. Open them before the node starts: a node that does not
/// come up is worth watching. The node and the process must outlive this object.
class operator_ports {
public:
    /// Opens the ports whose flags were given, logs their addresses, and adds the admin port's
    /// files to those that are reloaded. `admin` comes from `admin_options_of`, and its
    /// `more_metrics` appear on both ports. Blocks. Errors: those of `admin_server`.
    template <class Node>
    failure open(server_process& process, Node& n, admin_options admin) {
        auto const status = [&n] { return n.status(); };
        if (admin.tls.certificate)
            admin.more_metrics = [now = admin.tls.certificate, more = admin.more_metrics] {
                observers::exposition out;
                put_port_certificate(out, "admin", now());
                return out.take() + (more ? more() : "");
            };
        if (auto bad =
                monitors_.open_for_monitors(process, n.get_executor(), status, admin.more_metrics))
            return bad;
        if (process.options().admin.empty()) return {};
        bool const has_tls{admin.tls};
        process.files.add_port(admin_port_, admin.access, "--admin-tls", admin.tls);
        admin.metrics = &process.records.numbers;
        admin.log = port_log::writing_to(process.log());
        failure bad;
        admin_.emplace(n, std::move(admin), bad);
        if (bad) return bad;
        admin_port_ = port_access::of(*admin_);
        process.drain_at_stop(admin_port_.drain);
        process.log().info((has_tls ? "admin at https://" : "admin at http://") +
                           admin_->local_address() + "/");
        return {};
    }

private:
    monitor_port monitors_;
    std::optional<admin_server> admin_;
    opened_port admin_port_;
};

}  // namespace quorate::inline v1::service

#endif
