// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_METRICS_HPP
#define QUORATE_OBSERVERS_METRICS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/detail/time_histogram.hpp>
#include <quorate/types.hpp>
#include <quorate/version.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::observers {

/// Counts what happens at a node. The program keeps the numbers, and `to_prometheus` writes them;
/// doc/reference/metrics.md lists them.
///
/// It does not hear `state_changed` and `opening`, because the status has the same numbers.
class metrics {
public:
    /// The calls of the log store, as `events::disk_used` names them.
    static constexpr std::array<std::string_view, 5> disk_calls{"open", "sync", "read", "maintain",
                                                                "close"};

    /// Those of one node, and of no other one. They must live longer than the node. Any thread may
    /// read them at any time.
    struct numbers {
        counter campaigns;
        counter elections_won;
        /// By `events::leader_loss`; the first one, `none`, stays 0.
        std::array<counter, 5> leader_losses;
        counter configuration_changes;
        counter changes_done;
        counter changes_failed;
        counter peers_met;
        counter peers_lost;
        counter peers_refused;
        std::array<time_histogram, disk_calls.size()> disk_use;
        counter disk_stalls;
        counter machine_stalls;
        time_histogram snapshots_made;
        counter snapshot_bytes;
        counter snapshots_installed;
        counter states_differ;
        time_histogram applied;
        counter notices;
        counter rejected;
        counter direct_writes_done;
        counter direct_writes_refused;
        stopwatch exposed;
    };

    /// Counts nothing.
    metrics() = default;
    explicit metrics(numbers& n) : numbers_{&n} {}

    void on(events::office_changed const& e) {
        if (!numbers_) return;
        // A node stands or wins once in a term, and each of that is one event.
        if (e.role == role::candidate) numbers_->campaigns.add();
        if (e.role == role::leader) numbers_->elections_won.add();
        if (e.lost != events::leader_loss::none)
            numbers_->leader_losses[static_cast<std::size_t>(e.lost)].add();
    }
    void on(events::configuration_changed const&) {
        if (numbers_) numbers_->configuration_changes.add();
    }
    void on(events::change_ended const& e) {
        if (numbers_) (e.why == errc::ok ? numbers_->changes_done : numbers_->changes_failed).add();
    }
    void on(events::peer_met const&) {
        if (numbers_) numbers_->peers_met.add();
    }
    void on(events::peer_lost const&) {
        if (numbers_) numbers_->peers_lost.add();
    }
    /// A peer that is down, or whose host name does not resolve, has refused nothing.
    void on(events::peer_refused const& e) {
        if (e.why.code == errc::node_not_found || e.why.code == errc::address_invalid) return;
        if (numbers_) numbers_->peers_refused.add();
    }
    void on(events::disk_used const& e) {
        for (std::size_t i = 0; numbers_ && i < disk_calls.size(); ++i)
            if (disk_calls[i] == e.call) numbers_->disk_use[i].add(e.took);
    }
    void on(events::direct_write_ended const& e) {
        if (!numbers_) return;
        (e.was_refused ? numbers_->direct_writes_refused : numbers_->direct_writes_done).add();
    }
    void on(events::work_stalled const& e) {
        // The event tells of both, and one of them may stand still as before.
        if (numbers_ && e.now.disk && !stalled_.disk) numbers_->disk_stalls.add();
        if (numbers_ && e.now.machine && !stalled_.machine) numbers_->machine_stalls.add();
        stalled_ = e.now;
    }
    void on(events::exposure_changed const& e) {
        if (numbers_) numbers_->exposed.run(e.exposed);
    }
    void on(events::snapshot_made const& e) {
        if (!numbers_) return;
        numbers_->snapshots_made.add(e.report.took);
        numbers_->snapshot_bytes.add(e.report.bytes);
    }
    void on(events::snapshot_installed const&) {
        if (numbers_) numbers_->snapshots_installed.add();
    }
    void on(events::states_differ const&) {
        if (numbers_) numbers_->states_differ.add();
    }
    void on(events::applied const& e) {
        if (numbers_) numbers_->applied.add(e.took);
    }
    void on(events::notice const&) {
        if (numbers_) numbers_->notices.add();
    }
    void on(events::overloaded const& e) {
        if (numbers_) numbers_->rejected.add(e.rejected);
    }

private:
    numbers* numbers_ = nullptr;
    stalled_work stalled_;
};

