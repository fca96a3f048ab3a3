// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_MESSAGES_HPP
#define QUORATE_CATALOGING_DETAIL_MESSAGES_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/records.hpp>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/cataloging/status.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/divide_up.hpp>
#include <quorate/driver/detail/snapshots/copy_cost.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/restore_manifest.hpp>
#include <quorate/since.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// What hosts tell each other about their catalog (doc/contributing/formats/catalog.md). Messages
/// may be lost, repeated or reordered.
namespace quorate::inline v1::cataloging {

/// What a host reports of its disk, in bytes. All is zero if it cannot measure the disk.
struct disk_facts {
    std::uint64_t capacity = 0;
    std::uint64_t available = 0;
    std::uint64_t low_mark = 0;  ///< the disk is `low` if less is available
    /// `low_mark` includes the largest snapshots. This is the smallest of them.
    std::uint64_t covered_snapshot = 0;
    bool keeps_two_copies = false;  ///< each replica has a database and a snapshot
    friend bool operator==(disk_facts const&, disk_facts const&) = default;

    bool is_known() const { return capacity != 0; }
    std::uint64_t room() const { return available - std::min(available, low_mark); }
    /// How much space it lacks to take so many bytes without being low; 0 if that is unknown.
    std::uint64_t missing(std::uint64_t bytes = 0) const {
        return is_known() ? std::max(low_mark + bytes, available) - available : 0;
    }
    /// The room that a replica of this size takes for good. A large one also raises `low_mark`.
    std::uint64_t footprint_of(std::uint64_t bytes) const {
        return (keeps_two_copies ? 2 * bytes : bytes) + (bytes - std::min(bytes, covered_snapshot));
    }
    /// The room that a replica needs while it arrives, as a snapshot and as the state loaded from
    /// that snapshot (rule: moves-fit-their-disks).
    std::uint64_t cost_of(std::uint64_t bytes) const {
        return std::max(driver::copy_cost(bytes, {.is_new_replica = true}), footprint_of(bytes));
    }
};

/// Rounds up, so that freeing this much is enough.
inline std::string missing_text(std::uint64_t bytes) {
    return codecs::concat({"lacks ", codecs::divide_up(bytes, 1U << 20U), " MiB of disk space"});
}

using address_map = std::map<node_id, std::string>;

struct catalog_id {
    cluster_id uuid{};
    group_id group{};
    /// The catalogs whose hosts an operator has switched to this one, with their numbers.
    std::map<cluster_id, group_id> replaces{};
    friend bool operator==(catalog_id const&, catalog_id const&) = default;
};

/// What a host stores about the catalog that it obeys (rule: hosts-obey-one-catalog).
struct binding {
    catalog_id catalog{};
    /// Of the newest leader that has called. None: this host is still creating the catalog.
    term leader_term{};
    address_map hosts{};      ///< see `records::directory`
    bool is_joining = false;  ///< see `host_status`
    /// While this host is creating the catalog: its first edits, encoded. A crash would otherwise
    /// lose the backup, and the list of the hosts that are gone.
    byte_string founding{};
    /// The replicas that must not start, and the marks below.
    std::map<group_id, incarnation> suspended{};

