# SPDX-License-Identifier: Apache-2.0
# Membership syncs that do not end, with the shapes that the series have on real clusters. Each fault begins at 3:00.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-exporter, corosync-quorum, corosync-membership,
   corosync-links, corosync-totem]

tests:
  - name: a sync waits for a quorum device that hangs
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x11 1x16 0x30}
    alert_rule_test:
      - {alertname: CorosyncSyncStuck, eval_time: 4m45s}
      - &stuck
        alertname: CorosyncSyncStuck
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, cluster: east}
            exp_annotations:
              summary: Corosync cannot finish a change of the membership. Its clients wait, and the reported quorum is out of date.
              description: "Cluster east has been in a membership sync for two minutes. Nodes that wait: 1."
              runbook_url: http://a:1/runbook#corosyncsyncstuck
      - {alertname: CorosyncSyncStuck, eval_time: 9m}

  - name: two syncs wait for the default sync_timeout, and the counter of totem is read after each
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x11 1x1 0x2 1x1 0x41}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x12 stale _ 5x2 stale _ 6x40}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 2x11 3x4 4x43}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x11 17x4 21x43}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x4 1x43}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x4 1x43}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSyncStuck", alertstate="firing"}[10m])', eval_time: 10m}

  - name: node3 joins, and the sync is stuck before corosync announces the ring
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x11 5x48}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 2x39 3x20}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x39 18x20}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 0x11 1x48}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 0x39 1x20}
    alert_rule_test:
      - {alertname: CorosyncSyncStuck, eval_time: 4m45s}
      - {<<: *stuck, eval_time: 5m}
      - {<<: *stuck, eval_time: 9m45s}
      - {alertname: CorosyncSyncStuck, eval_time: 11m30s}

  - name: the same after a restart of node3, which has left between the same two scrapes
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 3x11 5x48}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 1x11 2x48}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 9x11 13x48}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x48}
    alert_rule_test:
      - {alertname: CorosyncSyncStuck, eval_time: 4m45s}
      - {<<: *stuck, eval_time: 5m}
      - {<<: *stuck, eval_time: 10m}

  - name: the same with one scrape a minute
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x15}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x15}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 3x2 5x12}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 1x2 2x12}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 9x2 13x12}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x15}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x2 0x12}
    alert_rule_test:
      - {<<: *stuck, eval_time: 5m}
      - {<<: *stuck, eval_time: 10m}

  - name: node1 and node3 do not hear each other, and node2 forms one ring after the other
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x11 5+3x48}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x60}
    alert_rule_test:
      - {alertname: CorosyncSyncStuck, eval_time: 4m45s}
      - {<<: *stuck, eval_time: 5m}
      - {<<: *stuck, eval_time: 10m}

  - name: a second ring replaces the first during its sync, and is announced
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x12 6x47}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 2x11 3x48}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x11 21x48}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x48}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x48}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSyncStuck", alertstate="firing"}[10m])', eval_time: 10m}

  - name: a ring is announced a scrape before it is counted, and knet still reaches the node that left
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x12 5x47}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 2x11 3x48}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x11 17x48}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x11 0x48}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSyncStuck", alertstate="firing"}[10m])', eval_time: 10m}

  - name: the exporter restarts while the ring holds without a link to node3
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_sync_in_progress{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 4x60}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 2x11 0x48}
      - {series: 'corosync_ring_sequence{job="corosync", instance="a:1", cluster="east"}', values: 13x60}
      - {series: 'corosync_node_reachable{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 0x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 1x60}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSyncStuck", alertstate="firing"}[10m])', eval_time: 10m}
