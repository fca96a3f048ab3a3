// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_SUPPLIED_HPP
#define QUORATE_TRANSPORTS_SUPPLIED_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#ifndef _WIN32

#include <quorate/transports/detail/supplied_socket.hpp>
#include <quorate/transports/supplied_inbox.hpp>
#include <quorate/transports/tcp.hpp>
#include <string>
#include <type_traits>

namespace quorate::inline v1::transports {

/// The transport over connections that the program dials and accepts itself
/// (doc/own_policies.md). It opens no port and resolves no name. Otherwise it works as
/// `Protocol`, which is `tcp` or `tls`, and sends the same bytes. It needs POSIX.
///
/// `Dial` is a copyable, default-constructible function object. `dial(address, done)` starts to
/// connect to a peer at "host:port". It is called on the node's strand, and must neither block nor
/// throw. The node repeats failed attempts.
///
/// `options.transport.advertise` has the form "host:port", but only `dial` interprets it. Copies of
/// `inbox` refer to the same inbox, so give each node its own; a restarted node can have the same
/// one. Rolling upgrades, the autopilot, fast failover and hosts work as over TCP.
///
/// - `done` takes a connected TCP or Unix stream socket, or a std::error_code and -1. It and
///   `inbox.adopt_connection` own the descriptor, even if they fail. Any thread may call them, even
///   after the node was destroyed. If your library cannot release a descriptor, as libuv cannot,
///   pass a `dup`, and close the original without `shutdown`.
/// - An attempt also fails after `handshake_timeout`. The node cannot cancel your attempt, so give
///   that a timeout too.
/// - A follower that has lost its leader campaigns early if you report `connection_refused` or
///   `connection_reset`, or if the connection ends before the peer's first byte. Report a local
///   error or a timeout with another code. A mistake can cause a needless election, but cannot lose
///   data.
/// - To share a port without a preamble, recognize a connection by its first seven bytes,
///   "quorate", or by its TLS handshake. Pass on all that you have read. Such a node also works
///   with peers that use `tcp`.
template <class Dial, class Protocol = tcp>
struct supplied {
    static_assert(std::is_invocable_v<Dial const&, std::string const&, dial_done>,
                  "supplied: the first argument needs void operator()(std::string const& address, "
                  "dial_done) const");

    /// `listen` is ignored. A start fails with option_invalid without `advertise` or with a null
    /// `dial`, and with address_in_use if another running node has the inbox.
    struct options : Protocol::options {
        Dial dial{};
        connection_inbox inbox{};  ///< keep a copy, and pass it the connections of peers

        /// False, because the program decides whose connections the node gets.
        bool opens_plain_port() const { return false; }
    };

    template <class Executor, class Receiver>
    using endpoint = tcp_endpoint<supplied, Executor, Receiver>;

    template <class Executor>
    using stream = typename Protocol::template stream<Executor, supplied_socket<Executor, Dial>>;

    template <class State>
    using listener = supplied_listener<State>;
    using dial_target = host_and_port;

    template <class State>
    using watch = typename Protocol::template watch<State>;
};

}  // namespace quorate::inline v1::transports

#endif
// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
