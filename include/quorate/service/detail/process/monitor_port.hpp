// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_MONITOR_PORT_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_MONITOR_PORT_HPP

#include <functional>
#include <quorate/failure.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/port/reload_metrics.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <string>
#include <utility>

#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/admin/metrics_port.hpp>
#endif

namespace quorate::inline v1::service {

/// The port of `--metrics`. The node and the process must outlive this object.
class monitor_port {
public:
    monitor_port() = default;
    monitor_port(monitor_port const&) = delete;
    monitor_port& operator=(monitor_port const&) = delete;
    ~monitor_port() {
        if (monitors_.close) monitors_.close();
    }

    /// Opens the port, if its flag was given. It has no other routes, whatever
    /// `--admin` has: it is often open to other hosts.
    failure open_for_monitors(server_process& process, boost::asio::any_io_executor const& executor,
                              std::function<node_status()> const& status,
                              std::function<std::string()> more) {
        auto const metrics = [&process, status, more = std::move(more)] {
            return to_prometheus(process.records.numbers, status()) + (more ? more() : "");
        };
        return open_for_monitors(process, executor, {metrics, [status](bool for_clients) {
                                                         return why_probe_fails(status(),
                                                                                for_clients);
                                                     }});
    }
    /// The same with any answers. `why_unfit` is called only while the process serves.
    failure open_for_monitors(server_process& process, boost::asio::any_io_executor const& executor,
                              monitor_answers answers) {
        auto const& address = process.options().metrics;
        if (address.empty()) return {};
        answers.why_unfit = [&process, why = std::move(answers.why_unfit)](bool for_clients) {
            auto const& stopped = process.why_stopped();
            return stopped.empty() ? why(for_clients) : stopped;
        };
        answers.metrics = [&process, others = std::move(answers.metrics)] {
            observers::exposition out;
            put_reload_failing(out, !process.files.error().empty());
            return others() + out.take();
        };
        auto bad = open_metrics_port(executor, "--metrics", address, std::move(answers), monitors_);
        if (!bad) process.log().info("metrics at http://" + monitors_.address + "/metrics");
        return bad;
    }

private:
    opened_port monitors_;
};

}  // namespace quorate::inline v1::service

#endif
