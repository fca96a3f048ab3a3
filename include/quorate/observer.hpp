// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVER_HPP
#define QUORATE_OBSERVER_HPP

#include <concepts>
#include <cstdint>
#include <quorate/detail/optional_members.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <type_traits>

/// The contract of an observer: it is told what happens at a node, for a log, for metrics, for an
/// alarm.
///
/// An observer `O` has a function `on(event const&)` for each event that it wants to hear; the
/// others cost nothing, and neither do events that later versions add. It is called on the node's
/// strand, in the middle of its work. So it must not wait, and must not throw: an exception ends
/// the program. It may call the node. References in an event are valid during the call.
/// `for_group` and `attach_to_host` (host_options::observer) must not throw either.
namespace quorate::inline v1::events {

/// The node has gone on from `idle` towards `stopped`.
struct state_changed {
    run_state now = run_state::idle;
    failure const& why;  ///< of `stopping` and `stopped`: what failed; none if it was told to stop
    node_id id{};        ///< this node or host
};
/// The node is still starting, since there is much to read. Told every five seconds. The numbers
/// are those of node_status.
struct opening {
    std::uint64_t opened_bytes = 0;
    std::uint64_t opening_bytes = 0;
};
/// The node cannot serve anybody, since it has waited for other nodes for five seconds: they do not
/// answer, or no cluster has named it. Told again when it waits for somebody else. A `notice` has
/// the same text.
struct waiting {
    node_id id;  ///< this node or host
    std::string_view text;
};
/// Why a node knows its leader no more.
enum class leader_loss : std::uint8_t {
    none,        ///< it knows one, or knew none before
    silent,      ///< the leader was silent for an election timeout, or wants to hand over
    newer_term,  ///< another node has begun a newer term
    no_quorum,   ///< this node led, and too few members answered
    removed,     ///< this node led, and is no voter any more
};
inline char const* to_string(leader_loss why) {
    switch (why) {
        case leader_loss::none: return "none";
        case leader_loss::silent: return "the leader is silent";
        case leader_loss::newer_term: return "another node has begun a newer term";
        case leader_loss::no_quorum: return "this node led, and too few members answered";
        case leader_loss::removed: return "this node led, and is no voter any more";
    }
    return "unknown";
}

/// This node's role, its term, or the leader that it knows is another one. An election shows as
/// pre_candidate, candidate and leader or follower.
struct office_changed {
    quorate::role role = quorate::role::follower;
    quorate::term term;
    node_id leader;                        ///< none: it knows none any more, or none yet
    leader_loss lost = leader_loss::none;  ///< why it knows none any more
    bool is_transfer = false;  ///< the leader was lost in a planned transfer of leadership
};
/// Another configuration is the newest one in this node's log.
struct configuration_changed {
    log_id at;
    std::string_view text;  ///< who the members are, and what decides
};
/// A change of the membership that was asked for at this node has ended.
struct change_ended {
    errc why = errc::ok;  ///< as `async_change_membership` gives it
};

/// A handshake succeeded, with a peer that was dialled or that dialled.
struct peer_met {
    peer_identity const& peer;
};
/// A connection with this node broke.
struct peer_lost {
    node_id id;
};
/// A connection was refused, here or there. A peer that is refused tries again and again.
struct peer_refused {
    node_id id;  ///< none if it called, and so may be anybody
    failure const& why;
    bool has_notice = false;  ///< a `notice` about it follows; repeated refusals have none
};

/// A blocking call of the log store has ended: "open", "sync", "read", "maintain" or "close". One
/// that hangs has no end; `work_stalled` tells of it.
struct disk_used {
    std::string_view call;
    duration took{};
};
/// A sync has ended that was a direct write, or would have been one if the system allowed it
/// (doc/configuration.md). The entries are durable in both cases.
struct direct_write_ended {
    bool was_refused = false;  ///< the batch was written through the cache and synced instead
};
/// The disk or the machine of this node stands still, or gets on again.
struct work_stalled {
    stalled_work now;
};
/// This leader has begun to rely on a witness, so that its cluster is exposed (doc/witnesses.md).
/// With `exposed` false, the cluster is protected again, or this node no longer leads. A host
/// reports once for all the groups that it leads: with true while any of them is exposed, and an
/// election timeout late.
struct exposure_changed {
    bool exposed = false;
};
/// This node has made a snapshot of its state. Why one was not made is a notice.
struct snapshot_made {
    snapshot_report const& report;
};
/// This node lacked more of the log than others hold, and goes on with a snapshot that it got.
struct snapshot_installed {
    log_id at;
    node_id from;
};
/// Members have different states after an entry, or have returned different results for it, or a
/// loaded state differs from its snapshot. Nothing is repaired. A `notice` has the same text.
struct states_differ {
    log_index at;
    std::string_view text;  ///< which member has another state than most, if that is known
};
/// The machine has applied committed entries, up to this index. Without `node_options::machine` the
/// node stood still meanwhile.
struct applied {
    log_index upto;
    duration took{};
};
/// How urgent a message is. A message that ends a warning is a warning, too.
enum class severity : std::uint8_t { info, warning, error };
/// Something worth telling to a person, in one line: a refused peer, a repaired store. The same as
/// `node_status::text`.
struct notice {
    std::string_view text;
    severity level = severity::warning;
};
/// A node, a host's replica or a host stops because of an error. It is not reported if the caller
/// of the start gets that error. The same text also comes as a `notice` with the severity `error`.
struct failed {
    node_id id;  ///< this node or host
    std::string_view text;
};
/// The state machine or its snapshots are probably set up wrongly. For example, a load would lose
/// the machine's settings (snapshottable_machine), or its initial state may differ from that of the
/// others. The text names the remedy. Each cause is reported once, when the node starts or joins.
/// A snapshot that pauses writes for 100 ms is also reported, and again when the pause has doubled.
/// An observer without a function for this event receives it as a `notice`.
struct machine_warning : notice {
    node_id id;  ///< this node or host
};
/// The node runs, but needs an operator's attention, or no longer does. For example, its disk or
/// its state machine has stalled, or a snapshot could not be saved. The same text also comes as a
/// `notice`.
struct needs_attention {
    node_id id;  ///< this node or host
    std::string_view text;
};
/// A bound was hit: so many writes and reads were rejected with queue_full since the last batch.
struct overloaded {
    std::uint64_t rejected = 0;
};

/// Does `O` want to hear of this event?
template <class O, class Event>
inline constexpr bool heard_by = requires(O& o, Event const& e) { o.on(e); };

template <class O, class... Event>
inline constexpr bool hears_one_of = (heard_by<O, Event> || ...);
/// Does `O` want to hear of any event? A new event must be added here.
template <class O>
inline constexpr bool hears_any =
    hears_one_of<O, state_changed, opening, waiting, office_changed, configuration_changed,
                 change_ended, peer_met, peer_lost, peer_refused, disk_used, direct_write_ended,
                 work_stalled, snapshot_made, snapshot_installed, states_differ, applied, notice,
                 machine_warning, overloaded, failed, exposure_changed, needs_attention>;

/// Tells the observer, if it wants to hear of this.
template <class O, class Event>
void notify(O& o, Event const& e) noexcept {
    constexpr bool would_change_it = requires(Event& own) { o.on(own); };
    static_assert(heard_by<O, Event> || !would_change_it,
                  "observer: on must take its event as const&; otherwise it would never be called");
    if constexpr (heard_by<O, Event>) o.on(e);
    if constexpr (std::is_same_v<Event, failed>) notify(o, notice{e.text, severity::error});
    if constexpr (std::is_same_v<Event, needs_attention>) notify(o, notice{e.text});
}

}  // namespace quorate::inline v1::events

namespace quorate::inline v1 {

template <class O>
concept observer = std::copy_constructible<O>;

/// Says in our words what is wrong with an observer. `node` calls it, and you may call it under
/// your own type.
template <class O>
consteval bool check_observer() {
    static_assert(observer<O>, "observer: must be copyable; hold its output by pointer");
    constexpr bool is_field =
        requires { requires std::is_member_object_pointer_v<decltype(&O::on)>; };
    if constexpr (!events::hears_any<O> && !is_field)
        QUORATE_WARN_IF_DECLARED(O, on,
                                 "observer: on is never called; it must be public void on(event "
                                 "const&), for a type of quorate::events");
    if constexpr (!requires(O const& o, group_id group) {
                      { o.for_group(group) } -> std::convertible_to<O>;
                  })
        QUORATE_WARN_IF_DECLARED(O, for_group,
                                 "observer: for_group cannot be used; it must be public, const, "
                                 "take a group_id and return the observer");
    return true;
}

}  // namespace quorate::inline v1

#endif
