// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_LOCAL_USER_HPP
#define QUORATE_SERVICE_DETAIL_PORT_LOCAL_USER_HPP

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>

#ifdef __linux__
#include <sys/socket.h>
#include <unistd.h>
#endif

/// Finds out which user of this host has opened a connection (rule: only-the-owner-administers).
namespace quorate::inline v1::service {

struct connection_ends {
    boost::asio::ip::tcp::endpoint client{};
    boost::asio::ip::tcp::endpoint server{};
};

template <class Socket>
connection_ends ends_of(Socket const& accepted) {
    boost::system::error_code ignored;
    return {accepted.remote_endpoint(ignored), accepted.local_endpoint(ignored)};
}

enum class local_user : std::uint8_t {
    unknown,  ///< the client is elsewhere or has closed its socket, or the system does not tell
    other,
    owner,  ///< the user of this process, or root
};

#ifdef __linux__

/// The binary interface of sock_diag(7). The kernel's headers would give every program macros.
namespace socket_diagnosis {

struct message_head {  // nlmsghdr
    std::uint32_t bytes = 0;
    std::uint16_t type = 20;  // SOCK_DIAG_BY_FAMILY
    std::uint16_t flags = 1;  // NLM_F_REQUEST
    std::array<std::uint32_t, 2> unused{};
};
struct socket_id {  // inet_diag_sockid; addresses and ports are in network order
    std::uint16_t local_port = 0;
    std::uint16_t remote_port = 0;
    std::array<unsigned char, 16> local{};
    std::array<unsigned char, 16> remote{};
    std::uint32_t device = 0;
    std::array<std::uint32_t, 2> cookie{~0U, ~0U};  // any
};
struct request {  // inet_diag_req_v2
    message_head head{sizeof(request)};
    std::uint8_t family = 0;
    std::uint8_t protocol = IPPROTO_TCP;
    std::uint16_t extensions = 0;
    std::uint32_t states = ~0U;
    socket_id id{};
};
struct reply {  // inet_diag_msg
    message_head head{};
    std::uint32_t state = 0;
    socket_id id{};
    std::array<std::uint32_t, 3> unused{};
    std::uint32_t user = 0;
    std::uint32_t inode = 0;
};
static_assert(sizeof(request) == 72 && sizeof(reply) == 88);

inline std::array<unsigned char, 16> bytes_of(boost::asio::ip::address const& a) {
    if (a.is_v6()) return a.to_v6().to_bytes();
    std::array<unsigned char, 16> bytes{};
    std::memcpy(bytes.data(), a.to_v4().to_bytes().data(), 4);
    return bytes;
}

/// The kernel replies within the call that sends the request.
inline std::optional<reply> ask(request const& r) {
    constexpr int protocol = 4;  // NETLINK_SOCK_DIAG
    int const kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, protocol);
    if (kernel < 0) return std::nullopt;
    reply found;
    bool const is_whole =
        ::send(kernel, &r, sizeof r, 0) == ssize_t{sizeof r} &&
        ::recv(kernel, &found, sizeof found, MSG_DONTWAIT) == ssize_t{sizeof found};
    ::close(kernel);
    return is_whole && found.head.type == r.head.type ? std::optional{found} : std::nullopt;
}

}  // namespace socket_diagnosis

/// Makes four system calls, none of which blocks.
inline local_user user_of(connection_ends const& ends) {
    namespace kernel = socket_diagnosis;
    kernel::request const r{
        .family = static_cast<std::uint8_t>(ends.client.protocol().family()),
        .id = {htons(ends.client.port()), htons(ends.server.port()),
               kernel::bytes_of(ends.client.address()), kernel::bytes_of(ends.server.address())}};
    auto const found = kernel::ask(r);
    // A closed socket has no inode, and seems to be root's. If there is no such connection at all,
    // the kernel reports a socket that listens on the client's port.
    if (!found || found->inode == 0 || found->id.remote_port != r.id.remote_port)
        return local_user::unknown;
    return found->user == 0 || found->user == ::geteuid() ? local_user::owner : local_user::other;
}

#else

inline local_user user_of(connection_ends const&) { return local_user::unknown; }

#endif

/// Why this user may not administer a server that asks for no credentials; empty for the owner.
/// `login_flag` would make the server ask for them.
inline std::string refuse_local_user(local_user who, std::string const& login_flag) {
    if (who == local_user::owner) return "";
    return "without " + login_flag + ", only the server's own user and root may do this" +
           (who == local_user::other ? ": run the command as one of them, or"
                                     : ", and this client's user is unknown, because it is on "
                                       "another host or the server "
                                       "cannot use Linux's AF_NETLINK:") +
           " start the server with " + login_flag +
           ", or with --trust-network if you trust everybody who can reach it";
}

}  // namespace quorate::inline v1::service

#endif
