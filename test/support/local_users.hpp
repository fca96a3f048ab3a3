// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_LOCAL_USERS_HPP
#define QUORATE_TEST_SUPPORT_LOCAL_USERS_HPP

#ifdef __linux__
#include <linux/netlink.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

namespace quorate_test {

/// Whether a server can ask which user has connected. Only Linux answers, and not under qemu.
inline bool system_tells_local_users() {
#ifdef __linux__
    int const probe = ::socket(AF_NETLINK, SOCK_DGRAM, NETLINK_SOCK_DIAG);
    return 0 <= probe && ::close(probe) == 0;
#else
    return false;
#endif
}

}  // namespace quorate_test

#endif
