// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_PILOTING_SERVERS_HPP
#define QUORATE_TEST_UNIT_PILOTING_SERVERS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Situations for the autopilot. With the default options, a server is steady after 10 s, and dead
/// after 5 min.
namespace piloting_test {

using namespace std::chrono_literals;
using quorate::autopilot_action;
using quorate::autopilot_state;
using quorate::duration;
using quorate::node_id;
using quorate::server_health;
using quorate::server_role;
using quorate::piloting::server;
using quorate::piloting::situation;

inline constexpr std::string_view three = "2 of (1, 2, 3)";
inline constexpr std::string_view five = "3 of (1, 2, 3, 4, 5)";

/// It has worked for an hour.
inline server server_of(server_role role, std::uint64_t id, std::string zone) {
    server s{{node_id{id}, "n" + std::to_string(id) + ":1", std::move(zone), role}};
    s.since = 1h;
    s.store = {1, id};
    s.is_empty = role == server_role::applicant;
    return s;
}
inline server voter(std::uint64_t id, std::string zone = "") {
    return server_of(server_role::voter, id, std::move(zone));
}
inline server spare(std::uint64_t id, std::string zone = "") {
    return server_of(server_role::spare, id, std::move(zone));
}
inline server learner(std::uint64_t id) { return server_of(server_role::learner, id, ""); }
inline server applicant(std::uint64_t id, std::string zone = "") {
    return server_of(server_role::applicant, id, std::move(zone));
}

inline server with(server s, server_health health, duration since) {
    s.health = health;
    s.since = since;
    s.failed_for = s.is_failing() ? since : duration{};
    if (health == server_health::new_disk) s.other_store = {s.store.high, s.store.low + 100};
    return s;
}
inline server silent(server s, duration since) {
    return with(std::move(s), server_health::silent, since);
}
inline server dead(server s) { return silent(std::move(s), 5min); }
inline server wiped(server s, duration since = 10s) {
    return with(std::move(s), server_health::new_disk, since);
}
inline server witness(server s) {
    s.witness = true;
    s.store.high = quorate::witness_mark;
    return s;
}
inline server unlisted(server s) {
    s.is_listed = false;
    return s;
}

/// The last change was an hour ago.
inline situation situation_of(std::string_view system, std::vector<server> servers) {
    situation s{quorate::piloting::view_of(quorate::threshold_tree::of(system)),
                std::move(servers)};
    s.quiet_for = 1h;
    return s;
}

inline bool contains(std::string const& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

}  // namespace piloting_test

#endif
