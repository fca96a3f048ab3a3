// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TLS_HPP
#define QUORATE_TRANSPORTS_TLS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/transports/detail/tcp_endpoint.hpp>
#include <quorate/transports/detail/tcp_listener.hpp>
#include <quorate/transports/detail/tls_stream.hpp>
#include <quorate/transports/detail/tls_watch.hpp>
#include <quorate/transports/tls_options.hpp>

namespace quorate::inline v1::transports {

/// The transport over TCP with TLS 1.3 (doc/tls_howto.md). It is that of tcp.hpp, but each side
/// proves by a certificate which node it is, and nobody else can read or change what is sent.
/// Whoever has no valid certificate is refused before it has said or heard anything of the cluster.
///
/// It needs OpenSSL 3: link `ssl` and `crypto`.
struct tls {
    using options = tls_options;

    template <class Executor, class Receiver>
    using endpoint = tcp_endpoint<tls, Executor, Receiver>;

    template <class Executor, class Socket = socket_on<Executor>>
    using stream = tls_stream<Executor, Socket>;

    template <class State>
    using listener = tcp_listener<State>;
    using dial_target = boost::asio::ip::tcp::endpoint;

    template <class State>
    using watch = tls_watch<State>;
};

}  // namespace quorate::inline v1::transports

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
