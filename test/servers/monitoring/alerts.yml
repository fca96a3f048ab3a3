# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# For `promtool test rules`: each alert comes when it should, and stays away from a healthy cluster.
# A series is "value at minute 0, then the next ones"; "1x20" is 1, 21 times, "0+60x20" grows.
rule_files: [../../../doc/monitoring/alerts.yml]
evaluation_interval: 1m
tests:
  # A healthy cluster under load, whose nodes are restarted one after the other: silence.
  - interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: '1x30'}
      - {series: 'up{job="other", instance="b"}', values: '0x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="a"}', values: '1x10 0 2x19'}
      - {series: 'quorate_leader_id{job="quorate", instance="b"}', values: '1x10 0 2x19'}
      - {series: 'process_start_time_seconds{job="quorate", instance="a"}', values: '1x10 600x20'}
      - {series: 'quorate_stalled{job="quorate", instance="a", work="disk"}', values: '0x9 1 0x20'}
      - {series: 'quorate_node_info{job="quorate", instance="a", cluster="x"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="b", cluster="x"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="c", cluster="none"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate-2", instance="d", cluster="y"}', values: '1x30'}
      - series: 'quorate_kv_failures_total{job="quorate", instance="a", outcome="unknown"}'
        values: '0x10 7x20'
      - series: 'quorate_kv_failures_total{job="quorate", instance="b", outcome="unknown"}'
        values: '0x13 7x17'
      - {series: 'quorate_elections_won_total{job="quorate", instance="a"}', values: '1x30'}
      - {series: 'quorate_elections_won_total{job="quorate", instance="b"}', values: '0x9 1 2 3 4 5x17'}
      - {series: 'quorate_elections_won_total{job="quorate-hosts"}', values: '0x9 1000x20'}
      - {series: 'quorate_host_groups{job="quorate-hosts"}', values: '3000x30'}
      - {series: 'quorate_host_log_syncs_total{instance="h"}', values: '0+6000x30'}
      - {series: 'quorate_host_log_slow_syncs_total{instance="h"}', values: '0+50x30'}
      - {series: 'quorate_host_groups_repairing{instance="h"}', values: '9x9 0x20'}
      - {series: 'quorate_host_groups_snapshot_failing{instance="h"}', values: '9x9 0x20'}
      - {series: 'quorate_host_state_differences{instance="h"}', values: '3x9 1x20'}
      - series: 'quorate_disk_call_seconds_bucket{instance="a", call="sync", le="0.01"}'
        values: '0+6000x30'
      - series: 'quorate_disk_call_seconds_bucket{instance="a", call="sync", le="+Inf"}'
        values: '0+6000x30'
      - {series: 'quorate_commit_index{job="quorate", instance="a"}', values: '0+60000x30'}
      - {series: 'quorate_applied_index{job="quorate", instance="b"}', values: '0+59000x30'}
      - {series: 'quorate_repairs{job="quorate", instance="a"}', values: '1x9 0x20'}
      - {series: 'quorate_exposed{job="quorate", instance="a"}', values: '0x27 1x2'}
      - {series: 'quorate_states_differ_total{job="quorate", instance="a"}', values: '3x30'}
      - {series: 'quorate_results_differ{job="quorate", instance="a"}', values: '0x30'}
      - {series: 'quorate_snapshot_differences_total{instance="a"}', values: '0x30'}
      - {series: 'quorate_certificate_needs_renewal{job="quorate", instance="a"}', values: '0x30'}
      - series: 'quorate_kv_certificate_needs_renewal{job="quorate", instance="a"}'
        values: '0x30'
      - {series: 'quorate_snapshot_failing{job="quorate", instance="a"}', values: '1x9 0x20'}
      - series: 'quorate_kv_refused_connections_total{job="quorate", instance="a"}'
        values: '9x30'
      - {series: 'quorate_kv_time_seconds{job="quorate", instance="a"}', values: '0+60x30'}
      - {series: 'quorate_kv_time_seconds{job="quorate", instance="b"}', values: '0x30'}
      - series: 'quorate_kv_clock_differs_seconds{job="quorate", instance="a"}'
        values: '1x30'
      - series: 'quorate_service_start_time_seconds{job="quorate", instance="a"}'
        values: '1x10 600x20'
      - series: 'quorate_service_requests_total{route="commands/add", outcome="invalid"}'
        values: '0+9x30'
      - series: 'quorate_service_requests_total{route="ready", outcome="rejected"}'
        values: '0+9x30'
      - series: 'quorate_service_requests_total{route="commands/add", outcome="unknown"}'
        values: '0x13 7x17'
      - series: 'quorate_service_refused_connections_total{job="quorate", instance="a"}'
        values: '9x30'
      - series: 'quorate_service_refused_sessions_total{job="quorate", instance="a"}'
        values: '9x30'
      - series: 'quorate_service_watches{job="quorate", instance="a"}'
        values: '80x30'
      - series: 'quorate_service_watches_limit{job="quorate", instance="a"}'
        values: '100x30'
      - series: 'quorate_service_time_seconds{job="quorate", instance="c"}'
        values: '0+60x30'
      - series: 'quorate_port_certificate_needs_renewal{job="quorate", instance="a", port="client"}'
        values: '0x30'
      # Server b dies, and a spare takes its place at the second attempt. Spare c is cut off.
      - {series: 'up{job="quorate-3", instance="b"}', values: '1x17 0x12'}
      - {series: 'quorate_leader_id{job="quorate-3", instance="a"}', values: '1x30'}
      - {series: 'quorate_leader_id{job="quorate-3", instance="c"}', values: '1x17 0x12'}
      - {series: 'quorate_autopilot_state{job="quorate-3", state="idle"}', values: '1x17 0x11 1'}
      - {series: 'quorate_autopilot_state{job="quorate-3", state="waiting"}', values: '0x17 1x9 0x2'}
      - {series: 'quorate_autopilot_state{job="quorate-3", state="changing"}', values: '0x27 1x1 0'}
      - {series: 'quorate_autopilot_needs_operator{job="quorate-3"}', values: '0x27 1x1 0'}
      - {series: 'quorate_autopilot_servers{job="quorate-3", health="working"}', values: '4x17 2x12'}
      - {series: 'quorate_autopilot_servers{job="quorate-3", health="silent"}', values: '0x17 2x12'}
      # An operator pauses the autopilot for some work.
      - {series: 'quorate_autopilot_state{job="quorate-4", state="paused"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 29m, alertname: QuorateServerMissing}
      - {eval_time: 29m, alertname: QuorateCannotRepairItself}
      - {eval_time: 29m, alertname: QuorateAutopilotInactive}
      - {eval_time: 29m, alertname: QuorateWatchesNearLimit}
      - {eval_time: 29m, alertname: QuorateSessionsRefused}
      - {eval_time: 29m, alertname: QuorateNoLeader}
      - {eval_time: 29m, alertname: QuorateNodeDown}
      - {eval_time: 29m, alertname: QuorateNodeAlone}
      - {eval_time: 29m, alertname: QuorateStalled}
      - {eval_time: 29m, alertname: QuorateTwoClusters}
      - {eval_time: 17m, alertname: QuorateClientsGetErrors}
      - {eval_time: 17m, alertname: QuorateManyElections}
      - {eval_time: 29m, alertname: QuorateSlowDisk}
      - {eval_time: 29m, alertname: QuorateNodeLags}
      - {eval_time: 29m, alertname: QuorateRepairs}
      - {eval_time: 29m, alertname: QuorateDamaged}
      - {eval_time: 29m, alertname: QuorateExposed}
      - {eval_time: 29m, alertname: QuorateCertificateExpires}
      - {eval_time: 29m, alertname: QuorateSnapshotFails}
      - {eval_time: 29m, alertname: QuorateClientsRefused}
      - {eval_time: 29m, alertname: QuorateStatesDiffer}
      - {eval_time: 29m, alertname: QuorateResultsDiffer}
      - {eval_time: 29m, alertname: QuorateClockAhead}
      - {eval_time: 29m, alertname: QuorateClockWrong}
  # Each of these is sick in one way.
  - interval: 1m
    input_series:
      - {series: 'quorate_leader_id{job="quorate-1", instance="a"}', values: '3x10 0x20'}
      - {series: 'up{job="quorate", instance="b"}', values: '0x30'}
      - {series: 'process_start_time_seconds{job="quorate", instance="q"}', values: '0+60x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="b"}', values: '3x30'}
      - {series: 'quorate_autopilot_state{job="quorate", state="idle"}', values: '0x30'}
      - {series: 'quorate_autopilot_state{job="quorate", state="blocked"}', values: '1x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="c"}', values: '0x30'}
      - {series: 'quorate_stalled{job="quorate", instance="d", work="disk"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="e", cluster="x"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="f", cluster="y"}', values: '1x30'}
      - series: 'quorate_kv_failures_total{job="quorate", instance="g", outcome="rejected"}'
        values: '0+9x30'
      - {series: 'quorate_elections_won_total{job="quorate", instance="h"}', values: '0+1x30'}
      - series: 'quorate_disk_call_seconds_bucket{instance="i", call="sync", le="0.1"}'
        values: '0+50x30'
      - series: 'quorate_disk_call_seconds_bucket{instance="i", call="sync", le="0.3"}'
        values: '0+100x30'
      - series: 'quorate_disk_call_seconds_bucket{instance="i", call="sync", le="+Inf"}'
        values: '0+100x30'
      - {series: 'quorate_host_log_syncs_total{instance="u"}', values: '0+6000x30'}
      - {series: 'quorate_host_log_slow_syncs_total{instance="u"}', values: '0+70x30'}
      - {series: 'quorate_host_groups_repairing{instance="u"}', values: '2x30'}
      - {series: 'quorate_host_groups_exposed{instance="u"}', values: '2x30'}
      - {series: 'quorate_host_groups_snapshot_failing{instance="u"}', values: '2x30'}
      - {series: 'quorate_host_state_differences{instance="u"}', values: '3x5 0x3 1x20'}
      - {series: 'quorate_commit_index{job="quorate", instance="j"}', values: '200005x30'}
      - {series: 'quorate_applied_index{job="quorate", instance="k"}', values: '5x30'}
      - {series: 'quorate_repairs{job="quorate", instance="l"}', values: '1x30'}
      - {series: 'quorate_damaged{instance="l"}', values: '1x30'}
      - {series: 'quorate_exposed{job="quorate", instance="l"}', values: '1x30'}
      - {series: 'quorate_snapshot_differences_total{instance="m"}', values: '1x30'}
      - {series: 'quorate_states_differ_total{instance="n"}', values: '0x9 1x20'}
      - {series: 'quorate_results_differ{instance="n"}', values: '0x9 1x20'}
      - {series: 'quorate_certificate_needs_renewal{job="quorate", instance="o"}', values: '1x30'}
      - series: 'quorate_kv_certificate_needs_renewal{job="quorate", instance="p"}'
        values: '1x30'
      - {series: 'quorate_snapshot_failing{job="quorate", instance="m"}', values: '1x30'}
      - series: 'quorate_kv_refused_connections_total{job="quorate", instance="n"}'
        values: '0+1x30'
      - {series: 'quorate_kv_time_seconds{job="quorate", instance="r"}', values: '3600+60x30'}
      - series: 'quorate_kv_clock_differs_seconds{job="quorate", instance="s"}'
        values: '60x30'
      - series: 'quorate_service_start_time_seconds{job="quorate", instance="t"}'
        values: '0+60x30'
      - series: 'quorate_service_requests_total{instance="t", route="sessions", outcome="rejected"}'
        values: '0+9x30'
      - series: 'quorate_service_refused_connections_total{job="quorate", instance="t"}'
        values: '0+1x30'
      - series: 'quorate_service_refused_sessions_total{job="quorate", instance="t"}'
        values: '0+1x30'
      - series: 'quorate_service_watches{job="quorate", instance="t"}'
        values: '95x30'
      - series: 'quorate_service_watches_limit{job="quorate", instance="t"}'
        values: '100x30'
      - series: 'quorate_service_time_seconds{job="quorate-1", instance="t"}'
        values: '120+60x30'
      - series: 'quorate_port_certificate_needs_renewal{job="quorate", instance="t", port="client"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 29m
        alertname: QuorateWatchesNearLimit
        exp_alerts:
          - exp_labels: {job: quorate, instance: t, severity: ticket}
            exp_annotations:
              summary: "t has 95 watches, which is near its limit"
      - eval_time: 29m
        alertname: QuorateSessionsRefused
        exp_alerts:
          - exp_labels: {job: quorate, instance: t, severity: page}
            exp_annotations:
              summary: "t refuses new sessions; run quoratectl limit-sessions"
      - eval_time: 29m
        alertname: QuorateNoLeader
        exp_alerts:
          - exp_labels: {job: quorate-1, severity: page}
            exp_annotations:
              summary: "quorate-1: there is no leader, so clients can neither read nor write"
      - eval_time: 29m
        alertname: QuorateNodeDown
        exp_alerts:
          - exp_labels: {job: quorate, instance: t, severity: page}
            exp_annotations:
              summary: "t is down, or keeps restarting"
          - exp_labels: {job: quorate, instance: b, severity: page}
            exp_annotations: {summary: "b is down, or keeps restarting"}
          - exp_labels: {job: quorate, instance: q, severity: page}
            exp_annotations: {summary: "q is down, or keeps restarting"}
      - eval_time: 29m
        alertname: QuorateNodeAlone
        exp_alerts:
          - exp_labels: {job: quorate, instance: c, severity: page}
            exp_annotations: {summary: "c is cut off from its cluster; run quoratectl status"}
      - eval_time: 29m
        alertname: QuorateStalled
        exp_alerts:
          - exp_labels: {job: quorate, instance: d, work: disk, severity: page}
            exp_annotations: {summary: "d: the disk makes no progress; check the disk, or look for a slow command"}
      - eval_time: 29m
        alertname: QuorateTwoClusters
        exp_alerts:
          - exp_labels: {job: quorate, severity: page}
            exp_annotations: {summary: "quorate: its nodes belong to different clusters; see doc/monitoring.md"}
      - eval_time: 29m
        alertname: QuorateClientsGetErrors
        exp_alerts:
          - exp_labels: {instance: t, severity: page}
            exp_annotations:
              summary: "t: client requests have been failing for minutes"
          - exp_labels: {job: quorate, instance: g, severity: page}
            exp_annotations: {summary: "g: client requests have been failing for minutes"}
      - eval_time: 29m
        alertname: QuorateManyElections
        exp_alerts:
          - exp_labels: {job: quorate, severity: ticket}
            exp_annotations: {summary: "quorate: the leader keeps changing; check the disks and the network"}
      - eval_time: 29m
        alertname: QuorateSlowDisk
        exp_alerts:
          - exp_labels: {instance: i, call: sync, severity: ticket}
            exp_annotations:
              summary: "i: over 1% of disk syncs take more than 100 ms; check the disk"
          - exp_labels: {instance: u, severity: ticket}
            exp_annotations:
              summary: "u: over 1% of disk syncs take more than 100 ms; check the disk"
      - eval_time: 29m
        alertname: QuorateNodeLags
        exp_alerts:
          - exp_labels: {job: quorate, instance: k, severity: ticket}
            exp_annotations: {summary: "k is 200000 log entries behind; check its disk and network"}
      - eval_time: 29m
        alertname: QuorateExposed
        exp_alerts:
          - exp_labels: {job: quorate, instance: l, severity: page}
            exp_annotations:
              summary: "l relies on a witness, so new writes are on fewer disks; do not restart it"
          - exp_labels: {instance: u, severity: page}
            exp_annotations:
              summary: "u relies on a witness, so new writes are on fewer disks; do not restart it"
      - eval_time: 29m
        alertname: QuorateRepairs
        exp_alerts:
          - exp_labels: {job: quorate, instance: l, severity: ticket}
            exp_annotations:
              summary: "l is repairing a log, and cannot vote; stop no other server"
          - exp_labels: {instance: u, severity: ticket}
            exp_annotations:
              summary: "u is repairing a log, and cannot vote; stop no other server"
      - eval_time: 29m
        alertname: QuorateDamaged
        exp_alerts:
          - exp_labels: {instance: l, severity: ticket}
            exp_annotations:
              summary: "l has a damaged database; check its disk, and replace it"
      - eval_time: 29m
        alertname: QuorateStatesDiffer
        exp_alerts:
          - exp_labels: {instance: u, severity: page}
            exp_annotations:
              summary: "u found members with different states; see its log"
          - exp_labels: {instance: m, severity: page}
            exp_annotations:
              summary: "m found members with different states; see its log"
      - eval_time: 29m
        alertname: QuorateResultsDiffer
        exp_alerts:
          - exp_labels: {instance: n, severity: page}
            exp_annotations:
              summary: "n: members returned different results; keep all data, and see its log"
      - eval_time: 29m
        alertname: QuorateCertificateExpires
        exp_alerts:
          - exp_labels: {job: quorate, instance: t, port: client, severity: ticket}
            exp_annotations:
              summary: "t: its certificate expires soon, or has expired"
          - exp_labels: {job: quorate, instance: o, severity: ticket}
            exp_annotations: {summary: "o: its certificate expires soon, or has expired"}
          - exp_labels: {job: quorate, instance: p, severity: ticket}
            exp_annotations: {summary: "p: its certificate expires soon, or has expired"}
      - eval_time: 29m
        alertname: QuorateSnapshotFails
        exp_alerts:
          - exp_labels: {job: quorate, instance: m, severity: ticket}
            exp_annotations: {summary: "m cannot save or receive a snapshot, so its log grows"}
          - exp_labels: {instance: u, severity: ticket}
            exp_annotations: {summary: "u cannot save or receive a snapshot, so its log grows"}
      - eval_time: 29m
        alertname: QuorateClientsRefused
        exp_alerts:
          - exp_labels: {job: quorate, instance: t, severity: ticket}
            exp_annotations:
              summary: "t has reached its connection limit, and refuses clients"
          - exp_labels: {job: quorate, instance: n, severity: ticket}
            exp_annotations: {summary: "n has reached its connection limit, and refuses clients"}
      - eval_time: 29m
        alertname: QuorateClockAhead
        exp_alerts:
          - exp_labels: {job: quorate-1, severity: ticket}
            exp_annotations:
              summary: "quorate-1: a clock is or was 2m 0s ahead"
          - exp_labels: {job: quorate, severity: ticket}
            exp_annotations: {summary: "quorate: a clock is or was 1h 0m 0s ahead"}
      - eval_time: 29m
        alertname: QuorateClockWrong
        exp_alerts:
          - exp_labels: {job: quorate-1, instance: t, severity: ticket}
            exp_annotations:
              summary: "t: its clock is 2m 0s ahead or behind"
          - exp_labels: {job: quorate, instance: s, severity: ticket}
            exp_annotations: {summary: "s: its clock is 1m 0s ahead or behind"}
  - name: a disk runs low
    interval: 1m
    input_series:
      - series: 'quorate_disk_low{job="quorate", instance="a"}'
        values: 0+0x9 1+0x9
    alert_rule_test:
      - {eval_time: 7m, alertname: QuorateDiskLow}
      - eval_time: 15m
        alertname: QuorateDiskLow
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, severity: page}
            exp_annotations: {summary: "a is running out of disk space"}

  - name: hosts of many groups
    interval: 1m
    input_series:
      - series: 'quorate_host_groups_in_trouble{job="quorate", instance="a", trouble="leaderless"}'
        values: 0 0 0 0 0 0 900 900 0 3+0x20
      - series: 'quorate_host_groups_in_trouble{job="quorate", instance="a", trouble="degraded"}'
        values: 2+0x29
      - series: 'quorate_host_groups_in_trouble{job="quorate", instance="a", trouble="lagging"}'
        values: 4+0x39
      - series: 'quorate_host_disk_hung{job="quorate", instance="a"}'
        values: 0+0x9 1+0x9
      - series: 'quorate_host_full{job="quorate", instance="a"}'
        values: 0+0x9 1+0x9
    alert_rule_test:
      - {eval_time: 7m, alertname: QuorateGroupsInTrouble}
      - {eval_time: 7m, alertname: QuorateGroupsDegraded}
      - {eval_time: 7m, alertname: QuorateGroupsLagging}
      - eval_time: 35m
        alertname: QuorateGroupsLagging
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, trouble: lagging, severity: ticket}
            exp_annotations: {summary: "a has 4 replicas that have not caught up"}
      - {eval_time: 7m, alertname: QuorateHostFull}
      - {eval_time: 7m, alertname: QuorateHostDiskHung}
      - eval_time: 15m
        alertname: QuorateHostDiskHung
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, severity: page}
            exp_annotations: {summary: "a cannot sync its log, so it has disconnected from the other hosts"}
      - eval_time: 15m
        alertname: QuorateGroupsInTrouble
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, trouble: leaderless, severity: page}
            exp_annotations: {summary: "a has 3 replicas in trouble: leaderless"}
      - eval_time: 25m
        alertname: QuorateGroupsDegraded
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, trouble: degraded, severity: ticket}
            exp_annotations: {summary: "a has 2 groups with a missing or damaged replica, or an old address; run quoratectl groups trouble"}
      - eval_time: 15m
        alertname: QuorateHostFull
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, severity: page}
            exp_annotations: {summary: "a is full, so it rejects writes; free space or move groups"}
  # Clusters with an autopilot. The leader of "quorate-5" changes from a to b at minute 40.
  - interval: 1m
    input_series:
      - {series: 'up{job="quorate-1", instance="b"}', values: '0x70'}
      - {series: 'quorate_autopilot_state{job="quorate-1", state="idle"}', values: '1x70'}
      - {series: 'quorate_autopilot_servers{job="quorate-2", health="silent"}', values: '1x70'}
      - {series: 'quorate_autopilot_state{job="quorate-2", state="waiting"}', values: '1x70'}
      - {series: 'quorate_leader_id{job="quorate-3", instance="b"}', values: '0x70'}
      - {series: 'quorate_autopilot_state{job="quorate-3", state="idle"}', values: '1x70'}
      - {series: 'up{job="quorate-4", instance="b"}', values: '0x70'}
      - {series: 'quorate_autopilot_state{job="quorate-4", state="blocked"}', values: '1x70'}
      - {series: 'quorate_autopilot_needs_operator{job="quorate-4", instance="a"}', values: '1x70'}
      - {series: 'quorate_autopilot_needs_operator{job="quorate-4", instance="c"}', values: '0x70'}
      - series: 'quorate_autopilot_state{job="quorate-5", instance="a", state="paused"}'
        values: '1x39 0x30'
      - series: 'quorate_autopilot_state{job="quorate-5", instance="b", state="paused"}'
        values: '0x40 1x29'
      - {series: 'quorate_autopilot_could_survive_more{job="quorate-6"}', values: '1x9 0 1x20'}
      - {series: 'quorate_autopilot_could_survive_more{job="quorate-7"}', values: '1x5 0x25'}
      - {series: 'quorate_system_differs_from_rule{job="quorate-6", instance="a"}', values: '1x30'}
      - {series: 'quorate_system_differs_from_rule{job="quorate-6", instance="b"}', values: '0x30'}
      - {series: 'quorate_system_differs_from_rule{job="quorate-7"}', values: '1x5 0x25'}
      - {series: 'quorate_voters_pending{job="quorate-6", instance="a"}', values: '1x30'}
      - {series: 'quorate_voters_pending{job="quorate-7", instance="a"}', values: '1 0x29'}
      - {series: 'quorate_voters_pending{job="quorate-7", instance="b"}', values: '1x30'}
      - {series: 'quorate_role{job="quorate-6", instance="a", role="leader"}', values: '1x30'}
      - {series: 'quorate_role{job="quorate-7", instance="a", role="leader"}', values: '1x30'}
      - {series: 'quorate_role{job="quorate-7", instance="b", role="leader"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 1m, alertname: QuorateVotersPending}
      - eval_time: 3m
        alertname: QuorateVotersPending
        exp_alerts:
          - exp_labels: {job: quorate-6, severity: page}
            exp_annotations: {summary: "quorate-6 serves no clients until it has its voters; run quoratectl members"}
      - {eval_time: 14m, alertname: QuorateRuleNotInEffect}
      - eval_time: 16m
        alertname: QuorateRuleNotInEffect
        exp_alerts:
          - exp_labels: {job: quorate-6, severity: ticket}
            exp_annotations: {summary: "quorate-6: the quorum system is not the program's rule; run quoratectl members"}
      - {eval_time: 14m, alertname: QuorateMarginUnused}
      - eval_time: 16m
        alertname: QuorateMarginUnused
        exp_alerts:
          - exp_labels: {job: quorate-6, severity: ticket}
            exp_annotations: {summary: "quorate-6: the cluster survives less than its servers allow; run quoratectl autopilot"}
      - eval_time: 20m
        alertname: QuorateServerMissing
        exp_alerts:
          - exp_labels: {job: quorate-1, severity: ticket}
            exp_annotations: {summary: "quorate-1: a server is down or cut off, so a spare may be missing; run quoratectl autopilot"}
          - exp_labels: {job: quorate-2, severity: ticket}
            exp_annotations: {summary: "quorate-2: a server is down or cut off, so a spare may be missing; run quoratectl autopilot"}
          - exp_labels: {job: quorate-3, severity: ticket}
            exp_annotations: {summary: "quorate-3: a server is down or cut off, so a spare may be missing; run quoratectl autopilot"}
      - eval_time: 5m
        alertname: QuorateCannotRepairItself
        exp_alerts:
          - exp_labels: {job: quorate-4, severity: page}
            exp_annotations: {summary: "quorate-4: a voter is dead, and the autopilot cannot replace it; run quoratectl autopilot"}
      - eval_time: 65m
        alertname: QuorateAutopilotInactive
        exp_alerts:
          - exp_labels: {job: quorate-4, state: blocked, severity: ticket}
            exp_annotations: {summary: "quorate-4: the autopilot has been blocked for an hour; run quoratectl autopilot"}
          - exp_labels: {job: quorate-5, state: paused, severity: ticket}
            exp_annotations: {summary: "quorate-5: the autopilot has been paused for an hour; run quoratectl autopilot"}

  - name: all hosts of a catalog raise one alert together, and a repair raises none
    interval: 1m
    input_series:
      - {series: 'quorate_catalog_phase{job="quorate-1", instance="a", phase="leaderless"}', values: '1x70'}
      - {series: 'quorate_catalog_phase{job="quorate-1", instance="b", phase="leaderless"}', values: '1x70'}
      - {series: 'quorate_catalog_phase{job="quorate-2", phase="paused"}', values: '1x70'}
      - {series: 'quorate_catalog_groups_in_trouble{job="quorate-2", trouble="lost"}', values: '2x70'}
      - {series: 'quorate_catalog_phase{job="quorate-3", phase="working"}', values: '1x70'}
      - {series: 'quorate_catalog_groups_in_trouble{job="quorate-3", trouble="degraded"}', values: '9x70'}
      - {series: 'quorate_catalog_weakened_groups{job="quorate-2"}', values: '4x70'}
      - {series: 'quorate_catalog_weakened_groups{job="quorate-3"}', values: '9x30 0x40'}
      - {series: 'quorate_catalog_foreign_hosts{job="quorate-2", instance="a"}', values: '0x9 3x60'}
      - {series: 'quorate_catalog_foreign_hosts{job="quorate-2", instance="b"}', values: '0x70'}
      - {series: 'quorate_catalog_foreign_hosts{job="quorate-3"}', values: '0x9 1 0x59'}
    alert_rule_test:
      - {eval_time: 11m, alertname: QuorateTwoCatalogs}
      - eval_time: 13m
        alertname: QuorateTwoCatalogs
        exp_alerts:
          - exp_labels: {job: quorate-2, severity: page}
            exp_annotations: {summary: "quorate-2: 3 hosts obey another catalog, and may serve other data; keep one side"}
      - {eval_time: 25m, alertname: QuorateGroupsWeakened}
      - eval_time: 65m
        alertname: QuorateGroupsWeakened
        exp_alerts:
          - exp_labels: {job: quorate-2, severity: ticket}
            exp_annotations: {summary: "quorate-2: 4 groups survive less than the hosts allow; run quoratectl autopilot"}
      - {eval_time: 4m, alertname: QuorateCatalogInactive}
      - {eval_time: 55m, alertname: QuorateCatalogWaits}
      - {eval_time: 4m, alertname: QuorateGroupsUnavailable}
      - eval_time: 65m
        alertname: QuorateCatalogInactive
        exp_alerts:
          - exp_labels: {job: quorate-1, phase: leaderless, severity: page}
            exp_annotations: {summary: "quorate-1: the catalog is leaderless, so nothing is repaired; run quoratectl autopilot"}
      - eval_time: 65m
        alertname: QuorateCatalogWaits
        exp_alerts:
          - exp_labels: {job: quorate-2, phase: paused, severity: ticket}
            exp_annotations: {summary: "quorate-2: the catalog has been paused for an hour; run quoratectl autopilot"}
      - eval_time: 65m
        alertname: QuorateGroupsUnavailable
        exp_alerts:
          - exp_labels: {job: quorate-2, trouble: lost, severity: page}
            exp_annotations: {summary: "quorate-2: 2 groups are lost; run quoratectl autopilot"}

  - name: a reload that keeps failing raises an alert until it succeeds, and a brief one raises none
    interval: 1m
    input_series:
      - {series: 'quorate_reload_failing{job="quorate", instance="a"}', values: '0 1x5 0x5'}
      - {series: 'quorate_reload_failing{job="quorate", instance="b"}', values: '0 1 1 0x9'}
    alert_rule_test:
      - {eval_time: 2m, alertname: QuorateReloadFails}
      - eval_time: 3m
        alertname: QuorateReloadFails
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, severity: page}
            exp_annotations: {summary: "a cannot reload its access file or a certificate, and uses the old one; run quoratectl status"}
      - {eval_time: 7m, alertname: QuorateReloadFails}

  - name: members that refuse each other raise an alert, and a dead or isolated one does not
    interval: 1m
    input_series:
      - {series: 'quorate_node_info{job="quorate", instance="a", id="1"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="b", id="2"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate", instance="c", id="3"}', values: '1x30'}
      - {series: 'quorate_node_info{job="quorate-2", instance="d", id="4"}', values: '1x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="a"}', values: '5x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="b"}', values: '5x30'}
      - {series: 'quorate_leader_id{job="quorate", instance="c"}', values: '0x30'}
      - {series: 'quorate_leader_id{job="quorate-2", instance="d"}', values: '4x30'}
      - {series: 'quorate_link_up{job="quorate", instance="a", peer="2"}', values: '0x2 1x2 0x9 1x14'}
      - {series: 'quorate_link_up{job="quorate", instance="a", peer="3"}', values: '0x30'}
      - {series: 'quorate_link_up{job="quorate", instance="a", peer="4"}', values: '0x30'}
      - {series: 'quorate_link_up{job="quorate", instance="c", peer="1"}', values: '0x30'}
      - {series: 'quorate_host_info{job="quorate-hosts", instance="i", id="2"}', values: '1x30'}
      - {series: 'quorate_host_running{job="quorate-hosts", instance="i"}', values: '1x30'}
      - {series: 'quorate_host_link_up{job="quorate-hosts", instance="h", peer="2"}', values: '1x5 0x9 1x14'}
      - {series: 'quorate_host_link_up{job="quorate-hosts", instance="h", peer="3"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: QuorateLinkDown}
      - eval_time: 12m
        alertname: QuorateLinkDown
        exp_alerts:
          - exp_labels: {job: quorate, instance: a, peer: "2", severity: page}
            exp_annotations: {summary: "a cannot connect to server 2, although both run; see their logs"}
          - exp_labels: {job: quorate-hosts, instance: h, peer: "2", severity: page}
            exp_annotations: {summary: "h cannot connect to server 2, although both run; see their logs"}
      - {eval_time: 17m, alertname: QuorateLinkDown}

  - name: a lack of room raises one alert, also across an election, and a brief one raises none
    interval: 1m
    input_series:
      - {series: 'quorate_catalog_missing_bytes{job="quorate-1", instance="a"}', values: '3145728x9 stale 3145728x9 0x20'}
      - {series: 'quorate_catalog_missing_bytes{job="quorate-1", instance="b"}', values: '2097152x9 stale 2097152x9 0x20'}
      - {series: 'quorate_catalog_missing_bytes{job="quorate-2"}', values: '4096x5 0x35'}
      - {series: 'quorate_catalog_undrainable_hosts{job="quorate-2", lacking="host"}', values: '3x40'}
    alert_rule_test:
      - {eval_time: 14m, alertname: QuorateNoRoomForRepair}
      - eval_time: 16m
        alertname: QuorateNoRoomForRepair
        exp_alerts:
          - exp_labels: {job: quorate-1, severity: ticket}
            exp_annotations: {summary: "quorate-1: the other hosts lack 3MiB for the data of one host; run quoratectl autopilot"}
      - {eval_time: 30m, alertname: QuorateNoRoomForRepair}
