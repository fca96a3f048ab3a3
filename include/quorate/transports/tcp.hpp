// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TCP_HPP
#define QUORATE_TRANSPORTS_TCP_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/transports/detail/tcp_endpoint.hpp>
#include <quorate/transports/detail/tcp_listener.hpp>
#include <quorate/transports/detail/tcp_stream.hpp>
#include <quorate/transports/tcp_options.hpp>

namespace quorate::inline v1::transports {

struct tls;

/// The transport over TCP (doc/contributing/formats/wire.md). Each node dials every peer that it
/// wants to send to. It sends only on connections that it dialled, and receives only on those that
/// it accepted. So two connections join a pair of nodes, and no rule has to say which of two
/// crossing ones survives. `on_lost` reports the end of either.
///
/// Nothing is encrypted, and peers are believed to be whom they say: tls.hpp has the transport for
/// networks that others can reach.
///
/// The transport owns no thread. Only a host name is looked up in one, which ends with the look-up
/// (name_lookup.hpp); numeric addresses and "localhost" need none. An endpoint must not outlive its
/// execution context, since the Asio objects in it must not. transport.hpp says what each call
/// means, and on which thread.
struct tcp {
    using options = tcp_options;

    template <class Executor, class Receiver>
    using endpoint = tcp_endpoint<tcp, Executor, Receiver>;

    template <class Executor, class Socket = socket_on<Executor>>
    using stream = tcp_stream<Executor, Socket>;

    template <class State>
    using listener = tcp_listener<State>;
    using dial_target = boost::asio::ip::tcp::endpoint;

    /// There is nothing to look after.
    template <class State>
    struct watch {
        explicit watch(State&) {}
        void begin() {}
        void close() {}
    };
};

}  // namespace quorate::inline v1::transports

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
