// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_SOCKET_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_SOCKET_HPP

#include <algorithm>
#include <array>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/socket_base.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/time.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/bound_handler.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <string>
#include <utility>
#include <vector>

#if defined(__linux__) || defined(__APPLE__)
#include <netinet/tcp.h>
#include <sys/socket.h>
#endif

/// What both directions of a TCP connection do with a socket.
namespace quorate::inline v1::transports {

template <class Executor>
using socket_on = boost::asio::basic_stream_socket<boost::asio::ip::tcp, Executor>;

/// The address of a numeric host or of "localhost"; nothing for a name that must be looked up.
inline std::optional<boost::asio::ip::tcp::endpoint> numeric_endpoint(host_and_port const& a) {
    boost::system::error_code ec;
    auto const host =
        boost::asio::ip::make_address(a.host == "localhost" ? "127.0.0.1" : a.host, ec);
    if (ec) return std::nullopt;
    return boost::asio::ip::tcp::endpoint{host, a.port};
}

inline std::string to_text(host_and_port const& a) {
    bool const is_v6 = a.host.find(':') != std::string::npos;
    return codecs::concat({is_v6 ? "[" : "", a.host, is_v6 ? "]:" : ":", a.port});
}
inline std::string to_text(boost::asio::ip::tcp::endpoint const& e) {
    return to_text(host_and_port{e.address().to_string(), e.port()});
}

/// From which machine somebody comes. One may have all IPv6 addresses of its network, which is half
/// of the address.
inline boost::asio::ip::address machine_of(boost::asio::ip::address const& a) {
    if (!a.is_v6() || a.to_v6().is_v4_mapped()) return a;
    auto bytes = a.to_v6().to_bytes();
    std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t{0});
    return boost::asio::ip::address_v6{bytes};
}

/// Whether a port must be asked for with `reuse_address` while old connections linger on it. On
/// Windows that is never needed, and would let two processes listen on one port.
#ifdef _WIN32
inline constexpr bool lingering_holds_port = false;
#else
inline constexpr bool lingering_holds_port = true;
#endif

/// Sets the options of a connection. Small messages then leave at once, and few bytes wait in the
/// system, where nothing can pass them (rule: control-passes-bulk). A peer whose machine lost
/// power is noticed: where we only receive, by the system's keep-alive, which begins after
/// `stall_timeout` without a byte, and where we send, by data that is not acknowledged for that
/// time. Otherwise such a connection would seem to be up for ever.
template <class Socket>
void tune(Socket& socket, duration stall_timeout) {
    boost::system::error_code ignored;
    socket.set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
    socket.set_option(boost::asio::socket_base::keep_alive{true}, ignored);
    [[maybe_unused]] auto const set = [&](int option, int value) {
        ::setsockopt(socket.native_handle(), IPPROTO_TCP, option,
                     reinterpret_cast<char const*>(&value), sizeof(value));
    };
    auto const ms = static_cast<int>(std::min<std::int64_t>(
        std::chrono::duration_cast<std::chrono::milliseconds>(stall_timeout).count(), INT32_MAX));
    [[maybe_unused]] int const seconds = std::clamp(ms / 1000, 1, 32767);
    // Linux ends at the time above, whatever the number of probes is.
#if defined(__linux__)
    set(TCP_USER_TIMEOUT, ms);
    set(TCP_KEEPIDLE, seconds);
    set(TCP_KEEPINTVL, 1);
    set(TCP_NOTSENT_LOWAT, 128 << 10);
#elif defined(__APPLE__)
    set(TCP_RXT_CONNDROPTIME, seconds);
    set(TCP_KEEPALIVE, seconds);
    set(TCP_KEEPINTVL, 1);
    set(TCP_KEEPCNT, 3);
    set(TCP_NOTSENT_LOWAT, 128 << 10);
#elif defined(_WIN32)  // which has no bound for what waits unsent
    set(TCP_MAXRT, seconds);
    set(TCP_KEEPIDLE, seconds);
    set(TCP_KEEPINTVL, 1);
    set(TCP_KEEPCNT, 3);
#endif
}

/// The least round-trip time that the system has measured on a connection, at the cost of one
/// system call. It is empty where the system does not tell it, which only Linux does.
///
/// The smoothed time would be of no use here: a connection has one direction, so no answer carries
/// the acknowledgement, and the other side may hold it back for 40 ms.
template <class Socket>
std::optional<duration> least_round_trip([[maybe_unused]] Socket& socket) {
#if defined(__linux__)
    // The tcp_info of glibc ends before tcpi_min_rtt, and the kernel's header cannot be included
    // beside that of glibc. The kernel only ever appends to the structure, so the offset holds.
    constexpr std::size_t min_rtt_offset = 148;
    std::array<std::uint32_t, min_rtt_offset / sizeof(std::uint32_t) + 1> info{};
    ::socklen_t size = sizeof(info);
    bool const is_told =
        ::getsockopt(socket.native_handle(), IPPROTO_TCP, TCP_INFO, info.data(), &size) == 0;
    constexpr std::uint32_t not_measured = 0xFFFF'FFFF;
    // Linux measures at least 1 microsecond. gVisor never fills the field, and leaves it 0.
    if (is_told && size == sizeof(info) && info.back() != not_measured && info.back() != 0)
        return std::chrono::microseconds{info.back()};
#endif
    return std::nullopt;
}

// What sockets and timers give their handlers.
using socket_error = boost::system::error_code;
using on_time = bound_handler<socket_error>;  ///< also of a connection that was dialled
using on_bytes = bound_handler<socket_error, std::size_t>;
using on_handshake = bound_handler<errc>;

/// Reads one handshake message into `into`, and not a byte more, since a frame may follow it. Then
/// it calls handler(errc) with `ok`, with what is wrong with the header, with frame_corrupt if the
/// connection ended inside the message, or with not_running if it ended before the first byte. The
/// socket and the buffer must live as long as the handler does.
template <class Socket, class Handler>
void async_read_handshake(Socket& socket, std::vector<std::byte>& into, Handler handler) {
    into.resize(handshake_header_size);
    boost::asio::async_read(
        socket, boost::asio::buffer(into),
        [&socket, &into, handler = std::move(handler)](boost::system::error_code const& ec,
                                                       std::size_t read) mutable {
            if (ec) return handler(read == 0 ? errc::not_running : errc::frame_corrupt);
            auto const [size, code] = handshake_size(into);
            if (code != errc::ok) return handler(code);
            into.resize(handshake_header_size + size);
            boost::asio::async_read(
                socket, boost::asio::buffer(into.data() + handshake_header_size, size),
                [handler = std::move(handler)](boost::system::error_code const& error,
                                               std::size_t) mutable {
                    handler(error ? errc::frame_corrupt : errc::ok);
                });
        });
}

}  // namespace quorate::inline v1::transports

#endif
