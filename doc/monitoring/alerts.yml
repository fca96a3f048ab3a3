# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Alerts for clusters of quorate nodes. Each cluster is a job of its own, whose name begins with
# "quorate" (prometheus.yml). The severity "page" means that clients are affected now, or would be
# at the next failure. A "ticket" can wait for working hours. The manual's lists of remedies are
# generated from this file, so their links are relative to doc/.
groups:
  - name: quorate
    rules:
      # Remedy: Start the missing members. If too many are lost,
      # [recover the quorum](backup_howto.md#recovering-from-a-lost-quorum).
      - alert: QuorateNoLeader
        expr: max by (job) (quorate_leader_id) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: there is no leader, so clients can neither read nor write"
      # An autopilot is blocked as soon as a voter fails that it cannot replace. While it is not,
      # a server that is down or cut off raises only QuorateServerMissing.
      # Remedy: Read the server's log; this alert also detects restart loops. Delete removed members
      # from `prometheus.yml`.
      - alert: QuorateNodeDown
        expr: >
          changes(process_start_time_seconds{job=~"quorate.*"}[10m]) > 2
          or changes(quorate_service_start_time_seconds[10m]) > 2
          or (up{job=~"quorate.*"} == 0
            unless on (job) quorate_autopilot_state{state=~"idle|waiting|changing"} == 1)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is down, or keeps restarting"
      # The process runs, but its node has stopped, has lost its disk, or reaches no peer.
      # Remedy: Run `quoratectl status`. If the state is `stopped`, check for a full or broken disk,
      # and restart. If it is `waiting`, the disk is empty:
      # [replace the member](autopilot.md#replacing-a-member-that-lost-its-disk). Otherwise,
      # the node's peers are unreachable or refuse it.
      - alert: QuorateNodeAlone
        expr: >
          quorate_leader_id == 0 and on (job) max by (job) (quorate_leader_id) > 0
          unless on (job) quorate_autopilot_state{state=~"idle|waiting|changing"} == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is cut off from its cluster; run quoratectl status"
      # The autopilot also sees a dead server that service discovery has forgotten.
      # Remedy: A spare or learner is down or cut off, often a former voter that the autopilot has
      # replaced. Start the server again, or remove it and start a new one.
      - alert: QuorateServerMissing
        expr: >
          (count by (job) (up{job=~"quorate.*"} == 0 or quorate_leader_id == 0)
            or sum by (job) (quorate_autopilot_servers{health!~"working|catching_up"}) > 0)
          and on (job) quorate_autopilot_state{state=~"idle|waiting|changing"} == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a server is down or cut off, so a spare may be missing; run quoratectl autopilot"
      # Remedy: A voter is dead or its vote is vacant, and [the autopilot](autopilot.md) cannot
      # replace it. `quoratectl autopilot` gives the reason. Usually you must start the server
      # again, or a new one.
      - alert: QuorateCannotRepairItself
        expr: max by (job) (quorate_autopilot_needs_operator) == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a voter is dead, and the autopilot cannot replace it; run quoratectl autopilot"
      # Remedy: The servers could survive a failure, one more failure or the loss of any zone, but
      # the voters do not. `quoratectl autopilot` names the command that changes the voters.
      - alert: QuorateMarginUnused
        expr: max by (job) (max_over_time(quorate_autopilot_could_survive_more[5m])) == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the cluster survives less than its servers allow; run quoratectl autopilot"
      # Remedy: A new, restored or recovered cluster is [pending](pending.md). `quoratectl members`
      # says what it waits for, and how to accept less.
      - alert: QuorateVotersPending
        expr: >
          max by (job) (
            quorate_voters_pending and on (job, instance) quorate_role{role="leader"} == 1
          ) == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }} serves no clients until it has its voters; run quoratectl members"
      # Only a service that names its rule has this metric.
      # Remedy: The cluster uses another quorum system than the program's rule gives, as after a
      # [fallback](site_loss.md). Once the servers allow the rule, run `quoratectl rule` with the
      # IDs of all voters.
      - alert: QuorateRuleNotInEffect
        expr: max by (job) (quorate_system_differs_from_rule) == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the quorum system is not the program's rule; run quoratectl members"
      # Only the leader reports these states. The range keeps an election from restarting the hour.
      # Remedy: If the label `state` is `paused`, run `quoratectl autopilot resume`. If it is
      # `blocked`, `quoratectl autopilot` gives the reason.
      - alert: QuorateAutopilotInactive
        expr: >
          max by (job, state)
            (max_over_time(quorate_autopilot_state{state=~"paused|blocked"}[5m])) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the autopilot has been {{ $labels.state }} for an hour; run quoratectl autopilot"
      # A planned restart of a server exposes the cluster too, but not for so long.
      # Remedy: The leader needs a [witness](witnesses.md) to commit. Bring the missing or slow
      # server back, and do not restart the others meanwhile.
      - alert: QuorateExposed
        expr: quorate_exposed == 1 or quorate_host_groups_exposed > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} relies on a witness, so new writes are on fewer disks; do not restart it"
      # Remedy: If the `work` label is `disk`, read the kernel's log. If it is `machine`, look for a
      # slow command.
      - alert: QuorateStalled
        expr: quorate_stalled == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the {{ $labels.work }} makes no progress; check the disk, or look for a slow command"
      # Other alerts cover a peer that is down, or cut off from all.
      # Remedy: Two members refuse each other, or the network separates them, so a failure of the
      # leader may stop writes. Their logs have the reason, such as another `--name` or a missing
      # certificate authority.
      - alert: QuorateLinkDown
        expr: >
          (quorate_link_up == 0 and on (job, instance) quorate_leader_id > 0
            or quorate_host_link_up == 0)
          and on (job, peer) label_replace(
            quorate_node_info and on (job, instance) quorate_leader_id > 0
            or quorate_host_info and on (job, instance) quorate_host_running == 1,
            "peer", "$1", "id", "(.*)")
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot connect to server {{ $labels.peer }}, although both run; see their logs"
      # Remedy: A server was bootstrapped by mistake. Erase its directory, and
      # [replace the member](autopilot.md#replacing-a-member-that-lost-its-disk).
      - alert: QuorateTwoClusters
        # If a target has a label "cluster", Prometheus renames ours.
        expr: >
          count by (job) (count by (job, cluster, exported_cluster)
          (quorate_node_info{cluster!="none", exported_cluster!="none"})) > 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: its nodes belong to different clusters; see doc/monitoring.md"
      # Remedy: The dashboard shows the route and the outcome. Look for a missing leader, a full
      # disk or [an exceeded limit](reference/flags.md#clients-and-requests); each response has the
      # reason.
      - alert: QuorateClientsGetErrors
        # The range is shorter than "for", so a short burst of errors pages nobody.
        expr: >
          sum by (job, instance) (rate(quorate_service_requests_total{outcome=~"rejected|unknown",
            route=~"(commands|queries|sessions).*"}[2m])) > 0
          or sum by (job, instance) (rate(quorate_kv_failures_total[2m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: client requests have been failing for minutes"
      # Remedy: Look for slow syncs and packet loss, or raise
      # [the election timeout](configuration.md#timeouts).
      - alert: QuorateManyElections
        # Restarting five nodes causes up to five elections. A host counts those of all groups.
        expr: >
          sum by (job) (increase(quorate_elections_won_total[1h])) > 6
          unless on (job) quorate_host_groups
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the leader keeps changing; check the disks and the network"
      # Remedy: Check whether the disk is shared or failing.
      - alert: QuorateSlowDisk
        expr: >
          histogram_quantile(0.99, rate(quorate_disk_call_seconds_bucket{call="sync"}[5m])) > 0.1
          or on (job, instance) rate(quorate_host_log_slow_syncs_total[5m])
          > 0.01 * rate(quorate_host_log_syncs_total[5m])
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: over 1% of disk syncs take more than 100 ms; check the disk"
      # Remedy: Check the disk and the network, unless the member is catching up after downtime.
      - alert: QuorateNodeLags
        expr: >
          max by (job) (quorate_commit_index) - on (job) group_right () quorate_applied_index
          > 100000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} log entries behind; check its disk and network"
      # Remedy: [Replace the member](repair.md#a-database-is-damaged).
      - alert: QuorateDamaged
        expr: quorate_damaged == 1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has a damaged database; check its disk, and replace it"
      # Remedy: Keep the other members running until [the repair](repair.md) ends.
      - alert: QuorateRepairs
        expr: quorate_repairs == 1 or quorate_host_groups_repairing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is repairing a log, and cannot vote; stop no other server"
      # Remedy: Follow
      # [the procedure for diverged replicas](repair.md#replicas-have-different-states) at once, or
      # that for [a loaded state](repair.md#a-loaded-state-has-another-digest). The alert lasts
      # until the node that found the difference restarts.
      - alert: QuorateStatesDiffer
        # On a host, the metric is a gauge, because it falls when a replica leaves.
        expr: >
          quorate_snapshot_differences_total > 0
          or quorate_host_state_differences > min_over_time(quorate_host_state_differences[1h])
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} found members with different states; see its log"
      # Remedy: Erase nothing, because any side may be the right one. `quoratectl members` names the
      # sides; [find out which is right](repair.md#replicas-give-different-results).
      - alert: QuorateResultsDiffer
        expr: quorate_results_differ == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: members returned different results; keep all data, and see its log"
      # Remedy: [Renew the certificate](tls_howto.md#renewing-a-certificate), and check the other
      # nodes' certificates. The label `port` marks that of a client or admin port.
      - alert: QuorateCertificateExpires
        expr: >
          quorate_certificate_needs_renewal == 1 or quorate_port_certificate_needs_renewal == 1
          or quorate_kv_certificate_needs_renewal == 1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: its certificate expires soon, or has expired"
      # Remedy: New tokens do not work, and a restart may fail. `quoratectl status` names the file
      # in `reload_error`; [correct it](tls_howto.md#renewing-a-certificate).
      - alert: QuorateReloadFails
        # A key and its certificate may arrive one after the other.
        expr: quorate_reload_failing == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot reload its access file or a certificate, and uses the old one; run quoratectl status"
      # Remedy: [Free space](repair.md#when-a-disk-runs-low) on that server.
      - alert: QuorateDiskLow
        expr: quorate_disk_low == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space"
      # Remedy: `quoratectl status` or the server's log shows the reason, usually a full disk.
      - alert: QuorateSnapshotFails
        expr: quorate_snapshot_failing == 1 or quorate_host_groups_snapshot_failing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot save or receive a snapshot, so its log grows"
      # Remedy: Raise [the limit](reference/flags.md#clients-and-requests), or find the client that
      # leaks connections or watches.
      - alert: QuorateClientsRefused
        expr: >
          increase(quorate_service_refused_connections_total[5m]) > 0
          or increase(quorate_kv_refused_connections_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has reached its connection limit, and refuses clients"
      # Remedy: Raise [the limit](reference/flags.md#clients-and-requests), or find the client that
      # leaks connections or watches.
      - alert: QuorateWatchesNearLimit
        expr: quorate_service_watches > 0.9 * quorate_service_watches_limit
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} watches, which is near its limit"
      # Remedy: [Close sessions, or raise their limit](http.md#too-many-sessions).
      - alert: QuorateSessionsRefused
        expr: increase(quorate_service_refused_sessions_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} refuses new sessions; run quoratectl limit-sessions"
      # Remedy: Synchronize the clocks, including that of Prometheus. A wrong clock can evict
      # sessions that are in use, and makes leases and deadlines expire early.
      - alert: QuorateClockAhead
        expr: max by (job) (quorate_kv_time_seconds or quorate_service_time_seconds) - time() > 5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a clock is or was {{ $value | humanizeDuration }} ahead"
      # Remedy: Synchronize the clocks, including that of Prometheus. A wrong clock can evict
      # sessions that are in use, and makes leases and deadlines expire early.
      - alert: QuorateClockWrong
        expr: >
          abs(quorate_service_time_seconds - timestamp(quorate_service_time_seconds)) > 5
          or quorate_kv_clock_differs_seconds > 5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: its clock is {{ $value | humanizeDuration }} ahead or behind"
      # Remedy: Run `quoratectl groups trouble`.
      - alert: QuorateGroupsInTrouble
        expr: quorate_host_groups_in_trouble{trouble!~"degraded|lagging"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} replicas in trouble: {{ $labels.trouble }}"
      # Remedy: Run `quoratectl groups trouble`.
      - alert: QuorateGroupsDegraded
        expr: quorate_host_groups_in_trouble{trouble="degraded"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} groups with a missing or damaged replica, or an old address; run quoratectl groups trouble"
      # Remedy: Run `quoratectl groups trouble`.
      - alert: QuorateGroupsLagging
        expr: quorate_host_groups_in_trouble{trouble="lagging"} > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} replicas that have not caught up"
      # Remedy: Check [the disk](groups_sizing.md#slow-and-hung-disks), or replace the host.
      - alert: QuorateHostDiskHung
        expr: quorate_host_disk_hung == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot sync its log, so it has disconnected from the other hosts"
      # Remedy: See [the limits of a host](groups_sizing.md#limits).
      - alert: QuorateHostFull
        expr: quorate_host_full == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is full, so it rejects writes; free space or move groups"
      # Remedy: Reads and writes go on. Start the hosts that are down, and check the network. If
      # they are lost,
      # [declare them gone or rebuild the catalog](groups_operation.md#using-quoratectl).
      - alert: QuorateCatalogInactive
        expr: max by (job, phase) (quorate_catalog_phase{phase=~"leaderless|halted"}) == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the catalog is {{ $labels.phase }}, so nothing is repaired; run quoratectl autopilot"
      # Remedy: Both sides may serve the same group numbers. The hosts' logs name the other side;
      # [keep one](groups_operation.md#two-catalogs).
      - alert: QuorateTwoCatalogs
        expr: max by (job) (quorate_catalog_foreign_hosts) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} hosts obey another catalog, and may serve other data; keep one side"
      # Remedy: `quoratectl autopilot` names the host or the groups, and what to do.
      - alert: QuorateCatalogWaits
        expr: max by (job, phase) (quorate_catalog_phase{phase=~"joining|surveying|paused|waiting"}) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the catalog has been {{ $labels.phase }} for an hour; run quoratectl autopilot"
      # Remedy: `quoratectl autopilot` names the host or the groups, and what to do.
      - alert: QuorateGroupsUnavailable
        expr: max by (job, trouble) (quorate_catalog_groups_in_trouble{trouble=~"leaderless|lost"}) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} groups are {{ $labels.trouble }}; run quoratectl autopilot"
      # Remedy: Groups survive less than the working hosts allow. `quoratectl autopilot` shows
      # whether it is paused, still moving replicas, or waiting for you.
      - alert: QuorateGroupsWeakened
        expr: max by (job) (quorate_catalog_weakened_groups) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} groups survive less than the hosts allow; run quoratectl autopilot"
      # Remedy: If a certain host is lost, some of its groups keep too few replicas. Add a host or
      # disk space; `quoratectl autopilot` [shows the amounts](groups_operation.md#disk-space).
      - alert: QuorateNoRoomForRepair
        expr: max by (job) (max_over_time(quorate_catalog_missing_bytes[5m])) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the other hosts lack {{ $value | humanize1024 }}B for the data of one host; run quoratectl autopilot"
