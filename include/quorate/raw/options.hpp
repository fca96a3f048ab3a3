// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_OPTIONS_HPP
#define QUORATE_RAW_OPTIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/failure.hpp>
#include <quorate/options.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// The settings of a `raw_node`. Only `id` and `cluster` are required.
struct raw_options {
    node_id id{};  ///< not 0, and the same at every start
    /// The cluster's name: 1 to 63 bytes, the same at all members and at every start. Clusters
    /// that share a network need different names.
    std::string cluster{};
    core_options core{};  ///< timeouts, and the sizes of messages
    /// `propose` rejects a larger command. At most 64 MiB.
    std::uint64_t command_bytes_max = 1U << 20U;
    /// Requests that have not completed. Further proposals and reads get `queue_full`.
    std::uint32_t requests_max = 65536;
    /// Bounds the proposals that have not completed, and also the records that are not durable.
    /// One command or message may exceed it.
    std::uint64_t pending_bytes_max = 64U << 20U;
    /// Durable entries stay in memory up to this size, while a member or `apply` needs them.
    std::uint64_t cache_bytes_max = 32U << 20U;
    /// `save_snapshot` is called whenever this many bytes of entries were applied. 0 means that
    /// only `request_snapshot` causes that call.
    std::uint64_t snapshot_bytes = 64U << 20U;
    /// Compaction keeps this many entries before the snapshot, for members that lag a little, but
    /// at most about `snapshot_bytes` of them, or 64 MiB if that is 0.
    std::uint64_t retained_entries = 4096;
    /// A leader keeps the entries after a snapshot that a member fetches, up to about this size.
    std::uint64_t held_bytes_max = std::uint64_t{4} << 30U;
    /// Allows `bootstrap` with one member, who cannot ask anyone whether the cluster exists. Set
    /// it only for the very first start, or else a wiped disk starts a second cluster.
    bool nobody_else = false;
};

/// The members of a cluster of raw nodes; at most 64.
template <class Quorum>
struct raw_membership {
    Quorum quorum;                    ///< its members are the voters
    std::vector<node_id> learners{};  ///< they get the log, but have no vote

    friend bool operator==(raw_membership const&, raw_membership const&) = default;
};

/// What a `raw_node` knows at one moment. It is for monitoring, and proves nothing to a reader.
struct raw_status {
    /// What a leader knows of a member.
    struct member {
        node_id id;
        log_index match;  ///< it durably holds the leader's log up to here
        reachability reachable = reachability::unknown;
        /// How far it had applied the log when it last answered a heartbeat.
        codecs::unencoded<log_index> applied{};
    };

    member_id self;      ///< the ID, and the store's UUID
    cluster_id cluster;  ///< none until the node has bootstrapped or was added
    quorate::role role = role::follower;
    quorate::term term;
    node_id leader;  ///< 0 if none is known
    log_index last_index;
    log_index commit;
    log_index applied;
    log_index snapshot;           ///< of the newest durable snapshot; 0 if there is none
    bool is_changing = false;     ///< a membership change is unfinished
    bool is_removed = false;      ///< the node knows that it is no longer a member
    std::vector<member> members;  ///< empty unless this node leads
    /// The term of the entry at `last_index`. Of two logs, the one with the higher `last_term` is
    /// newer, and then the one with the higher `last_index`.
    codecs::unencoded<quorate::term> last_term{};
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::raw {

/// Names the option that is out of its bounds, or succeeds.
[[gnu::cold]] inline failure check_options(raw_options const& o) {
    auto const bad = [](char const* text) { return failure{errc::option_invalid, text}; };
    if (!o.id) return bad("id: must not be 0");
    if (o.cluster.empty() || o.cluster.size() > 63) return bad("cluster: must have 1 to 63 bytes");
    if (o.command_bytes_max > entry_payload_max)
        return bad("command_bytes_max: must not exceed 64 MiB");
    if (o.requests_max == 0) return bad("requests_max: must be positive");
    if (o.pending_bytes_max == 0) return bad("pending_bytes_max: must be positive");
    if (o.core.election_timeout > clocks::timeout_max)
        return bad("election_timeout: must not exceed a year");
    return validate(o.core);
}

}  // namespace quorate::inline v1::raw

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
