// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_LIMIT_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_LIMIT_FLAGS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/cataloging/options.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/detail/flags/related_limits.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>

/// The flags for the limits of a host and its catalog. Pure. The table refers to the options, which
/// must outlive it.
namespace quorate::inline v1::service {

inline constexpr std::uint64_t host_entry_bytes_max = 63U << 20U;

[[gnu::cold]] inline void add_group_limit_flags(flag_table& t, group_options& o) {
    add_size_flag(t, "--max-entry",
                  "the maximum size of an encoded command in a group's log, which must not exceed "
                  "--max-group-log or --max-group-write-bytes",
                  o.entry_bytes_max, 1024, host_entry_bytes_max);
    add_count_flag(t, "--max-group-writes", "the maximum number of pending writes of one group",
                   o.proposals_max, 1);
    add_size_flag(t, "--max-group-write-bytes",
                  "the maximum size of the pending writes of one group", o.proposal_bytes_max,
                  1024);
    add_count_flag(t, "--max-group-reads", "the maximum number of pending reads of one group",
                   o.reads_max, 1);
    add_size_flag(t, "--group-snapshot-log",
                  "takes a snapshot of a group whenever its log has grown by SIZE, or by the size "
                  "of its state if that is larger",
                  o.snapshot_log_bytes, 1);
    add_size_flag(t, "--snapshot-rate", "the bytes per second at which one group sends snapshots",
                  o.snapshot_bytes_per_second, 1024);
}

template <class Policies>
void add_host_limit_flags(flag_table& t, host_options<Policies>& o) {
    t.group(flag_headings::groups);
    add_count_flag(t, "--max-groups", "the maximum number of replicas on this host", o.groups_max,
                   1);
    add_size_flag(
        t, "--max-live-bytes",
        "the memory for the logs and small states of all groups, without their state machines",
        o.live_bytes_max, 1);
    add_size_flag(t, "--max-group-log", "the maximum size of one group's log",
                  o.group_log_bytes_max, 1024);
    add_size_flag(t, "--max-small-state",
                  "the largest state that is saved in the shared log, and not in a file",
                  o.small_state_bytes_max, 0, 1U << 20U);
    add_size_flag(t, "--log-slack",
                  "how far the shared log on disk may exceed three times its live bytes",
                  o.log_slack_bytes, 0);
    add_count_flag(t, "--max-awake-groups",
                   "while N groups are awake, requests that would wake another one are rejected",
                   o.awake_groups_max, 1);
    auto const* const pending =
        "while N writes are in flight, each group accepts only one batch at a time";
    auto const* const automatic =
        "; default 1024. Unless this flag is given, writes that only wait for the network do not "
        "count";
    if (o.pending_writes_max != 0)
        add_count_flag(t, "--max-pending-writes", pending, o.pending_writes_max, 1);
    else
        t.add("--max-pending-writes", "N", std::string{pending} + automatic,
              bounded_into(o.pending_writes_max, 1, INT32_MAX));
    add_count_flag(t, "--wakes-per-second",
                   "how many groups the host starts, or tells of a changed link, per second",
                   o.wakes_per_second, 100);
    add_count_flag(t, "--max-snapshot-transfers", "how many snapshots this host sends at a time",
                   o.snapshot_transfers_max, 1);
    add_count_flag(
        t, "--max-snapshot-jobs",
        "how many large states this host saves or loads at a time; each takes two threads",
        o.snapshot_jobs_max, 1, 64);
    add_size_flag(t, "--check-rate",
                  "the bytes per second at which this host checks its databases for damage, if the "
                  "program can; 0 turns that off",
                  o.check_bytes_per_second, 0);
    add_group_limit_flags(t, o.node);
}

/// The largest entry that the other limits allow.
template <class Policies>
std::uint64_t entry_ceiling_of(host_options<Policies> const& o) {
    return std::min({host_entry_bytes_max, o.group_log_bytes_max, o.node.proposal_bytes_max});
}

/// Raises the limits that others need, and warns of those that have no effect.
template <class Policies>
void fit_host_limits(server_settings& s, host_options<Policies>& o, server_limits& of_port,
                     bool is_durable) {
    fit_request_limits(s, of_port, o.node.entry_bytes_max, service::entry_ceiling_of(o));
    if (o.group_log_bytes_max / 4 < o.node.snapshot_log_bytes)
        s.warn_if_given("--group-snapshot-log", "has no effect above a quarter of --max-group-log");
    if (!is_durable)
        s.warn_if_given("--check-rate", "has no effect: this program has no databases");
}

/// Checks those limits against each other. Returns one line that says what is wrong, or an empty
/// string.
template <class Policies>
std::string refuse_limits(host_options<Policies> const& o) {
    auto const entry = o.node.entry_bytes_max;
    auto const rule =
        " must be at least --max-entry, which is " + amount_text(entry, dimension::bytes);
    if (o.group_log_bytes_max < entry) return "--max-group-log" + rule;
    return o.node.proposal_bytes_max < entry ? "--max-group-write-bytes" + rule : "";
}

[[gnu::cold]] inline void add_catalog_limit_flags(flag_table& t, catalog_options& o) {
    add_count_flag(t, "--replicas", "the replicas of a group that has no number of its own",
                   o.replicas, 1, cataloging::replicas_max);
    t.add("--catalog-replicas", "N",
          "the replicas of the catalog itself: 3, which is the default, or 5",
          [&o](std::string const& name, std::string const& value) {
              o.catalog_replicas = value == "5" ? 5 : 3;
              return value == "3" || value == "5" ? "" : name + ": give 3 or 5";
          });
    add_count_flag(t, "--max-moves",
                   "how many replicas the autopilot moves at a time, on all hosts together",
                   o.moves_max, 1, 1024);
    add_size_flag(t, "--move-rate", "the average bytes per second that those moves copy",
                  o.move_bytes_per_second, 1024);
}

}  // namespace quorate::inline v1::service

#endif
