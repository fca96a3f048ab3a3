// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_AUTOPILOT_STATUS_HPP
#define QUORATE_NODE_AUTOPILOT_STATUS_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

enum class autopilot_state : std::uint8_t {
    standby,   ///< this node does not lead; only the leader's autopilot acts
    idle,      ///< there is nothing to do
    waiting,   ///< a change is planned, or another one is in progress
    changing,  ///< its own change is in progress
    paused,    ///< by an operator
    blocked,   ///< something is wrong that it cannot fix
};

/// The changes that an autopilot makes, most urgent first.
enum class autopilot_action : std::uint8_t {
    readmit,      ///< a member's new disk replaces its old one
    replace,      ///< a spare replaces a dead voter
    store_zones,  ///< the cluster stores the zones that members announce
    admit,        ///< a new server becomes a spare, or the voters return after a restore
    /// a spare replaces a working voter, so that more zones may fail, or because the vote was lent
    spread,
    remove,  ///< a silent spare leaves the cluster
};
inline constexpr std::size_t autopilot_action_count = 6;

enum class server_role : std::uint8_t {
    voter,
    spare,
    learner,    ///< a member without a vote, which the autopilot never promotes
    applicant,  ///< not a member, but it asks to be admitted
};

enum class server_health : std::uint8_t {
    working,       ///< it answers, and keeps up with the log
    catching_up,   ///< it lags, but makes progress
    silent,        ///< it does not answer
    cannot_store,  ///< it answers, but its disk is full, stalled or damaged, or it refuses entries
    new_disk,      ///< another store answers at its address, under its ID
};

/// Returns the name of a value of these enumerations.
constexpr char const* to_string(autopilot_state s) {
    return std::array{
        "standby", "idle", "waiting", "changing", "paused", "blocked"}[static_cast<std::size_t>(s)];
}
constexpr char const* to_string(autopilot_action a) {
    return std::array{
        "readmit", "replace", "store_zones", "admit", "spread", "remove"}[static_cast<std::size_t>(
        a)];
}
constexpr char const* to_string(server_role r) {
    return std::array{"voter", "spare", "learner", "applicant"}[static_cast<std::size_t>(r)];
}
constexpr char const* to_string(server_health h) {
    return std::array{"working", "catching_up", "silent", "cannot_store",
                      "new_disk"}[static_cast<std::size_t>(h)];
}

/// A server, as the leader's autopilot sees it.
struct autopilot_server {
    node_id id;
    std::string address{};  ///< of its peer port
    std::string zone{};
    server_role role = server_role::voter;
    bool witness = false;
    server_health health = server_health::working;
    duration since{};    ///< how long it has had this health, as far as this leader has seen
    std::string note{};  ///< why the autopilot cannot help it, and what to do; mostly empty

    /// Whether it neither works nor catches up.
    bool is_failing() const {
        return health != server_health::working && health != server_health::catching_up;
    }
};

/// What an autopilot sees, and what it will do (doc/autopilot.md). It is updated ten times per
/// `stable_after`, and at least once a second. On standby, only the state, the text and the
/// history are set.
struct autopilot_status {
    autopilot_state state = autopilot_state::standby;
    std::string text{};  ///< one line for people
    /// A voter has failed for `dead_after`, and the autopilot is paused, has no way to replace it,
    /// has failed to, or has waited as long for a change to end. Also set if a voter's place is
    /// vacant. It stays set until a voter that returns has worked for `stable_after`.
    bool needs_operator = false;
    /// The change in progress, or the one that it will make if every server stays as it is.
    std::optional<autopilot_action> next{};
    duration next_in{};  ///< when that change is due
    std::vector<autopilot_server> servers{};
    /// How many working voters may fail now, whichever they are. With more than 12 voters it
    /// counts to 2 at most.
    std::uint32_t failures_survived = 0;
    std::vector<std::string> zones_survived{};  ///< any one of these may fail now
    std::vector<std::string> zones_needed{};    ///< the cluster stops without any one of these

    // The history of this process.
    std::string last_change{};  ///< its reason and outcome
    /// Changes by `autopilot_action`.
    std::array<std::uint64_t, autopilot_action_count> changes_made{};
    std::array<std::uint64_t, autopilot_action_count> changes_failed{};

    /// How many voters may lose their disks now, whichever they are, without the loss of an
    /// acknowledged write. It is bounded like `failures_survived`.
    codecs::field_of_0_3<std::uint32_t> disk_losses_survived{};
    /// The loss of any one of these zones now may lose acknowledged writes.
    codecs::field_of_0_3<std::vector<std::string>> zones_with_only_copy{};
    /// All voters work, but with other voters the same servers would survive more, and the
    /// autopilot will not change that. `text` has the remedy.
    codecs::field_of_0_3<bool> could_survive_more{};
};

}  // namespace quorate::inline v1

#endif
