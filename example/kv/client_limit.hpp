// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_LIMIT_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_LIMIT_HPP

#include <sys/resource.h>
#include <cstddef>
#include <quorate/quorum_system.hpp>
#include <quorate/service/admin/ports.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <string>
#include "service_layer.hpp"
#include "values/rocks_files.hpp"

/// How many clients there may be. Each takes a file descriptor, and so do the log and the peers. If
/// clients could take them all, idle ones could keep a node from writing its log (Z71).
namespace kv {

/// What the node needs: connections with peers in both directions, and files, timers and the like.
inline std::size_t const node_descriptors = quorate::transports::tcp_options{}.accepted_max +
                                            2 * quorate::quorum_members_max +
                                            monitor_connections_max + rocks_files::all + 32;

/// How many of so many descriptors are for clients. Where there are few, each side gets half.
inline std::size_t descriptors_for_clients(std::size_t all) {
    return all < 2 * node_descriptors ? all / 2 : all - node_descriptors;
}

/// Turns the wish for a number of clients (0: as many as can be) into the bound. Gives one line
/// that says what is wrong; empty if nothing is.
inline std::string limit_clients(std::size_t wish, std::size_t& bound) {
    ::rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return "cannot ask for the limit of open files";
    bound = descriptors_for_clients(static_cast<std::size_t>(files.rlim_cur));
    if (wish > bound)
        return "--maxclients " + std::to_string(wish) + ": at most " + std::to_string(bound) +
               ", as this process may open " + std::to_string(files.rlim_cur) +
               " files (ulimit -n)";
    if (wish != 0) bound = wish;
    return "";
}

}  // namespace kv

#endif
