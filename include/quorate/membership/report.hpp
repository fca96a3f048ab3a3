// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_REPORT_HPP
#define QUORATE_MEMBERSHIP_REPORT_HPP

#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/errc.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// The argument of a membership change, and the reports about a membership.
namespace quorate::inline v1 {

/// One member of a `wanted_membership`.
struct wanted_member {
    node_id id;
    /// "host:port", at most 255 bytes. If it is empty, a member keeps its address.
    std::string address;
    /// The store that the member must have. If it is not set, a member keeps its store, and a new
    /// member is whichever store answers under this ID at this address.
    incarnation store{};
    /// A leader transfers its leadership to a voter with a higher priority.
    std::uint8_t priority = 0;
    /// Whether it is a witness (doc/witnesses.md). The role belongs to the store, so the change
    /// fails with configuration_invalid if the store has the other role.
    bool witness = false;
    /// At most 63 ASCII letters, digits, '.', '-' and '_'; an empty string removes the zone.
    /// Without a value, a member keeps its zone, and a new one gets the zone that it announces. A
    /// member with a new store or address also gets the zone that it announces, unless this field
    /// differs from the stored zone. If this is the stored zone and a voter announces another, the
    /// change fails, because the quorum system may count on it; the type `majority` is exempt.
    /// Zones and spares need `levels::with_zones`, or the change fails with level_too_low.
    std::optional<std::string> zone{};
    /// Whether the autopilot may replace a voter by it; a voter cannot be a spare. Without a value,
    /// a spare stays one until it votes.
    std::optional<bool> spare{};
};

/// Whether the quorum system of a `wanted_membership` is used as given, or the node's rule replaces
/// it (doc/applications.md).
enum class system_source : std::uint8_t {
    /// A system that differs from the stored one takes effect as it is. Otherwise the rule is
    /// applied to changed zones, and to the voters of a pending cluster once all are members.
    automatic,
    /// The system takes effect as it is, even if it equals the stored or pending one.
    given,
    /// The system only names the voters, and `node_options::rule` gives the one that takes effect.
    /// The change fails if the rule has no value, or if the leader has no rule.
    rule,
    /// Like `rule` while the cluster follows its rule, and otherwise like `given`.
    derived,
    /// A pending cluster stays pending. A rule ends that once it has a value for voters that are
    /// all members, and not spares.
    pending,
};

/// The complete target of `node::async_change_membership`: the members and their quorum system. A
/// member that is not listed leaves. A member that does not vote in `quorum` is a learner.
template <class Quorum>
struct wanted_membership {
    std::vector<wanted_member> members;  ///< in any order
    /// Its members must be listed above. Only a pending system (`electorate::sole_voter`) may lack
    /// some, and then stays pending.
    Quorum quorum;
    /// The configuration that this was made from, `at` in a report. If another one is the newest by
    /// then, the change is refused with membership_changed, unless the membership is already as
    /// wanted. If it is not set, the change replaces any configuration.
    log_id based_on{};
    /// Skips the check of the members' identities. Without it, each node that is new or gets
    /// another address must first answer there, because otherwise an absent store would get a vote,
    /// and a wrong address would cut a member off (Z74, Z80). With it, a new member must be named
    /// with its store, and nothing checks that all members know the level.
    bool force = false;
    /// How many alternatives of the machine's command type may be used from then on: at most
    /// `level_possible` of the report, and never fewer than now. 0 keeps the present level. There
    /// is no way back to a program that knows fewer (doc/upgrading.md).
    std::uint32_t level = 0;
    /// Pauses or resumes the autopilot; without a value it stays as it is. Needs the same level as
    /// zones.
    std::optional<bool> autopilot_paused{};
    /// For the autopilot: the votes that it will give back. A change that leaves this empty keeps
    /// them, unless it changes the quorum system or its voters.
    codecs::field_of_0_3<std::vector<membership::lent_vote>> lent_votes{};
    /// Whether `quorum` is used as given, or the node's rule replaces it.
    codecs::unencoded<system_source> source{};
};

/// The result of a membership change, or the reason why it was refused.
struct change_report {
    std::string text;  ///< one line: the resulting configuration, or the problem
    /// The log index of the configuration that is now in effect, or 0 if nothing was appended.
    log_index index{};
    /// After node_not_found: why the node that answered at that address was refused, such as
    /// wrong_cluster or wrong_identity. `ok` if nothing answered there, or another store did.
    errc refusal = errc::ok;
};

/// One member of a `membership_report`, with its reachability and replication progress.
struct member_report {
    membership::member what;
    bool votes = false;  ///< in the configuration as it is now, also in the middle of a change
    /// `yes` or `no`: did it answer within the last two election timeouts? `unknown`: this node
    /// does not lead, or has led for too short a time to say.
    reachability reachable{};
    log_index match{};  ///< it holds the leader's log up to here; none if this node does not lead
    /// Another store introduced itself under this id. Either the disk of the member was wiped, or
    /// some other node was started with its id.
    std::optional<incarnation> other_store{};
    /// Its disk has lost entries, and it has no vote until it has them back. Known of all members
    /// by the leader, and of itself by each node.
    bool repairs = false;
    // Copies of `reachable` and `other_store`. They are part of this struct's encoding.
    reachability answers{};
    std::optional<incarnation> impostor{};
    /// The time that the network takes from the reporting node to this member and back, without
    /// the member's own work. Every node knows it, also a follower. Over TCP and TLS it is the
    /// least time that the system has measured in about five minutes; a connection that is idle, as
    /// between followers, keeps the figure of its last use. Empty for the reporting node, without a
    /// connection, and where the transport does not measure (TCP and TLS do on Linux only).
    std::optional<duration> round_trip{};
    /// It answers, but refuses entries again and again without progress: its directory may be an
    /// older copy (doc/repair.md). Only the leader knows this.
    bool refuses = false;
    /// Where clients reach this member, as it announced in its last handshake with the reporting
    /// node. If it announced only an admin address, this is that address. It is "host:port" in at
    /// most 255 bytes of printable ASCII, with a wildcard host replaced by that of `what.address`,
    /// and stays when the connection breaks. Empty if unknown.
    std::string client_address{};
    /// Where its `admin_server` listens, in the same form. Empty if it has none, or if unknown.
    std::string admin_address{};
    /// Its `node_status::program_version`, from the same handshake. Empty if unknown.
    std::string program_version{};
    /// The highest level that its program supports. Empty without a connection to it, and for a
    /// witness, which works at every level.
    std::optional<std::uint32_t> level_known{};
    bool witness = false;  ///< it stores no command and never leads (doc/witnesses.md)
    std::string zone{};    ///< as the cluster has stored it; empty if it has none
    bool spare = false;    ///< the autopilot may replace a voter by it (doc/autopilot.md)
    /// The zone from its last handshake, which the autopilot stores. Empty if unknown.
    std::string announced_zone{};
    /// It is connected and no witness, and it had no autopilot at its last handshake.
    bool lacks_autopilot = false;
    /// Its disk is too full to take writes. Only the leader knows this of other members.
    codecs::field_of_0_3<bool> is_full{};
    /// It needs a snapshot, or lacks more entries than can be in flight. Only the leader
    /// knows this.
    codecs::field_of_0_3<bool> is_far_behind{};
    /// See `node_status::damage`. Only the leader knows this of other members.
    codecs::field_of_0_3<bool> is_damaged{};
    /// Its `node_status::missing_links`. Of other members, only a leader with an autopilot or an
    /// announced address knows this, and only if they run quorate 0.4 or later.
    codecs::unencoded<std::vector<node_id>> missing_links{};
};

/// The membership as this node knows it; the result of `node::async_membership`.
template <class Quorum>
struct membership_report {
    membership::configuration<Quorum> configuration;  ///< the newest one in this node's log
    /// The entry of that configuration. Its index alone does not identify it, because after a
    /// truncation another configuration may get the same index.
    log_id at{};
    bool committed = false;              ///< as far as this node knows
    bool leads = false;                  ///< this node leads, so it knows how far each member is
    log_index commit{};                  ///< what this node knows to be committed
    log_index last_index{};              ///< where this node's log ends
    std::vector<member_report> members;  ///< of both halves during a change
    /// How many alternatives of the machine's command type may be used. 0: all members must have
    /// the same type.
    std::uint32_t level = 0;
    /// How many of them all members know, learners too, but no witness. One that is not connected
    /// counts as `level`.
    std::uint32_t level_possible = 0;
    /// What the program of this node knows: the level that it would have once all are upgraded.
    /// It has `levels::with_zones` only if the cluster has, or this node has a zone or autopilot.
    std::uint32_t level_known = 0;
    /// For how long the cluster has been exposed under this leader: it needs a witness to commit,
    /// so writes may be on fewer disks than a quorum has members. Empty if it is protected, if it
    /// has no witness, and if this node does not lead: only the leader knows.
    std::optional<duration> exposed_for{};
    term last_term{};  ///< of the entry at `last_index`; the two tell whose log is newer
    /// The members that were removed or replaced, as far back as this node's log reaches.
    codecs::unencoded<std::vector<member_id>> former_members{};
    /// The voters before the present quorum system, if this node's log still has that.
    codecs::unencoded<std::optional<membership::electorate<Quorum>>> former_voters{};

    /// Returns the present membership, for you to edit and pass to a change. It is based on this
    /// report, so the change is refused if another one comes first.
    wanted_membership<Quorum> wanted() const {
        wanted_membership<Quorum> w{{}, configuration.current.quorum, at};
        for (auto const& m : configuration.current.members)
            w.members.push_back({m.who.id, m.address, m.who.store, m.priority,
                                 is_witness(m.who.store),
                                 configuration.current.placement_of(m.who.id).zone});
        return w;
    }
};

}  // namespace quorate::inline v1

#endif
