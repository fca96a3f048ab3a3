// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_CERTIFICATE_METRICS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_CERTIFICATE_METRICS_HPP

#include <cstdint>
#include <quorate/certificate_status.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <string_view>

namespace quorate::inline v1::service {

/// The gauges of the certificate that a port presents. `port` is "client" or "admin".
inline void put_port_certificate(observers::exposition& out, std::string_view port,
                                 certificate_status const& now) {
    out.begin("gauge", "quorate_port_certificate_expiry_timestamp_seconds",
              "When the port's TLS certificate expires, in Unix time; 0 without TLS.");
    out.sample(static_cast<std::uint64_t>(now.expires), {{"port", port}});
    out.begin("gauge", "quorate_port_certificate_needs_renewal",
              "1 if the port's TLS certificate expires soon or has expired.");
    out.sample(!now.warning.empty(), {{"port", port}});
}

}  // namespace quorate::inline v1::service

#endif