inline void put_disk(exposition& out, disk_status const& disk) {
    out.gauge("quorate_disk_available_bytes", "Free bytes on the log's disk; 0 if unknown.",
              disk.available_bytes);
    out.gauge("quorate_disk_low",
              "1 if the disk will soon be too full to take writes, or is so already.",
              disk_level::low <= disk.level);
    out.gauge("quorate_disk_full",
              "1 if the disk is so full that this server takes no more writes.",
              disk_level::full <= disk.level);
}

inline void put_certificate(exposition& out, certificate_status const& own) {
    out.gauge("quorate_certificate_expiry_timestamp_seconds",
              "Unix time at which the node's peer certificate expires; 0 if it has none.",
              static_cast<std::uint64_t>(own.expires));
    out.gauge("quorate_certificate_needs_renewal",
              "1 if the peer certificate expires soon or has expired.", !own.warning.empty());
}

/// What only a leader's autopilot knows. Other nodes have no such samples, because a 0 would look
/// like a cluster without a margin.
inline void put_autopilot_servers(exposition& out, autopilot_status const& pilot) {
    out.gauge("quorate_autopilot_failures_survived",
              "Number of working voters that may fail now, whichever they are. With more than 12 "
              "voters, it counts to 2 at most.",
              pilot.failures_survived);
    out.gauge("quorate_autopilot_disk_losses_survived",
              "Number of voters that may lose their disks now without losing acknowledged writes.",
              *pilot.disk_losses_survived);
    out.gauge("quorate_autopilot_zones_needed", "Number of zones whose loss would stop writes.",
              pilot.zones_needed.size());
    out.gauge("quorate_autopilot_zones_with_only_copy",
              "Number of zones whose loss may lose acknowledged writes.",
              pilot.zones_with_only_copy->size());
    out.gauge("quorate_autopilot_could_survive_more",
              "1 if the cluster survives less than its working servers allow.",
              *pilot.could_survive_more);
    out.begin("gauge", "quorate_autopilot_servers",
              "Number of servers that the leader's autopilot sees, by role and health.");
    using enum server_health;
    for (auto const r :
         {server_role::voter, server_role::spare, server_role::learner, server_role::applicant})
        for (auto const h : {working, catching_up, silent, cannot_store, new_disk}) {
            std::uint64_t count = 0;
            for (auto const& s : pilot.servers) count += s.role == r && s.health == h ? 1U : 0U;
            out.sample(count, {{"role", to_string(r)}, {"health", to_string(h)}});
        }
}

inline void put_autopilot(exposition& out, autopilot_status const& pilot, bool leads) {
    // A node that has stopped keeps the last report of its autopilot.
    bool const is_outdated = !leads && !pilot.servers.empty();
    using enum autopilot_state;
    out.begin("gauge", "quorate_autopilot_state",
              "1 for the current state of the node's autopilot, otherwise 0.");
    for (auto const s : {standby, idle, waiting, changing, paused, blocked})
        out.sample(s == (is_outdated ? standby : pilot.state), {{"state", to_string(s)}});
    out.gauge("quorate_autopilot_needs_operator",
              "1 if the node leads, and its autopilot does not replace a dead voter or fill a "
              "vacant vote.",
              leads && pilot.needs_operator);
    if (leads && !pilot.servers.empty()) put_autopilot_servers(out, pilot);
    out.begin("counter", "quorate_autopilot_changes_total",
              "Number of membership changes that this node's autopilot made or failed to make, "
              "unless an operator or an election interrupted them.");
    for (std::size_t i = 0; i < autopilot_action_count; ++i) {
        auto const* const action = to_string(static_cast<autopilot_action>(i));
        out.sample(pilot.changes_made[i], {{"action", action}, {"result", "done"}});
        out.sample(pilot.changes_failed[i], {{"action", action}, {"result", "failed"}});
    }
}

