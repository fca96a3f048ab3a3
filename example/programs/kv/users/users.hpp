// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_USERS_HPP
#define QUORATE_EXAMPLE_KV_USERS_HPP

#include <quorate/service/detail/port/right.hpp>
#include <string>
#include "../service_layer.hpp"

namespace kv {

/// A user with one of its passwords. All entries of one name have the same right.
struct user {
    std::string name;
    right may = right::none;
    std::string hash;  ///< of the password
    bool operator==(user const&) const = default;
};

/// An entry of the file of a server that runs. A client belongs to the one whose password it gave.
struct account {
    user who;
    /// What login_queue makes of the right password, once somebody has given it; empty before.
    std::string proof{};
};

}  // namespace kv

#endif
