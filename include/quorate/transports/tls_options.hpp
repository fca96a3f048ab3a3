// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TLS_OPTIONS_HPP
#define QUORATE_TRANSPORTS_TLS_OPTIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <quorate/transports/tls_credentials.hpp>

namespace quorate::inline v1::transports {

/// Which connections a node makes and takes. With `both` in between, a cluster goes from `plain` to
/// `only` one node at a time, without a stop (doc/tls_howto.md).
enum class tls_mode : std::uint8_t {
    plain,  ///< all without TLS
    both,   ///< with TLS where the other side has it; anybody may still come without
    only,   ///< with TLS alone
};

/// The options of the TLS transport: those of TCP, and who is who.
struct tls_options : tcp_options {
    tls_mode mode = tls_mode::only;
    /// This node's certificate and the authorities that it trusts. Keep a copy, and `load` it when
    /// the files are new ones. Not needed for `plain`.
    tls_credentials credentials{};
    /// Which node a certificate is of. Default: one that has the URI "quorate://any/ID", or
    /// "quorate://CLUSTER/ID", among its names.
    tls_names names = &names_node;

    /// Whether the transport listens for connections without TLS.
    bool opens_plain_port() const { return mode != tls_mode::only; }
};

/// Names the option that is out of its bounds, or succeeds. Reads the files of the credentials,
/// unless they are loaded.
inline failure validate(tls_options const& o) {
    if (auto bad = validate(static_cast<tcp_options const&>(o))) return bad;
    if (!o.names)
        return {errc::option_invalid,
                "names: must not be null; keep the default of this TLS option"};
    if (o.mode == tls_mode::plain || o.credentials.version() != 0) return {};
    return tls_credentials{o.credentials}.load();
}

}  // namespace quorate::inline v1::transports

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
