# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Alerts for clusters of quorate nodes. Each cluster is a job of its own, whose name begins with
# "quorate" (prometheus.yml). severity "page": clients suffer now, or would at the next failure;
# "ticket": it can wait for the morning. doc/monitoring.md says what to do.
groups:
  - name: quorate
    rules:
      - alert: QuorateNoLeader
        expr: max by (job) (quorate_leader_id) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: there is no leader, so clients can neither read nor write"
      # An autopilot is blocked as soon as a voter fails that it cannot replace. While it is not,
      # a server that is down or cut off raises only QuorateServerMissing.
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
      # It runs without its cluster: it has stopped by itself, lost its disk, or reaches nobody.
      - alert: QuorateNodeAlone
        expr: >
          quorate_leader_id == 0 and on (job) max by (job) (quorate_leader_id) > 0
          unless on (job) quorate_autopilot_state{state=~"idle|waiting|changing"} == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is cut off from its cluster; run quoratectl status"
      # The autopilot also sees a dead server that service discovery has forgotten.
      - alert: QuorateServerMissing
        expr: >
          (count by (job) (up{job=~"quorate.*"} == 0 or quorate_leader_id == 0)
            or sum by (job) (quorate_autopilot_servers{health!~"working|catching_up"}) > 0)
          and on (job) quorate_autopilot_state{state=~"idle|waiting|changing"} == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a server is down or cut off, so a spare may be missing; run quoratectl autopilot"
      - alert: QuorateCannotRepairItself
        expr: max by (job) (quorate_autopilot_needs_operator) == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a voter is dead, and the autopilot cannot replace it; run quoratectl autopilot"
      - alert: QuorateMarginUnused
        expr: max by (job) (max_over_time(quorate_autopilot_could_survive_more[5m])) == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the cluster survives less than its servers allow; run quoratectl autopilot"
      # Only the leader reports these states. The range keeps an election from restarting the hour.
      - alert: QuorateAutopilotInactive
        expr: >
          max by (job, state)
            (max_over_time(quorate_autopilot_state{state=~"paused|blocked"}[5m])) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the autopilot has been {{ $labels.state }} for an hour; run quoratectl autopilot"
      # A planned restart of a server exposes the cluster too, but not for so long.
      - alert: QuorateExposed
        expr: quorate_exposed == 1 or quorate_host_groups_exposed > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} relies on a witness, so new writes are on fewer disks; do not restart it"
      - alert: QuorateStalled
        expr: quorate_stalled == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the {{ $labels.work }} makes no progress; check the disk, or look for a slow command"
      - alert: QuorateTwoClusters
        expr: count by (job) (count by (job, cluster) (quorate_node_info{cluster!="none"})) > 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: its nodes belong to different clusters; see doc/monitoring.md"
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
      - alert: QuorateManyElections
        # To restart five nodes takes up to five. A host counts the elections of all its groups.
        expr: >
          sum by (job) (increase(quorate_elections_won_total[1h])) > 6
          unless on (job) quorate_host_groups
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the leader keeps changing; check the disks and the network"
      - alert: QuorateSlowDisk
        expr: >
          histogram_quantile(0.99, rate(quorate_disk_call_seconds_bucket{call="sync"}[5m])) > 0.1
          or on (job, instance) rate(quorate_host_log_slow_syncs_total[5m])
          > 0.01 * rate(quorate_host_log_syncs_total[5m])
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: over 1% of disk syncs take more than 100 ms; check the disk"
      - alert: QuorateNodeLags
        expr: >
          max by (job) (quorate_commit_index) - on (job) group_right () quorate_applied_index
          > 100000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} log entries behind; check its disk and network"
      - alert: QuorateDamaged
        expr: quorate_damaged == 1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has a damaged database; check its disk, and replace it"
      - alert: QuorateRepairs
        expr: quorate_repairs == 1 or quorate_host_groups_repairing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is repairing a log, and cannot vote; stop no other server"
      - alert: QuorateStatesDiffer
        # A host's number is a gauge, because it falls when a replica leaves.
        expr: >
          increase(quorate_states_differ_total[1h]) > 0
          or quorate_host_state_differences > min_over_time(quorate_host_state_differences[1h])
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} found members with different states; see its log"
      - alert: QuorateCertificateExpires
        expr: >
          quorate_certificate_needs_renewal == 1 or quorate_port_certificate_needs_renewal == 1
          or quorate_kv_certificate_needs_renewal == 1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: its certificate expires soon, or has expired"
      - alert: QuorateDiskLow
        expr: quorate_disk_low == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space"
      - alert: QuorateSnapshotFails
        expr: quorate_snapshot_failing == 1 or quorate_host_groups_snapshot_failing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot save or receive a snapshot, so its log grows"
      - alert: QuorateClientsRefused
        expr: >
          increase(quorate_service_refused_connections_total[5m]) > 0
          or increase(quorate_kv_refused_connections_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has reached its connection limit, and refuses clients"
      - alert: QuorateWatchesNearLimit
        expr: quorate_service_watches > 0.9 * quorate_service_watches_limit
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} watches, which is near its limit"
      - alert: QuorateSessionsRefused
        expr: increase(quorate_service_refused_sessions_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} refuses new sessions; run quoratectl limit-sessions"
      - alert: QuorateClockAhead
        expr: max by (job) (quorate_kv_time_seconds or quorate_service_time_seconds) - time() > 5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a clock is or was {{ $value | humanizeDuration }} ahead"
      - alert: QuorateClockWrong
        expr: >
          abs(quorate_service_time_seconds - timestamp(quorate_service_time_seconds)) > 5
          or quorate_kv_clock_differs_seconds > 5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: its clock is {{ $value | humanizeDuration }} ahead or behind"
      - alert: QuorateGroupsInTrouble
        expr: quorate_host_groups_in_trouble{trouble!~"degraded|lagging"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} replicas in trouble: {{ $labels.trouble }}"
      - alert: QuorateGroupsDegraded
        expr: quorate_host_groups_in_trouble{trouble="degraded"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} groups with a missing or damaged replica, or an old address; run quoratectl groups trouble"
      - alert: QuorateGroupsLagging
        expr: quorate_host_groups_in_trouble{trouble="lagging"} > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} replicas that have not caught up"
      - alert: QuorateHostDiskHung
        expr: quorate_host_disk_hung == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot sync its log, so it has disconnected from the other hosts"
      - alert: QuorateHostFull
        expr: quorate_host_full == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is full, so it rejects writes; free space or move groups"
      - alert: QuorateCatalogInactive
        expr: max by (job, phase) (quorate_catalog_phase{phase=~"leaderless|halted"}) == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the catalog is {{ $labels.phase }}, so nothing is repaired; run quoratectl autopilot"
      - alert: QuorateCatalogWaits
        expr: max by (job, phase) (quorate_catalog_phase{phase=~"joining|surveying|paused|waiting"}) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the catalog has been {{ $labels.phase }} for an hour; run quoratectl autopilot"
      - alert: QuorateGroupsUnavailable
        expr: max by (job, trouble) (quorate_catalog_groups_in_trouble{trouble=~"leaderless|lost"}) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} groups are {{ $labels.trouble }}; run quoratectl autopilot"
      - alert: QuorateGroupsWeakened
        expr: max by (job) (quorate_catalog_weakened_groups) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} groups survive less than the hosts allow; run quoratectl autopilot"
      - alert: QuorateNoRoomForRepair
        expr: max by (job) (max_over_time(quorate_catalog_missing_bytes[5m])) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the other hosts lack {{ $value | humanize1024 }}B for the data of one host; run quoratectl autopilot"
