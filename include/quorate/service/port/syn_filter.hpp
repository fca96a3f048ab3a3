// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PORT_SYN_FILTER_HPP
#define QUORATE_SERVICE_PORT_SYN_FILTER_HPP

#include <array>
#include <cstdint>
#ifdef __linux__
#include <sys/socket.h>
#endif

namespace quorate::inline v1::service {

/// Makes a listening socket ignore new connections, but complete the handshakes in progress.
/// Closing it would reset those, and their clients could not tell whether a request had arrived. An
/// ignored client tries again after a second, and is refused then. Does nothing except on Linux.
template <class Acceptor>
void ignore_new_connections([[maybe_unused]] Acceptor& acceptor) {
#if defined(__linux__) && defined(SO_ATTACH_FILTER)
    // The layouts of <linux/filter.h>, whose macros would conflict with those of libpcap.
    struct instruction {
        std::uint16_t code;
        std::uint8_t skip_if_true, skip_if_false;
        std::uint32_t operand;
    };
    std::array<instruction, 4> const code{{{0x30, 0, 0, 13},     // load the flags of TCP
                                           {0x45, 0, 1, 2},      // if SYN is set
                                           {0x06, 0, 0, 0},      // drop the packet
                                           {0x06, 0, 0, ~0U}}};  // else keep all of it
    struct {
        std::uint16_t size;
        instruction const* first;
    } const program{4, code.data()};
    ::setsockopt(acceptor.native_handle(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof(program));
#endif
}

}  // namespace quorate::inline v1::service

#endif
