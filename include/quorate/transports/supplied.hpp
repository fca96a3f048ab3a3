// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_SUPPLIED_HPP
#define QUORATE_TRANSPORTS_SUPPLIED_HPP

#ifndef _WIN32

#include <quorate/transports/supplied_inbox.hpp>
#include <quorate/transports/supplied_socket.hpp>
#include <quorate/transports/tcp.hpp>

namespace quorate::inline v1::transports {

/// The transport over connections that the program dials and accepts itself
/// (doc/own_connections.md). It opens no port and resolves no name. Otherwise it works as
/// `Protocol`, which is `tcp` or `tls`, and sends the same bytes. It needs POSIX.
template <class Protocol = tcp>
struct supplied {
    /// `listen` is ignored. A start fails with option_invalid without `advertise` or `dial`,
    /// and with address_in_use if another running node has the inbox.
    struct options : Protocol::options {
        dial_function dial{};
        connection_inbox inbox{};  ///< keep a copy, and pass it the connections of peers
    };

    template <class Executor, class Receiver>
    using endpoint = tcp_endpoint<supplied, Executor, Receiver>;

    template <class Executor>
    using stream = typename Protocol::template stream<Executor, supplied_socket<Executor>>;

    template <class State>
    using listener = supplied_listener<State>;
    using dial_target = host_and_port;

    template <class State>
    using watch = typename Protocol::template watch<State>;
};

}  // namespace quorate::inline v1::transports

#endif
#endif