    // (rule: second-catalogs-yield)
    static constexpr group_id yielded_mark{};
    static constexpr group_id probation_mark{UINT64_MAX};
    bool has_yielded() const { return suspended.contains(yielded_mark); }
    /// This host has lately created the catalog without an operator's request.
    bool is_on_probation() const { return suspended.contains(probation_mark); }
};

/// A member of a group.
struct seat {
    member_id who{};  ///< in an order, a new member may lack its store
    std::uint8_t priority = 0;
    bool votes = true;
    bool witness = false;
    bool leaves = false;  ///< an unfinished change removes it
    friend bool operator==(seat const&, seat const&) = default;
};

enum class replica_state : std::uint8_t {
    absent,
    busy,     ///< its node is starting or stopping
    running,  ///< but it knows no leader, or lags
    current,
    stopped,
    suspended,  ///< by an order
};
inline bool is_known(replica_state s) { return s <= replica_state::suspended; }

/// What a host reports of one replica. It does not change with each write.
struct replica_report {
    group_id group{};
    replica_state state = replica_state::absent;
    incarnation store{};
    cluster_id cluster{};  ///< none: it is empty, and has promised nothing
    log_id configured{};   ///< of its newest configuration, which the next three fields describe
    std::vector<seat> seats{};
    byte_string quorum{};  ///< empty for a majority
    bool has_target = false;
    bool is_committed = false;  ///< that configuration
    term leads{};               ///< set once it has committed an entry as the leader of this term
    bool has_old_address = false;  ///< the configuration has another address for this host
    std::uint64_t bytes = 0;       ///< roughly what a move copies
    since<2, std::vector<node_id>> vacant{};  ///< the votes that no member holds
    /// The target's system, while it decides too. Without a target: the pending system.
    since<2, byte_string> joint_quorum{};
    since<2, bool> is_exposed{};  ///< known only to a leader
    since<2, bool> follows{};     ///< it knows a leader and has its vote, but may lag
    since<2, log_id> log_end{};   ///< only while it runs and knows no leader
    since<2, bool> is_damaged{};  ///< it runs, and its state machine reports damage
    friend bool operator==(replica_report const&, replica_report const&) = default;

    /// Whether the group serves no clients, and no change is giving it its voters.
    bool is_pending() const { return !has_target && !joint_quorum->empty(); }
    /// Precondition: it leads. Every later configuration of the group has a higher ID.
    log_id horizon() const {
        assert(leads);
        return {leads, configured.index};
    }
};

enum class order_kind : std::uint8_t {
    prepare,  ///< make an empty replica, unless there is one
    seed,     ///< give the empty replica `store` the first entry `payload`
    change,   ///< as the leader, replace the configuration `at` by `seats`
    erase,    ///< see `may_delete`
    suspend,
    resume,
};
inline bool is_known(order_kind k) { return k <= order_kind::resume; }

/// What the catalog's leader asks of a host. An order is safe even if it is late or repeated.
struct order {
    order_kind what = order_kind::prepare;
    group_id group{};
    cluster_id cluster{};
    incarnation store{};
    log_id at{};
    std::vector<seat> seats{};
    address_map addresses{};  ///< of the members that are new, or have moved
    node_id from{};           ///< `to` takes its place in the quorum system; see also `may_delete`
    node_id to{};
    byte_string payload{};
};

/// As `order::at`: the group has ended, so no replica is too new to be deleted.
inline constexpr log_id end_of_group{{UINT64_MAX}, {UINT64_MAX}};

/// Whether the order proves that this replica is not needed (rule: deletion-needs-proof). An
/// order with `from` is for a member, and only while it is stopped or damaged
/// (rule: stopped-replicas-are-rebuilt).
inline bool may_delete(order const& o, replica_report const& r) {
    if (o.from && r.state != replica_state::stopped && !r.is_damaged) return false;
    return r.store == o.store && (!r.cluster || (r.cluster == o.cluster && r.configured <= o.at));
}

/// How far a reader has come in a host's reports. A new session begins again at version 0.
struct report_cursor {
    std::uint64_t session = 0;
    std::uint64_t version = 0;
    friend bool operator==(report_cursor, report_cursor) = default;
};

struct poll_id {
    cluster_id catalog{};  ///< none from a host that is about to create one
    term leader_term{};
    std::uint64_t number = 0;
    duration sent_at{};
};

/// What has changed in the leader's status. It applies to any version from `after` on.
struct status_update {
    std::uint64_t after = 0;  ///< 0: it has the whole status
    std::uint64_t version = 0;
    std::optional<catalog_status> summary{};  ///< without its hosts
    std::vector<catalog_host> hosts{};
};

/// Asks a host for its report.
struct poll {
    poll_id id{};
    report_cursor after{};
    bool wants_peers = false;
    // The rest comes only from a catalog's leader.
    catalog_id catalog{};
    std::map<std::uint64_t, order> orders{};  ///< all that have no outcome yet, by their numbers
    bool has_joined = false;
    address_map hosts{};                     ///< empty if it is left out
    std::optional<catalog_status> status{};  ///< quorate 0.4 may send this instead of `update`
    since<2, bool> is_extended{};            ///< unused; part of the encoding
    since<2, std::optional<status_update>> update{};
};

/// What a host reports of itself.
struct host_facts {
    incarnation store{};
    std::string address{};
    std::string client_address{};
    std::string admin_address{};
    std::string zone{};
    std::uint32_t level = 0;
    std::uint32_t groups_max = 0;
    bool is_low = false;  ///< on disk space or on live bytes
    bool is_full = false;
    catalog_id catalog{};
    bool has_leader = false;        ///< that catalog's leader has called it lately
    bool is_founding = false;       ///< an operator has asked it to create a catalog
    bool has_old_orders = false;    ///< a change that an earlier leader ordered is still running
    since<2, bool> is_extended{};   ///< always true; see `extended_mark`
    since<2, bool> is_returning{};  ///< it has restarted with its disk, and waits for `has_joined`
    since<2, disk_facts> disk{};
    since<2, bool> lacks_memory{};  ///< further replicas could take it to `live_bytes_max`
    since<3, std::vector<node_id>> missing_links{};  ///< the hosts to which its link is down
};

/// The answer to a poll. All that it says is durable.
struct report {
    poll_id id{};
    host_facts host{};
    report_cursor after{};
    std::uint64_t version = 0;  ///< that the reader has reached with `replicas`
    std::vector<replica_report> replicas{};
    bool has_more = false;
    std::map<std::uint64_t, failure> outcomes{};
    address_map peers{};           ///< all hosts whose addresses it knows
    std::vector<node_id> named{};  ///< those to which it is linked, or that its binding lists
    since<2, std::uint64_t> status_version{};  ///< see `status_update`
};

/// From a host that no leader calls.
struct search {
    std::string address{};
    bool has_catalog = false;
};
/// The answer of a host that knows the leader.
struct referral {
    node_id leader{};
    std::string address{};
};

struct call {
    std::uint64_t id = 0;
    request what{};
};
struct answer {
    std::uint64_t id = 0;
    verb to = verb::status;
    reply what{};
};

/// From a host that has met a host of another catalog, or a listed host that its catalog lacks.
struct claim {
    catalog_id catalog{};
    address_map hosts{};  ///< that have obeyed this catalog; empty if they are left out
    bool has_leader = false;
    bool has_yielded = false;

