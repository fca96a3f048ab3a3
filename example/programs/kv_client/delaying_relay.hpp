// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_DELAYING_RELAY_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_DELAYING_RELAY_HPP

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include "tcp_socket.hpp"

namespace kv_client {

/// Stands for a distant network in front of a port on loopback. It delays the bytes to that port,
/// and returns the answers at once. When either side closes, the bytes in flight are lost.
struct delaying_relay {
    std::uint16_t port = 0;
    std::uint16_t target_port = 0;
    std::chrono::milliseconds delay{};

    /// Relays each connection on a thread of its own. Returns only if it cannot accept any.
    std::error_code run() const {
        int const listener = tcp_socket(AF_INET);
        int const on = 1;
        ::setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
        auto const address = loopback_address(port);
        bool listens =
            ::bind(listener, reinterpret_cast<sockaddr const*>(&address), sizeof(address)) == 0 &&
            ::listen(listener, SOMAXCONN) == 0;
        while (listens) {
            int const caller = ::accept(listener, nullptr, nullptr);
            if (caller >= 0) std::thread{&delaying_relay::serve, *this, caller}.detach();
            else listens = errno == EINTR || errno == ECONNABORTED;
        }
        std::error_code const error{errno, std::generic_category()};
        ::close(listener);
        return error;
    }

private:
    using clock = std::chrono::steady_clock;
    struct chunk {
        clock::time_point due;
        std::string bytes;
    };
    static constexpr std::size_t chunks_max = 4096;

    void serve(int caller) const {
        int const target = tcp_socket(AF_INET);
        int const on = 1;
        ::setsockopt(target, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
        auto const address = loopback_address(target_port);
        if (::connect(target, reinterpret_cast<sockaddr const*>(&address), sizeof(address)) == 0)
            copy(caller, target);
        ::close(target);
        ::close(caller);
    }

    /// Reads while earlier chunks wait, so that the delays of consecutive messages do not add up.
    void copy(int caller, int target) const {
        std::deque<chunk> in_flight;
        for (;;) {
            auto const now = clock::now();
            for (; !in_flight.empty() && in_flight.front().due <= now; in_flight.pop_front())
                if (!send(target, in_flight.front().bytes)) return;
            std::chrono::milliseconds wait{-1};
            if (!in_flight.empty())
                wait = std::chrono::ceil<std::chrono::milliseconds>(in_flight.front().due - now);
            int const source = in_flight.size() < chunks_max ? caller : -1;
            std::array<pollfd, 2> ends{{{source, POLLIN, 0}, {target, POLLIN, 0}}};
            if (::poll(ends.data(), 2, static_cast<int>(wait.count())) <= 0) continue;
            bool const is_answer = ends[1].revents != 0;
            auto bytes = receive(is_answer ? target : caller);
            if (bytes.empty()) return;
            if (!is_answer) in_flight.push_back({clock::now() + delay, std::move(bytes)});
            else if (!send(caller, bytes)) return;
        }
    }

    static bool send(int fd, std::string const& bytes) {
        return std::cmp_equal(::send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL), bytes.size());
    }
    /// Returns no bytes if the connection has ended.
    static std::string receive(int fd) {
        std::array<char, 16384> buffer{};
        auto const size = ::recv(fd, buffer.data(), buffer.size(), 0);
        return {buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0};
    }
};

}  // namespace kv_client

#endif
