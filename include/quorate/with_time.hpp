// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_WITH_TIME_HPP
#define QUORATE_WITH_TIME_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/cluster_time.hpp>
#include <quorate/codecs/detail/contents.hpp>
#include <quorate/context.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/time/machine_clock.hpp>
#include <quorate/machines/detail/time/timed_access.hpp>

namespace quorate::inline v1 {

/// Gives a state machine a replicated clock (doc/time.md). It is one alternative of the `command`
/// variant, but not the first one:
///
///     using command = std::variant<acquire, renew, release, quorate::with_time>;
///
/// The leader appends such a *stamp* before each batch of commands, and when a deadline is due.
/// `apply` then finds the time in `context::now`. A stamp has no `apply` and no route, and
/// proposing one fails with command_refused. `async_changes` reports stamps like other commands.
///
/// The machine may have these members. Like `apply`, they must be deterministic.
///
/// - `std::optional<cluster_time> next_deadline() const` and `void on_deadline(context const&)`. A
///   stamp at or after the deadline calls `on_deadline` exactly once, before the commands that
///   follow it. That call may handle only a part of what is due; the leader then stamps again.
/// - `static bool urgent(command const&)`, or such overloads for some alternatives. An urgent
///   command, such as a renewal, is accepted while others fail with queue_full, host_full or
///   store_full. It must depend on the command alone, and is called on any thread.
/// - `void use_time(cluster_time)`, which is called at each stamp, after `load`, and before the
///   first command or `commit` of a restarted durable machine. A machine that takes batches gets
///   the time only this way. A stamp ends a batch.
///
/// A durable machine must store the argument of `use_time` with its next `commit`, and return it
/// from `cluster_time saved_time() const`, which is called once after `position`. Its `save` does
/// not write the time.
///
/// Stamps and urgent commands have these bounds:
///
/// - They may use twice `proposals_max` and `proposal_bytes_max`, and 1.5 times the log's limit.
/// - A full disk or host takes 1,000 urgent commands a second in each group. Once it is exhausted,
///   it takes none, and the time stops. A follower with room does not notice that; if it becomes
///   the leader, the outage counts as time.
/// - Beyond its `awake_groups_max` and its limit of pending writes, a host takes `wakes_per_second`
///   more batches a second. Stamps wake at most that many groups a second, and a twentieth of that
///   while the host is overloaded. A group is idle between its stamps.
///
/// While a deadline exists, an idle leader stamps after a tenth of the remaining time but at most
/// once a minute, at the deadline, when it is elected or stops, and twice when a member connects.
/// While a deadline is due, it stamps at most once a millisecond, or once per heartbeat interval if
/// it rejects other writes.
///
/// If a due `next_deadline()` stays the same for ten election timeouts, the leader logs a warning,
/// and stamps only once per election timeout. Each stamp counts as a millisecond at most, so by
/// default that takes 10,000 calls of `on_deadline`.
///
/// A stamp has 10 bytes of payload. Without a deadline, an idle service writes nothing. A deadline
/// that a command sets to `at.now` fires at the next stamp. A stamp that fires nothing evaluates no
/// watch.
///
/// A new leader continues the time. Unless it has restarted since the last stamp, it loses only the
/// election, and at most a heartbeat interval before it. A server that restarts or loads a snapshot
/// continues from the last stamp, and a leader writes no stamp while it applies its log after a
/// restart. A log that does not commit counts as about one election timeout.
///
/// A server asks the leader for its estimate of the time, so that is not below the time of any
/// acknowledged write. After all servers have crashed, a countdown of less than a minute can start
/// over. Without a clock, the time's route answers 404, and a client's `async_time` fails with
/// request_invalid.
struct with_time {
    cluster_time now{};
    friend constexpr bool operator==(with_time, with_time) = default;
};

}  // namespace quorate::inline v1

template <>
inline constexpr bool quorate::machines::is_stamp<quorate::with_time> = true;
template <>
inline constexpr quorate::codecs::contents quorate::codecs::contents_of<quorate::with_time>{
    .has_marker = true};

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
