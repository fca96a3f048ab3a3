// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PEER_IDENTITY_HPP
#define QUORATE_PEER_IDENTITY_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1 {

/// Where a node serves others than its peers, as "host:port"; empty if it announces none. The host
/// may be missing or a wildcard here; `member_report` has the completed form.
struct announced_addresses {
    static constexpr std::size_t size_max = 255;  ///< of each address, in bytes
    static constexpr std::size_t version_size_max = 63;
    static constexpr std::size_t zone_size_max = 63;

    std::string client{};  ///< for the program's clients
    std::string admin{};   ///< for operators' tools
    /// Of its program. Set whenever an address is.
    std::string version{};

    // For the autopilot (doc/autopilot.md):
    std::string zone{};  ///< where it runs; empty if it does not say
    /// It has an autopilot. If it is no member, its questions are requests to be admitted.
    bool autopilot = false;
    /// With an autopilot: the leader that it knows, and that leader's peer address.
    node_id leader{};
    std::string leader_address{};
    friend bool operator==(announced_addresses const&, announced_addresses const&) = default;
};

/// What the handshake told about a peer.
struct peer_identity {
    member_id who;
    start_number start;
    cluster_id cluster;
    std::string address;
    log_id configuration;         ///< its newest one; none if it knows none yet
    std::string answered_at;      ///< where this node dialled it; empty if it dialled this node
    std::string first_members{};  ///< of the cluster that it bootstraps; empty if it does not
    /// The highest level that it knows (membership_report::level).
    std::uint32_t level_most = 0;
    announced_addresses announced{};
    bool knows_witnesses = true;                      ///< always true; part of the encoding
    codecs::field_of_0_3<std::string> affiliation{};  ///< see `local_identity`
    codecs::field_of_0_3<bool> retries_chunks{};      ///< always true; part of the encoding
};

}  // namespace quorate::inline v1

#endif
