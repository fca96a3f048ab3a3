// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PORTS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PORTS_HPP

#include <boost/asio/any_io_executor.hpp>
#include <cstddef>
#include <functional>
#include <quorate/failure.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/service/detail/admin/opened_port.hpp>
#include <string>

/// Declares the functions that open the HTTP ports. They are templates only so that a program can
/// compile them once, in service/src.hpp, and its other files need neither Beast nor Boost.JSON.
namespace quorate::inline v1::service {

/// Gives the service layer the port of an `admin_server`.
struct port_access {
    template <class Server>
    static opened_port const& of(Server const& s) {
        return s.port_;
    }
};

struct host_handle;
struct port_setup;

/// See `admin_server`. Defined in admin_service.hpp, and for a host in host_desk.hpp.
template <class = void>
failure open_admin_port(port_setup const& setup, admin_options options, opened_port& out);
template <class = void>
failure open_admin_port(node_handle const& node, admin_options options, opened_port& out);
template <class = void>
failure open_admin_port(host_handle const& host, admin_options options, opened_port& out);

/// Calls `open_port()`, which sets `port` and may move from `options`. Then announces the port's
/// address and the program's version to the owner's peers. After an error, the port is closed.
template <class Options, class OpenPort>
failure open_and_announce(owner_handle const& owner, Options const& options, bool serves_clients,
                          opened_port const& port, OpenPort open_port) {
    auto address = options.advertise;
    if (!address.empty() && !is_dialable(address))
        return {errc::address_invalid, std::string{"the advertised "} +
                                           (serves_clients ? "client" : "admin") +
                                           " address: " + refuse_member_address(address)};
    auto const version = options.version;
    if (auto bad = announcements::validate_version(version)) return bad;
    if (auto bad = open_port()) return bad;
    if (address.empty()) address = port.address;
    auto bad = serves_clients ? owner.announce(&announced_addresses::client, address) : failure{};
    if (!bad) bad = owner.announce(&announced_addresses::admin, address);
    // Without a version, this keeps the one that another server of the program has set.
    if (!bad && !version.empty()) bad = owner.announce(&announced_addresses::version, version);
    if (bad) port.close();
    return bad;
}

/// Called on a strand of the port's executor, until the port is closed.
struct monitor_answers {
    std::function<std::string()> metrics;                    ///< in the text format of Prometheus
    std::function<std::string(bool for_clients)> why_unfit;  ///< see `why_probe_fails`
};

inline constexpr std::size_t monitor_connections_max = 16;

/// Opens a port with only /metrics and probes, at the "host:port" that `option` gave. A connection
/// gets one answer, to a request of at most 4 KiB that is complete within five seconds. Errors:
/// address_invalid, address_in_use. Defined in metrics_port.hpp.
template <class = void>
failure open_metrics_port(boost::asio::any_io_executor const& executor, std::string const& option,
                          std::string const& address, monitor_answers answers, opened_port& out);

}  // namespace quorate::inline v1::service

#endif