    /// Under this key, `hosts` has the sender's list as a text.
    static constexpr node_id list_mark{};
};
/// From a host that has restored a share of a backup, before its report to a founder.
struct restored_share {
    incarnation store{};  ///< of the host's log
    hosting::restore_manifest manifest{};
};

using host_message =
    std::variant<poll, report, search, referral, call, answer, claim, restored_share>;

/// Set in the number of each poll and the ID of each call. Otherwise a host of quorate 0.4 would
/// leave the `since` fields out of its answer.
inline constexpr std::uint64_t extended_mark = std::uint64_t{1} << 63U;
/// Also set in the number of a leader's poll, for the fields of release 3.
inline constexpr std::uint64_t links_mark = std::uint64_t{1} << 62U;

/// As `encode_value`, but with each `codecs::field_of_0_3`.
template <class T>
byte_string encode_for_hosts(T const& value) {
    writer out;
    codecs::field_access::filter(out).has_fields_of_0_3 = true;
    codecs::write_whole(out, value, codecs::all_releases);
    return {out.view().begin(), out.view().end()};
}

inline byte_string encode_message(host_message const& m) { return encode_for_hosts(m); }
inline bool decode_message(bytes_view bytes, host_message& m) {
    reader in{bytes};
    codecs::field_access::filter(in).has_fields_of_0_3 = true;
    return codecs::read_all(in, m);
}

/// What a pure part of the catalog asks its shell to do.
struct effects {
    struct line {
        std::string text;
        bool is_warning = false;
    };
    std::vector<std::pair<node_id, host_message>> messages;
    std::vector<line> lines;
    std::optional<records::command> command;
};

/// The host's intervals. The catalog's time is that of `link_table`, which stands still while the
/// process does (rule: autopilot-is-patient).
struct intervals {
    duration heartbeat;
    duration election;
    duration call;  ///< how long a request waits for the catalog

    /// A host or a leader that has sent nothing for this long is silent.
    duration silence() const { return 3 * election; }
};

}  // namespace quorate::inline v1::cataloging

#endif
