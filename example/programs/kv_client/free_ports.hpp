// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_FREE_PORTS_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_FREE_PORTS_HPP

#include <sys/socket.h>
#include <unistd.h>
#include <cstddef>
#include <cstdint>
#include <random>
#include <vector>
#include "tcp_socket.hpp"

namespace kv_client {

/// Ports on loopback for servers of this program's. As long as this lives, nobody else who asks so
/// gets one of them, also before such a server listens there. (It can listen because both have
/// SO_REUSEADDR. Whoever asks has not.)
///
/// Ports that the kernel gives to outgoing connections are left out: a node that dials a dead
/// neighbour could be given that neighbour's port, and even reach itself through it.
class free_ports {
public:
    explicit free_ports(std::size_t count) {
        std::random_device random;
        for (int tries = 0; numbers_.size() < count && tries < 10000; ++tries)
            try_to_hold(static_cast<std::uint16_t>(20000 + random() % 9000));
    }
    free_ports(free_ports const&) = delete;
    free_ports& operator=(free_ports const&) = delete;
    ~free_ports() {
        for (int fd : held_) ::close(fd);
    }

    std::size_t size() const { return numbers_.size(); }
    std::uint16_t operator[](std::size_t i) const { return numbers_.at(i); }
    auto begin() const { return numbers_.begin(); }
    auto end() const { return numbers_.end(); }

private:
    void try_to_hold(std::uint16_t port) {
        int const fd = tcp_socket(AF_INET);
        auto const address = loopback_address(port);
        if (::bind(fd, reinterpret_cast<sockaddr const*>(&address), sizeof(address)) != 0) {
            ::close(fd);
            return;
        }
        int const on = 1;
        ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
        held_.push_back(fd);
        numbers_.push_back(port);
    }

    std::vector<std::uint16_t> numbers_;
    std::vector<int> held_;
};

}  // namespace kv_client

#endif
