// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_VIEW_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_VIEW_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/node/status.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// The membership as an operator sees it. These values do not depend on the quorum type, so what
/// shows them (JSON, the status page, tables) is compiled once.
namespace quorate::inline v1::service {

inline std::uint64_t percent_of(std::uint64_t done, std::uint64_t all) {
    return all == 0 ? 0 : 100 * done / all;
}

/// A witness gets entries late and in batches, so only a larger lag than this is shown.
inline constexpr std::uint64_t witness_lag_allowed = 2 * membership::witness_batch;

struct member_view {
    node_id id;
    std::string address{};  ///< where the other nodes reach it
    incarnation store{};
    bool votes = false;
    std::uint8_t priority = 0;
    reachability answers = reachability::unknown;  ///< only the leader knows
    std::optional<std::uint64_t> lag{};            ///< in entries; only the leader knows
    /// How much of a snapshot the reporting node has sent to it; empty if it sends none.
    std::optional<std::uint64_t> snapshot_percent{};
    bool waits_for_snapshot = false;  ///< other members fetch theirs first
    // For the remaining fields, see `member_report`.
    std::optional<incarnation> other_store{};
    bool repairs = false;
    bool refuses = false;
    std::optional<duration> round_trip{};
    std::string client_address{};
    std::string admin_address{};
    std::string program_version{};
    std::optional<std::uint32_t> level_known{};
    bool witness = false;
    log_index match{};
    std::string zone{};
    bool spare = false;
    bool is_full = false;
    bool is_far_behind = false;
    std::optional<std::vector<node_id>> missing_links{};  ///< empty if the node cannot know them

    bool lacks_link_to(node_id other) const {
        return missing_links && std::ranges::count(*missing_links, other) != 0;
    }
    friend bool operator==(member_view const&, member_view const&) = default;
};

/// One quorum system.
struct system_view {
    std::string text;            ///< see `system_text`
    std::vector<node_id> seats;  ///< the slots of the gates are indexes into this list
    /// Empty for a quorum type that does not describe itself by gates.
    std::optional<gate_tree> commit_gates;
    std::optional<gate_tree> election_gates;
    /// The seats that no member holds. The same id may be a voter of the other system.
    slot_set vacant{};

    std::optional<gate_tree> const& gates(question which) const {
        return which == question::commits ? commit_gates : election_gates;
    }
};

/// Which sets of members decide.
struct quorum_view {
    /// The system in force, or two systems while a change needs a quorum of both.
    std::vector<system_view> systems;
    /// The voters of these systems, without vacant seats. The slots of the two functions are
    /// indexes into this list.
    std::vector<member_id> voters;
    std::function<bool(slot_set)> commits;
    std::function<bool(slot_set)> elects;
};

struct cluster_view {
    node_id asked;     ///< the node that reports
    node_id leader{};  ///< none if it knows no leader
    bool leads = false;
    log_id at{};  ///< the entry of the newest configuration
    bool committed = false;
    log_index commit{};
    std::string system{};  ///< see `system_text`
    duration lease{};      ///< zero if the system has none
    std::string change{};  ///< describes the change in progress; empty if there is none
    // See `membership_report`.
    std::uint32_t level = 0;
    std::uint32_t level_possible = 0;
    std::uint32_t level_known = 0;
    std::vector<member_view> members{};
    quorum_view quorum{};
    log_id last{};                          ///< the end of the reporting node's log
    std::optional<duration> exposed_for{};  ///< see `membership_report`
    // Only a tool sets these, from the answer of a server: it has no `quorum` to compute them.
    std::string protection{};                        ///< see `protection_text`
    std::vector<node_id> newest_on{};                ///< see `newest_holders`
    std::optional<std::vector<node_id>> may_fail{};  ///< see `dispensable_voters`

    bool autopilot_paused = false;
    /// Empty unless the reporting node leads and has an autopilot.
    std::optional<autopilot_status> autopilot{};
    std::string result_difference{};  ///< see `node_status`; empty if there is none
    std::string rule{};               ///< see `payloads::member_list` for this and the next field
    std::string system_warning{};
    bool is_pending = false;   ///< the cluster serves no clients
    bool is_rule_due = false;  ///< the majority is provisional, and the voters allow the rule
    bool has_sequential_terms = false;  ///< only then can it fall back; a tool does not know

    /// Null if there is no such member.
    member_view const* find(node_id id) const {
        auto const found = std::ranges::find(members, id, &member_view::id);
        return found == members.end() ? nullptr : &*found;
    }
};

/// Nodes that fail together.
struct named_zone {
    std::string name;
    std::vector<node_id> nodes;
    friend bool operator==(named_zone const&, named_zone const&) = default;
};

/// The zones that the cluster has stored, in the order of their first members.
inline std::vector<named_zone> zones_of(cluster_view const& view) {
    std::vector<named_zone> zones;
    for (auto const& m : view.members) membership::add_to_zone(zones, m.zone, m.id);
    return zones;
}

/// The slots of `quorum.voters` that are in the zone.
inline slot_set voters_in(quorum_view const& quorum, named_zone const& zone) {
    slot_set voters;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (std::ranges::find(zone.nodes, quorum.voters[slot].id) != zone.nodes.end())
            voters.insert(slot);
    return voters;
}

}  // namespace quorate::inline v1::service

#endif