/// The metrics that tell who the node is and what it does.
inline void put_node(exposition& out, node_status const& now) {
    out.begin("gauge", "quorate_node_info", "Always 1; the labels identify the node.");
    out.sample(1, {{"id", std::to_string(now.id.value)},
                   {"cluster", to_text(now.cluster)},
                   {"address", now.address},
                   {"version", QUORATE_VERSION_STRING}});
    out.begin("gauge", "quorate_program_info",
              "Always 1; the labels show the program's version, the features that the cluster "
              "uses, and those that the program supports.");
    out.sample(1, {{"version", now.program_version},
                   {"level_in_use", announcements::level_text(now.level)},
                   {"level_supported", announcements::level_text(now.level_known)}});
    out.begin("gauge", "quorate_run_state", "1 for the node's current state, otherwise 0.");
    for (auto const s : {run_state::idle, run_state::starting, run_state::waiting,
                         run_state::running, run_state::stopping, run_state::stopped})
        out.sample(s == now.state, {{"state", to_string(s)}});
    // A node that has stopped has its last role in its status, and must not be taken for a leader.
    out.begin("gauge", "quorate_role", "1 for the current role of a running node, otherwise 0.");
    for (auto const r : {role::follower, role::pre_candidate, role::candidate, role::leader})
        out.sample(now.state == run_state::running && r == now.role, {{"role", to_string(r)}});
    out.gauge("quorate_witness", "1 if the node is a witness.", now.witness);
    out.gauge("quorate_exposed",
              "1 if the node leads, and relies on a witness for its writes, as it briefly does "
              "after each election.",
              now.exposed);
    out.gauge("quorate_voters_pending",
              "1 if the cluster serves no clients, because it lacks its voters, or its rule has no "
              "value for them.",
              now.pending.has_value());
    out.gauge("quorate_failed", "1 if the node stopped because of an error.", bool{now.failure});
    out.gauge("quorate_removed", "1 if the node was removed from its cluster.", now.removed);
    out.gauge("quorate_repairs", "1 while the node repairs its damaged log and cannot vote.",
              now.repairs);
    out.gauge("quorate_damaged", "1 if the state machine reports damage to its storage.",
              now.damage.has_value());
    out.gauge("quorate_quarantined",
              "1 if the node serves no clients, because it differs from the other replicas.",
              now.quarantined.has_value());
    out.gauge("quorate_results_differ",
              "1 if the node knows that members have returned different results for a command.",
              now.result_difference.has_value());
    out.gauge("quorate_behind", "1 if the node is far behind in applying the log.", now.behind);
    put_certificate(out, now.certificate);
    out.gauge("quorate_term", "The node's current Raft term.", now.term.value);
    out.gauge("quorate_leader_id", "Node ID of the leader; 0 if unknown.", now.leader.value);
    out.gauge("quorate_members", "Number of members of the cluster.", now.members.size());
    out.begin("gauge", "quorate_link_up", "1 if the node is connected to the member `peer`.");
    for (auto const& m : now.members)
        if (m.who.id != now.id)
            out.sample(now.state == run_state::running &&
                           std::ranges::count(now.missing_links, m.who.id) == 0,
                       {{"peer", std::to_string(m.who.id.value)}});
    out.begin("gauge", "quorate_stalled", "1 if the disk or state machine makes no progress.");
    out.sample(now.stalled.disk, {{"work", "disk"}});
    out.sample(now.stalled.machine, {{"work", "machine"}});
    put_disk(out, now.disk);
    if (now.autopilot) put_autopilot(out, *now.autopilot, now.is_leader());
}

/// The gauges of its log, its work and its snapshots.
inline void put_progress(exposition& out, node_status const& now) {
    out.gauge("quorate_commit_index", "Index of the last committed log entry.", now.commit.value);
    out.gauge("quorate_applied_index", "Index of the last applied log entry.", now.applied.value);
    out.gauge("quorate_last_index", "Index of the last entry in the log.", now.last_index.value);
    out.gauge("quorate_base_index", "Index of the last compacted log entry.", now.base.value);
    out.gauge("quorate_pending_writes", "Number of writes in flight.", now.pending_writes);
    out.gauge("quorate_pending_write_bytes", "Size of the writes in flight, in bytes.",
              now.pending_write_bytes);
    out.gauge("quorate_pending_reads", "Number of reads in flight.", now.pending_reads);
    out.gauge("quorate_opened_bytes", "Bytes read so far during startup.", now.opened_bytes);
    out.gauge("quorate_opening_bytes", "Total bytes to read during startup.", now.opening_bytes);
    auto const& s = now.snapshots;
    out.gauge("quorate_snapshot_index", "Last log index in the newest snapshot.", s.newest.value);
    out.gauge("quorate_snapshot_bytes", "Size of the newest snapshot, in bytes.", s.bytes);
    out.gauge("quorate_snapshot_failing",
              "1 if the last attempt to save or receive a snapshot failed.", bool{s.failure});
    out.counter("quorate_snapshot_differences_total",
                "Number of times this node found that members' snapshots differ, or that its state "
                "differs from a snapshot that it loaded.",
                s.differences);
    out.gauge("quorate_snapshot_saved_bytes", "Bytes written of the snapshot being saved.",
              s.saved);
    out.gauge("quorate_snapshot_received_bytes",
              "Progress of the incoming snapshot: its bytes received plus its bytes loaded.",
              s.done);
    out.gauge("quorate_snapshot_expected_bytes",
              "The value of quorate_snapshot_received_bytes when the incoming snapshot is received "
              "and loaded: twice its size.",
              s.of);
    out.gauge("quorate_snapshot_receivers",
              "Number of nodes that are fetching a snapshot from this node.", s.sends.size());
}

