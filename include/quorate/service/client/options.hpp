// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CLIENT_OPTIONS_HPP
#define QUORATE_SERVICE_CLIENT_OPTIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/detail/earlier_answers.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/service/detail/client/trust.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

/// The client's side of one connection with TLS.
struct any_client_tls_session : any_tls_session {
    std::function<failure()> why;  ///< it is over; nothing if the connection was only closed
};

/// The TLS of a client, which client_tls.hpp fills; a default-constructed value means plain text.
struct any_client_tls {
    failure problem{};  ///< of its files
    /// The session verifies that the server's certificate names this host.
    std::function<std::unique_ptr<any_client_tls_session>(std::string const& host)> begin_session{};

    explicit operator bool() const { return static_cast<bool>(begin_session); }
};

}  // namespace quorate::inline v1::service

namespace quorate::inline v1 {

/// The options of a `client` (doc/client.md). Only `servers` is required. The clients of its groups
/// have the same options, and each has the limits for itself.
struct client_options {
    /// The client addresses of one or more members or hosts, as host:port. The others are learned.
    /// They are tried in order. The client moves on when an address fails, or has not answered for
    /// 250 ms, and retries a failed address within a second.
    std::vector<std::string> servers{};
    /// A token from the servers' access file, if they have one.
    std::string token{};
    /// A `quorate::client_tls` (client_tls.hpp). The default is plain text.
    service::any_client_tls tls{};
    /// Without TLS, a client with a token takes only loopback addresses as `servers`, and uses no
    /// learned ones. This lets the token go anywhere in plain text.
    bool trust_network = false;

    /// The time that a write or read may take, unless the call gives another.
    retries::time_limit timeout = std::chrono::seconds{30};
    /// A connection ends if nothing arrives for this long after a ping.
    retries::time_limit silence = std::chrono::seconds{2};
    /// The time for looking up a name, connecting, TLS and the server's first answer.
    retries::time_limit connect_timeout = std::chrono::seconds{5};

    /// Writes use a session if the servers have sessions. Without one, a write whose outcome is
    /// unknown is not repeated, and a rejected write may be overtaken by later ones in flight.
    bool use_sessions = true;
    /// From 1 to 1,024. Further writes wait in the client.
    std::uint32_t writes_in_flight = machines::window_limits::writes;
    /// A call fails with queue_full while this many are pending. From 1 to 2^24.
    /// Of the 1,023 calls that a connection carries at once, at most 512 are reads of one client.
    /// With `read_nearby`, nearby reads and other reads each get half of those.
    std::size_t calls_max = 65'536;
    /// Likewise for the encoded commands and queries of pending calls. From 1 byte to 1 GiB.
    std::size_t queued_bytes_max = 64U << 20U;
    /// A larger encoded result or answer is discarded.
    std::size_t answer_bytes_max = 64U << 20U;

    /// Watches, and reads with `within` or `at_least`, go to the ready member with the shortest
    /// round trip instead of the leader. The client then keeps a connection to each member.
    ///
    /// It times its pings to the members that it may use, and moves to another only if that saves a
    /// fifth of the round trip, plus 0.2 ms. The member consults the leader once per `within`
    /// period, and at the start of each watch. If the nearest member
    /// - is unreachable or not ready, the client uses the next nearest until it is back;
    /// - rejects a call for now, or is late with a read, the client repeats the read at the leader,
    ///   and avoids the member for 2 s. That time doubles, up to a minute, while the member keeps
    ///   failing. A read is late after 250 ms plus three round trips to the leader;
    /// - has too many watches, or refuses a query, as an older program may, the client repeats that
    ///   call at the leader.
    bool read_nearby = false;
    /// The client moves to a restored or recovered copy of its cluster, once it finds that copy and
    /// not the cluster itself. It cannot tell a test copy from a real restore, so set this only if
    /// no test copy can be at its addresses. Otherwise it uses no other cluster than its first.
    ///
    /// It moves once the copy is ready at an address in `servers`, and the old cluster is at no
    /// address. A group's client moves once no reachable host has the old group, so keep test
    /// copies away from every host that it knows. Writes that were sent fail with
    /// `outcome_unknown`, other calls continue, and `seen()` starts over with the new cluster ID.
    /// The client never moves back, nor from one restore of a cluster to another. Its calls then
    /// fail; create a new client.
    bool follows_restores = false;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::service {

/// Names the option that cannot be used, or succeeds. Pure.
inline failure check_client_options(client_options const& o) {
    auto const outside = [](char const* name, std::size_t value, std::size_t most) -> failure {
        if (1 <= value && value <= most) return {};
        return {errc::option_invalid, codecs::concat({name, ": must be from 1 to ", most})};
    };
    if (o.servers.empty())
        return {errc::option_invalid, "servers: give the client address of at least one member"};
    for (auto const& text : o.servers) {
        if (auto bad = refuse_address("servers", text); !bad.empty())
            return {errc::address_invalid, std::move(bad)};
        if (parse_strict_address(text)->port == 0)
            return {errc::address_invalid,
                    "servers: " + in_quotes(text) + " has port 0; give the server's client port"};
    }
    // The token becomes part of an HTTP request, and no message may show it.
    for (char const c : o.token)
        if (c < '!' || '~' < c)
            return {errc::option_invalid,
                    "token: must be one word of ASCII; remove blanks and line ends"};
    if (o.timeout.value <= duration{} || o.silence.value <= duration{} ||
        o.connect_timeout.value <= duration{})
        return {errc::option_invalid, "timeout, silence and connect_timeout: must be positive"};
    for (auto const& server : o.servers)
        if (!o.token.empty() && !may_send_credentials({server}, {bool{o.tls}, o.trust_network}))
            return {errc::option_invalid,
                    "token: it would travel to " + server +
                        " in plain text; set tls, or trust_network if you trust every host of "
                        "that network"};
    if (auto bad = outside("writes_in_flight", o.writes_in_flight, machines::window_limits::writes))
        return bad;
    if (auto bad = outside("calls_max", o.calls_max, 1U << 24U)) return bad;
    if (auto bad = outside("queued_bytes_max", o.queued_bytes_max, 1U << 30U)) return bad;
    return o.tls.problem;
}

}  // namespace quorate::inline v1::service

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
