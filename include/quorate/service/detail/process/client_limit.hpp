// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_CLIENT_LIMIT_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_CLIENT_LIMIT_HPP

#include <cstddef>
#include <quorate/quorum_system.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/http/limits.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <string>
#ifndef _WIN32
#include <sys/resource.h>
#endif

/// The limit of connected clients. Each takes a file descriptor, as do the log and the peers. If
/// clients could take them all, idle ones could keep a node from writing its log (Z71).
namespace quorate::inline v1::service {

/// The descriptors that clients must leave: for connections with peers in both directions, monitors
/// and operators, and for files and timers. `own` is what the program needs in addition.
inline std::size_t reserved_descriptors(process_options const& o, std::size_t own) {
    auto const for_admin = o.admin.empty() ? 0 : http_limits{}.connections_max;
    return transports::tcp_options{}.accepted_max + 2 * quorum_members_max +
           monitor_connections_max + for_admin + own + 32;
}

/// What the links between this many hosts take at each of them: a connection for messages and one
/// for snapshots, in both directions.
constexpr std::size_t link_descriptors(std::size_t hosts) { return 4 * hosts; }

/// How many descriptors this process may have open; 0 if the system does not report it. Windows has
/// no such limit for sockets, so there it is 65,536.
inline std::size_t open_files_limit() {
#ifdef _WIN32
    return 65'536;
#else
    ::rlimit files{};
    return ::getrlimit(RLIMIT_NOFILE, &files) == 0 ? static_cast<std::size_t>(files.rlim_cur) : 0;
#endif
}

/// Raises that limit by `more`, or as far as the system allows.
inline void raise_open_files_limit([[maybe_unused]] std::size_t more = ~std::size_t{0}) {
#ifndef _WIN32
    ::rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
    files.rlim_cur =
        more < files.rlim_max - files.rlim_cur ? files.rlim_cur + more : files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
#endif
}

/// Sets `bound` to `wish`, or for 0 to as many clients as `all` descriptors allow. If there are
/// few, clients get half. Returns one line that says what is wrong, or an empty string.
inline std::string limit_clients(std::size_t wish, std::size_t all, std::size_t reserved,
                                 std::size_t& bound, std::string const& option = "--maxclients") {
    if (all == 0)
        return "cannot read the limit of open files (ulimit -n): allow the system call getrlimit";
    bound = all < 2 * reserved ? all / 2 : all - reserved;
    if (wish > bound)
        return option + " " + std::to_string(wish) + ": at most " + std::to_string(bound) +
               " connections are possible, because this process may open " + std::to_string(all) +
               " files; lower the value, or raise ulimit -n";
    if (wish != 0) bound = wish;
    return "";
}

}  // namespace quorate::inline v1::service

#endif
