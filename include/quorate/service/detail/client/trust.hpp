// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_TRUST_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_TRUST_HPP

#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/service/detail/text/loopback.hpp>

namespace quorate::inline v1::service {

/// Why a client may send its token to another host, or to an address that its user did not give.
struct client_trust {
    /// It uses TLS, and verifies the server's certificate and host name.
    bool verifies_tls = false;
    /// The user has allowed credentials to go anywhere in plain text.
    bool trusts_network = false;
};

/// Whether a token may be sent to this address. A learned address is what some node announced, and
/// any program may listen there (rule: credentials-need-trust). Pure.
inline bool may_send_credentials(server_address const& to, client_trust trust) {
    return (!to.is_learned() && is_loopback(to.text)) || trust.verifies_tls || trust.trusts_network;
}

}  // namespace quorate::inline v1::service

#endif
