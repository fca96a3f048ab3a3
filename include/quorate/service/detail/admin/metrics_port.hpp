// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_METRICS_PORT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_METRICS_PORT_HPP

#include <boost/asio/any_io_executor.hpp>
#include <chrono>
#include <memory>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/monitor_routes.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/http/port.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

template <class>
failure open_metrics_port(boost::asio::any_io_executor const& executor, std::string const& option,
                          std::string const& address, monitor_answers answers, opened_port& out) {
    using namespace std::chrono_literals;
    endpoints found;
    if (auto bad = resolve_for_listening(executor, option, address, found)) return bad;
    auto judge = [answers = std::move(answers)](http_head const& head, http_client const&) {
        return http_verdict{monitor_response(head, answers)};
    };
    port_executor const strand{executor};
    auto const port = std::make_shared<http_port>(
        strand,
        http_service{
            std::move(judge), {}, {monitor_connections_max, 4096, 0, 5s, 5s}, http_style::terse});
    if (auto bad = port->listen(found, address, "monitors")) return bad;
    post_job(strand, [port] { port->start(); });
    out = {port->address(), [strand, port] { post_job(strand, [port] { port->close(); }); },
           [](port_files) { return failure{}; }};
    return {};
}

}  // namespace quorate::inline v1::service

#endif