/// What was counted of elections, members and peers.
inline void put_cluster_counts(exposition& out, metrics::numbers const& n) {
    out.counter("quorate_campaigns_total", "Elections that this node started.",
                n.campaigns.value());
    out.counter("quorate_elections_won_total", "Elections that this node won.",
                n.elections_won.value());
    out.begin("counter", "quorate_leader_losses_total",
              "Number of times the node lost its leader or stepped down. A leader that dies or "
              "hands over counts as silent.");
    using enum events::leader_loss;
    for (auto const& [why, name] :
         {std::pair{silent, "silent"}, std::pair{newer_term, "newer_term"},
          std::pair{no_quorum, "no_quorum"}, std::pair{removed, "removed"}})
        out.sample(n.leader_losses[static_cast<std::size_t>(why)].value(), {{"reason", name}});
    out.begin("counter", "quorate_exposed_seconds_total",
              "Time for which this node, as the leader, has relied on a witness for its writes.");
    out.sample(n.exposed);
    out.counter("quorate_configurations_total",
                "Number of times the membership configuration in the node's log changed.",
                n.configuration_changes.value());
    out.begin("counter", "quorate_membership_changes_total",
              "Number of completed membership changes that were requested at this node.");
    out.sample(n.changes_done.value(), {{"result", "done"}});
    out.sample(n.changes_failed.value(), {{"result", "failed"}});
    out.counter("quorate_peers_met_total", "Successful handshakes with peers.",
                n.peers_met.value());
    out.counter("quorate_peers_lost_total", "Peer connections that were lost.",
                n.peers_lost.value());
    out.counter("quorate_peers_refused_total",
                "Peer connections that either side refused, as for a wrong cluster or certificate.",
                n.peers_refused.value());
}

/// What was counted of the node's own work.
inline void put_work_counts(exposition& out, metrics::numbers const& n) {
    out.begin("histogram", "quorate_disk_call_seconds",
              "Duration of the log's disk operations. Two syncs may overlap.");
    for (std::size_t i = 0; i < n.disk_use.size(); ++i)
        out.sample(n.disk_use[i], {{"call", metrics::disk_calls[i]}});
    out.begin("counter", "quorate_direct_writes_total",
              "Number of log syncs attempted as direct writes (O_DIRECT), by result.");
    out.sample(n.direct_writes_done.value(), {{"result", "done"}});
    out.sample(n.direct_writes_refused.value(), {{"result", "refused"}});
    out.begin("histogram", "quorate_apply_seconds", "Time to apply a batch of commands.");
    out.sample(n.applied);
    out.begin("histogram", "quorate_snapshot_seconds", "Time to save a snapshot.");
    out.sample(n.snapshots_made);
    out.counter("quorate_snapshot_written_bytes_total", "Total size of all saved snapshots.",
                n.snapshot_bytes.value());
    out.counter("quorate_snapshots_installed_total", "Snapshots installed from other nodes.",
                n.snapshots_installed.value());
    out.counter("quorate_states_differ_total",
                "Number of times this node reported that members' states or results differ.",
                n.states_differ.value());
    out.begin("counter", "quorate_stalls_total", "Times that the disk or state machine stalled.");
    out.sample(n.disk_stalls.value(), {{"work", "disk"}});
    out.sample(n.machine_stalls.value(), {{"work", "machine"}});
    out.counter("quorate_rejected_total", "Writes and reads rejected with queue_full.",
                n.rejected.value());
    out.counter("quorate_notices_total", "Warnings and other notices that the node reported.",
                n.notices.value());
}

/// All metrics of a node in the text format of Prometheus, version 0.0.4. From any thread:
/// `to_prometheus(numbers, node.status())`.
inline std::string to_prometheus(metrics::numbers const& n, node_status const& now) {
    exposition out;
    put_node(out, now);
    put_progress(out, now);
    put_cluster_counts(out, n);
    put_work_counts(out, n);
    return out.take();
}

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
