// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_FORMER_MEMBERS_HPP
#define QUORATE_NODE_FORMER_MEMBERS_HPP

#include <cstdint>
#include <quorate/membership/report.hpp>
#include <quorate/node/start.hpp>
#include <quorate/types.hpp>
#include <string>

/// Two structs as they were up to release 7400c5e0, before they gained fields. A command, result or
/// state that was stored with one of them opens again if it names the struct here instead
/// (doc/changelog.md). Each converts to today's struct.
namespace quorate::inline v1 {

struct former_first_member {
    node_id id;
    std::string address;
    std::uint8_t priority = 0;

    operator first_member() const { return {id, address, priority}; }
};

struct former_wanted_member {
    node_id id;
    std::string address;
    incarnation store{};
    std::uint8_t priority = 0;

    operator wanted_member() const { return {id, address, store, priority}; }
};

}  // namespace quorate::inline v1

#endif
