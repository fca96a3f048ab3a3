// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_OTHER_HOSTS_HPP
#define QUORATE_TEST_SUPPORT_OTHER_HOSTS_HPP

#include <array>
#include <cstdint>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/hosting/detail/link_table.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <string>
#include <support/recorder.hpp>
#include <vector>

/// What hosts and their replicas say about themselves.
namespace hosting_test {

using namespace quorate;
using lines = std::vector<std::string>;

inline std::string address_of(std::uint64_t id) { return "h" + std::to_string(id) + ":1"; }

inline local_identity host_identity(std::uint64_t id, std::uint64_t start = 1) {
    return {.self = {{id}, {id, 99}}, .start = {start}, .cluster = {0xA, 0}};
}
inline local_identity replica_identity(std::uint64_t id) { return transports_test::identity(id); }

/// That host has dialled this one.
inline peer_identity calling_host(std::uint64_t id, std::uint64_t start = 1) {
    auto peer = transports::to_peer(host_identity(id, start));
    peer.address = address_of(id);
    return peer;
}
inline peer_identity dialled_host(std::uint64_t id, std::uint64_t start = 1) {
    auto peer = calling_host(id, start);
    peer.answered_at = peer.address;
    return peer;
}

struct idle_endpoint {
    static void connect(node_id, std::string const&) {}
    static void disconnect(node_id) {}
};
inline void bring_up(hosting::link_table& table, std::uint64_t id) {
    idle_endpoint endpoint;
    table.settle(endpoint);
    table.on_peer(dialled_host(id));
    table.on_frame({id});
}

/// To host 1.
inline hosting::introduction hello_of(local_identity const& who, std::uint64_t group,
                                      bool only_asks = false) {
    return {{group}, transports::hello{{}, group, {1}, who, only_asks}};
}
inline hosting::introduction reply_of(local_identity const& who, std::uint64_t group,
                                      failure const& refusal = {}) {
    return {{group}, transports::hello_reply{refusal, {{}, group, {}, who}}};
}
inline hosting::introduction answer_of(local_identity const& who, std::uint64_t group) {
    return {{group}, hosting::introduction::answer{{{}, {{}, group, {}, who}}}};
}

/// From the replica of that host to the one of host 1.
inline parcel message_of(std::uint64_t from, std::uint64_t group,
                         decltype(message::body) const& body = messages::timeout_now{}) {
    return {{replica_identity(from).self, replica_identity(1).self, {}, {}, body}, {}, {}, group};
}

inline std::string to_line(node_id to, hosting::introduction const& i) {
    static constexpr std::array names{"hello", "reply", "answer", "absent", "ended"};
    auto const* const hello = std::get_if<transports::hello>(&i.what);
    return codecs::concat({hello && hello->only_asks ? "question" : names.at(i.what.index()), " ",
                           i.group.value, " to ", to.value});
}

}  // namespace hosting_test

#endif
