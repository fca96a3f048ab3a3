// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <sys/socket.h>
#include <sys/un.h>
#include "unix_policies.hpp"

// The peer's address is the name of its socket file. This connect ends at once.
void unix_dial::operator()(std::string const& peer,
                           quorate::transports::dial_done const& done) const {
    sockaddr_un to{};
    to.sun_family = AF_UNIX;
    peer.copy(to.sun_path, sizeof to.sun_path - 1);
    int const fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd >= 0 && connect(fd, reinterpret_cast<sockaddr*>(&to), sizeof to) == 0) done({}, fd);
    else done({errno, std::generic_category()}, fd);
}
