// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_WITH_TLS_HPP
#define QUORATE_WITH_TLS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <memory>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/tls_functions.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <quorate/transports/detail/tls_watch.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <span>
#include <string>
#include <utility>

namespace quorate::inline v1 {

/// TLS for the port of a `server` or an `admin_server`. It needs OpenSSL 3:
///
///     .tls = quorate::with_tls{"server.crt", "server.key"}
struct with_tls : service::any_tls {
    /// The files are in PEM, and are read when the server is constructed or reloaded. With
    /// `authorities`, every client must show a certificate that one of them has signed.
    with_tls(std::string certificate_file, std::string key, std::string authorities = {}) {
        verifies_clients = !authorities.empty();
        files = {certificate_file, key, authorities};
        transports::tls_credentials credentials{
            {std::move(certificate_file), std::move(key), std::move(authorities), false}};
        load = [credentials]() mutable { return credentials.load(); };
        reload = [credentials](std::span<std::string const> hosts) mutable {
            return credentials.load_for_clients(hosts);
        };
        begin_session = [credentials] { return make_session(credentials); };
        certificate = [credentials] { return service::expiry_of(credentials); };
    }

private:
    static std::unique_ptr<service::any_tls_session> make_session(
        transports::tls_credentials const& credentials) {
        auto const s = std::make_shared<transports::tls_session>(credentials.now());
        auto session = std::make_unique<service::any_tls_session>(service::functions_of(s));
        session->client_names = [s] { return s->peer_names(); };
        session->is_still_trusted = [s, credentials] { return !s->recheck(credentials.now()); };
        return session;
    }
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
