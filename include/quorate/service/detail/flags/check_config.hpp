// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_CHECK_CONFIG_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_CHECK_CONFIG_HPP

#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/port/access.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/exposure.hpp>
#include <quorate/service/detail/process/node_setup.hpp>
#include <quorate/service/detail/process/peer_place.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>
#include <vector>

/// What `--check-config` checks beyond the settings themselves. The functions block, and return one
/// line that says what is wrong, or an empty string.
namespace quorate::inline v1::service {

/// `Credentials` is `transports::tls_credentials`. A server starts with an expired certificate, and
/// waits for its renewal, so that only adds to `warnings`.
template <class Credentials>
[[gnu::cold]] std::string check_certificates(process_options const& o,
                                             std::vector<std::string>* warnings = nullptr) {
    for (auto const& [name, files] : {std::pair{"--peer-tls", &o.peer_tls},
                                      {"--client-tls", &o.client_tls},
                                      {"--admin-tls", &o.admin_tls}}) {
        auto own = credentials_of<Credentials>(*files, files == &o.peer_tls);
        if (!own) continue;
        if (auto const bad = own.load()) return codecs::concat({name, ": ", bad.text});
        if (auto const warning = service::expiry_of(own).warning; warnings && !warning.empty())
            warnings->push_back(codecs::concat({name, ": ", warning}));
    }
    return "";
}

[[gnu::cold]] inline std::string check_access_file(process_options const& o) {
    access_list unused;
    auto const bad = o.access.empty() ? failure{} : read_access(o.access, unused);
    return bad ? "--access: " + bad.text : "";
}

/// Where a port would listen. A name that does not resolve here counts as every interface.
/// Precondition: the address is valid.
[[gnu::cold]] inline std::vector<boost::asio::ip::tcp::endpoint> likely_endpoints(
    std::string const& address) {
    auto const found = addresses_of_host(std::string{parse_strict_address(address).value().host});
    std::vector<boost::asio::ip::tcp::endpoint> all(found.empty() ? 1 : found.size());
    for (std::size_t i = 0; i < found.size(); ++i) all[i].address(found[i]);
    return all;
}

[[gnu::cold]] inline std::string check_peer_port(process_options const& o, bool has_tls,
                                                 std::string const& login_flag = "") {
    if (refuse_open_peer_port(o, o.peer, has_tls, login_flag).empty()) return "";
    auto const all = likely_endpoints(o.peer);
    bool const is_open = bool{check_exposure(o.peer, all, {}, "")};
    auto const port = parse_strict_address(o.peer).value().port;
    return refuse_open_peer_port(
        o, is_open ? o.peer : transports::to_text({all.front().address(), port}), has_tls,
        login_flag);
}

/// `name` is the flag of the port at `address`, which is empty if there is no such port.
[[gnu::cold]] inline std::string check_http_port(process_options const& o, char const* name,
                                                 std::string const& address,
                                                 certificate_files const& tls, bool has_tls) {
    if (address.empty()) return "";
    return check_exposure(address, likely_endpoints(address),
                          {!tls.certificate.empty(), !o.access.empty(), o.trust_network},
                          open_port_remedy(codecs::concat({name, "-tls and --access"}), has_tls))
        .text;
}

/// The files and the admin port of a program that has `--admin`.
template <class Credentials>
std::string check_admin_setup(process_options const& o,
                              std::vector<std::string>* warnings = nullptr) {
    auto error = check_certificates<Credentials>(o, warnings);
    if (error.empty()) error = check_access_file(o);
    return error.empty() ? check_http_port(o, "--admin", o.admin, o.admin_tls, true) : error;
}

/// The files and ports of `serve` or `serve_groups`. An open port is only a warning if the program
/// `may_allow` it: its `configure` is not called without a server. `Options` are those of its
/// node or host.
template <class Options, bool HasTls>
[[gnu::cold]] std::string check_service(process_options const& o, server_settings& settings,
                                        bool may_allow) {
    auto error = check_access_file(o);
    if constexpr (HasTls)
        if (error.empty())
            error = check_certificates<decltype(std::declval<Options>().transport.credentials)>(
                o, &settings.warnings);
    if (!error.empty()) return error;
    error = check_http_port(o, "--client", o.client, o.client_tls, HasTls);
    if (error.empty()) error = check_peer_port(o, HasTls);
    if (!error.empty() && may_allow) settings.warnings.push_back(std::exchange(error, ""));
    return error;
}

}  // namespace quorate::inline v1::service

#endif
