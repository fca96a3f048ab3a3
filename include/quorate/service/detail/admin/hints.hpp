// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_HINTS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_HINTS_HPP

#include <string>

namespace quorate::inline v1::service {

struct catalog_opener;  // the options of both ports point to one

/// The names by which answers to an operator refer to a program's commands and ports. The defaults
/// fit a program that has an `admin_server` and flags that the library does not know.
struct admin_hints {
    /// The program's name, if it has the flag `--id`; otherwise empty.
    std::string program{};
    std::string join = "async_join";             ///< starts a node that waits to be added
    std::string members = "quoratectl members";  ///< lists the members
    std::string status = "quoratectl status";    ///< shows a server's own store
    std::string client_port = "admin port";      ///< where an operator reaches a server
    std::string peer_port = "peer port";         ///< where other nodes reach it
    /// Where the program chooses its quorum type.
    std::string quorum_choice = "set by `quorum` in its policies";
    /// What gave the address of the admin port.
    std::string listen_option = "admin_options::listen";
    /// What to do if other hosts could reach an unprotected admin port.
    std::string open_port_remedy =
        "set `tls` and `access` of admin_options, or `trust_network` if every host that can reach "
        "it may administer the cluster";
};

}  // namespace quorate::inline v1::service

#endif
