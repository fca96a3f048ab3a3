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
          summary: "{{ $labels.job }}: nobody leads, so clients can neither read nor write"
      - alert: QuorateNodeDown
        expr: >
          up{job=~"quorate.*"} == 0
          or changes(process_start_time_seconds{job=~"quorate.*"}[10m]) > 2
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer, or restarts again and again"
      # It runs without its cluster: it has stopped by itself, lost its disk, or reaches nobody.
      - alert: QuorateNodeAlone
        expr: quorate_leader_id == 0 and on (job) max by (job) (quorate_leader_id) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no part in its cluster; its status says why"
      - alert: QuorateStalled
        expr: quorate_stalled == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the {{ $labels.work }} makes no progress"
      - alert: QuorateTwoClusters
        expr: count by (job) (count by (job, cluster) (quorate_node_info{cluster!="none"})) > 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: its nodes belong to different clusters"
      - alert: QuorateClientsGetErrors
        # The range is shorter than "for": what is over wakes nobody.
        expr: sum by (job, instance) (rate(quorate_kv_failures_total[2m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: commands of clients have been failing for minutes"
      - alert: QuorateManyElections
        # To restart five nodes takes up to five. A host counts the elections of all its groups.
        expr: >
          sum by (job) (increase(quorate_elections_won_total[1h])) > 6
          unless on (job) quorate_host_groups
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: leaders change again and again"
      - alert: QuorateSlowDisk
        expr: >
          histogram_quantile(0.99, rate(quorate_disk_call_seconds_bucket{call="sync"}[5m])) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: of 100 syncs one takes {{ $value | humanizeDuration }}"
      - alert: QuorateNodeLags
        expr: >
          max by (job) (quorate_commit_index) - on (job) group_right () quorate_applied_index
          > 100000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind"
      - alert: QuorateRepairs
        expr: quorate_repairs == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has lost a part of its log, and no vote until it is back"
      - alert: QuorateStatesDiffer
        expr: increase(quorate_states_differ_total[1h]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} saw that members have different states: its log names them"
      - alert: QuorateCertificateExpires
        expr: quorate_certificate_needs_renewal == 1 or quorate_kv_certificate_needs_renewal == 1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: its certificate expires soon, or has expired"
      - alert: QuorateDiskLow
        expr: quorate_disk_low == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space"
      - alert: QuorateSnapshotFails
        expr: quorate_snapshot_failing == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} makes or gets no snapshot, so its log grows"
      - alert: QuorateClientsRefused
        expr: increase(quorate_kv_refused_connections_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has as many clients as it may, and refuses others"
      - alert: QuorateClockAhead
        expr: max by (job) (quorate_kv_time_seconds) - time() > 5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a clock is or was {{ $value | humanizeDuration }} ahead"
      - alert: QuorateClockWrong
        expr: quorate_kv_clock_differs_seconds > 5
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
          summary: "{{ $labels.instance }} has {{ $value }} groups with a missing replica or an old address"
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
          summary: "{{ $labels.instance }} cannot sync its log, so it keeps its links down"
      - alert: QuorateHostFull
        expr: quorate_host_full == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is full, so it takes no more writes"
